#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/describe/text.h"
#include "engine/node/card.h"
#include "engine/trace/request_index.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The query language. The manual describes it.
namespace lightcone::analysis::query {

struct EvaluationTarget;
struct Expression;

/// The names of nodes and clients, kept as long as queries need them.
struct OwnedNodeNames
{
    explicit OwnedNodeNames(const trace::RunInfo&);
    OwnedNodeNames(const OwnedNodeNames&) = delete;
    OwnedNodeNames& operator=(const OwnedNodeNames&) = delete;
    ~OwnedNodeNames() = default;

    trace::RunInfo about; ///< only members and clients
    describe::NodeNames names;
};

/// What a query is evaluated on.
enum class Scope : std::uint8_t {
    Events, ///< one event: kind == drop and to == n3
    Cluster, ///< the nodes' states: count(role == leader) <= 1
    Node, ///< one node's state: role == follower and up
    Both, ///< for a breakpoint: the states after a step, or any event of the step
};

/// The available words: the protocol's fields and messages, and the names of nodes.
struct QueryContext
{
    Scope scope = Scope::Both;
    const node::Card* card = nullptr; ///< must not be null while parsing
    describe::NodeNames names = describe::plainNames();
    std::shared_ptr<const OwnedNodeNames> namesOwner{}; ///< the data behind `names`, if any

    static QueryContext forRun(const trace::RunInfo&, Scope);
};

/// A number that a query has read from the nodes' states.
struct NumericResult
{
    double number = 0; ///< for a time, in nanoseconds
    bool isTime = false;
};

/// A parsed query. Copies share the syntax tree.
class Query
{
public:
    /// Parses a query. An error gives the column (from 1) and what was expected there.
    static Result<Query> parse(std::string_view text, const QueryContext&);

    /// Returns a query about events that holds where the predicate does. Only
    /// EventFilter::matchNext() can evaluate it, and may call the predicate from any thread.
    using EventPredicate = std::function<bool(const trace::Trace&, EventId)>;
    static Query ofPredicate(std::string text, EventPredicate);

    /// Evaluates an expression such as `max(queue)` or `n1.term - 1`. Returns an error if the
    /// result is neither a number nor a duration. The context's scope must be Scope::Cluster.
    static Result<NumericResult> evaluateNumber(std::string_view text, const QueryContext&,
                                                const ClusterView&);

    [[nodiscard]] const std::string& text() const { return m_text; }

    /// usesEvents() is true if the query reads events (kind, msg, …), and usesStates() if it reads
    /// the nodes' states. Both are false for a constant query such as "true".
    [[nodiscard]] bool usesEvents() const { return m_usesEvents; }
    [[nodiscard]] bool usesStates() const { return m_usesStates; }

    /// Returns true if the query uses "preceded by" on node states, which are only known at the
    /// earlier event.
    [[nodiscard]] bool usesPastStates() const { return m_usesPastStates; }

    /// Returns the fields of the nodes' states that the query reads, such as "role" and "log".
    [[nodiscard]] std::vector<std::string> stateFields() const;

    /// Returns true if the query uses the word as a value ("crash") or as an attribute of a node
    /// ("crashed").
    [[nodiscard]] bool mentions(std::string_view word) const;
    /// Returns true if evaluation can fail for some values, because the query uses texts as
    /// numbers.
    [[nodiscard]] bool mayFail() const;

    /// Evaluates a query with Scope::Cluster, or with Scope::Both if it uses no events. An error
    /// says why evaluation failed: "expected a number for '<', found "hello" in n1.store.x".
    [[nodiscard]] Result<bool> evaluateOn(const ClusterView&) const;

    /// Like evaluateOn(), for a query with Scope::Node.
    [[nodiscard]] Result<bool> evaluateOnNode(const ClusterView&, std::size_t index) const;

    /// Returns true if the query is true. A query that cannot be evaluated does not hold;
    /// evaluateOn() returns the reason.
    [[nodiscard]] bool holds(const ClusterView&) const;
    [[nodiscard]] bool holdsFor(const ClusterView&, std::size_t index) const;

    /// Explains the result of evaluateOn() by listing the parts that decide it and the values that
    /// they read: "'n1.term == 3' is false (n1.term is 2)".
    [[nodiscard]] std::string explain(const ClusterView&) const;

    /// Explains why no event in (after, last] matches, by naming the closest event and the part of
    /// the query that is false for it. Parts about states are evaluated on the given cluster.
    [[nodiscard]] std::string explainAbsence(const trace::TracePtr&, EventId after, EventId last,
                                             const ClusterView&) const;

private:
    friend class EventFilter;

    std::string m_text;
    std::shared_ptr<const Expression> m_root;
    EventPredicate m_predicate; ///< replaces m_root, if set
    bool m_usesEvents = false;
    bool m_usesStates = false;
    bool m_usesPastStates = false;
    std::uint32_t m_precededByCount = 0; ///< the number of "preceded by" operators
    std::shared_ptr<const OwnedNodeNames> m_names;
};

/// An evaluation error.
struct EvaluationProblem
{
    bool now = false; ///< true if the current evaluation has failed
    std::optional<Error> first{};
};

/// Evaluates a query on the events of a trace, in order. "A preceded by B" holds at an event A if
/// an event B is in its causal past.
class EventFilter
{
public:
    EventFilter(Query, trace::TracePtr);

    /// Evaluates the query on the next event, which must exist. If the query uses states, `cluster`
    /// must have the states after the event's step. Returns false if the event does not match or
    /// evaluation fails.
    bool matchNext(const ClusterView* cluster = nullptr);

    /// Explains the latest result of matchNext(), like Query::explain().
    [[nodiscard]] std::string explain(const ClusterView* cluster = nullptr);

    /// Skips the events up to `last`. They still count as the causal past of later events.
    void skipTo(EventId last, const ClusterView* cluster = nullptr);

    /// Returns how many events were evaluated or skipped so far.
    [[nodiscard]] std::uint64_t processedCount() const { return m_processed; }

    /// Returns the first evaluation error, if there was one.
    [[nodiscard]] const std::optional<Error>& problem() const { return m_problem.first; }

    /// Continues in another trace that begins with the same events.
    void setTrace(trace::TracePtr trace) { m_trace = std::move(trace); }

private:
    friend class Query;

    EvaluationTarget targetAt(EventId, const ClusterView*);
    void updateCausalPast(EventId, const ClusterView*);

    Query m_query;
    trace::TracePtr m_trace;
    std::uint64_t m_processed = 0;
    EvaluationProblem m_problem;
    trace::RequestMatchCache m_recent;
    std::vector<const Expression*> m_sought; ///< the right side of each "preceded by"
    /// For each of m_sought: whether it holds in the causal past of the current event.
    std::vector<bool> m_before;
    /// Like m_before, but stored for each event, and including the event itself.
    std::vector<std::vector<bool>> m_after;
    std::map<NodeId, EventId> m_lastOf; ///< the latest event of each node
};

/// Returns the words that a query can use in this context, for completion: fields, attributes,
/// nodes, functions and message types.
std::vector<std::string> vocabulary(const QueryContext&);

} // namespace lightcone::analysis::query
