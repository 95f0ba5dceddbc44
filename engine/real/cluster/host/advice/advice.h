#pragma once

#include "engine/node/protocol.h"

#include <cstdint>
#include <string>
#include <string_view>

/// What an operator should do about a member's data. The code that detects a problem states only
/// the facts; `status`, `inspect` and the node's log add the advice from here.
namespace lightcone::real::cluster {

/// How the operator settles two histories of a cluster.
enum class ForkResolution : std::uint8_t {
    Merge, ///< no member has all data, so `unmark` lets both go on together
    ChooseLog, ///< by `recover`; `unmark` refuses a copy whose log has gone on
    /// By `recover`. No log shows whether a copy has taken writes, so `unmark` refuses a copy that
    /// has worked with another member.
    ChooseReplica,
};

/// The repair subcommands that work for one member, by the rules of its protocol.
struct RepairAbilities
{
    bool canReplace = false;
    bool hasReplica = false; ///< true if `snapshot` saves a copy of the cluster's keys
    ForkResolution forkResolution = ForkResolution::Merge;
    bool canRecover = false; ///< true if there is a survivor, and all others can be replaced
    bool hasOtherReplicas = false; ///< true if `recover` refuses some member that has keys
    bool canRemoveMembers = false;

    /// Returns true if some member has all data, so that `recover` accepts it.
    [[nodiscard]] bool hasSurvivor() const { return forkResolution != ForkResolution::Merge; }
};
RepairAbilities repairAbilitiesOf(const node::Protocol&, const node::Setup&, NodeId member);

enum class Diagnosis : std::uint8_t {
    /// A peer refuses the member's data. Only the member itself knows which of the next two
    /// applies.
    Refused,
    OlderCopy, ///< the data lacks writes that the member has acknowledged
    Diverged, ///< the data is marked, and may have writes that no other member has
    TwoHistories, ///< running members ignore each other, and each side may have its own writes
    PeersAreSilent, ///< the member cannot rejoin before it hears from certain peers
    PeersLackData, ///< the member cannot rejoin, because too few peers have their data
};

/// Returns the diagnosis of a directory whose FolderIdentity::outdated is `mark`.
Diagnosis diagnosisOfMark(std::string_view mark);

/// Returns the advice as a clause. Its commands are in the order in which to run them, and a
/// command that gives up data follows the command that saves the data.
std::string adviceFor(Diagnosis, const RepairAbilities& = {});

/// Returns the facts of a refusal, without the advice to replace the member. That advice is in the
/// marks and refusals of releases up to 0.6, and in the guard's sentences, which traces store.
std::string refusalFacts(std::string refusal);

} // namespace lightcone::real::cluster
