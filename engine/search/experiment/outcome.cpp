#include "engine/search/experiment/outcome.h"

#include <bitset>
#include <tuple>

namespace lightcone::search::experiment {
namespace {

/// Less is better.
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

    /// The best case is one that no other beats. Of several, it beats the most.
    void findBest()
    {
        auto& cases = m_outcome.cases;
        std::vector<std::tuple<bool, int, double, double>> ranks;
        std::vector<std::bitset<maxCases>> beaten(cases.size());
        ranks.reserve(cases.size());
        for (const auto& each : cases) {
            ranks.emplace_back(false, 0, costOf(m_experiment, each.centre),
                               costOf(m_experiment, each.mean));
        }
        for (std::size_t one = 0; one < cases.size(); ++one) {
            for (std::size_t other = 0; other < cases.size(); ++other) {
                if (beats(one, other)) {
                    std::get<bool>(ranks[other]) = true;
                    --std::get<int>(ranks[one]);
                    beaten[one].set(other);
                    cases[one].beatsBaseline =
                        cases[one].beatsBaseline || m_experiment.cases[other].isBaseline;
                }
            }
        }
        auto& best = m_outcome.best;
        for (std::size_t one = 0; one < cases.size(); ++one) {
            if (mayWin(one) && (!best || ranks[one] < ranks[*best])) {
                best = one;
            }
        }
        for (std::size_t other = 0; best && other < cases.size(); ++other) {
            cases[other].againstBest = test(*best, other);
            cases[other].isWorse = beaten[*best][other];
            cases[other].isWinner = beaten[other].any()
                && (other == best
                    || (beaten[other] == beaten[*best] && !std::get<bool>(ranks[other])));
            m_outcome.hasWinner = m_outcome.hasWinner || cases[other].isWorse;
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

    /// All pairs share the risk (Bonferroni), because the data choose the best case.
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

    /// Winning most seeds is not enough if the figure that people see is worse.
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

} // namespace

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
    const auto figure = measuredValueFor(samples, own, expected);
    const char found = figure < limit ? '<' : figure > limit ? '>' : '=';
    return expected.relation.find(found) != std::string::npos;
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
        outcome.pairs = running * (running - 1) / 2;
        CaseComparer comparer(experiment, samples, outcome);
        comparer.findBest();
        for (const auto& each : experiment.design.expectations) {
            outcome.expectationsMet.push_back(comparer.holds(each));
        }
    }
    return outcome;
}

} // namespace lightcone::search::experiment
