#pragma once

#include "engine/faults/actions/ledger.h"

#include <functional>
#include <utility>
#include <vector>

namespace lightcone::search::find {

/// The faults that the scenario itself has injected into a run of the search. The run also has the
/// faults that the search adds, and the scenario's repairs must leave those active.
class ScenarioFaults
{
public:
    explicit ScenarioFaults(faults::actions::FaultLedger empty)
        : m_own(std::move(empty))
    {
    }

    /// Records the fault, if any, that a scenario's act has started. `all` has the run's active
    /// faults, and `before` is the last event before the act.
    void recordStart(const faults::actions::FaultLedger& all, EventId before);

    /// Performs an action, which updates the ledger of the run. Returns true if the run is over.
    using Performer = std::function<bool(const faults::actions::Act&)>;

    /// Ends the faults that `repair` would end if the search had added none. Calls `asWritten` if
    /// the repair has just that effect, and otherwise performs narrower repairs, or none. Returns
    /// true if the run is over.
    bool repair(const faults::actions::Act& repair, const faults::actions::FaultLedger& all,
                const std::function<bool()>& asWritten, const Performer& perform);

private:
    [[nodiscard]] std::vector<faults::actions::Act>
    narrowRepairsOf(const faults::actions::FaultLedger::Entry& fault,
                    const faults::actions::FaultLedger& all) const;

    faults::actions::FaultLedger m_own;
};

} // namespace lightcone::search::find
