#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/describe/value.h"
#include "engine/node/effects.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/host/input_log.h"
#include "engine/real/cluster/wire/fault.h"
#include "engine/real/cluster/wire/inputs.h"
#include "engine/real/cluster/wire/messages.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

/// The messages on the control port. They travel as the bodies of Control frames, after Hello and
/// Welcome. The node sends the first message, which is Terms.
namespace lightcone::real::cluster {

// Messages from an explorer to a node

enum class WatchFrom : std::uint8_t {
    Now, ///< the node's current state
    Oldest, ///< the oldest entry that the node still has
    After, ///< the entry after a given entry, or the oldest entry if that one is gone
};
BOOST_DESCRIBE_ENUM(WatchFrom, Now, Oldest, After)

/// Subscribes to the node's input log. Allowed only once per connection.
struct Watch
{
    WatchFrom from = WatchFrom::Now;
    std::uint64_t incarnation = 0; ///< only for After
    std::uint64_t entry = 0; ///< only for After
};
BOOST_DESCRIBE_STRUCT(Watch, (), (from, incarnation, entry))

enum class Topic : std::uint8_t {
    State, ///< as a checkpoint
    Configuration, ///< as JSON, without secrets
};
BOOST_DESCRIBE_ENUM(Topic, State, Configuration)

struct Inspect
{
    std::uint64_t id = 0; ///< repeated in the response
    Topic topic = Topic::State;
};
BOOST_DESCRIBE_STRUCT(Inspect, (), (id, topic))

/// Sends a request to the node, as a client would. Only for operators.
struct Submit
{
    std::uint64_t id = 0;
    RequestId request{};
    Bytes body{}; ///< node::Payload::encode() of the protocol's Request
};
BOOST_DESCRIBE_STRUCT(Submit, (), (id, request, body))

/// Injects a fault. Only for operators.
struct InjectFault
{
    std::uint64_t id = 0;
    Fault fault{};
    std::string line{}; ///< the fault as a scenario line, which the node records
};

/// Informs a node of added or removed members. Only for operators.
struct ChangeRoster
{
    std::uint64_t id = 0;
    Roster roster{};
};
BOOST_DESCRIBE_STRUCT(ChangeRoster, (), (id, roster))

/// A Submit with the times of a RequestHeader.
struct TimedSubmit
{
    Submit submit{};
    Duration timeLeft{};
    Duration age{};
    Duration sincePrevious{};
};
BOOST_DESCRIBE_STRUCT(TimedSubmit, (), (submit, timeLeft, age, sincePrevious))

using ExplorerMessage =
    std::variant<Watch, Inspect, Submit, InjectFault, ChangeRoster, TimedSubmit>;

// Messages from a node to an explorer

/// The node's first message: the parameters that the explorer needs to replay the node's steps, and
/// the explorer's permissions.
struct Terms
{
    Bytes parameters{}; ///< describe::encode() of node::Setup::parameters
    std::string whyNoFaults{}; ///< why the explorer may not inject faults; empty if it may
    std::string whyNoRequests{}; ///< why the explorer may not send requests; empty if it may
};
BOOST_DESCRIBE_STRUCT(Terms, (), (parameters, whyNoFaults, whyNoRequests))

/// Part of a checkpoint. The parts arrive in order and without other checkpoints between them.
struct CheckpointPart
{
    std::uint64_t id = 0; ///< the id of the Inspect message; 0 for the start of a subscription
    bool last = false;
    Bytes bytes{}; ///< the concatenated parts form an encoded Checkpoint
};
BOOST_DESCRIBE_STRUCT(CheckpointPart, (), (id, last, bytes))

/// Reports that the requested input log entries are no longer available. A checkpoint follows.
struct InputsMissing
{
    std::uint64_t incarnation = 0; ///< of the first missing entry
    std::uint64_t entry = 0;
    bool bornAgain = false; ///< true if the node has restarted since that entry
    std::string why{}; ///< one sentence
};
BOOST_DESCRIBE_STRUCT(InputsMissing, (), (incarnation, entry, bornAgain, why))

/// Entries of the input log, in order and without gaps.
struct InputBatch
{
    EncodedEntries stretch{};
};
BOOST_DESCRIBE_STRUCT(InputBatch, (), (stretch))

/// The node's promise that all future entries of its input log will have times after `time`.
struct Watermark
{
    HybridTime time{};
    std::uint64_t last = 0; ///< the number of the newest entry
    std::int64_t wall = 0; ///< the node's own clock: nanoseconds since the Unix epoch
};
BOOST_DESCRIBE_STRUCT(Watermark, (), (time, last, wall))

/// The response to an Inspect of the configuration.
struct TextReply
{
    std::uint64_t id = 0;
    std::string text{};
};
BOOST_DESCRIBE_STRUCT(TextReply, (), (id, text))

/// The response to a Submit.
struct RequestReply
{
    std::uint64_t id = 0;
    node::Answer answer = node::Answer::Done;
    Bytes body{}; ///< as in a Reply frame
};
BOOST_DESCRIBE_STRUCT(RequestReply, (), (id, answer, body))

/// Confirms that the node has carried out an InjectFault or a ChangeRoster.
struct CommandAccepted
{
    std::uint64_t id = 0;
};
BOOST_DESCRIBE_STRUCT(CommandAccepted, (), (id))

/// Reports that the node has not carried out one of the explorer's commands.
struct CommandRejected
{
    std::uint64_t id = 0;
    std::string why{}; ///< one sentence
};
BOOST_DESCRIBE_STRUCT(CommandRejected, (), (id, why))

using NodeMessage = std::variant<Terms, CheckpointPart, InputsMissing, InputBatch, Watermark,
                                 TextReply, RequestReply, CommandAccepted, CommandRejected>;

// Encoding of frame bodies. The readers get untrusted input, and return an Error if it is invalid.
Bytes toBody(const ExplorerMessage&);
Bytes toBody(const NodeMessage&);
Result<ExplorerMessage> readExplorerMessage(BytesView body);
Result<NodeMessage> readNodeMessage(BytesView body);

/// Decodes Terms::parameters of a node that announces this build's watchedShapes().
Result<describe::Value> decodeTermsParameters(const node::Protocol&, BytesView parameters);

/// The largest body of a Control frame. Longer checkpoints are split into parts.
constexpr std::size_t maxControlFrameBytes = std::size_t{256} << 10;

/// The maximum size of a checkpoint, summed over all its parts.
constexpr std::size_t maxCheckpointBytes = std::size_t{1} << 30;

} // namespace lightcone::real::cluster
