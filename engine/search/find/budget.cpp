#include "engine/search/find/budget.h"

#include <array>

namespace lightcone::search::find {

std::span<const BudgetCard> budgetCards()
{
    static constexpr std::array cards{
        BudgetCard{"crashes", &Budget::crashes, "crashes of nodes"},
        BudgetCard{"restarts", &Budget::restarts, "restarts of crashed nodes"},
        BudgetCard{"pauses", &Budget::pauses, "nodes that stop for a while"},
        BudgetCard{"cuts", &Budget::cuts, "cut links, isolated nodes and partitions"},
        BudgetCard{"lost", &Budget::lost, "lost messages"},
        BudgetCard{"doubled", &Budget::doubled, "messages that arrive twice"},
        BudgetCard{"late", &Budget::late, "messages that are late by up to 2s"},
        BudgetCard{"reordered", &Budget::reordered, "messages that later ones overtake"},
        BudgetCard{"disks", &Budget::disks, "slow or full disks"},
        BudgetCard{"clocks", &Budget::clocks, "clocks that are set or drift"},
        BudgetCard{"forgetful", &Budget::forgetful, "disks that lose writes in a crash"},
        BudgetCard{"requests", &Budget::requests, "requests of clients"},
        BudgetCard{"narrow", &Budget::narrow, "links that get a small bandwidth"},
        BudgetCard{"closed", &Budget::closed, "connections that close"},
        BudgetCard{"replaced", &Budget::replaced, "disks that are replaced by empty ones"},
        BudgetCard{"restored", &Budget::restored, "disks that are put back from an older copy"},
    };
    return cards;
}

} // namespace lightcone::search::find
