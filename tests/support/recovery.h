#pragma once

#include "engine/core/time.h"

#include <cstdint>
#include <string>
#include <vector>

/// Whether a cluster recovers from overload. engine/protocols/README.md has the definition.
namespace lightcone::test {

struct RecoveryPlan
{
    /// The words after `cluster`, without seed and clients. They must limit the capacity.
    std::string cluster;
    std::string load{}; ///< further words of the `load` line
    std::string failure{}; ///< replies whose text contains this are not useful
    Duration within = std::chrono::seconds(5); ///< of the last repair
    std::uint32_t clients = 64;
    bool keepsInvariants = true; ///< false for a mode that these faults are known to break
};

/// With so many clients that the queue of their requests is longer than their time-out.
inline RecoveryPlan crowded(RecoveryPlan plan)
{
    plan.clients = 256;
    return plan;
}

/// What a scenario's clients got.
struct UsefulReplies
{
    std::vector<Instant> times;
    std::vector<std::string> failures; ///< of expectations and invariants

    [[nodiscard]] double perSecond(Duration from, Duration to) const;
};

UsefulReplies usefulRepliesOf(const std::string& scenario, const std::string& failure = {});

/// For each seed that does not recover, a sentence and its scenario. LIGHTCONE_SEED runs only one.
std::vector<std::string> failedRecoveries(const RecoveryPlan&, std::uint64_t seeds);

/// Fails the test for each of them. LIGHTCONE_SEEDS scales the number of seeds.
void expectRecovery(const RecoveryPlan&, std::uint64_t seeds = 24);

} // namespace lightcone::test
