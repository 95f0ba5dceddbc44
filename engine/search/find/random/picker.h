#pragma once

#include "engine/core/dice.h"
#include "engine/core/time.h"
#include "engine/search/find/budget.h"
#include "engine/search/find/recent_flows.h"
#include "engine/search/find/request_generator.h"
#include "engine/sim/actions.h"
#include "engine/sim/simulation.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// The random preferences of one run. A run that omits some kinds of faults and requests reaches
/// states that a run with all kinds misses.
struct SwarmProfile
{
    std::vector<std::uint32_t> weights{}; ///< of each kind of act; 0: this run has none
    std::vector<std::size_t> requests{};
    Duration gap{}; ///< the mean time between two acts
    bool usesTrigger = false; ///< crashes and cuts wait for a Trigger
    double aimedCrash = 0; ///< the chance that such a fault is a crash
    double extraIsolationChance = 0; ///< the chance that another node is cut off with the target
    double aimedRequest = 0; ///< the chance that the target first gets a request
};

/// Proposes random faults and requests within a budget.
class ActPicker
{
public:
    explicit ActPicker(RequestGenerator requests)
        : m_requests(std::move(requests))
    {
    }

    [[nodiscard]] const RequestGenerator& requests() const { return m_requests; }
    [[nodiscard]] SwarmProfile randomProfile(Dice&) const;

    /// Picks an act that is possible now and charges it to the budget. Returns nothing if the
    /// random choice is impossible.
    std::optional<sim::Action> pick(const sim::Simulation&, const RecentFlows&, const SwarmProfile&,
                                    FaultBudget& left, Dice&) const;

    /// A crash of this node, or a cut around it.
    static std::optional<sim::Action> faultAt(NodeId, const sim::Simulation&, const SwarmProfile&,
                                              FaultBudget& left, Dice&);

    /// A request; without a node, to the one that the client chooses.
    std::optional<sim::Action> requestTo(NodeId, const sim::Simulation&, const SwarmProfile&,
                                         FaultBudget& left, Dice&) const;

private:
    RequestGenerator m_requests;
};

/// What ends all faults: links, rules, disks, clocks, and nodes that are paused or down.
std::vector<sim::Action> repairsFor(const sim::Simulation&, RepairPolicy = RepairPolicy::All);

} // namespace lightcone::search::find
