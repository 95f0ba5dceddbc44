#pragma once

#include "engine/search/experiment/experiment.h"
#include "engine/search/experiment/statistics.h"

namespace lightcone::search::experiment {

struct CaseOutcome
{
    std::vector<std::size_t> ranked{}; ///< the measured runs, sorted by ascending value
    std::size_t nevers = 0; ///< the number of measured runs with the value `never`
    std::size_t aboveZero = 0;
    std::size_t notApplied = 0;
    std::size_t withoutValue = 0;
    std::size_t failedRuns = 0;

    // Valid only if at least one run was measured:
    double median = 0;
    double mean = 0;
    double failedShare = 0; ///< the mean of Sample::failedPercent, from 0 to 1
    double centre = 0; ///< the median or the mean, whichever the experiment compares
    std::optional<Interval> interval{}; ///< the confidence interval of `centre`
    Interval band{};
    std::size_t worst = 0; ///< the number of the worst run

    /// True if `centre` meets Experiment::bound, and no run violates an invariant.
    bool meetsBound = false;

    // "The best case" is that of the case's own Comparison.
    SignTest againstBest{}; ///< a gain means that the best case did better
    bool isWorse = false; ///< true if the seeds show that this case is worse than the best case
    bool beatsBaseline = false; ///< true if it beats the case with the scenario's own values

    /// Returns true if most runs of the case were measured.
    [[nodiscard]] bool isComparable() const { return ranked.size() > notApplied + withoutValue; }

    /// Returns true if the seeds tell this case from the best case, although neither is better: the
    /// case that wins most seeds has the worse centre.
    [[nodiscard]] bool isTradeOff() const
    {
        return !isWorse && isComparable() && failedRuns == 0
            && (againstBest.showsGain() || againstBest.showsLoss());
    }
};

/// The cases with one workload, which are compared with each other. All members are case indices.
struct Comparison
{
    std::vector<std::size_t> cases{};
    std::optional<std::size_t> best{}; ///< the case with which the others are compared
    /// The best case and those that the seeds do not tell from it. More than one case is a tie.
    std::vector<std::size_t> top{};
    /// Of the cases that the best case beats: the user's own, or else the nearest.
    std::optional<std::size_t> runnerUp{};
};

struct ExperimentOutcome
{
    std::vector<CaseOutcome> cases{};
    std::size_t done = 0; ///< the number of finished runs
    std::size_t requested = 0;
    std::size_t failedRuns = 0;
    std::optional<std::size_t> firstFailedRun{};
    std::optional<std::size_t> firstNotApplied{};
    /// The first run with a failed check, or else the run with the worst value.
    std::optional<std::size_t> worst{};

    // Valid only after the cases were compared (CompareCases::Now):
    bool hasVerdict = false;
    std::size_t pairs = 0; ///< the number of pairs of cases, which share the significance level
    std::vector<Comparison> comparisons{}; ///< one for each workload; see workloadVariationOf()
    /// The case to continue with: the winner, or of tied winners the one nearest to the user's own
    /// case. Unset if that is among the tied, or if the answer depends on the workload.
    std::optional<std::size_t> suggested{};
    /// With a bound and a sweep of load: for each value of the other variation, its cases by
    /// ascending load.
    std::vector<std::vector<std::size_t>> loadSweeps{};
    std::vector<bool> expectationsMet{}; ///< one flag for each expectation

    /// Returns the best case, if all cases are compared and that case beats another.
    [[nodiscard]] std::optional<std::size_t> winner() const
    {
        return comparisons.size() == 1 && comparisons.front().runnerUp ? comparisons.front().best
                                                                       : std::nullopt;
    }

    /// Returns the case with the highest load that meets the bound, for an element of loadSweeps.
    [[nodiscard]] std::optional<std::size_t>
    highestLoadIn(const std::vector<std::size_t>& sweep) const;

    /// Returns the comparison that includes the case, or nullptr before the cases were compared.
    [[nodiscard]] const Comparison* comparisonOf(std::size_t index) const;
};

/// Returns the statistic of a measured case that the expectation refers to.
double measuredValueFor(const Samples&, const CaseOutcome&, const Expectation&);

/// Checks an expectation with a limit. A case that could not be run or measured meets no
/// expectation.
bool meetsExpectation(const Experiment&, const Samples&, const CaseOutcome&, const Expectation&);

/// Returns true if the value is within the bound.
bool isWithin(const MeasureBound&, double value);

/// Whether outcomeOf() compares the cases. That tests all pairs, so callers wait until the runs
/// have ended or were stopped.
enum class CompareCases : bool { NotYet, Now };

ExperimentOutcome outcomeOf(const Experiment&, const Samples&, CompareCases);

/// An experiment with its runs so far.
struct ExperimentResults
{
    Experiment experiment;
    Samples samples{};
    ExperimentOutcome outcome{};
};

} // namespace lightcone::search::experiment
