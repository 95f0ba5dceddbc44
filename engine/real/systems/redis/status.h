#pragma once

#include "engine/real/systems/probe.h"
#include "engine/real/systems/redis/resp.h"
#include "engine/real/systems/redis/state.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Converts a member's responses to its state, without any I/O. The responses are untrusted.
namespace lightcone::real::systems::redis {

struct ParsedStatus
{
    State state{};
    bool ready = false;
    std::vector<ReportedMember> others{};
    std::optional<ChangeCount> changes{};
};

/// Parses a server's response to INFO.
ParsedStatus serverStatus(std::string_view info, NodeId self, const MemberResolver&);

/// Returns true if the response to INFO comes from a Redis Cluster node.
bool isClusterNode(std::string_view info);

/// Adds the node's responses to CLUSTER INFO and CLUSTER NODES to the status. Either response may
/// be an error.
void addCluster(ParsedStatus&, const RespValue& info, const RespValue& nodes,
                const MemberResolver&);

/// Picks a group from a Sentinel's INFO: the first by name whose primary is a known member, or else
/// the first of all. The result is empty if the Sentinel monitors no group.
std::string groupIn(std::string_view info, const MemberResolver&);

/// Returns the four commands that ask a Sentinel about a group.
Bytes sentinelQueries(std::string_view group);

/// Parses a Sentinel's INFO and its responses to sentinelQueries(). `answers` is empty if the
/// Sentinel has no group.
ParsedStatus sentinelStatus(std::string_view info, std::span<const RespValue> answers,
                            const MemberResolver&);

/// Adds what a server cannot know by itself: its epoch, its lag, and State::strays. `newest` has an
/// element for each member; the element of `self` is that server's previous state.
void completeFromPeers(State&, NodeId self, std::span<const std::optional<State>> newest);

} // namespace lightcone::real::systems::redis
