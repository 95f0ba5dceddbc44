#pragma once

#include "engine/core/dice.h"
#include "engine/core/time.h"
#include "engine/search/find/budget.h"
#include "engine/search/find/requests.h"
#include "engine/search/find/traffic.h"
#include "engine/sim/actions.h"
#include "engine/sim/world.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::search::find {

/// The random preferences of one run. A run that omits some kinds of faults and requests reaches
/// states that a run with all kinds misses.
struct Swarm
{
    std::vector<std::uint32_t> weights{}; ///< of each kind of act; 0: this run has none
    std::vector<std::size_t> requests{};
    Duration gap{}; ///< the mean time between two acts
    bool aims = false; ///< crashes and cuts wait for a Trigger
    double aimedCrash = 0; ///< the chance that such a fault is a crash
    double company = 0; ///< the chance that another node is cut off with the target
    double aimedRequest = 0; ///< the chance that the target first gets a request
};

/// Proposes random faults and requests within a budget.
class Picker
{
public:
    explicit Picker(Requests requests)
        : m_requests(std::move(requests))
    {
    }

    [[nodiscard]] const Requests& requests() const { return m_requests; }
    [[nodiscard]] Swarm swarm(Dice&) const;

    /// Picks an act that is possible now and charges it to the budget. Returns nothing if the
    /// random choice is impossible.
    std::optional<sim::Action> pick(const sim::World&, const Traffic&, const Swarm&, Budget& left,
                                    Dice&) const;

    /// A crash of this node, or a cut around it.
    static std::optional<sim::Action> faultAt(NodeId, const sim::World&, const Swarm&, Budget& left,
                                              Dice&);

    /// A request; without a node, to the one that the client chooses.
    std::optional<sim::Action> requestTo(NodeId, const sim::World&, const Swarm&, Budget& left,
                                         Dice&) const;

private:
    Requests m_requests;
};

/// What ends all faults: links, rules, disks, clocks, and nodes that are paused or down.
std::vector<sim::Action> repairsFor(const sim::World&, Repairs = Repairs::All);

} // namespace lightcone::search::find
