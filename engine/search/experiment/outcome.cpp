#include "engine/search/experiment/outcome.h"

#include <bitset>
#include <cstdlib>
#include <map>
#include <tuple>

namespace lightcone::search::experiment {
namespace {

/// Converts a measured value to a cost, for which lower is always better.
double costOf(const Experiment& experiment, double figure)
{
    return experiment.measure.moreIsBetter ? -figure : figure;
}

void countRun(ExperimentOutcome& outcome, std::size_t run, const Sample& sample)
{
    auto& own = outcome.cases[run % outcome.cases.size()];
    outcome.done += sample.state != Sample::State::Missing ? 1 : 0;
    own.withoutValue += sample.state == Sample::State::NoValue ? 1 : 0;
    if (sample.hasFailedCheck()) {
        ++own.failedRuns;
        ++outcome.failedRuns;
        outcome.firstFailedRun = outcome.firstFailedRun.value_or(run);
    }
    if (sample.state == Sample::State::NotApplied) {
        ++own.notApplied;
        outcome.firstNotApplied = outcome.firstNotApplied.value_or(run);
    } else if (sample.isMeasured()) {
        own.ranked.push_back(run);
        own.nevers += sample.value == never ? 1 : 0;
        own.aboveZero += sample.value > 0 ? 1 : 0;
    }
}

void summarise(CaseOutcome& own, const Experiment& experiment, const Samples& samples)
{
    const auto figureOf = [&](std::size_t run) { return samples[run].value; };
    std::ranges::stable_sort(own.ranked, {}, figureOf);
    std::vector<double> figures(own.ranked.size());
    std::ranges::transform(own.ranked, figures.begin(), figureOf);
    const auto unit = experiment.measure.unit;
    own.median = rounded(medianOf(figures), unit);
    own.mean = rounded(meanOf(figures), unit);
    own.centre = experiment.takesMean() ? own.mean : own.median;
    own.interval = experiment.takesMean()
        ? intervalOfMean(figures, !experiment.measure.incidence.empty())
        : intervalOfMedian(figures);
    for (const auto run : own.ranked) {
        own.failedShare += samples[run].failedPercent / 100.0 / static_cast<double>(figures.size());
    }
    own.band = bandOf(figures);
    own.worst = experiment.measure.moreIsBetter ? own.ranked.front() : own.ranked.back();
}

class CaseComparer
{
public:
    CaseComparer(const Experiment& experiment, const Samples& samples, ExperimentOutcome& outcome)
        : m_experiment(experiment)
        , m_samples(samples)
        , m_outcome(outcome)
    {
    }

    /// Finds the best case, which is a case that no other case beats. If there are several, the
    /// best case is the one that beats the most cases.
    void findBest(Comparison& group)
    {
        auto& cases = m_outcome.cases;
        std::map<std::size_t, std::tuple<bool, int, double, double>> ranks;
        std::vector<std::bitset<maxCases>> beaten(cases.size());
        for (const auto one : group.cases) {
            ranks[one] = {false, 0, costOf(m_experiment, cases[one].centre),
                          costOf(m_experiment, cases[one].mean)};
        }
        for (const auto one : group.cases) {
            for (const auto other : group.cases) {
                if (beats(one, other)) {
                    std::get<bool>(ranks[other]) = true;
                    --std::get<int>(ranks[one]);
                    beaten[one].set(other);
                    cases[one].beatsBaseline =
                        cases[one].beatsBaseline || m_experiment.cases[other].isBaseline;
                }
            }
        }
        auto& best = group.best;
        for (const auto one : group.cases) {
            if (mayWin(one) && (!best || ranks[one] < ranks[*best])) {
                best = one;
            }
        }
        if (!best) {
            return;
        }
        const auto distance = [&](std::size_t index) {
            return std::pair(!m_experiment.cases[index].isBaseline,
                             costOf(m_experiment, cases[index].centre));
        };
        for (const auto other : group.cases) {
            auto& own = cases[other];
            own.againstBest = test(*best, other);
            own.isWorse = beaten[*best][other];
            if (own.isWorse && (!group.runnerUp || distance(other) < distance(*group.runnerUp))) {
                group.runnerUp = other;
            } else if (mayWin(other) && !own.isWorse && !own.isTradeOff()) {
                group.top.push_back(other);
            }
        }
    }

