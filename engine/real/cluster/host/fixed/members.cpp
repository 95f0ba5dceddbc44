#include "engine/real/cluster/host/fixed/members.h"

#include "engine/node/replicated.h"
#include "engine/real/cluster/host/roster.h"
#include "engine/real/cluster/host/status.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::cluster {

namespace {

/// Returns true if a directory of an earlier release has met so many unconfigured members that the
/// old cluster had a majority which is disjoint from a majority of the configured voters. For
/// example, three voters are configured, but the directory has met two more members.
bool hasMetAnotherMajority(const FolderMembers& requested, const node::Setup& setup,
                           const Roster& roster, const std::vector<NodeId>& met)
{
    const auto others = static_cast<std::size_t>(std::ranges::count_if(met, [&](NodeId peer) {
        return setup.member(peer) == nullptr && !std::ranges::contains(roster.removed, peer)
            && !std::ranges::contains(roster.added, peer, &MemberAddress::id);
    }));
    const auto voters = requested.voters.size();
    return voters != 0 && (voters / 2 + 1) + ((voters + others) / 2 + 1) <= voters + others;
}

std::string membershipChangeHint(const node::Protocol& protocol, const FolderMembers& requested)
{
    if (requested.voters.empty()) {
        return "'lightcone-node reconfigure' accepts the new members";
    }
    return supportsMembershipChanges(protocol.card())
        ? "'lightcone-cli member' changes the members of a running cluster, and if the other "
          "members are permanently lost, 'lightcone-node recover --alone' continues without them"
        : "if the other members are permanently lost, 'lightcone-node recover' restarts the "
          "cluster with the new members";
}

} // namespace

FolderMembers fixedMembersOf(const node::Protocol& protocol, const node::SetupPtr& setup,
                             NodeId self, const std::vector<MemberAddress>& addresses)
{
    const auto& rescue = node::rescueOf(protocol);
    const bool allAreFixed = node::replicatedOf(protocol) != nullptr
        || dynamic_cast<const node::Rescuable*>(&protocol) == nullptr;
    FolderMembers fixed;
    for (const auto& member : setup->members) {
        if (!member.spare
            && (allAreFixed
                || rescue.replacement(*setup, member.id).kind == node::Replacement::Kind::Breaks)) {
            const auto at = std::ranges::find(addresses, member.id, &MemberAddress::id);
            fixed.members.push_back(at != addresses.end() ? *at
                                                          : MemberAddress{member.id, member.name});
        }
    }
    if (node::replicatedOf(protocol) != nullptr) {
        const auto fresh = node::nodeOnDisk(protocol, self, setup, *protocol.makeDisk());
        fixed.voters = rescue.positionOf(*fresh, false).members;
    }
    return fixed;
}

bool haveSameMembers(const FolderMembers& some, const FolderMembers& others)
{
    const auto isSame = [](const MemberAddress& a, const MemberAddress& b) {
        return a.id == b.id && a.name == b.name;
    };
    return some.voters == others.voters && std::ranges::equal(some.members, others.members, isSame);
}

std::string membersText(const FolderMembers& fixed)
{
    std::vector<std::string> all;
    std::vector<std::string> voters;
    for (const auto& member : fixed.members) {
        all.push_back(printable(member.name));
        if (std::ranges::contains(fixed.voters, member.id)) {
            voters.push_back(all.back());
        }
    }
    return namesText(all)
        + (voters.empty() || voters == all ? "" : " (quorums of " + namesText(voters) + ")");
}

Result<void> checkMembers(Filesystem& files, const std::string& directory,
                          const node::Protocol& protocol, const node::SetupPtr& setup, NodeId self,
                          const std::vector<NodeId>& met)
{
    const auto stored = storedMembers(files, directory);
    const auto footing = stored ? storedFooting(files, directory) : stored.error();
    const auto roster = footing ? loadRoster(files, directory) : footing.error();
    if (!roster) {
        return roster.error();
    }
    const auto requested = fixedMembersOf(protocol, setup, self, {});
    if (*stored && haveSameMembers(**stored, requested)) {
        return {};
    }
    const auto status = footing->value_or(FolderFooting{});
    const bool fits = status.footing == node::Footing::Blank
        || (!*stored
            && (status.lineage != 0 || !hasMetAnotherMajority(requested, *setup, *roster, met)));
    if (fits) {
        return saveMembers(files, directory, requested);
    }
    return fail(fmt::format("{} belongs to a cluster of {}, but the configuration has {}, which "
                            "can lose acknowledged writes: restore the member list; {}",
                            directory, *stored ? membersText(**stored) : "more members",
                            membersText(requested), membershipChangeHint(protocol, requested)));
}

} // namespace lightcone::real::cluster
