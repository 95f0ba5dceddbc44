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

    SignTest againstBest{}; ///< a gain means that the best case did better
    bool isWorse = false; ///< true if the seeds show that this case is worse than the best case
    /// True if no case beats this case, and it beats every case that is worse than the best.
    bool isWinner = false;
    bool beatsBaseline = false; ///< true if it beats the case with the scenario's own values

    /// Returns true if most runs of the case were measured.
    [[nodiscard]] bool isComparable() const { return ranked.size() > notApplied + withoutValue; }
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
    std::optional<std::size_t> best{}; ///< the case with which the others are compared
    bool hasWinner = false; ///< true if the best case beats at least one other case
    std::vector<bool> expectationsMet{}; ///< one flag for each expectation
};

/// Returns the statistic of a measured case that the expectation refers to.
double measuredValueFor(const Samples&, const CaseOutcome&, const Expectation&);

/// Checks an expectation with a limit. A case that could not be run or measured meets no
/// expectation.
bool meetsExpectation(const Experiment&, const Samples&, const CaseOutcome&, const Expectation&);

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
