#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/payload.h"

#include <boost/describe.hpp>

#include <cstdint>

namespace lightcone::trace {

/// The kinds of events. The comments explain cause, peer, detail and payload where they are used.
enum class Kind : std::uint8_t {
    Start, ///< a node booted for the first time
    Crash, ///< detail: CrashReason
    Restart, ///< a crashed node booted from its disk
    Pause,
    Resume,
    /// Node → peer; cause: the step that sent the message; detail: Channel. The event's number is
    /// the message's id.
    Send,
    Deliver, ///< node ← peer; cause: the Send or Duplicate; detail: Channel. A step, unless the
             ///< receiver is a client
    Drop, ///< a message was lost; node: its sender; peer: its receiver; cause: its Send or
          ///< Duplicate; detail: DropReason
    /// A message was duplicated; cause: its Send (or Duplicate). The event's number is the copy's
    /// id.
    Duplicate,
    Timer, ///< a timer fired; cause: the step that armed it; tag: its kind; payload: none. A step
    Write, ///< a write was handed to the disk; cause: the step; detail: node::Sync
    Sync, ///< all writes so far are durable; cause: the last Write that it covers
    Request, ///< a client (node) begins an operation on peer; payload: the request
    /// The client's operation ended; cause: its Request; peer: the node that responded; detail:
    /// node::Answer.
    Reply,
    /// A node explains a decision; payload: node::Text; detail: queuedDetail, notCheckedDetail or
    /// 0.
    Note,
    Cut, ///< the link node → peer is cut; detail: Direction
    Heal, ///< the link node → peer is healed; detail: Direction
    Rule, ///< a rule for messages was added or removed; detail: 1 added, 0 removed; payload: the
          ///< rule
    Link, ///< a link's latency, loss, … changed; payload: the new model
    Clock, ///< a node's clock was set or its rate changed; payload: the new clock
    Disk, ///< a disk became slow, full, forgetful or healthy; payload: the new state
    /// A user's action; payload: node::Text, the scenario line. The resulting events have the Act
    /// as their cause.
    Act,
    Say, ///< narration; payload: node::Text
    Ask, ///< a question to the user; payload: node::Text
    Expect, ///< an expectation was checked; detail: 1 passed, 0 failed; payload: node::Text
    /// `cause` violated an invariant; tag: the invariant's index on the card; payload: node::Text,
    /// the explanation.
    Violation,
    Gap, ///< events of the node are missing here; payload: node::Text
    Cpu, ///< a CPU was slowed down or restored; payload: the new condition
};
BOOST_DESCRIBE_ENUM(Kind, Start, Crash, Restart, Pause, Resume, Send, Deliver, Drop, Duplicate,
                    Timer, Write, Sync, Request, Reply, Note, Cut, Heal, Rule, Link, Clock, Disk,
                    Act, Say, Ask, Expect, Violation, Gap, Cpu)

/// The kind of conversation that a message belongs to.
enum class Channel : std::uint8_t {
    Message, ///< between nodes, the protocol's Message
    Request, ///< from a client, the protocol's Request
    Reply, ///< to a client: the protocol's Reply, node::Redirect or node::Refusal
};
BOOST_DESCRIBE_ENUM(Channel, Message, Request, Reply)

enum class DropReason : std::uint8_t { Loss, Cut, Down, Rule, Hand };
BOOST_DESCRIBE_ENUM(DropReason, Loss, Cut, Down, Rule, Hand)

enum class CrashReason : std::uint8_t { Hand, DiskFull, Stopped };
BOOST_DESCRIBE_ENUM(CrashReason, Hand, DiskFull, Stopped)

enum class Direction : std::uint8_t { Both, OneWay };
BOOST_DESCRIBE_ENUM(Direction, Both, OneWay)

/// Detail of a client's Note: an operation, whose kind is in `tag`, waits for a free client. The
/// Note becomes the cause of its Request.
constexpr std::uint8_t queuedDetail = 1;

/// Detail of a Note without a node: the invariant with index `tag` is no longer checked, because
/// part of the run is unknown. The payload is the reason.
constexpr std::uint8_t notCheckedDetail = 2;

/// One event of a run. Its id is its position in the trace, from 1.
struct Event
{
    EventId cause{};
    Instant at{}; ///< in the run's time, never a node's own clock
    NodeId node{}; ///< where the event happened; none for narration and similar events
    NodeId peer{};
    Kind kind = Kind::Note;
    std::uint8_t detail = 0;
    std::uint16_t tag = 0; ///< the payload's alternative, or the timer's kind
    RequestId request{}; ///< the client operation that the event belongs to, if known
    node::PayloadPtr payload{};
};
static_assert(sizeof(Event) <= 64);

constexpr bool isNotChecked(const Event& event)
{
    return event.kind == Kind::Note && event.detail == notCheckedDetail;
}

/// Returns true if the event begins a step: a state machine ran, and its effects have this event as
/// their cause.
constexpr bool isStep(const Event& event)
{
    return event.kind == Kind::Start || event.kind == Kind::Restart || event.kind == Kind::Timer
        || (event.kind == Kind::Deliver && !isClient(event.node));
}

} // namespace lightcone::trace
