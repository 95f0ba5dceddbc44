#pragma once

#include "engine/node/card.h"
#include "engine/scenario/parser/scenario.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::scenario::parser {

/// The settings and traffic that a protocol's card proposes for a new run. They do not affect the
/// defaults of scenarios.
struct NewRunDefaults
{
    /// The proposed parameters that the cluster line does not set itself. Timeouts are longer
    /// between distant regions.
    std::vector<Setting> parameters{};
    std::vector<Setting> simulationSettings{}; ///< the proposed settings for traffic and node
                                               ///< limits that the cluster line does not set itself

    std::string description{}; ///< describes what the clients do; not translated
    std::string load = "keys=5";
    std::uint32_t rate = 20;
    Duration timeout{};

    /// Returns enough clients that no request waits for a free client, even if all other requests
    /// hang.
    [[nodiscard]] std::uint32_t clientsFor(std::uint32_t requestsASecond) const;
    [[nodiscard]] std::string loadLine(std::uint32_t requestsASecond) const;
};

/// Returns the limits of Lightcone's real nodes, as measured by `tests/bench/capacity.py limits`.
/// The result is empty for a protocol that models its servers' queues itself.
std::vector<Setting> measuredLimitsFor(const node::Card&);

/// The cluster line may be invalid or incomplete.
NewRunDefaults newRunDefaultsFor(const ClusterLine&);

} // namespace lightcone::scenario::parser
