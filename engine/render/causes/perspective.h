#pragma once

#include "engine/render/timeline/causal_cone.h"
#include "engine/render/topology/topology.h"
#include "engine/trace/state_source.h"

#include <map>
#include <optional>

namespace lightcone::render {

/// The cluster as seen by one node: the latest that messages could have told that node. For
/// example, a leader that crashed after its last heartbeat still leads in a follower's perspective.
/// This is not what the node knows: its messages carry less, and timeouts tell it more.
struct Perspective
{
    NodeId observer{};
    CausalCone past{}; ///< of the observer's latest event

    /// Each other member as it was at the end of `past`. Event, time, links, clients and the
    /// observer are the actual ones. Only messages that were sent in `past` are in flight.
    trace::ClusterState state{};

    /// The instant of each other member's state; nullopt if none of its events is in `past`.
    std::map<NodeId, std::optional<Instant>> asOf{};

    bool hasGuessedCauses = false; ///< true if the trace only guesses which event caused which
    bool lacksEvents = false; ///< true if the trace lacks events, so that `past` may be too small

    /// Returns false for an event of a node that is outside the observer's causal past.
    [[nodiscard]] bool contains(const trace::Trace&, EventId) const;
};

/// Returns true if the trace records messages, without which no node has a causal past elsewhere.
bool supportsPerspectives(const trace::RunInfo&);

/// Returns the observer's perspective at the event of the state `actual`. The index must contain
/// that event.
Perspective perspectiveOf(const TimelineIndex&, const trace::StateSource&, NodeId observer,
                          const trace::ClusterState& actual);

} // namespace lightcone::render
