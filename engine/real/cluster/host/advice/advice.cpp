#include "engine/real/cluster/host/advice/advice.h"

#include "engine/node/replicated.h"
#include "engine/real/cluster/host/roster.h"
#include "engine/real/cluster/storage/folder.h"

#include <algorithm>

namespace lightcone::real::cluster {
namespace {

/// Returns the advice to replace the member, ending in "otherwise", or an empty string if the
/// member cannot be replaced. Replacing is safe only while the other members serve clients, because
/// they then have all acknowledged writes of their history. If they do not, even an outdated
/// directory may hold the only copy of a write.
std::string replacementOr(const RepairAbilities& can)
{
    if (!can.canReplace) {
        return {};
    }
    return std::string("if the other members serve clients without this one, ")
        + (can.hasReplica ? "save its keys with 'lightcone-node snapshot', " : "")
        + "move its directory away and run 'lightcone-node replace'; otherwise ";
}

std::string adviceForTwoHistories(const RepairAbilities& can)
{
    if (!can.hasSurvivor()) {
        return "start all nodes, and run 'lightcone-node unmark' on each node that stops";
    }
    return std::string(
               "stop all nodes, save the keys of both sides with 'lightcone-node snapshot', and ")
        + (can.canRecover ? "run 'lightcone-node recover' on the side that you keep"
                          : "put one side into a new cluster with 'lightcone-cli restore'");
}

} // namespace

RepairAbilities repairAbilitiesOf(const node::Protocol& protocol, const node::Setup& setup,
                                  NodeId member)
{
    const auto& rescue = node::rescueOf(protocol);
    const auto* replicated = node::replicatedOf(protocol);
    const auto isReplaceable = [&](NodeId id) {
        return rescue.replacement(setup, id).kind != node::Replacement::Kind::Breaks;
    };
    RepairAbilities can{.canReplace = isReplaceable(member),
                        .canRemoveMembers = supportsMembershipChanges(protocol.card())};
    const node::SetupPtr borrowed(node::SetupPtr(), &setup);
    for (const auto& each : setup.members) {
        const auto empty = node::nodeOnDisk(protocol, each.id, borrowed, *protocol.makeDisk());
        const auto replica =
            replicated != nullptr ? replicated->replicaOf(*empty).kind : node::Replica::Kind::None;
        const bool hasReplica = replica != node::Replica::Kind::None;
        can.hasReplica = each.id == member ? hasReplica : can.hasReplica;
        if (rescue.found(*empty, false) || rescue.found(*empty, true)) {
            can.forkResolution = replica == node::Replica::Kind::Unordered
                ? ForkResolution::ChooseReplica
                : ForkResolution::ChooseLog;
            can.canRecover =
                can.canRecover || std::ranges::all_of(setup.members, [&](const auto& other) {
                    return other.id == each.id || isReplaceable(other.id);
                });
        } else {
            can.hasOtherReplicas = can.hasOtherReplicas || hasReplica;
        }
    }
    return can;
}

Diagnosis diagnosisOfMark(std::string_view mark)
{
    return mark.find(twoHistories) != mark.npos ? Diagnosis::Diverged : Diagnosis::OlderCopy;
}

std::string adviceFor(Diagnosis diagnosis, const RepairAbilities& can)
{
    switch (diagnosis) {
    case Diagnosis::OlderCopy:
        return "put the member's current data directory back if it still exists; or else, "
            + replacementOr(can) + "accept the older copy with 'lightcone-node unmark'";
    case Diagnosis::Diverged:
        return replacementOr(can) + adviceForTwoHistories(can);
    case Diagnosis::TwoHistories:
        return adviceForTwoHistories(can);
    case Diagnosis::PeersAreSilent:
        return can.canRemoveMembers
            ? "start those members, or remove them with 'lightcone-cli member remove'"
            : adviceFor(Diagnosis::PeersLackData, can);
    case Diagnosis::PeersLackData:
        if (!can.canRecover) {
            return "start those members with their data, or with a backup of it";
        }
        return std::string("start those members with their data; if that data is lost, stop all "
                           "nodes, find the latest data with 'lightcone-node inspect', and ")
            + (can.hasOtherReplicas ? "follow its advice there"
                                    : "run 'lightcone-node recover' there");
    case Diagnosis::Refused:
        break;
    }
    return "there may be two histories, so keep the refused data directory, and run "
           "'lightcone-node inspect' on it";
}

std::string refusalFacts(std::string refusal)
{
    for (const std::string_view advice :
         {": give it back its data, or replace the member",
          ". Give it back its data, or replace the member", ": replace the member"}) {
        if (const auto at = refusal.find(advice); at != refusal.npos) {
            refusal.erase(at, advice.size());
        }
    }
    return refusal;
}

} // namespace lightcone::real::cluster
