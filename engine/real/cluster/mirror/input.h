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

/// The inputs of a live run: the nodes' input logs, merged into one order. The same inputs always
/// give the same events, so any moment of the run can be reconstructed.
namespace lightcone::real::cluster::mirror {

/// A checkpoint of the node, from which the node's steps are replayed.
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

/// Entries of the node's input log are missing. The node's state is unknown until the next
/// NodeJoined.
struct InputsLost
{
    std::string why{}; ///< one sentence
};
BOOST_DESCRIBE_STRUCT(InputsLost, (), (why))

/// The node's process has ended.
struct ProcessEnded
{
    std::string why{}; ///< one sentence; empty if unknown
};
BOOST_DESCRIBE_STRUCT(ProcessEnded, (), (why))

/// The explorer has lost or regained contact with the node.
struct ReachabilityChanged
{
    bool heard = true;
    std::string why{}; ///< one sentence
};
BOOST_DESCRIBE_STRUCT(ReachabilityChanged, (), (heard, why))

/// A user action that appears in no node's input log. If both `request` and `node` are set, this is
/// not a new action: the explorer has renewed its session, and resends that request under a new
/// client id.
struct UserActed
{
    std::string line{}; ///< the action as a scenario line
    RequestId request{}; ///< the request's id, if the action is a request
    NodeId node{}; ///< the node of a crash or restart, or the new client id of a request
};
BOOST_DESCRIBE_STRUCT(UserActed, (), (line, request, node))

/// The explorer's own request got no response in time.
struct RequestTimedOut
{
    RequestId request{};
};
BOOST_DESCRIBE_STRUCT(RequestTimedOut, (), (request))

/// A note that the explorer adds to the run.
struct Remarked
{
    std::string text{};
};
BOOST_DESCRIBE_STRUCT(Remarked, (), (text))

/// What is known about a node at the start of a part of a long run.
struct MemberImage
{
    NodeId node{};
    trace::Life life = trace::Life::NotStarted;
    std::optional<cluster::Checkpoint> checkpoint{}; ///< nullopt if the steps cannot be replayed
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

/// A request that a node has received and not yet responded to.
struct OpenRequest
{
    RequestId id{};
    NodeId at{};
    Bytes body{};
};
BOOST_DESCRIBE_STRUCT(OpenRequest, (), (id, at, body))

/// The first input of a later part of a long run. The part's event numbers and times count from
/// this input.
struct PartBegan
{
    std::vector<std::string> faults{}; ///< earlier actions on links, clocks and disks, in order
    std::vector<OpenRequest> requests{};
    std::vector<MemberImage> members{}; ///< empty if the mirror already has the members' states
};
BOOST_DESCRIBE_STRUCT(PartBegan, (), (faults, requests, members))

struct Input
{
    NodeId node{}; ///< the node that the input concerns; unset for the explorer itself
    Instant at{}; ///< in the run's time; never earlier than the previous input
    /// How far the clock of the node's machine is ahead of the explorer's. Set only if the offset
    /// has changed.
    std::optional<Duration> offset{};
    bool past = false; ///< true if the entry is from before the explorer connected
    /// For a NodeJoined or a boot, the nodes whose earlier inputs are not all known.
    std::vector<NodeId> untold{};
    std::variant<NodeJoined, InputRecorded, InputsLost, ProcessEnded, ReachabilityChanged,
                 UserActed, RequestTimedOut, Remarked, PartBegan>
        what{};

    /// The wall-clock time at which `at` is 0, in nanoseconds since the Unix epoch. Only one input
    /// of a run has this field set.
    std::optional<std::int64_t> began{};
};
BOOST_DESCRIBE_STRUCT(Input, (), (node, at, offset, past, untold, what, began))

/// Returns the request in an entry of any kind that has one, and nullptr for other entries.
inline const RequestReceived* requestIn(const cluster::Input& input)
{
    const auto* declined = std::get_if<RequestDeclined>(&input);
    const auto* timed =
        declined != nullptr ? &declined->request : std::get_if<TimedRequest>(&input);
    return timed != nullptr ? &timed->input : std::get_if<RequestReceived>(&input);
}

/// Returns the size of the complete states and disks that the input carries, or 0 if it carries
/// none.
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
