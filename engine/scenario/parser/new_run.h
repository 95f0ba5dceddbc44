#pragma once

#include "engine/node/card.h"
#include "engine/scenario/parser/scenario.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// What a protocol's card proposes for a new run. No default of a scenario depends on it.
struct NewRunDefaults
{
    /// Those that the cluster does not set itself. Between distant regions, time-outs are longer.
    std::vector<Setting> parameters{};
    std::vector<Setting>
        simulationSettings{}; ///< likewise, for the traffic and the limits of nodes

    std::string description{}; ///< what the clients do, not translated
    std::string load = "keys=5";
    std::uint32_t rate = 20;
    Duration timeout{};

    /// So many that no request waits for a free one, even if all others hang.
    [[nodiscard]] std::uint32_t clientsFor(std::uint32_t requestsASecond) const;
    [[nodiscard]] std::string loadLine(std::uint32_t requestsASecond) const;
};

/// The limits of our real nodes, as `tests/bench/capacity.py limits` measures them. None for a
/// protocol that models the queues of its servers itself.
std::vector<Setting> measuredLimitsFor(const node::Card&);

/// The cluster may be wrong or incomplete.
NewRunDefaults newRunDefaultsFor(const ClusterLine&);

} // namespace lightcone::scenario::parser
