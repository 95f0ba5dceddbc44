#pragma once

#include "engine/analysis/query/query.h"
#include "engine/scenario/parser/offers.h"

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
    static Result<TaskCondition> of(const scenario::parser::Condition&, const trace::TracePtr&);

    [[nodiscard]] const scenario::parser::Condition& written() const { return m_written; }
    [[nodiscard]] bool asksEvents() const { return m_filter.has_value(); }
    [[nodiscard]] bool asksHistory() const { return m_is == Is::NotLinearizable; }
    [[nodiscard]] bool asksSettings() const { return m_is == Is::OtherSettings; }
    [[nodiscard]] bool asksStates() const;

    /// For "not linearizable": the first answer that no order explains.
    void setImpossibleAnswer(EventId answer) { m_broken = answer; }

    /// Ask it for the events in order. The cluster and the network of the state are those after the
    /// event's step. What is broken stays broken, if that happened after `since`.
    [[nodiscard]] bool holdsAt(EventId, EventId since, const trace::ClusterState&,
                               const analysis::query::ClusterView&);

    /// False for a condition that is not about states alone.
    [[nodiscard]] bool holdsIn(const trace::ClusterState&, const analysis::query::ClusterView&) const;

private:
    enum class Is : std::uint8_t {
        Query,
        Confirmed,
        Arrived,
        Broken,
        NotLinearizable,
        Connected,
        OtherSettings
    };

    Result<void> bind();
    Result<void> bindInvariant(std::string name);
    Result<void> bindNodes(const std::vector<std::string>& names);
    [[nodiscard]] bool isConfirmation(const trace::Event&, const analysis::query::ClusterView&) const;
    void followMessages(EventId last, const analysis::query::ClusterView&);
    [[nodiscard]] bool isConnected(const trace::ClusterState&) const;

    scenario::parser::Condition m_written;
    trace::TracePtr m_trace;
    Is m_is = Is::Query;
    std::optional<analysis::query::Query> m_query;
    std::optional<analysis::query::EventFilter> m_filter; ///< for a query about events
    std::optional<std::size_t> m_invariant;
    EventId m_broken{}; ///< the newest violation, or the impossible answer
    std::set<std::string> m_nodes;
    std::optional<analysis::query::EventFilter> m_sends; ///< for "arrival of"
    std::set<EventId> m_inFlight;
    EventId m_followed{};
};

/// A step of a task, bound to a run.
struct BoundTaskStep
{
    std::vector<TaskCondition> conditions;
    scenario::parser::Condition written; ///< its duration
    Duration duration{};
};

} // namespace lightcone::lessons
