#pragma once

#include "engine/core/dice.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/actions/act.h"
#include "engine/node/effects.h"
#include "engine/node/payload.h"
#include "engine/node/workload.h"
#include "engine/sim/faults.h"
#include "engine/sim/settings.h"
#include "engine/trace/event.h"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// Everything that can be done to a simulated world. Scenario lines and the window's buttons become
/// these actions.
namespace lightcone::sim {

/// A client sends a request. to: only to this node; without it, to the node that the client
/// considers right.
struct Request
{
    NodeId client = clientId(1);
    node::PayloadPtr body{};
    NodeId to{};
};

using node::Loop;

/// Clients that send requests repeatedly. In an open loop (Even, Poisson) an operation goes to the
/// first free client. If none is free, it waits in a queue; a Note records that and becomes the
/// cause of the operation.
struct Load
{
    std::vector<NodeId> clients{};
    std::vector<node::PayloadPtr> bodies{}; ///< used in turn, then again from the first
    Duration interval{}; ///< per client in a closed loop, for all together in an open one; zero: as
                         ///< fast as answers come
    Duration duration{}; ///< zero: until StopLoad
    node::WorkloadPtr workload{}; ///< creates the requests after `bodies`, if set
    Loop loop = Loop::Closed;
    LatencyModel think{}; ///< for a closed loop: the pause before each operation
    Dice dice{}; ///< for `think` and Poisson arrivals
};

/// Starts no more operations, except those that are already queued.
struct StopLoad
{
};

struct Restart
{
    NodeId node;
};

/// Boots a spare member for the first time.
struct StartNode
{
    NodeId node;
};

/// Gives a member an empty disk, as `lightcone-node replace` does. A member that runs is stopped
/// for that and started again. It follows its protocol's node::Rescue until it has caught up.
struct ReplaceDisk
{
    NodeId node;
};

/// Keeps a copy of what is durable on a member's disk, in place of an earlier copy.
struct SaveDisk
{
    NodeId node;
};

/// Puts the saved copy back. A member that runs is stopped for that and started again. Nobody is
/// told: only the guard of its peers can notice.
struct RestoreDisk
{
    NodeId node;
};

/// Slows a member's processor, or ends that. It outlasts a restart.
struct SetCpu
{
    NodeId node;
    faults::network::CpuCondition condition{};
};

/// Closes a connection: messages under way on it are lost, and its sender notices. It opens again
/// after faults::network::Network::reconnect. Without `to`: all connections of that node.
struct CloseConnection
{
    NodeId from;
    NodeId to{};
    trace::Direction direction = trace::Direction::Both;
};

/// A verb for each member of a region that it fits, or for the links that leave the region.
struct RegionAction
{
    faults::actions::Verb verb = faults::actions::Verb::Crash;
    std::string region;
    std::string other{}; ///< for Cut and Heal: only the links to that region
    trace::Direction direction = trace::Direction::Both;
};

/// Armed timers, messages under way and the contents of a load's requests stay as they are.
struct Reseed
{
    std::uint64_t seed = 0;
};

/// Now: at the current instant. Due: time advances to when the event is due; other events that are
/// due earlier then come late.
enum class EventTiming : std::uint8_t { Now, Due };

/// The message's id is the number of its Send or Duplicate event. Held and lost messages can be
/// delivered too.
struct DeliverMessage
{
    EventId message;
    EventTiming when = EventTiming::Now;
};

struct DropMessage
{
    EventId message;
};

struct DuplicateMessage
{
    EventId message;
};

struct DelayMessage
{
    EventId message;
    Duration by{};
};

struct FireTimer
{
    NodeId node;
    node::TimerId timer{};
    EventTiming when = EventTiming::Now;
};

/// The disk finishes its current sync.
struct FinishSync
{
    NodeId node;
    EventTiming when = EventTiming::Now;
};

/// The client's time-out or pause ends.
struct WakeClient
{
    NodeId client;
    EventTiming when = EventTiming::Now;
};

/// The next operation of the client's open loop begins.
struct StartArrival
{
    NodeId client;
    EventTiming when = EventTiming::Now;
};

/// An event without an effect: narration, a question, a judged expectation or a violation. No Act
/// is recorded for it.
struct Annotation
{
    trace::Kind kind = trace::Kind::Say;
    std::string text{};
    EventId cause{};
    NodeId node{};
    std::uint8_t detail = 0;
    std::uint16_t tag = 0;
};

using Action =
    std::variant<Request, Load, StopLoad, Crash, Restart, StartNode, Pause, Resume, Cut, Heal,
                 Partition, Isolate, Rejoin, HealAll, ChangeNetwork, ChangeLink, ResetLink,
                 ResetNetwork, AddRule, RemoveRule, ClearRules, SetClock, SetDisk, DeliverMessage,
                 DropMessage, DuplicateMessage, DelayMessage, FireTimer, FinishSync, WakeClient,
                 StartArrival, Annotation, CloseConnection, ReplaceDisk, RegionAction, Reseed,
                 SaveDisk, RestoreDisk, SetCpu>;

/// The verb of an action that has only a node, or only the ends of a link. Such an action is bound
/// and printed by its members.
template <class>
inline constexpr auto plainVerb = faults::actions::Verb::Other;
template <>
inline constexpr auto plainVerb<Crash> = faults::actions::Verb::Crash;
template <>
inline constexpr auto plainVerb<Restart> = faults::actions::Verb::Restart;
template <>
inline constexpr auto plainVerb<StartNode> = faults::actions::Verb::Start;
template <>
inline constexpr auto plainVerb<Pause> = faults::actions::Verb::Pause;
template <>
inline constexpr auto plainVerb<Resume> = faults::actions::Verb::Resume;
template <>
inline constexpr auto plainVerb<Isolate> = faults::actions::Verb::Isolate;
template <>
inline constexpr auto plainVerb<Rejoin> = faults::actions::Verb::Heal;
template <>
inline constexpr auto plainVerb<Cut> = faults::actions::Verb::Cut;
template <>
inline constexpr auto plainVerb<Heal> = faults::actions::Verb::Heal;
template <>
inline constexpr auto plainVerb<CloseConnection> = faults::actions::Verb::Close;

} // namespace lightcone::sim
