#include "engine/search/find/budget.h"

#include <array>

namespace lightcone::search::find {

std::span<const BudgetCard> budgetCards()
{
    static constexpr std::array cards{
        BudgetCard{"crashes", &Budget::crashes, "node crashes"},
        BudgetCard{"restarts", &Budget::restarts, "restarts of crashed nodes"},
        BudgetCard{"pauses", &Budget::pauses, "process pauses"},
        BudgetCard{"cuts", &Budget::cuts, "cut links, isolated nodes and partitions"},
        BudgetCard{"lost", &Budget::lost, "lost messages"},
        BudgetCard{"doubled", &Budget::doubled, "duplicated messages"},
        BudgetCard{"late", &Budget::late, "messages delayed by up to 2s"},
        BudgetCard{"reordered", &Budget::reordered, "reordered messages"},
        BudgetCard{"disks", &Budget::disks, "slow or full disks"},
        BudgetCard{"clocks", &Budget::clocks, "clock skew or drift"},
        BudgetCard{"forgetful", &Budget::forgetful, "disks that lose writes in a crash"},
        BudgetCard{"requests", &Budget::requests, "client requests"},
        BudgetCard{"narrow", &Budget::narrow, "links with reduced bandwidth"},
        BudgetCard{"closed", &Budget::closed, "closed connections"},
        BudgetCard{"replaced", &Budget::replaced, "disks that are replaced by empty ones"},
        BudgetCard{"restored", &Budget::restored, "disks that are restored from a backup"},
    };
    return cards;
}

} // namespace lightcone::search::find
