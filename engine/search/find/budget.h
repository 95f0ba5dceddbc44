#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace lightcone::search::find {

/// How often each kind of act may happen in one run of a search. Repairs (heal, resume, a healthy
/// disk) do not count.
struct FaultBudget
{
    std::uint32_t crashes = 3;
    std::uint32_t restarts = 3;
    std::uint32_t pauses = 1;
    std::uint32_t cuts = 3;
    std::uint32_t lost = 4;
    std::uint32_t doubled = 2;
    std::uint32_t late = 4;
    std::uint32_t reordered = 4;
    /// Off by default: a node with a slow disk may respond without writing.
    std::uint32_t disks = 0;
    std::uint32_t clocks = 0; ///< off by default: protocols with leases rely on clocks
    /// Off by default: no protocol survives a disk that forgets writes.
    std::uint32_t forgetful = 0;
    std::uint32_t requests = 15;
    std::uint32_t narrow = 0; ///< off by default: a narrow link shows little without a load
    std::uint32_t closed = 0;
    std::uint32_t replaced = 0; ///< off by default: papers assume that no disk is lost
    /// Off by default: papers assume that no disk is restored from a backup.
    std::uint32_t restored = 0;
};

constexpr FaultBudget noBudget{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};

/// Which faults are repaired before a run is checked for recovery.
enum class RepairPolicy : std::uint8_t { All, AllButCrashes, None };

struct BudgetCard
{
    std::string_view name;
    std::uint32_t FaultBudget::* amount;
    std::string_view text;
};

/// Returns one card for each member of FaultBudget, in order.
std::span<const BudgetCard> budgetCards();

} // namespace lightcone::search::find
