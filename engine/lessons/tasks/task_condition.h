#pragma once

#include "engine/analysis/query/query.h"
#include "engine/scenario/parser/exercises.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::lessons {

/// A condition of a task, bound to a run.
class TaskCondition
{
public:
    /// The error has the condition's line.
    static Result<TaskCondition> create(const scenario::parser::ConditionSpec&,
                                        const trace::TracePtr&);

    [[nodiscard]] const scenario::parser::ConditionSpec& parsed() const { return m_parsed; }
    [[nodiscard]] bool needsEvents() const { return m_filter.has_value(); }
    [[nodiscard]] bool needsHistory() const { return m_kind == Kind::NotLinearizable; }
    [[nodiscard]] bool needsSettings() const { return m_kind == Kind::OtherSettings; }
    [[nodiscard]] bool needsStates() const;

    /// For "not linearizable": the first answer that no order explains.
    void setNonLinearizableReply(EventId answer) { m_violation = answer; }

    /// Ask it for the events in order. The cluster and the network of the state are those after the
    /// event's step. What is broken stays broken, if that happened after `since`.
    [[nodiscard]] bool holdsAt(EventId, EventId since, const trace::ClusterState&,
                               const analysis::query::ClusterView&);

    /// False for a condition that is not about states alone.
    [[nodiscard]] bool holdsIn(const trace::ClusterState&,
                               const analysis::query::ClusterView&) const;

private:
    enum class Kind : std::uint8_t {
        Query,
        Confirmed,
        Arrived,
        Violated,
        NotLinearizable,
        Connected,
        OtherSettings
    };

    Result<void> bind();
    Result<void> bindInvariant(std::string name);
    Result<void> bindNodes(const std::vector<std::string>& names);
    [[nodiscard]] bool isConfirmation(const trace::Event&,
                                      const analysis::query::ClusterView&) const;
    void trackMessages(EventId last, const analysis::query::ClusterView&);
    [[nodiscard]] bool isConnected(const trace::ClusterState&) const;

    scenario::parser::ConditionSpec m_parsed;
    trace::TracePtr m_trace;
    Kind m_kind = Kind::Query;
    std::optional<analysis::query::Query> m_query;
    std::optional<analysis::query::EventFilter> m_filter; ///< for a query about events
    std::optional<std::size_t> m_invariant;
    EventId m_violation{}; ///< the newest violation, or the impossible answer
    std::set<std::string> m_nodes;
    std::optional<analysis::query::EventFilter> m_sends; ///< for "arrival of"
    std::set<EventId> m_inFlight;
    EventId m_followed{};
};

/// A step of a task, bound to a run.
struct BoundTaskStep
{
    std::vector<TaskCondition> conditions;
    scenario::parser::ConditionSpec written; ///< its duration
    Duration duration{};
};

} // namespace lightcone::lessons
