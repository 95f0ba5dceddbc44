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

    /// If this returns false, a source may omit clients, timers, clocks and disks.
    [[nodiscard]] virtual bool needsDetails() const { return true; }

    /// Records the current condition of a node. NodeState::state and NodeState::lastStep are
    /// ignored. The state is passed as the bytes of node::Node::encode(), with the card's shape; a
    /// nullptr shape means that the node has no state yet.
    virtual void recordNode(EventId, const NodeState&, const describe::ShapePtr&,
                            BytesView state) = 0;

    /// Like recordNode(), for a source that knows how the state differs from the node's previous
    /// state.
    virtual void recordPatch(EventId, const NodeState&, const describe::ShapePtr&, BytesView state,
                             describe::Pieces);

    /// Like recordNode(), for a source that has the state machine itself. The recorder can then
    /// read only the fields that it needs.
    virtual void recordMachine(EventId, const NodeState&, const describe::ShapePtr&,
                               describe::Object);

    /// Records when an in-flight message is expected to arrive, and whether it is held. Without
    /// this call, a message is due at its Deliver or Drop event.
    virtual void recordFlight(EventId, EventId message, Instant due, bool held) = 0;

    virtual void recordLinks(EventId, const std::vector<LinkState>&) = 0;
    virtual void recordRules(EventId, const std::vector<std::string>&) = 0;

    /// Records a complete ClusterState. Simple, but slow for large states.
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

    /// Returns the members that may have changed since the previously visited event, in the plan's
    /// order. At the first event, returns all members.
    [[nodiscard]] virtual std::span<const NodeId> changed() const = 0;

    /// Returns a field of a member's protocol state. The value does not exist() if the member is
    /// neither up nor paused, or if there is no such field.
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

    /// Returns the state right after the event. EventId {} gives the state before the first event.
    [[nodiscard]] virtual ClusterState at(EventId) const = 0;

    /// Calls see() with the state after each of the events, which must be sorted, until see()
    /// returns false. Implementations can continue from one event to the next.
    virtual void visit(std::span<const EventId>,
                       const std::function<bool(EventId, const ClusterState&)>& see) const;

    /// Like visit(), for callers that need only some fields of the members' states. The default
    /// describes each complete state. Implementations that can read single fields override it.
    virtual void visitFields(std::span<const EventId>,
                             const std::function<bool(EventId, const MemberFields&)>& see) const;

    /// Reports all changes from `first` to `last` in order, starting with the state right before
    /// `first`. The default implementation queries the state at each event; overrides can be
    /// faster.
    virtual void replayChanges(EventId first, EventId last, StateRecorder&) const;
};

} // namespace lightcone::trace
