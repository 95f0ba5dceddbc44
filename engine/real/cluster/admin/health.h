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
    std::string whyDown{}; ///< empty: it answered
    std::string software{};
    NodeStatus status{}; ///< empty for release 0.1.0, which reports none
    std::int64_t lag = -1; ///< committed entries behind the newest member; -1: not known
    bool votes = true; ///< false for a spare, and for a member that is still joining
    bool removed = false;
};

/// What the members of a cluster say about themselves at one moment.
struct ClusterHealth
{
    std::string cluster{};
    std::string protocol{};
    std::vector<MemberHealth> members{};
    std::string leader{}; ///< empty: no member that answered leads
    std::vector<std::string> problems{}; ///< one sentence each; none: the cluster is healthy
    std::vector<std::string> warnings{}; ///< the same for what may become a problem
    std::vector<std::string> checked{}; ///< the same for the comparisons that have succeeded
    std::vector<std::string> unchecked{}; ///< the same for those that were not made
    bool isComparing = false; ///< one of those may still be made
    std::vector<trace::Symptom> symptoms{}; ///< the problems and warnings with their names

    [[nodiscard]] const MemberHealth* member(const std::string& name) const
    {
        const auto found = std::ranges::find(members, name, &MemberHealth::name);
        return found == members.end() ? nullptr : &*found;
    }
};

/// Derives the leader, each member's lag and vote, the problems and the checks from the members'
/// answers. `needs` is a member's quorumRequirementsJson(), or any other value.
void evaluateHealth(ClusterHealth&, const boost::json::value& needs = {});

/// "12 s", "3 min", "5 h", "40 d"; "-" if not known.
std::string ageText(std::int64_t seconds);

} // namespace lightcone::real::cluster
