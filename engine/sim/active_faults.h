#pragma once

#include "engine/faults/actions/ledger.h"
#include "engine/sim/actions.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::sim {

/// The faults that actions have injected and not yet repaired. Translates an EndFault into other
/// actions, for the simulator and for real processes.
class ActiveFaults
{
public:
    struct InjectedFault
    {
        EventId start{}; ///< the Act event
        Instant at{};
        Action action{};
    };

    explicit ActiveFaults(faults::actions::ClusterLayout layout)
        : m_ledger(std::move(layout))
    {
    }

    using ActionCheck = std::function<std::optional<std::string>(const Action&)>;

    /// Returns why the action is impossible. `check` is the driver's check of all other actions
    /// than EndFault.
    [[nodiscard]] std::optional<std::string> whyNot(const Action&, const ActionCheck& check) const;

    /// Records a possible action, and returns what the driver must do for it. For an EndFault,
    /// these actions leave the state that the other active faults prescribe. Any other action is
    /// returned unchanged.
    std::vector<Action> apply(const Action&, EventId act, Instant now);

    /// Like apply(), for a driver that does not need the result.
    void record(const Action&, EventId act, Instant now);

    /// Forgets all faults without repairing them.
    void clear()
    {
        m_ledger.clear();
        m_injected.clear();
    }

    /// Returns true if the fault's plain inverse would also affect another fault. The fault must be
    /// active.
    [[nodiscard]] bool overlaps(const EndFault&) const;

    [[nodiscard]] const faults::actions::FaultLedger& ledger() const { return m_ledger; }

    /// Returns the latest action that has an inverse, or nullptr.
    [[nodiscard]] const InjectedFault* newest() const { return m_newest.get(); }

private:
    using Entry = faults::actions::FaultLedger::Entry;
    using Resource = faults::actions::FaultResource;

    [[nodiscard]] const Entry* find(const EndFault&) const;
    [[nodiscard]] std::vector<Action> partsOf(const EndFault&, Instant now) const;
    [[nodiscard]] const InjectedFault& injectionOf(const Entry&) const;
    [[nodiscard]] const Entry* newestOtherHolder(const Resource&, const Entry& ended) const;
    [[nodiscard]] std::optional<LinkChange> remainingChange(const Resource&,
                                                            const Entry& ended) const;
    [[nodiscard]] std::vector<Action> linkSettingsWithout(const Entry&) const;
    [[nodiscard]] std::vector<Action> healsOf(const Entry&) const;
    [[nodiscard]] SetClock clockWithout(const Entry&, Instant now) const;

    faults::actions::FaultLedger m_ledger;
    std::vector<std::shared_ptr<const InjectedFault>> m_injected; ///< parallel to the ledger
    std::shared_ptr<const InjectedFault> m_newest;
};

} // namespace lightcone::sim
