#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/real/cluster/wire/inputs.h"
#include "engine/trace/event.h"
#include "engine/trace/state.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// The inputs of a live run: the nodes' input logs, merged into one order. The same inputs give the
/// same events, so any moment of the run can be found again.
namespace lightcone::real::cluster::mirror {

/// A checkpoint of the node. Its steps are repeated from here.
struct NodeJoined
{
    cluster::Checkpoint checkpoint{};
};
BOOST_DESCRIBE_STRUCT(NodeJoined, (), (checkpoint))

/// The next entry of the node's input log.
struct InputRecorded
{
    cluster::Entry entry{};
};
BOOST_DESCRIBE_STRUCT(InputRecorded, (), (entry))

/// Entries are missing. Nothing is known of the node until the next NodeJoined.
struct InputsLost
{
    std::string why{}; ///< one sentence
};
BOOST_DESCRIBE_STRUCT(InputsLost, (), (why))

/// The node's process has ended.
struct ProcessEnded
{
    std::string why{}; ///< one sentence; empty: unknown
};
BOOST_DESCRIBE_STRUCT(ProcessEnded, (), (why))

/// Whether the explorer hears the node.
struct ReachabilityChanged
{
    bool heard = true;
    std::string why{}; ///< one sentence
};
BOOST_DESCRIBE_STRUCT(ReachabilityChanged, (), (heard, why))

/// An act of the explorer's user that no node's input log contains. With both a request and a node
/// it is no new act: the explorer has renewed its session, and sends that request under a new id.
struct UserActed
{
    std::string line{}; ///< as in a scenario
    RequestId request{}; ///< for a request: its id
    NodeId node{}; ///< for a crash or restart: the node; for a request: the client's new id
};
BOOST_DESCRIBE_STRUCT(UserActed, (), (line, request, node))

/// The explorer's own request got no answer in time.
struct RequestTimedOut
{
    RequestId request{};
};
BOOST_DESCRIBE_STRUCT(RequestTimedOut, (), (request))

/// A note of the explorer.
struct Remarked
{
    std::string text{};
};
BOOST_DESCRIBE_STRUCT(Remarked, (), (text))

/// What is known of a node where a part begins.
struct MemberImage
{
    NodeId node{};
    trace::Life life = trace::Life::NotStarted;
    std::optional<cluster::Checkpoint> checkpoint{}; ///< nothing: its steps cannot be repeated
    Duration offset{};

    // How far the node is known to be beyond its checkpoint:
    std::uint64_t aheadIncarnation = 0;
    std::uint64_t aheadEntry = 0;
    std::uint64_t aheadSynced = 0;
    cluster::HybridTime doubted{};
};
BOOST_DESCRIBE_STRUCT(MemberImage, (),
                      (node, life, checkpoint, offset, aheadIncarnation, aheadEntry, aheadSynced,
                       doubted))

/// A request that a node has received and not yet answered.
struct OpenRequest
{
    RequestId id{};
    NodeId at{};
    Bytes body{};
};
BOOST_DESCRIBE_STRUCT(OpenRequest, (), (id, at, body))

/// The first input of a later part of a long run. Its events and its time count from here.
struct PartBegan
{
    std::vector<std::string> faults{}; ///< earlier acts on links, clocks and disks, in order
    std::vector<OpenRequest> requests{};
    std::vector<MemberImage> members{}; ///< empty: the world has its members already
};
BOOST_DESCRIBE_STRUCT(PartBegan, (), (faults, requests, members))

struct Input
{
    NodeId node{}; ///< the node that it is about; none: the explorer itself
    Instant at{}; ///< in the run's time; never earlier than the previous input
    std::optional<Duration> offset{}; ///< how far the machine's clock is ahead of the explorer's,
                                      ///< if that has changed
    bool past = false; ///< the entry is from before the explorer connected
    std::vector<NodeId> untold{}; ///< for a NodeJoined or a boot: nodes whose earlier inputs are
                                  ///< not all known
    std::variant<NodeJoined, InputRecorded, InputsLost, ProcessEnded, ReachabilityChanged,
                 UserActed, RequestTimedOut, Remarked, PartBegan>
        what{};

    /// The time of day at which `at` is 0, in nanoseconds since the Unix epoch. One input has it.
    std::optional<std::int64_t> began{};
};
BOOST_DESCRIBE_STRUCT(Input, (), (node, at, offset, past, untold, what, began))

/// The bytes of the whole state or disk that the input brings, if it does.
inline std::size_t stateBytesIn(const Input& input)
{
    if (const auto* joined = std::get_if<NodeJoined>(&input.what)) {
        return joined->checkpoint.state.size() + joined->checkpoint.disk.size();
    }
    if (const auto* part = std::get_if<PartBegan>(&input.what)) {
        std::size_t bytes = 0;
        for (const auto& each : part->members) {
            bytes +=
                each.checkpoint ? each.checkpoint->state.size() + each.checkpoint->disk.size() : 0;
        }
        return bytes;
    }
    const auto* recorded = std::get_if<InputRecorded>(&input.what);
    const auto* booted =
        recorded != nullptr ? std::get_if<cluster::Booted>(&recorded->entry.what) : nullptr;
    return booted != nullptr ? booted->disk.size() : 0;
}

} // namespace lightcone::real::cluster::mirror
