#include "views/pages/compare/differences_model.h"

#include "views/common/theme/text.h"
#include "views/panels/charts/metric_formatter.h"

#include <array>
#include <iterator>

namespace lightcone::pages::compare {

using common::theme::FontSize;
using panels::charts::MetricFormatter;
using render::ColorRole;
using render::Typeface;

DifferencesModel::DifferencesModel(const common::theme::Theme& theme, QObject* parent)
    : QAbstractTableModel(parent)
    , m_theme(theme)
{
    connect(&theme, &common::theme::Theme::changed, this, [this] {
        beginResetModel();
        endResetModel();
    });
}

void DifferencesModel::setTitles(const QString& left, const QString& right)
{
    m_titles = {left, right};
    emit headerDataChanged(Qt::Horizontal, 1, 2);
}

void DifferencesModel::setRows(const std::vector<analysis::metrics::ComparedRow>& numbers,
                               std::vector<DifferenceRow> others, const std::string& protocol)
{
    beginResetModel();
    m_rows.clear();
    m_measured = true;
    for (const auto& row : numbers) {
        if (row.left.value == row.right) {
            continue;
        }
        m_rows.push_back({MetricFormatter::name(row.left, protocol),
                          MetricFormatter::value(row.left.unit, row.left.value),
                          MetricFormatter::value(row.left.unit, row.right),
                          MetricFormatter::difference(row), MetricFormatter::improvementSign(row)});
    }
    std::ranges::move(others, std::back_inserter(m_rows));
    endResetModel();
}

int DifferencesModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int DifferencesModel::columnCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : 4;
}

QVariant DifferencesModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid()) {
        return {};
    }
    const auto& row = m_rows[static_cast<std::size_t>(index.row())];
    const std::array cells{&row.name, &row.left, &row.right, &row.difference};
    switch (role) {
    case Qt::DisplayRole:
        return *cells.at(static_cast<std::size_t>(index.column()));
    case Qt::ToolTipRole:
        return plainTooltip(*cells.at(static_cast<std::size_t>(index.column())));
    case Qt::FontRole:
        return m_theme.font(index.column() == 0 ? Typeface::Ui : Typeface::Data, FontSize::small);
    case Qt::ForegroundRole:
        return m_theme.colorOf(index.column() == 0                     ? ColorRole::Muted
                                   : index.column() < 3 || !row.better ? ColorRole::Text
                                   : row.better > 0                    ? ColorRole::Good
                                                                       : ColorRole::Bad);
    default:
        return {};
    }
}

QVariant DifferencesModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    switch (section) {
    case 0:
        return !m_measured   ? tr("Measuring…")
            : m_rows.empty() ? tr("No differences")
                             : tr("Differences");
    case 1:
        return m_titles[0];
    case 2:
        return m_titles[1];
    case 3:
        return tr("difference");
    default:
        return {};
    }
}

} // namespace lightcone::pages::compare
