#pragma once

#include "engine/search/find/random/held_election.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lightcone::search::find {

/// Lets some members return from older copies of their disks while others are away. They take
/// writes and may restart, and then all meet again. Who does what is drawn for each run.
class DiskRollbackTactic
{
public:
    using Move = HeldElectionTactic::Move;

    /// Its acts lie between these two instants.
    DiskRollbackTactic(const sim::Simulation&, const RequestGenerator&, const FaultBudget&,
                       Instant from, Instant until, Dice&);

    /// Charges the move to the budget. It leaves out what is impossible or beyond the budget.
    Move next(const sim::Simulation&, FaultBudget& left, Dice&);
    [[nodiscard]] bool isOver() const { return m_next == m_acts.size(); }

private:
    struct PlannedAct
    {
        sim::Action action; ///< a Request has no body yet
        std::uint32_t FaultBudget::*cost = nullptr;
        std::int64_t pause = 0; ///< after it, as a share of all pauses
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
