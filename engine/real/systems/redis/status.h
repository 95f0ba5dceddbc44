#pragma once

#include "engine/real/systems/probe.h"
#include "engine/real/systems/redis/resp.h"
#include "engine/real/systems/redis/state.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

/// From a member's answers to its state, without a socket. The answers are hostile.
namespace lightcone::real::systems::redis {

struct ParsedStatus
{
    State state{};
    bool ready = false;
    std::vector<ReportedMember> others{};
    std::optional<ChangeCount> changes{};
};

/// From a server's INFO.
ParsedStatus serverStatus(std::string_view info, NodeId self, const MemberResolver&);

/// Whether a server's INFO is that of a node of Redis Cluster.
bool isClusterNode(std::string_view info);

/// Adds its answers to CLUSTER INFO and CLUSTER NODES. Either may be an error.
void addCluster(ParsedStatus&, const RespValue& info, const RespValue& nodes,
                const MemberResolver&);

/// Of the groups in a Sentinel's INFO, the first by name whose primary is a known member; or else
/// the first of all. Empty if it watches none.
std::string groupIn(std::string_view info, const MemberResolver&);

/// What a Sentinel is asked about a group, as four commands.
Bytes sentinelQueries(std::string_view group);

/// From a Sentinel's INFO and its answers to those; none if it has no group.
ParsedStatus sentinelStatus(std::string_view info, std::span<const RespValue> answers,
                            const MemberResolver&);

/// Adds what a server cannot know alone: its epoch, its lag, and whether it strays. `newest` has a
/// place for each member, and in that of `self` its state before.
void completeFromPeers(State&, NodeId self, std::span<const std::optional<State>> newest);

} // namespace lightcone::real::systems::redis
