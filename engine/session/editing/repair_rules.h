#pragma once

#include "engine/faults/actions/ledger.h"

namespace lightcone::session {

/// How much of a fault a repair ends.
enum class RepairReach : std::uint8_t { None, Part, Whole };

/// Says which action ends which fault. The verbs' rules come from FaultLedger, and those of a
/// protocol's own faults, such as `request slow 10 to b1`, from the protocol's card.
class RepairRules
{
public:
    explicit RepairRules(const trace::RunInfo&);

    /// Returns a ledger without active faults.
    [[nodiscard]] const faults::actions::FaultLedger& emptyLedger() const { return m_ledger; }

    /// Like faults::actions::repairOf(), but also for a protocol's own fault.
    [[nodiscard]] std::optional<faults::actions::Act> repairFor(const faults::actions::Act&) const;

    [[nodiscard]] bool isRepair(const faults::actions::Act&) const;

    /// Returns true if the action starts a fault that lasts until an action ends it.
    [[nodiscard]] bool isLasting(const faults::actions::Act&) const;

    /// Returns what the repair would do to the fault, if no other fault were active.
    [[nodiscard]] RepairReach reachOf(const faults::actions::Act& repair,
                                      const faults::actions::Act& fault) const;

private:
    faults::actions::FaultLedger m_ledger;
    std::vector<std::string> m_repairRequests; ///< such as "slow 1"
};

} // namespace lightcone::session
