#pragma once

#include "engine/core/bytes.h"
#include "engine/core/dice.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/effects.h"
#include "engine/trace/event.h"

#include <boost/describe.hpp>

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace lightcone::real::cluster {

/// A time that respects causality even when the machines' clocks differ: nanoseconds since the Unix
/// epoch, and a counter for events with the same nanoseconds (Kulkarni et al. 2014, Logical
/// Physical Clocks).
struct HybridTime
{
    std::int64_t physical = 0;
    std::uint32_t logical = 0;
    friend auto operator<=>(const HybridTime&, const HybridTime&) = default;
};
BOOST_DESCRIBE_STRUCT(HybridTime, (), (physical, logical))

/// Identifies a message permanently: the step that sent it and its index among that step's sends.
struct MessageName
{
    NodeId from{};
    std::uint64_t incarnation = 0; ///< how often the sender had booted
    std::uint64_t step = 0; ///< the number of the entry in the sender's input log
    std::uint32_t index = 0; ///< 0 for the first Send among the step's effects
    friend auto operator<=>(const MessageName&, const MessageName&) = default;
};
BOOST_DESCRIBE_STRUCT(MessageName, (), (from, incarnation, step, index))

// A node's input log contains the causes of the node's steps, not its states. Protocols are
// deterministic, so an explorer that has one state and all later inputs can reproduce every later
// state, message, write and note exactly. The node's only cost is recording its inputs.

/// A step: the node booted.
struct Booted
{
    bool again = false; ///< true if the node had run on this data directory before
    Bytes disk{}; ///< node::Disk::encode()
};
BOOST_DESCRIBE_STRUCT(Booted, (), (again, disk))

/// A step: a message from a peer arrived.
struct MessageDelivered
{
    MessageName message{};
    Bytes body{}; ///< node::Payload::encode()
};
BOOST_DESCRIBE_STRUCT(MessageDelivered, (), (message, body))

/// A step: a timer fired.
struct TimerFired
{
    std::uint16_t kind = 0;
    std::uint64_t about = 0;
};
BOOST_DESCRIBE_STRUCT(TimerFired, (), (kind, about))

/// A step: a client's request arrived.
struct RequestReceived
{
    RequestId request{};
    Bytes body{};
};
BOOST_DESCRIBE_STRUCT(RequestReceived, (), (request, body))

/// All writes of this incarnation up to this number are durable. Numbers start at 1.
struct WritesSynced
{
    std::uint64_t writes = 0;
};
BOOST_DESCRIBE_STRUCT(WritesSynced, (), (writes))

/// A message was dropped before it left the sender. Any message without such an entry was sent.
struct MessageDropped
{
    MessageName message{};
    NodeId to{};
    trace::DropReason reason = trace::DropReason::Down;
};
BOOST_DESCRIBE_STRUCT(MessageDropped, (), (message, to, reason))

/// The connection to a peer opened or closed.
struct ContactChanged
{
    NodeId peer{};
    bool up = false;
    std::string why{};
};
BOOST_DESCRIBE_STRUCT(ContactChanged, (), (peer, up, why))

/// An operator injected a fault. The fault's consequences follow in later entries.
struct FaultInjected
{
    std::string by{}; ///< the name on the operator's certificate, or "token"
    std::string line{}; ///< the scenario line: "cut n1 n2 oneway"
};
BOOST_DESCRIBE_STRUCT(FaultInjected, (), (by, line))

/// StoodStill means that the process did not run for a while although nobody paused it.
/// The node appends StoodStill together with the following Resumed, and dates it to
/// the time at which the process last ran.
enum class LifeChange : std::uint8_t { Paused, Resumed, Stopping, StoodStill };
BOOST_DESCRIBE_ENUM(LifeChange, Paused, Resumed, Stopping, StoodStill)

/// The node was paused, stalled, resumed, or is about to stop.
struct LifeChanged
{
    LifeChange pulse = LifeChange::Paused;
    std::string why{};
};
BOOST_DESCRIBE_STRUCT(LifeChanged, (), (pulse, why))

/// A step whose input arrived with a deadline.
struct TimedMessage
{
    MessageDelivered input{};
    Duration timeLeft{}; ///< see node::Deadline
};
BOOST_DESCRIBE_STRUCT(TimedMessage, (), (input, timeLeft))

struct TimedRequest
{
    RequestReceived input{};
    Duration timeLeft{};
    Duration age{}; ///< the time since the client began the operation, as far as known
};
BOOST_DESCRIBE_STRUCT(TimedRequest, (), (input, timeLeft, age))

/// The host has not passed a request to the protocol, so this is not a step.
struct RequestDeclined
{
    TimedRequest request{};
    node::Answer answer =
        node::Answer::Unknown; ///< Unknown if the request was shed without a reply
    std::string why{}; ///< the reason of a refusal
};
BOOST_DESCRIBE_STRUCT(RequestDeclined, (), (request, answer, why))

/// Returns the body of the host's reply to a declined request, or nullptr for a shed request.
node::PayloadPtr replyOfDeclined(node::Answer, const std::string& why);

using Input = std::variant<Booted, MessageDelivered, TimerFired, RequestReceived, WritesSynced,
                           MessageDropped, ContactChanged, FaultInjected, LifeChanged, TimedMessage,
                           TimedRequest, RequestDeclined>;

/// Returns the delivery in a MessageDelivered or TimedMessage input, and nullptr for other inputs.
const MessageDelivered* deliveryIn(const Input&);

/// Returns the time until the input's deadline, or zero if the input has no deadline.
Duration timeLeftOf(const Input&);

// These return a TimedMessage or TimedRequest, or the plain input if all durations are zero.
Input withTimeLeft(MessageDelivered, Duration timeLeft);
Input withTimeLeft(RequestReceived, Duration timeLeft, Duration age = {});

/// One entry of a node's input log. Numbers start at 1 in each incarnation and have no gaps.
struct Entry
{
    std::uint64_t number = 0;
    HybridTime time{};
    Instant now{}; ///< for a step, Moment::now on the node's own clock, which may be skewed
    Input what{};
};
BOOST_DESCRIBE_STRUCT(Entry, (), (number, time, now, what))

constexpr bool hasCompiledCodec(describe::Tag<Entry>)
{
    return true;
}

/// The serialisable form of a random number generator: Dice::state() and Dice::seed().
struct DiceState
{
    std::uint64_t a = 0;
    std::uint64_t b = 0;
    std::uint64_t c = 0;
    std::uint64_t d = 0;
    std::uint64_t seed = 0;
};
BOOST_DESCRIBE_STRUCT(DiceState, (), (a, b, c, d, seed))

DiceState stateOf(const Dice&);

/// Restores a random number generator. Returns nullopt if the state is invalid.
std::optional<Dice> diceOf(const DiceState&);

/// An armed timer and its remaining time on the node's own clock.
struct ArmedTimer
{
    std::uint16_t kind = 0;
    std::uint64_t about = 0;
    Duration left{};
};
BOOST_DESCRIBE_STRUCT(ArmedTimer, (), (kind, about, left))

/// A write that was handed to the disk and is not yet durable.
struct PendingWrite
{
    node::Sync sync = node::Sync::Forced;
    Bytes record{}; ///< node::Payload::encode()
};
BOOST_DESCRIBE_STRUCT(PendingWrite, (), (sync, record))

/// A node's complete state right after one input log entry. The node's later steps can be replayed
/// from here.
struct Checkpoint
{
    std::uint64_t incarnation = 0;
    std::uint64_t entry = 0; ///< 0 if the checkpoint precedes the first entry
    HybridTime time{};
    Bytes state{}; ///< node::Node::encode(); empty if the node has not booted
    Bytes disk{}; ///< node::Disk::encode() of the durable content
    DiceState dice{}; ///< the random number generator before the next step
    std::vector<ArmedTimer> alarms{};
    std::uint64_t synced = 0; ///< the number of durable writes in this incarnation
    std::vector<PendingWrite> unsynced{}; ///< the writes that are not yet durable, in order
    bool paused = false;
};
BOOST_DESCRIBE_STRUCT(Checkpoint, (),
                      (incarnation, entry, time, state, disk, dice, alarms, synced, unsynced,
                       paused))

} // namespace lightcone::real::cluster
