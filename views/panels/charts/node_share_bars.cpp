#include "views/panels/charts/node_share_bars.h"

#include <QPainter>

#include <algorithm>

namespace lightcone::panels::charts {

using common::theme::FontSize;
using render::ColorRole;
using render::Typeface;

namespace {

constexpr int rowHeight = 22;
constexpr double barHeight = 7;

QString percent(const std::optional<double>& share)
{
    return share ? QStringLiteral("%1 %").arg(100 * *share, 0, 'f', *share < 0.0995 ? 1 : 0)
                 : QStringLiteral("–");
}

} // namespace

NodeShareBars::NodeShareBars(const common::theme::Theme& theme, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
{
    setAccessibleName(
        ChartFormatter::title({ChartTopic::Kind::Share, analysis::metrics::Chart::Latency, {}}));
    connect(&theme, &common::theme::Theme::changed, this, qOverload<>(&QWidget::update));
}

void NodeShareBars::setMeasurements(const MeasurementsPtr& left, const MeasurementsPtr& right)
{
    m_rows.clear();
    m_hasTwoRuns = right != nullptr;
    readShares(left, &ShareRow::left);
    readShares(right, &ShareRow::right);
    setAccessibleDescription(texts().join(QStringLiteral("; ")));
    updateGeometry();
    update();
}

void NodeShareBars::readShares(const MeasurementsPtr& survey,
                               std::optional<double> ShareRow::* side)
{
    const ChartTopic topic{ChartTopic::Kind::Share, analysis::metrics::Chart::Latency, {}};
    const auto* figure = survey ? survey->chartFor(topic) : nullptr;
    if (figure == nullptr) {
        return;
    }
    double all = 0;
    for (const auto& share : figure->shares) {
        all += static_cast<double>(share.received);
    }
    for (const auto& share : figure->shares) {
        const auto name = QString::fromStdString(survey->trace->about().nameOf(share.node));
        auto found = std::ranges::find(m_rows, name, &ShareRow::name);
        if (found == m_rows.end()) {
            found = m_rows.insert(m_rows.end(), ShareRow{name, {}, {}});
        }
        (*found).*side = all > 0 ? static_cast<double>(share.received) / all : 0;
    }
}

QString NodeShareBars::textOf(const ShareRow& row) const
{
    return m_hasTwoRuns ? percent(row.left) + QStringLiteral(" → ") + percent(row.right)
                        : percent(row.left);
}

QStringList NodeShareBars::texts() const
{
    QStringList all;
    for (const auto& row : m_rows) {
        all << row.name + QStringLiteral("  ") + textOf(row);
    }
    return all;
}

QSize NodeShareBars::sizeHint() const
{
    return {240, std::max(60, static_cast<int>(m_rows.size()) * rowHeight + 8)};
}

void NodeShareBars::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const auto font = m_theme.font(Typeface::Data, FontSize::small);
    painter.setFont(font);
    const auto metrics = painter.fontMetrics();
    double maximum = 0.01;
    int names = 0;
    int words = 0;
    for (const auto& row : m_rows) {
        maximum = std::max({maximum, row.left.value_or(0), row.right.value_or(0)});
        names = std::max(names, metrics.horizontalAdvance(row.name) + 2);
        words = std::max(words, metrics.horizontalAdvance(textOf(row)));
    }
    names = std::min(names, width() / 3);
    const double room = std::max(20, width() - names - words - 28);
    const auto height = m_rows.empty()
        ? rowHeight
        : std::min(rowHeight, this->height() / static_cast<int>(m_rows.size()));
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        const auto& row = m_rows[i];
        const double top = static_cast<double>(i) * height + 2;
        painter.setPen(m_theme.colorOf(ColorRole::Muted));
        painter.drawText(QRectF(4, top, names, height), Qt::AlignVCenter,
                         metrics.elidedText(row.name, Qt::ElideRight, names));
        painter.setPen(Qt::NoPen);
        const double x = names + 12.0;
        const auto bar = [&](double share, double y, double opacity) {
            painter.setBrush(m_theme.colorOf(ColorRole::Calm, opacity));
            painter.drawRoundedRect(QRectF(x, y, std::max(room * share / maximum, 1.0), barHeight),
                                    2, 2);
        };
        const double middle = top + height / 2.0;
        if (row.left) {
            bar(*row.left, m_hasTwoRuns ? middle - barHeight - 0.5 : middle - barHeight / 2, 1);
        }
        if (row.right) {
            bar(*row.right, middle + 0.5, 0.45);
        }
        const double end =
            x + room * std::max(row.left.value_or(0), row.right.value_or(0)) / maximum + 8;
        painter.setPen(m_theme.colorOf(ColorRole::Text));
        painter.drawText(QRectF(end, top, words + 4.0, height), Qt::AlignVCenter, textOf(row));
    }
}

} // namespace lightcone::panels::charts
