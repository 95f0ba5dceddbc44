#pragma once

#include "engine/analysis/metrics/comparison.h"
#include "views/common/theme/theme.h"

#include <QAbstractTableModel>
#include <QString>

#include <string>
#include <vector>

namespace lightcone::pages::compare {

/// The differences between two runs: one row for each metric, and one for the first event that
/// differs. Equal values are left out.
class DifferencesModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    struct DifferenceRow
    {
        QString name;
        QString left;
        QString right;
        QString difference;
        int better = 0; ///< 1 if the right run is better, -1 if it is worse
    };

    explicit DifferencesModel(const common::theme::Theme& theme, QObject* parent = nullptr);

    void setTitles(const QString& left, const QString& right);

    /// Shows the metrics, followed by the other rows. `protocol` selects the translations of field
    /// names.
    void setRows(const std::vector<analysis::metrics::ComparedRow>& numbers,
                 std::vector<DifferenceRow> others, const std::string& protocol = {});

    [[nodiscard]] const std::vector<DifferenceRow>& rows() const { return m_rows; }

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role) const override;

private:
    const common::theme::Theme& m_theme;
    std::array<QString, 2> m_titles;
    std::vector<DifferenceRow> m_rows;
    bool m_measured = false;
};

} // namespace lightcone::pages::compare
