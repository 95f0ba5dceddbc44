#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"
#include "engine/describe/layout.h"
#include "engine/describe/piece.h"
#include "engine/trace/state.h"

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::trace {

/// Receives the changes of a run's states in the order of events, for example to write a file. Each
/// call describes the situation right after an event. Unchanged parts may be omitted; repeating
/// them is cheap. Event {} is before the first.
class StateRecorder
{
public:
    StateRecorder() = default;
    StateRecorder(const StateRecorder&) = delete;
    StateRecorder& operator=(const StateRecorder&) = delete;
    virtual ~StateRecorder() = default;

    /// If not, a source may leave out clients, timers, clocks and disks.
    [[nodiscard]] virtual bool needsDetails() const { return true; }

    /// The current condition of a node. Its `state` and `lastStep` are ignored: the state is passed
    /// as the bytes of node::Node::encode() with the card's shape (nullptr: it has no state yet).
    virtual void recordNode(EventId, const NodeState&, const describe::ShapePtr&,
                            BytesView state) = 0;

    /// Like node(), for a source that knows how the state follows from the node's previous one.
    virtual void recordPatch(EventId, const NodeState&, const describe::ShapePtr&, BytesView state,
                             describe::Pieces);

    /// Like node(), for a source that has the state machine itself. A recorder can then read only
    /// what it needs.
    virtual void recordMachine(EventId, const NodeState&, const describe::ShapePtr&,
                               describe::Object);

    /// When a message under way is expected to arrive, and whether it is held. Without a call, a
    /// message arrives when the trace says so.
    virtual void recordFlight(EventId, EventId message, Instant due, bool held) = 0;

    virtual void recordLinks(EventId, const std::vector<LinkState>&) = 0;
    virtual void recordRules(EventId, const std::vector<std::string>&) = 0;

    /// Reports the complete, described state: simple, but slow for large states.
    void recordCluster(const ClusterState&);
};

/// The members' states at one moment. Only the requested fields are converted to described values.
class MemberFields
{
public:
    MemberFields() = default;
    MemberFields(const MemberFields&) = delete;
    MemberFields& operator=(const MemberFields&) = delete;
    virtual ~MemberFields() = default;

    /// Members that may have changed since the moment that was shown before, in the plan's order;
    /// at the first moment all of them.
    [[nodiscard]] virtual std::span<const NodeId> changed() const = 0;

    /// A field of the protocol's state of a member that is up or paused; does not exist() for
    /// others, and where there is no such field.
    [[nodiscard]] virtual describe::Value field(NodeId member, std::string_view name) const = 0;
};

/// Provides the states of all nodes right after any event of a trace. Thread-safe.
class StateSource
{
public:
    StateSource() = default;
    StateSource(const StateSource&) = delete;
    StateSource& operator=(const StateSource&) = delete;
    virtual ~StateSource() = default;

    /// EventId {} is before the first event.
    [[nodiscard]] virtual ClusterState at(EventId) const = 0;

    /// Passes the state after each of these events, which must be in order, to see(), until it
    /// returns false. Implementations can continue from one event to the next.
    virtual void visit(std::span<const EventId>,
                       const std::function<bool(EventId, const ClusterState&)>& see) const;

    /// Like visit(), for callers that need only some fields of the members' states. The default
    /// describes each complete state. Implementations that can read single fields override it.
    virtual void visitFields(std::span<const EventId>,
                             const std::function<bool(EventId, const MemberFields&)>& see) const;

    /// Reports all changes from first to last in order, starting with the situation right after the
    /// event before `first`. By default it asks for each event; implementations can be faster.
    virtual void replayChanges(EventId first, EventId last, StateRecorder&) const;
};

} // namespace lightcone::trace
