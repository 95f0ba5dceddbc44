#pragma once

#include "engine/core/ids.h"
#include "engine/sim/copy_on_write.h"
#include "engine/sim/rejoining_member.h"

#include <cstdint>
#include <vector>

namespace lightcone::sim {

/// A member's durable knowledge that the disk of `node` was replaced. The member's messages carry
/// the notice to its peers.
struct ReplacementNotice
{
    NodeId node{};
    std::uint32_t boots = 0; ///< the boot count of `node` before the replacement
    EventId cause{};
    EventId knownAfter{};
    bool isHandled = false; ///< true once the member counts no vote from the old disk
};

/// What one member stores about replaced disks. Disk backups and DetachedNode include this state.
struct RecoveryState
{
    CopyOnWrite<RejoiningMember>
        rejoin{}; ///< set from a disk replacement until the member has caught up
    std::vector<ReplacementNotice> notices{};
};

} // namespace lightcone::sim
