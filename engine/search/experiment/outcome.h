#pragma once

#include "engine/search/experiment/experiment.h"
#include "engine/search/experiment/statistics.h"

namespace lightcone::search::experiment {

struct CaseOutcome
{
    std::vector<std::size_t> ranked{}; ///< the measured runs, by rising figure
    std::size_t nevers = 0; ///< of those
    std::size_t aboveZero = 0;
    std::size_t notApplied = 0;
    std::size_t withoutValue = 0;
    std::size_t failedRuns = 0;

    // If a run was measured:
    double median = 0;
    double mean = 0;
    double failedShare = 0; ///< the mean of Sample::failedPercent, from 0 to 1
    double centre = 0; ///< the one of these that counts
    std::optional<Interval> interval{}; ///< of the centre
    Interval band{};
    std::size_t worst = 0; ///< a run

    SignTest againstBest{}; ///< the gains are those of the best case
    bool isWorse = false; ///< the seeds show that
    bool isWinner = false; ///< none beats it, and it beats all that are worse than the best
    bool beatsBaseline = false; ///< the case with the scenario's values

    /// Most of its runs were measured.
    [[nodiscard]] bool isComparable() const { return ranked.size() > notApplied + withoutValue; }
};

struct ExperimentOutcome
{
    std::vector<CaseOutcome> cases{};
    std::size_t done = 0; ///< runs
    std::size_t requested = 0;
    std::size_t failedRuns = 0;
    std::optional<std::size_t> firstFailedRun{};
    std::optional<std::size_t> firstNotApplied{};
    std::optional<std::size_t> worst{}; ///< a run: the first broken one, or else by its figure

    // Only if it is judged:
    bool hasVerdict = false;
    std::size_t pairs = 0; ///< of cases; they share the risk
    std::optional<std::size_t> best{}; ///< the case with which the others are compared
    bool hasWinner = false; ///< it is better than at least one
    std::vector<bool> expectationsMet{}; ///< by expectation
};

/// The figure of a measured case that an expectation is about.
double measuredValueFor(const Samples&, const CaseOutcome&, const Expectation&);

/// For an expectation with a limit. A case that could not run or be measured meets none.
bool meetsExpectation(const Experiment&, const Samples&, const CaseOutcome&, const Expectation&);

/// Judging compares all pairs of cases, so it waits until the runs end or are stopped.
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
