#pragma once

#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/theme.h"

#include <QAbstractTableModel>
#include <QIcon>

#include <vector>

namespace lightcone::panels::inspector {

/// The protocol's invariants and the scenario's expectations, and whether they hold.
class CheckModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { What, Outcome, ColumnCount };
    enum class State : std::uint8_t {
        Holds,
        Violated,
        NotChecked, ///< part of the run is unknown, or no event is relevant to the check
        Suspect, ///< the evidence suggests a violation, but does not prove it
        Pending,
        Inconclusive, ///< no result within the limits
        NotApplicable,
        Finding, ///< one violation of the check in the row above
        Remark, ///< a warning; nothing has failed
    };
    enum Role {
        EventRole = Qt::UserRole, ///< the event that decided the check; 0 if there is none
        TextRole, ///< the check's explanation, as plain text
        FindingRole, ///< the Violation event of a finding; 0 for other rows
    };

    struct CheckRow
    {
        QString name;
        QString text; ///< the condition and its source
        State state = State::Holds;
        EventId at{};
        QString how;
        bool expectation = false;
        EventId finding{};
        std::uint64_t examined = 0;
        friend bool operator==(const CheckRow&, const CheckRow&) = default;
    };

    CheckModel(const common::theme::Theme& theme, common::run::RunView& run,
               QObject* parent = nullptr);

    [[nodiscard]] int count(State state) const;
    [[nodiscard]] int holdingCount() const;
    [[nodiscard]] int decidedCount() const;
    [[nodiscard]] int uncheckedCount() const;

    static State stateOf(const analysis::checkers::Check& check);

    static QIcon icon(const common::theme::Theme& theme, State state);

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role) const override;

private:
    void refresh();
    [[nodiscard]] std::vector<CheckRow> collectRows() const;
    void addFindings(std::vector<CheckRow>& rows, EventId first) const;
    [[nodiscard]] CheckRow
    linearizabilityRow(const session::LinearizabilityResult& linearizability) const;

    [[nodiscard]] QString outcomeText(const CheckRow& row) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    std::vector<CheckRow> m_rows;
    common::run::TraceScoped<bool> m_hasEvents{
        m_run}; ///< false while the rows belong to another trace
};

} // namespace lightcone::panels::inspector
