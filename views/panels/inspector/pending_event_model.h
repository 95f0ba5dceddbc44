#pragma once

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

    /// A message in flight or an armed timer.
    struct PendingEvent
    {
        EventId message{}; ///< not set for a timer
        NodeId from{};
        NodeId to{};
        std::string timer; ///< empty for a message
        std::uint64_t about = 0;
        Instant due{};
        bool held = false;
        bool cut = false;
        node::PayloadPtr payload{};

        /// Whether both refer to the same message or timer. Used to keep the selection across
        /// updates.
        [[nodiscard]] bool isSameEvent(const PendingEvent& other) const
        {
            return message == other.message && to == other.to && timer == other.timer
                && about == other.about;
        }
    };

    PendingEventModel(const common::theme::Theme& theme, common::run::RunView& run,
                      QObject* parent = nullptr);

    /// Rebuilds the rows from the RunView's current state.
    void refresh();

    /// Requires row < rowCount().
    [[nodiscard]] const PendingEvent& at(int row) const
    {
        return (*m_rows)[static_cast<std::size_t>(row)];
    }
    [[nodiscard]] int messageCount() const { return m_messages; }

    /// Returns the scenario line that makes the row the next event: "pick #12", "pick n3 election".
    [[nodiscard]] std::string pickLine(int row) const;

    /// Returns the scenario line that executes the row's event at once: "deliver #12", "fire n3
    /// election".
    [[nodiscard]] std::string executeNowLine(int row) const;

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role) const override;

private:
    [[nodiscard]] std::vector<PendingEvent> collectRows() const;
    [[nodiscard]] QString name(NodeId node) const;
    [[nodiscard]] QString whenText(const PendingEvent& next) const;
    [[nodiscard]] std::string timerLabel(const PendingEvent& next) const;

    const common::theme::Theme& m_theme;
    common::run::RunView& m_run;
    common::run::TraceScoped<std::vector<PendingEvent>> m_rows{m_run};
    Instant m_now{};
    int m_messages = 0;
};

} // namespace lightcone::panels::inspector