    [[nodiscard]] bool holds(const Expectation& expected) const
    {
        const auto cases = casesWith(m_experiment, expected.with);
        if (!expected.than.empty()) {
            return beats(cases.front(), casesWith(m_experiment, expected.than).front());
        }
        return std::ranges::all_of(cases, [&](std::size_t place) {
            return meetsExpectation(m_experiment, m_samples, m_outcome.cases[place], expected);
        });
    }

private:
    [[nodiscard]] bool mayWin(std::size_t one) const
    {
        return m_outcome.cases[one].isComparable() && m_outcome.cases[one].failedRuns == 0;
    }

    /// Runs a sign test on two cases. The significance level is divided by the number of pairs
    /// (Bonferroni), because the best case is chosen from the same data.
    [[nodiscard]] SignTest test(std::size_t one, std::size_t other) const
    {
        std::vector<double> gains;
        for (const auto run : m_outcome.cases[one].ranked) {
            const auto own = m_samples[run].value;
            if (const auto& paired = m_samples[run - one + other]; paired.isMeasured()) {
                gains.push_back(own == paired.value ? 0 : costOf(m_experiment, paired.value - own));
            }
        }
        return signTest(std::move(gains),
                        significanceLevel
                            / static_cast<double>(std::max<std::size_t>(m_outcome.pairs, 1)));
    }

    /// Returns true if the case `one` wins the sign test against `other`. Winning most seeds is not
    /// enough: its reported median or mean must not be worse either.
    [[nodiscard]] bool beats(std::size_t one, std::size_t other) const
    {
        const auto& cases = m_outcome.cases;
        return mayWin(one) && cases[other].isComparable()
            && costOf(m_experiment, cases[one].centre) <= costOf(m_experiment, cases[other].centre)
            && test(one, other).showsGain();
    }

