#pragma once

#include "engine/analysis/query/cluster.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/describe/text.h"
#include "engine/node/card.h"
#include "engine/trace/request_index.h"
#include "engine/trace/trace.h"

#include <cstdint>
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
    Both, ///< a breakpoint: the states after a step, or any event of it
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
    double number = 0; ///< a time in nanoseconds
    bool isTime = false;
};

/// A parsed query. Copies share it.
class Query
{
public:
    /// The error gives the column (from 1) and what was expected there.
    static Result<Query> parse(std::string_view text, const QueryContext&);

    /// The value of an expression such as `max(queue)` or `n1.term - 1`. The error says why it is
    /// no number and no duration. The context's scope must be Scope::Cluster.
    static Result<NumericResult> evaluateNumber(std::string_view text, const QueryContext&,
                                                const ClusterView&);

    [[nodiscard]] const std::string& text() const { return m_text; }

    /// Whether it uses events (kind, msg, …) or the nodes' states. Neither for "true".
    [[nodiscard]] bool usesEvents() const { return m_usesEvents; }
    [[nodiscard]] bool usesStates() const { return m_usesStates; }

    /// Whether it uses "preceded by" with a state of the nodes, which is only known at that moment.
    [[nodiscard]] bool usesPastStates() const { return m_usesPastStates; }

    /// The fields of the nodes' states that it reads: "role", "log".
    [[nodiscard]] std::vector<std::string> stateFields() const;

    /// Whether it has that word as a value ("crash") or as an attribute of a node ("crashed").
    [[nodiscard]] bool mentions(std::string_view word) const;
    /// Whether evaluation can fail for some values: if it uses texts as numbers.
    [[nodiscard]] bool mayFail() const;

    /// For Scope::Cluster, and for Scope::Both without events. The error says why it cannot be
    /// evaluated: "expected a number for '<', found "hello" in n1.store.x".
    [[nodiscard]] Result<bool> evaluateOn(const ClusterView&) const;

    /// The same for Scope::Node.
    [[nodiscard]] Result<bool> evaluateOnNode(const ClusterView&, std::size_t index) const;

    /// Whether the answer is yes. A query that cannot be evaluated does not hold; answer() says
    /// why.
    [[nodiscard]] bool holds(const ClusterView&) const;
    [[nodiscard]] bool holdsFor(const ClusterView&, std::size_t index) const;

    /// Why answer() is what it is: the parts that decide it, and the values that they read.
    /// "'n1.term == 3' is false (n1.term is 2)".
    [[nodiscard]] std::string explain(const ClusterView&) const;

    /// Why no event after `after` and up to `last` fits: the event that comes nearest, and the part
    /// that is false there. Parts about states are judged on the cluster.
    [[nodiscard]] std::string explainAbsence(const trace::TracePtr&, EventId after, EventId last,
                                             const ClusterView&) const;

private:
    friend class EventFilter;

    std::string m_text;
    std::shared_ptr<const Expression> m_root;
    bool m_usesEvents = false;
    bool m_usesStates = false;
    bool m_usesPastStates = false;
    std::uint32_t m_precededByCount = 0; ///< the number of "preceded by" operators
    std::shared_ptr<const OwnedNodeNames> m_names;
};

/// An evaluation error.
struct EvaluationProblem
{
    bool now = false; ///< in the current answer
    std::optional<Error> first{};
};

/// Evaluates a query on the events of a trace, in order. "A preceded by B" holds at an event A if
/// an event B is in its causal past.
class EventFilter
{
public:
    EventFilter(Query, trace::TracePtr);

    /// Evaluates the next event, which must exist. `cluster` has the states after its step, if the
    /// query needs them. If the query cannot be evaluated for an event, it does not hold there.
    bool matchNext(const ClusterView* cluster = nullptr);

    /// Why next() gave its answer for the newest event, as in Query::explain().
    [[nodiscard]] std::string explain(const ClusterView* cluster = nullptr);

    /// Skips the events up to that one; they belong to the past of later ones.
    void skipTo(EventId last, const ClusterView* cluster = nullptr);

    /// How many events were evaluated or skipped so far.
    [[nodiscard]] std::uint64_t processedCount() const { return m_processed; }

    /// The first evaluation error, if there was one.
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
    std::vector<const Expression*> m_sought; ///< for "preceded by": the right sides
    std::vector<bool> m_before; ///< the same: whether they hold in the past of the current event
    std::vector<std::vector<bool>> m_after; ///< the same, by event, including the event itself
    std::map<NodeId, EventId> m_lastOf; ///< the newest event of a lane
};

/// The words that can begin or continue a query here, for completion: fields, attributes, nodes,
/// functions, message types.
std::vector<std::string> vocabulary(const QueryContext&);

} // namespace lightcone::analysis::query
