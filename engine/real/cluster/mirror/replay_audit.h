#pragma once

#include "engine/real/cluster/mirror/mirrored_run.h"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace lightcone::real::cluster::mirror {

/// Repeats inputs that another build may have recorded, and finds the first step that this build
/// takes differently. Inputs show the messages that arrived and the number of writes that were
/// synced. They do not show replies and notes.
class ReplayAudit
{
public:
    /// Gives the input to the run.
    void applyInput(const Input&, MirroredRun&);

    /// The number of inputs before the step that differs.
    [[nodiscard]] std::optional<std::uint64_t> firstDivergence() const { return m_difference; }

private:
    struct Step
    {
        std::uint64_t inputs = 0; ///< before it
        std::vector<std::uint64_t> sent{}; ///< the hashes of receiver and body
    };

    void recordStep(const cluster::MessageName& first, std::uint64_t inputs, const node::Effects&);
    void checkArrival(const cluster::MessageName&, std::uint64_t hash);
    void recordDivergence(std::uint64_t inputs);

    std::map<cluster::MessageName, Step> m_steps; ///< by the name of their first message
    std::map<cluster::MessageName, std::uint64_t> m_early; ///< arrived before their step was known
    std::optional<std::uint64_t> m_difference;
};

} // namespace lightcone::real::cluster::mirror
