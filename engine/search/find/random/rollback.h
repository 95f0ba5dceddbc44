#pragma once

#include "engine/search/find/random/held_election.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lightcone::search::find {

/// A tactic that restores some members from older copies of their disks while other members are
/// away. The restored members accept writes and may restart, and then all members reconnect. Each
/// run assigns these parts at random.
class DiskRollbackTactic
{
public:
    using Move = HeldElectionTactic::Move;

    /// Plans the tactic's acts between `from` and `until`.
    DiskRollbackTactic(const sim::Simulation&, const RequestGenerator&, const FaultBudget&,
                       Instant from, Instant until, Dice&);

    /// Returns the next move, and charges it to the budget. Skips acts that are impossible or
    /// exceed the budget.
    Move next(const sim::Simulation&, FaultBudget& left, Dice&);
    [[nodiscard]] bool isOver() const { return m_next == m_acts.size(); }

private:
    struct PlannedAct
    {
        sim::Action action; ///< a Request has no body yet
        std::uint32_t FaultBudget::* cost = nullptr;
        std::int64_t pause = 0; ///< the pause after the act, as a share of all pauses
    };

    void addWrites(std::uint64_t count);
    void addAbsence(NodeId, Dice&);
    void wait(std::int64_t share) { m_acts.back().pause += share; }

    const RequestGenerator* m_requests;
    std::vector<PlannedAct> m_acts;
    std::size_t m_next = 0;
    Duration m_share{};
};

} // namespace lightcone::search::find
