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
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// Everything that can be done to a Simulation. Scenario lines and the window's buttons become
/// these actions.
namespace lightcone::sim {

/// Makes a client send a request. If `to` is set, the request goes only to that node; otherwise the
/// client chooses the node.
struct Request
{
    NodeId client = clientId(1);
    node::PayloadPtr body{};
    NodeId to{};
};

using node::Loop;

/// Makes clients send requests repeatedly. In an open loop (Even, Poisson), an operation goes to
/// the first free client. If no client is free, the operation waits in a queue; a Note records the
/// wait and becomes the operation's cause.
struct Load
{
    std::vector<NodeId> clients{};
    std::vector<node::PayloadPtr> bodies{}; ///< used in turn, then again from the first
    /// Per client in a closed loop, for all clients together in an open loop; zero: as fast as
    /// responses arrive.
    Duration interval{};
    Duration duration{}; ///< zero: until StopLoad
    node::WorkloadPtr workload{}; ///< creates the requests after `bodies`, if set
    Loop loop = Loop::Closed;
    LatencyModel think{}; ///< for a closed loop: the pause before each operation
    Dice dice{}; ///< for `think` and Poisson arrivals
};

/// Stops all loads. Operations that are already queued still start.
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

/// Gives a member an empty disk, as `lightcone-node replace` does. A running member is stopped
/// first and restarted afterwards. The member then follows its protocol's node::Rescue until it has
/// caught up.
struct ReplaceDisk
{
    NodeId node;
};

/// Saves a backup of the durable content of a member's disk, replacing any earlier backup.
struct SaveDisk
{
    NodeId node;
};

/// Restores a member's disk from its backup. A running member is stopped first and restarted
/// afterwards. No node is notified, so only the disk guards of the peers can detect the restore.
struct RestoreDisk
{
    NodeId node;
};

/// Slows down a member's CPU, or restores its speed. The setting survives a restart.
struct SetCpu
{
    using Form = faults::actions::SetCpu;
    NodeId node;
    faults::network::CpuCondition condition{};
};

/// Closes a connection. The messages in flight on it are lost, and the sender notices. The
/// connection reopens after faults::network::Network::reconnectDelay. Without `to`, closes all
/// connections of the node `from`.
struct CloseConnection
{
    NodeId from;
    NodeId to{};
    trace::Direction direction = trace::Direction::Both;
};

/// Applies a verb to each member of a region for which it is possible, or to the links that leave
/// the region.
struct RegionAction
{
    faults::actions::Verb verb = faults::actions::Verb::Crash;
    std::string region;
    std::string other{}; ///< for Cut and Heal: affects only the links to this region
    trace::Direction direction = trace::Direction::Both;
};

/// Switches to another random seed. Armed timers, messages in flight and the contents of a load's
/// requests are unaffected.
struct Reseed
{
    std::uint64_t seed = 0;
};

/// When a manually chosen event happens. Now: at the current instant. Due: time advances to the
/// event's due time, and other events that were due earlier then happen late.
enum class EventTiming : std::uint8_t { Now, Due };

/// Delivers a message, even one that is held or lost. A message's id is the number of its Send or
/// Duplicate event.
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

/// Keeps a message in flight until DeliverMessage or DropMessage names it.
struct HoldMessage
{
    EventId message;
};

struct FireTimer
{
    NodeId node;
    node::TimerId timer{};
    EventTiming when = EventTiming::Now;
};

/// Makes the node's disk finish its current sync.
struct FinishSync
{
    NodeId node;
    EventTiming when = EventTiming::Now;
};

/// Ends the client's timeout or back-off pause.
struct WakeClient
{
    NodeId client;
    EventTiming when = EventTiming::Now;
};

/// Starts the next operation of the client's open loop.
struct StartArrival
{
    NodeId client;
    EventTiming when = EventTiming::Now;
};

/// Records an event that has no effect: narration, a question, a checked expectation or a
/// violation. No Act event is recorded for an annotation.
struct Annotation
{
    trace::Kind kind = trace::Kind::Say;
    std::string text{};
    EventId cause{};
    NodeId node{};
    std::uint8_t detail = 0;
    std::uint16_t tag = 0;
};

struct FaultWithRepair;

/// Ends one active fault, and leaves the faults that overlap it.
struct EndFault
{
    std::shared_ptr<const FaultWithRepair> target;
    std::uint32_t number = 1; ///< which of several equal faults, oldest first
};

using Action =
    std::variant<Request, Load, StopLoad, Crash, Restart, StartNode, Pause, Resume, Cut, Heal,
                 Partition, Isolate, Rejoin, HealAll, ChangeNetwork, ChangeLink, ResetLink,
                 ResetNetwork, AddRule, RemoveRule, ClearRules, SetClock, SetDisk, DeliverMessage,
                 DropMessage, DuplicateMessage, DelayMessage, FireTimer, FinishSync, WakeClient,
                 StartArrival, Annotation, CloseConnection, ReplaceDisk, RegionAction, Reseed,
                 SaveDisk, RestoreDisk, SetCpu, EndFault, HoldMessage>;

struct FaultWithRepair
{
    Action fault;
    Action repair; ///< the fault's plain inverse
};

/// An action that has the same `node` and `condition` as its `Form`, so that generic code binds and
/// prints it.
template <class T>
concept ConditionAction = faults::actions::NodeConditionForm<typename T::Form>;

/// The verb of an action that consists only of a node, or only of the ends of a link. Generic code
/// binds and prints such an action from its members.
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
