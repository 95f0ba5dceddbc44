#pragma once

#include "engine/session/stepping/choices.h"
#include "engine/trace/trace.h"
#include "views/common/run/run_view.h"
#include "views/common/run/trace_scoped.h"
#include "views/common/theme/theme.h"

#include <QAbstractTableModel>

#include <string>
#include <vector>

namespace lightcone::panels::inspector {

/// The possible next events, soonest first: messages in flight and armed timers.
class PendingEventModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { What, From, To, When, ColumnCount };

    PendingEventModel(const common::theme::Theme& theme, common::run::RunView& run,
                      QObject* parent = nullptr);

    /// Rebuilds the rows from the RunView's current state.
    void refresh();

    /// Requires row < rowCount().
    [[nodiscard]] const session::Choice& at(int row) const
    {
        return (*m_rows)[static_cast<std::size_t>(row)];
    }
    [[nodiscard]] int messageCount() const { return m_messages; }

    /// Returns the scenario line that executes the row's event at once: "deliver #12", "fire n3
    /// election".
    [[nodiscard]] std::string executeNowLine(int row) const;

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role) const override;

private:
    [[nodiscard]] QString name(NodeId node) const;
    [[nodiscard]] QString whenText(const session::Choice& next) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    common::run::TraceScoped<std::vector<session::Choice>> m_rows{m_run};
    Instant m_now{};
    int m_messages = 0;
};

} // namespace lightcone::panels::inspector
