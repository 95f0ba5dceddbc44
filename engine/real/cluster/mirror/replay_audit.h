#pragma once

#include "engine/real/cluster/mirror/mirrored_run.h"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace lightcone::real::cluster::mirror {

/// Replays inputs that another build may have recorded, and finds the first step that this build
/// executes differently. The comparison uses what the inputs show: the messages that arrived and
/// the number of synced writes. Inputs do not show replies and notes.
class ReplayAudit
{
public:
    /// Applies the input to the run, and checks the input against the replayed steps.
    void applyInput(const Input&, MirroredRun&);

    /// Returns the number of inputs before the first step that differs, or nullopt if no step
    /// differs.
    [[nodiscard]] std::optional<std::uint64_t> firstDivergence() const { return m_difference; }

private:
    struct Step
    {
        std::uint64_t inputs = 0; ///< the number of inputs before this step
        std::vector<std::uint64_t> sent{}; ///< a hash of the receiver and body of each message
    };

    void recordStep(const cluster::MessageName& first, std::uint64_t inputs, const node::Effects&);
    void checkArrival(const cluster::MessageName&, std::uint64_t hash);
    void recordDivergence(std::uint64_t inputs);

    std::map<cluster::MessageName, Step> m_steps; ///< by the name of the step's first message
    /// The hashes of messages that arrived before the step that sent them was known.
    std::map<cluster::MessageName, std::uint64_t> m_early;
    std::optional<std::uint64_t> m_difference;
};

} // namespace lightcone::real::cluster::mirror
