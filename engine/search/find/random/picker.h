#pragma once

#include "engine/core/dice.h"
#include "engine/core/time.h"
#include "engine/faults/actions/act.h"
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

/// The randomly chosen preferences of one run (swarm testing). A run that omits some kinds of
/// faults and requests reaches states that a run with all kinds misses.
struct SwarmProfile
{
    std::vector<std::uint32_t> weights{}; ///< one weight for each kind of act; 0 disables the kind
    std::vector<std::size_t> requests{};
    Duration gap{}; ///< the mean time between two acts
    bool usesTrigger = false; ///< true if crashes and cuts wait for a FaultTrigger
    double aimedCrash = 0; ///< the probability that a triggered fault is a crash
    /// The probability that another node is cut off together with the target.
    double extraIsolationChance = 0;
    double aimedRequest = 0; ///< the probability that the target gets a request before the fault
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

    /// Picks an act that is possible now, and charges it to the budget. Returns nullopt if the
    /// randomly chosen act is impossible.
    std::optional<sim::Action> pick(const sim::Simulation&, const RecentFlows&, const SwarmProfile&,
                                    FaultBudget& left, Dice&) const;

    /// Returns a crash of the node, or a cut that isolates it.
    static std::optional<sim::Action> faultAt(NodeId, const sim::Simulation&, const SwarmProfile&,
                                              FaultBudget& left, Dice&);

    /// Returns a request to the node. If the node is unset, the client chooses the receiver.
    std::optional<sim::Action> requestTo(NodeId, const sim::Simulation&, const SwarmProfile&,
                                         FaultBudget& left, Dice&) const;

private:
    RequestGenerator m_requests;
};

/// Returns the acts that repair all faults: first the network, then each node.
std::vector<faults::actions::Act> repairsFor(const sim::Simulation&,
                                             RepairPolicy = RepairPolicy::All);

} // namespace lightcone::search::find
