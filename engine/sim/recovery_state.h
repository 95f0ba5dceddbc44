#pragma once

#include "engine/core/ids.h"
#include "engine/sim/copy_on_write.h"
#include "engine/sim/rejoining_member.h"

#include <cstdint>
#include <vector>

namespace lightcone::sim {

/// A member's durable knowledge that a disk was replaced. The member's messages carry it.
struct ReplacementNotice
{
    NodeId node{};
    std::uint32_t boots = 0; ///< of that node, before the replacement
    EventId cause{};
    EventId knownAfter{};
    bool isHandled = false; ///< the member counts no vote of the old disk
};

/// What one member stores about replaced disks. A backup of its disk and a Site include it.
struct RecoveryState
{
    CopyOnWrite<RejoiningMember>
        rejoin{}; ///< only from a replaced disk until the member has caught up
    std::vector<ReplacementNotice> notices{};
};

} // namespace lightcone::sim
