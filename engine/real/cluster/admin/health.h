#pragma once

#include "engine/real/cluster/host/status.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

struct MemberHealth
{
    std::string name{};
    std::string peer{};
    std::string control{};
    std::string whyDown{}; ///< empty if the member responded
    std::string software{};
    NodeStatus status{}; ///< empty unless the member responded
    std::int64_t lag = -1; ///< committed entries behind the most advanced member; -1 if unknown
    bool votes = true; ///< false for a spare, and for a member that is still joining
    bool removed = false;
};

/// The status that the members of a cluster report at one moment, and the conclusions drawn from
/// it.
struct ClusterHealth
{
    std::string cluster{};
    std::string protocol{};
    std::vector<MemberHealth> members{};
    std::string leader{}; ///< empty if no responding member is the leader
    std::vector<std::string> problems{}; ///< one sentence each; empty if the cluster is healthy
    std::vector<std::string> warnings{}; ///< one sentence for each potential problem
    std::vector<std::string> checked{}; ///< one sentence for each replica comparison that passed
    std::vector<std::string> unchecked{}; ///< one sentence for each comparison that was not made
    bool isComparing = false; ///< true if a comparison in `unchecked` may still be made
    std::vector<trace::Symptom> symptoms{}; ///< the problems and warnings, with their names

    [[nodiscard]] const MemberHealth* member(const std::string& name) const
    {
        const auto found = std::ranges::find(members, name, &MemberHealth::name);
        return found == members.end() ? nullptr : &*found;
    }
};

/// Derives the leader, each member's lag and voting status, the problems and the checks from the
/// members' responses. `needs` is a member's quorumRequirementsJson(), but any other JSON value is
/// tolerated.
void evaluateHealth(ClusterHealth&, const boost::json::value& needs = {});

/// Formats an age as "12 s", "3 min", "5 h" or "40 d", or as "-" if it is unknown.
std::string ageText(std::int64_t seconds);

} // namespace lightcone::real::cluster
