#pragma once

#include "engine/core/dice.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/deadline.h"
#include "engine/node/marks.h"
#include "engine/node/payload.h"

#include <compare>
#include <cstdint>
#include <fmt/format.h>
#include <string>
#include <variant>
#include <vector>

namespace lightcone::node {

/// Whether the notes of a step will be read. Unread notes stay empty, which saves formatting them.
enum class Notes : std::uint8_t { Read, Unread };

/// The context of a step: the time on the node's own clock, which may be skewed, and the node's
/// random number generator.
struct Moment
{
    Instant now;
    Dice& dice;
    Notes notes = Notes::Read;
    MarkSink* marks = nullptr;
    Deadline deadline{}; ///< the deadline of the request or message being handled
};

/// Identifies a timer of one node. `kind` is the protocol's Timer enumerator. `about` distinguishes
/// timers of the same kind, for example by transaction or slot, and is 0 if there is only one.
/// Arming a timer that is already armed reschedules it.
struct TimerId
{
    std::uint16_t kind = 0;
    std::uint64_t about = 0;
    friend constexpr auto operator<=>(const TimerId&, const TimerId&) = default;
};

/// Whether the step's messages wait until a write is durable. They wait for a Forced write. A Lazy
/// write is synced with the next Forced write or when the disk is idle, and a crash may lose it
/// (Mohan, Lindsay, Obermarck 1986: forced and non-forced log writes).
enum class Sync : std::uint8_t { Forced, Lazy };
BOOST_DESCRIBE_ENUM(Sync, Forced, Lazy)

/// The outcome of an operation for its client. Refused and Redirected mean that the node did not
/// and will not execute the operation. Unknown means that no response came in time, so the
/// operation may or may not take effect.
enum class Answer : std::uint8_t { Done, Refused, Redirected, Unknown };
BOOST_DESCRIBE_ENUM(Answer, Done, Refused, Redirected, Unknown)

/// When a step's message is sent. A Durable message waits for the node's forced writes. An AtOnce
/// message promises nothing that this node must remember, so it does not wait for the disk (Ongaro
/// 2014, §10.2.1), and may overtake Durable messages.
enum class Leaves : std::uint8_t { Durable, AtOnce };

struct Send
{
    NodeId to;
    PayloadPtr message;
    Leaves leaves = Leaves::Durable;
    Duration timeLeft{}; ///< see Deadline::timeLeft()
};

struct Arm
{
    TimerId timer;
    Duration after;
};

struct Disarm
{
    TimerId timer;
};

struct Write
{
    PayloadPtr record;
    Sync sync = Sync::Forced;
};

struct Reply
{
    RequestId request;
    Answer answer = Answer::Done;
    PayloadPtr body;
    Leaves leaves = Leaves::Durable;
};

/// A remark on a node's decision, recorded as an event: "becomes leader of term 3".
struct Note
{
    std::string text;
};

/// Why a step refused or ignored its message: "its log is longer". Unlike a Note, a Reason is not
/// an event, so adding one changes neither a run's event numbers nor its hash.
struct Reason
{
    enum class Kind : std::uint8_t { Refuses, Ignores };
    Kind kind = Kind::Refuses;
    std::string text;
    friend bool operator==(const Reason&, const Reason&) = default;
};

using Effect = std::variant<Send, Arm, Disarm, Write, Reply, Note, Reason>;

/// The effects of a step as data, in order. A driver executes the effects after the step has
/// returned, so protocols are never re-entered. The durability rule: messages and replies are sent
/// only when all forced writes up to and including this step's are durable, unless they are marked
/// Leaves::AtOnce.
using Effects = std::vector<Effect>;

/// Reply bodies that all protocols share.
struct Redirect
{
    NodeId to; ///< the node to ask instead; unset if unknown
};
BOOST_DESCRIBE_STRUCT(Redirect, (), (to))

struct Refusal
{
    std::string reason;
};
BOOST_DESCRIBE_STRUCT(Refusal, (), (reason))

/// A text in a trace: a note, a narration or a user's action.
struct Text
{
    std::string text;
};
BOOST_DESCRIBE_STRUCT(Text, (), (text))

// These functions add an effect to a step. They are compiled once, because protocols call them in
// hundreds of places.
void addSend(Effects&, NodeId to, PayloadPtr message, Leaves);
void addArm(Effects&, TimerId, Duration after);
void addDisarm(Effects&, TimerId);
void addWrite(Effects&, PayloadPtr record, Sync);
void addReply(Effects&, RequestId, Answer, PayloadPtr body, Leaves);
void addNote(Effects&, Notes, fmt::string_view format, fmt::format_args);
void addReason(Effects&, Notes, Reason::Kind, fmt::string_view format, fmt::format_args);

/// Returns the text of a fmt::format_string. fmt 9 has only the conversion, which 12.2 deprecates.
template <class FormatString>
fmt::string_view formatText(const FormatString& format)
{
#if FMT_VERSION >= 100000
    return format.get();
#else
    return format;
#endif
}

extern template class TypedPayload<Redirect>;
extern template class TypedPayload<Refusal>;
extern template class TypedPayload<Text>;

} // namespace lightcone::node
