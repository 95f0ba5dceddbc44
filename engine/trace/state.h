#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/value.h"
#include "engine/node/payload.h"
#include "engine/trace/event.h"

#include <string>
#include <vector>

namespace lightcone::trace {

enum class Life : std::uint8_t { NotStarted, Up, Paused, Crashed };
BOOST_DESCRIBE_ENUM(Life, NotStarted, Up, Paused, Crashed)

struct ArmedTimer
{
    std::string name; ///< the name on the card: "election"
    std::uint64_t about = 0;
    Instant armed{};
    Instant due{};
    EventId cause{}; ///< the step that armed it
};

struct NodeState
{
    NodeId id;
    Life life = Life::NotStarted;
    /// The protocol's state; the last state for a crashed node; empty before the node's start.
    describe::Value state{};
    std::vector<ArmedTimer> timers{};
    EventId lastStep{}; ///< the node's latest step so far
    std::uint64_t unsyncedWrites = 0;
    Duration clockOffset{}; ///< the node's clock minus the run's time
    double clockRate = 1.0;
    std::string disk{}; ///< empty when healthy, otherwise "slow ×10", "full", "forgetful"
};

struct InFlightMessage
{
    EventId message; ///< the Send or Duplicate event
    NodeId from;
    NodeId to;
    Channel channel = Channel::Message;
    node::PayloadPtr payload{};
    RequestId request{};
    Instant sent{};
    Instant due{}; ///< the expected arrival time
    bool held = false; ///< true if a rule or the user holds the message back
};

struct LinkState
{
    NodeId from;
    NodeId to;
    bool cut = false;
    /// Empty if unchanged; otherwise a text such as "latency 50ms" or "loss 20%"
    std::string model{};
};

/// The complete state of a cluster right after one event.
struct ClusterState
{
    EventId event{};
    Instant now{};
    std::vector<NodeState> nodes{}; ///< members in the plan's order, then clients
    std::vector<InFlightMessage> flights{}; ///< by due time, then number
    std::vector<LinkState> links{}; ///< only links that are cut or changed
    std::vector<std::string> rules{}; ///< in scenario syntax

    [[nodiscard]] const NodeState* node(NodeId id) const
    {
        for (const auto& each : nodes) {
            if (each.id == id) {
                return &each;
            }
        }
        return nullptr;
    }
};

} // namespace lightcone::trace
