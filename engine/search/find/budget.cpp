#include "engine/search/find/budget.h"

#include <array>

namespace lightcone::search::find {

std::span<const BudgetCard> budgetCards()
{
    static constexpr std::array cards{
        BudgetCard{"crashes", &FaultBudget::crashes, "node crashes"},
        BudgetCard{"restarts", &FaultBudget::restarts, "restarts of crashed nodes"},
        BudgetCard{"pauses", &FaultBudget::pauses, "process pauses"},
        BudgetCard{"cuts", &FaultBudget::cuts, "cut links, isolated nodes and partitions"},
        BudgetCard{"lost", &FaultBudget::lost, "lost messages"},
        BudgetCard{"doubled", &FaultBudget::doubled, "duplicated messages"},
        BudgetCard{"late", &FaultBudget::late, "messages delayed by up to 2s"},
        BudgetCard{"reordered", &FaultBudget::reordered, "reordered messages"},
        BudgetCard{"disks", &FaultBudget::disks, "slow or full disks"},
        BudgetCard{"clocks", &FaultBudget::clocks, "clock skew or drift"},
        BudgetCard{"forgetful", &FaultBudget::forgetful, "disks that lose writes in a crash"},
        BudgetCard{"requests", &FaultBudget::requests, "client requests"},
        BudgetCard{"narrow", &FaultBudget::narrow, "links with reduced bandwidth"},
        BudgetCard{"closed", &FaultBudget::closed, "closed connections"},
        BudgetCard{"replaced", &FaultBudget::replaced, "disks that are replaced by empty ones"},
        BudgetCard{"restored", &FaultBudget::restored, "disks that are restored from a backup"},
    };
    return cards;
}

} // namespace lightcone::search::find