    const Experiment& m_experiment;
    const Samples& m_samples;
    ExperimentOutcome& m_outcome;
};

/// Groups the cases by their value of a variation. Without a variation, all cases form one group.
std::vector<std::vector<std::size_t>> casesGroupedBy(const Experiment& experiment,
                                                     std::optional<std::size_t> variation)
{
    if (!variation) {
        return {casesWith(experiment, {})};
    }
    std::vector<std::vector<std::size_t>> groups;
    const auto& varied = experiment.design.variations[*variation];
    for (const auto& value : varied.values) {
        groups.push_back(casesWith(experiment, {{varied.key, value}}));
    }
    return groups;
}

std::vector<std::vector<std::size_t>> loadSweepsOf(const Experiment& experiment)
{
    const auto load = loadVariationOf(experiment);
    if (!load || !experiment.bound) {
        return {};
    }
    auto sweeps = casesGroupedBy(
        experiment, experiment.variables.size() == 2 ? std::optional(1 - *load) : std::nullopt);
    for (auto& sweep : sweeps) {
        std::ranges::stable_sort(sweep, {}, [&](std::size_t index) {
            return sizeOfValue(experiment.cases[index].values[*load].value)
                .value_or(never); // a rate of "max" sorts last
        });
    }
    return sweeps;
}

std::optional<std::size_t> suggestedCase(const Experiment& experiment,
                                         const ExperimentOutcome& outcome)
{
    if (!outcome.winner() || loadVariationOf(experiment)) {
        return std::nullopt;
    }
    const auto& top = outcome.comparisons.front().top;
    const auto own = std::ranges::find(experiment.cases, true, &ExperimentCase::isBaseline)
        - experiment.cases.begin();
    if (top.size() == 1 || own == std::ssize(experiment.cases)) {
        return outcome.winner();
    }
    const auto distance = [&](std::size_t index) {
        return std::abs(static_cast<std::ptrdiff_t>(index) - own);
    };
    const auto nearest = std::ranges::min(top, {}, distance);
    return distance(nearest) > 0 ? std::optional(nearest) : std::nullopt;
}

} // namespace

std::optional<std::size_t>
ExperimentOutcome::highestLoadIn(const std::vector<std::size_t>& sweep) const
{
    const auto found = std::find_if(sweep.rbegin(), sweep.rend(),
                                    [&](std::size_t index) { return cases[index].meetsBound; });
    return found != sweep.rend() ? std::optional(*found) : std::nullopt;
}

const Comparison* ExperimentOutcome::comparisonOf(std::size_t index) const
{
    const auto found = std::ranges::find_if(comparisons, [&](const Comparison& each) {
        return std::ranges::contains(each.cases, index);
    });
    return found != comparisons.end() ? &*found : nullptr;
}

bool isWithin(const MeasureBound& bound, double value)
{
    const char found = value < bound.value ? '<' : value > bound.value ? '>' : '=';
    return bound.relation.contains(found);
}

double measuredValueFor(const Samples& samples, const CaseOutcome& own, const Expectation& expected)
{
    if (expected.statistic == "worst") {
        return samples[own.worst].value;
    }
    return expected.statistic == "median" ? own.median
        : expected.statistic == "mean"    ? own.mean
                                          : own.centre;
}

bool meetsExpectation(const Experiment& experiment, const Samples& samples, const CaseOutcome& own,
                      const Expectation& expected)
{
    if (!own.isComparable()) {
        return false;
    }
    const auto limit = parseMetricValue(expected.figure, experiment.measure.unit).value();
    return isWithin({expected.relation, limit}, measuredValueFor(samples, own, expected));
}

ExperimentOutcome outcomeOf(const Experiment& experiment, const Samples& samples,
                            CompareCases cases)
{
    ExperimentOutcome outcome{std::vector<CaseOutcome>(experiment.cases.size())};
    for (std::size_t run = 0; run < samples.size(); ++run) {
        countRun(outcome, run, samples[run]);
    }
    const auto cost = [&](std::size_t run) { return costOf(experiment, samples[run].value); };
    for (auto& own : outcome.cases) {
        if (!own.ranked.empty()) {
            summarise(own, experiment, samples);
            own.meetsBound = experiment.bound && own.isComparable() && own.failedRuns == 0
                && isWithin(*experiment.bound, own.centre);
            outcome.worst =
                std::ranges::max(outcome.worst.value_or(own.worst), own.worst, {}, cost);
        }
    }
    outcome.worst = outcome.firstFailedRun ? outcome.firstFailedRun
        : outcome.worst                    ? outcome.worst
                                           : outcome.firstNotApplied;
    const auto running = static_cast<std::size_t>(std::ranges::count_if(
        experiment.cases, [](const ExperimentCase& each) { return each.plan != nullptr; }));
    outcome.requested = running * experiment.design.seeds;
    if (cases == CompareCases::Now) {
        outcome.hasVerdict = true;
        for (auto& group : casesGroupedBy(experiment, workloadVariationOf(experiment))) {
            const auto count = static_cast<std::size_t>(std::ranges::count_if(
                group, [&](std::size_t index) { return experiment.cases[index].plan != nullptr; }));
            outcome.pairs += count * (count - 1) / 2;
            outcome.comparisons.push_back({std::move(group)});
        }
        CaseComparer comparer(experiment, samples, outcome);
        for (auto& each : outcome.comparisons) {
            comparer.findBest(each);
        }
        outcome.suggested = suggestedCase(experiment, outcome);
        outcome.loadSweeps = loadSweepsOf(experiment);
        for (const auto& each : experiment.design.expectations) {
            outcome.expectationsMet.push_back(comparer.holds(each));
        }
    }
    return outcome;
}

} // namespace lightcone::search::experiment
