#pragma once

#include "engine/core/time.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

/// A test of whether a cluster recovers from overload. engine/protocols/README.md defines recovery.
namespace lightcone::test {

struct RecoveryPlan
{
    /// The rest of the `cluster` line, without seed and clients. The settings must limit the
    /// capacity.
    std::string cluster;
    std::string load{}; ///< further settings of the `load` line
    std::string failure{}; ///< replies whose text contains this are not useful
    Duration within = std::chrono::seconds(5); ///< counted from the last repair
    std::uint32_t clients = 64;
    /// False for a mode in which these faults are known to violate invariants.
    bool keepsInvariants = true;
};

/// Returns the plan with so many clients that their requests queue for longer than their timeout.
inline RecoveryPlan crowded(RecoveryPlan plan)
{
    plan.clients = 256;
    return plan;
}

/// The useful replies that a scenario's clients received.
struct UsefulReplies
{
    std::vector<Instant> times;
    std::vector<std::string> failures; ///< failed expectations and invariants
    Instant
        lastSetback{}; ///< the last timeout of an attempt, or the last reply that was not useful
    std::vector<Duration> delays; ///< for each second, the longest journey of a delivered message
    std::size_t maxBacklog = 0; ///< the most operations that were open or queued at a sample
    std::size_t lastBacklog = 0;

    [[nodiscard]] double perSecond(Duration from, Duration to) const;
    [[nodiscard]] Duration maxDelay(Duration from, Duration to) const;
};

/// Runs the scenario to its end, or until `isFinished` returns true for a sample of the backlog.
UsefulReplies
usefulRepliesOf(const std::string& scenario, const std::string& failure = {},
                const std::function<bool(Instant, std::size_t backlog)>& isFinished = {});

/// Returns a description and the scenario for each seed that does not recover. LIGHTCONE_SEED
/// selects a single seed.
std::vector<std::string> failedRecoveries(const RecoveryPlan&, std::uint64_t seeds);

/// Fails the test for each seed that does not recover. LIGHTCONE_SEEDS scales the number of seeds.
void expectRecovery(const RecoveryPlan&, std::uint64_t seeds = 24);

} // namespace lightcone::test
