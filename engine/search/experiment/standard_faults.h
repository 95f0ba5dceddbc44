#pragma once

#include "engine/search/experiment/scores.h"
#include "engine/search/experiment/timed_run.h"

#include <optional>
#include <span>

/// The faults against which each mitigation is tried, besides those of its incident.
namespace lightcone::search::experiment {

/// How long the cluster is observed after a standard fault has begun.
constexpr Duration standardFaultTime = std::chrono::seconds(4);

struct StandardFault
{
    enum class Kind : std::uint8_t {
        Crash, ///< the node stays down
        Isolation, ///< lasts half of standardFaultTime
        PacketLoss, ///< 10 % on all links of the node
    };
    Kind kind = Kind::Crash;
    std::string role{}; ///< the role of the target; empty if the nodes have no roles
    std::string scenario{}; ///< the fault on the unchanged cluster
    explain::incidents::ImpactRange range{};
};

struct StandardFaultRun
{
    StandardFault fault;
    TimedRun run;
};

/// Returns the standard faults for the cluster and the load of `original`. They begin when each of
/// `clusters` has long begun to serve. A request counts as slow after `slowAfter`.
Result<std::vector<StandardFaultRun>>
standardFaultsFor(const TimedRun& original, std::span<const scenario::parser::PlanPtr> clusters,
                  Duration slowAfter, const Progress&);

/// Runs the fault on a cluster with that many seeds. The result is empty if a run is impossible.
std::vector<RunScores> scoresUnder(const StandardFaultRun&, const scenario::parser::Plan& cluster,
                                   std::size_t seeds, const Progress&);

/// A metric that a setting makes worse under a standard fault.
struct SideEffect
{
    StandardFault fault{};
    ScoredMetric metric = ScoredMetric::Errors;
    double before = 0; ///< the mean over the seeds
    double after = 0;
    std::size_t seeds = 0;
    /// True if the service does not resume in any seed, although it did in all seeds before.
    bool stopsService = false;

    [[nodiscard]] bool isSevere() const { return stopsService || isSafetyMetric(metric); }
};

/// Compares runs with the same seeds, and returns the most severe metric that is worse in `after`.
/// A metric is worse if the sign test shows it. For a safety problem that is new, one seed is
/// enough.
std::optional<SideEffect> sideEffectOf(const StandardFault&, std::span<const RunScores> before,
                                       std::span<const RunScores> after, Duration baselineLatency);

} // namespace lightcone::search::experiment
