#include "engine/search/experiment/mitigations.h"

#include "engine/search/experiment/mitigation_scenarios.h"
#include "engine/search/experiment/mitigation_values.h"
#include "engine/search/experiment/statistics.h"
#include "engine/search/experiment/timed_run.h"
#include "engine/search/support/thread_pool.h"
#include "engine/trace/index.h"

#include <map>
#include <numeric>
#include <set>

namespace lightcone::search::experiment {
namespace {

using explain::incidents::ImpactMetric;

// These limits bound the work of the search.
constexpr std::size_t maxScreened = 16;
constexpr std::size_t maxFinalists = 5;
// Settings that weaken a guarantee have separate quotas, so that they do not displace safe
// settings.
constexpr std::size_t maxScreenedWeakening = 4;
constexpr std::size_t maxFinalistsWeakening = 2;
constexpr std::size_t seedsPerRound = 12;
constexpr std::size_t maxFreshSeeds = 36;
constexpr std::uint64_t maxIncidentEvents = 100'000;

constexpr std::size_t firstFreshSeed = screeningSeeds + 1;

/// Returns how much a metric counts in a candidate's score. An error is worse than a slow request,
/// and a safety problem is worse than both.
double weightOf(ScoredMetric metric)
{
    return isSafetyMetric(metric)                                               ? 16
        : metric == ScoredMetric::Errors                                        ? 4
        : metric == ScoredMetric::Outage || metric == ScoredMetric::WriteOutage ? 2
                                                                                : 1;
}

/// Returns the range that a rerun must cover to show the incident.
explain::incidents::ImpactRange fullRangeOf(const explain::incidents::Incident& incident)
{
    auto range = incident.range;
    range.to = std::max(range.to, incident.coversUntil);
    return range;
}

/// Returns the range in which the impact is measured. For a very long incident, the range ends
/// after `maxIncidentEvents` events or some time after the last fault or repair, whichever is
/// later.
explain::incidents::ImpactRange measuredRangeOf(const trace::Trace& events,
                                                const explain::incidents::Incident& incident)
{
    auto range = fullRangeOf(incident);
    if (const EventId limit(incident.event.value + maxIncidentEvents);
        limit.value < events.size()) {
        auto end = events[limit].at;
        for (const auto& line : incident.lines) {
            if (line.episode.act) {
                end = std::max(end, events[line.episode.act].at + explain::incidents::settlingTime);
            }
        }
        range.to = std::min(range.to, end);
    }
    return range;
}

/// The measurements of one rerun.
struct ImpactSample
{
    RunScores scores{};
    /// The impact over the whole run, so that impact outside the incident's range is noticed too.
    explain::incidents::Impact overall{};
    std::uint64_t events = 0;
    friend bool operator==(const ImpactSample&, const ImpactSample&) = default;
};

struct MitigationCandidate
{
    Mitigation mitigation{};
    scenario::parser::PlanPtr plan{};
    std::vector<Result<ImpactSample>> samples{}; ///< by seed offset
    std::vector<RunScores> standardScores{}; ///< scores under the standard fault being tried
};

class MitigationSearch
{
public:
    MitigationSearch(const TimedRun& run, MitigationResults begun,
                     const explain::incidents::Incident& incident, const Progress& progress)
        : m_run(run)
        , m_result(std::move(begun))
        , m_incident(incident)
        , m_progress(progress)
        , m_baseline{.plan = run.cluster}
    {
    }

    /// Runs the search, and passes intermediate results to `grown`. Throws on an error.
    MitigationResults search(const std::function<void(const MitigationResults&)>& grown)
    {
        sampleUpTo(1, 0.01);
        if (!m_baseline.samples.front()) {
            throw m_baseline.samples.front().error();
        }
        m_result.hasImpact = std::ranges::any_of(allScoredMetrics, [&](ScoredMetric metric) {
            return metric != ScoredMetric::P99 && m_baseline.mitigation.scores.valueOf(metric) > 0;
        });
        grown(result());
        if (m_result.hasImpact) {
            propose();
        }
        sampleUpTo(1, 0.25);
        proposeTenfold();
        sampleUpTo(1, 0.3);
        noteTried();
        keepGaining(0);
        m_result.improvingOwnRun = m_candidates.size();
        dropNeedlesslyLarge();
        keepBest(maxScreened, maxScreenedWeakening, 2);
        sampleUpTo(firstFreshSeed, 0.45);
        keepGaining(0);
        rejectDrawbacks();
        dropNeedlesslyLarge();
        keepBest(maxFinalists, maxFinalistsWeakening, 1);
        grown(result());
        measureCosts(0.5);
        runStandardFaults(0.7);
        const auto finalists = m_candidates.size();
        while (!m_candidates.empty() && !m_candidates.front().mitigation.isConfirmed
               && m_result.freshSeeds < maxFreshSeeds) {
            grown(result());
            confirm(significanceLevel / static_cast<double>(finalists));
        }
        m_result.isDone = true;
        return result();
    }

private:
    [[nodiscard]] MitigationResults result() const
    {
        auto made = m_result;
        made.baseline = m_baseline.mitigation;
        for (const auto& trial : m_candidates) {
            made.ranked.push_back(trial.mitigation);
        }
        std::ranges::stable_sort(made.ranked, std::greater(), [](const Mitigation& each) {
            return std::pair(each.isSafe(), each.isConfirmed);
        });
        return made;
    }

    void propose()
    {
        const auto& cluster = *m_run.cluster;
        const ExperimentDesign unchanged{.cluster = cluster.scenario.cluster};
        for (const auto& variable : variablesOf(unchanged, cluster)) {
            if (isCircumstance(variable)) {
                continue;
            }
            for (const auto& value : otherValuesOf(variable, cluster)) {
                addCandidate(variable, value);
            }
        }
    }

    void addCandidate(const Variable& variable, const std::string& value)
    {
        if (const auto plan = clusterWith(variable, value, *m_run.cluster)) {
            m_candidates.push_back({{.variable = variable,
                                     .value = value,
                                     .weakened = weakenedGuarantees(*m_run.cluster, **plan)},
                                    *plan});
        }
    }

    /// Adds a candidate with a much larger value for each setting that affects this run, unless the
    /// setting adds nodes. A limit such as `retries` may help only once it outlasts the fault.
    void proposeTenfold()
    {
        std::map<std::string, std::optional<Variable>> variables;
        for (const auto& trial : m_candidates) {
            const auto& variable = trial.mitigation.variable;
            if (trial.plan->about.members.size() != m_run.cluster->about.members.size()) {
                variables[variable.card.name].reset();
            } else if (changesRun(trial)
                       && countOrTimeOf(trial.mitigation.value)
                           > countOrTimeOf(variable.baselineValue)) {
                variables.try_emplace(variable.card.name, variable);
            }
        }
        for (const auto& [name, variable] : variables) {
            if (const auto value = variable ? tenfoldValueOf(*variable) : std::nullopt) {
                addCandidate(*variable, *value);
            }
        }
    }

    [[nodiscard]] bool changesRun(const MitigationCandidate& trial) const
    {
        const auto& sample = trial.samples.front();
        return sample && *sample != *m_baseline.samples.front();
    }

    /// Calls `work` for the baseline and each candidate, on all threads. The reported progress
    /// rises to `share`.
    void forEachCandidate(double share, const std::function<void(MitigationCandidate&)>& work)
    {
        const auto jobs = m_candidates.size() + 1;
        const auto before = std::exchange(m_share, share);
        std::vector<std::string> errors(jobs);
        m_pool.run(jobs, [&](std::size_t job, unsigned thread) {
            try {
                work(job == 0 ? m_baseline : m_candidates[job - 1]);
            } catch (const std::bad_alloc&) {
                errors[job] = outOfMemory;
            } catch (const std::exception& error) {
                errors[job] = error.what();
            }
            if (thread == 0) {
                m_progress.report(before
                                  + (share - before) * static_cast<double>(job + 1)
                                      / static_cast<double>(jobs));
            }
        });
        std::erase(errors, "");
        if (m_progress.cancelled() || !errors.empty()) {
            throw fail(errors.empty() ? "cancelled" : errors.front());
        }
    }

    void sampleUpTo(std::size_t seeds, double share)
    {
        const explain::incidents::ImpactRange all{{}, m_run.end, m_result.range.slowAfter};
        forEachCandidate(share, [&](MitigationCandidate& trial) {
            for (auto seed = trial.samples.size(); seed < seeds && !m_progress.cancelled();
                 ++seed) {
                const auto made = rerun(m_run, *trial.plan, seed, FaultMode::Kept, m_progress);
                if (!made) {
                    trial.samples.emplace_back(made.error());
                    continue;
                }
                const ImpactSample sample{
                    scoresOf(*made->trace, made->brokenChecks, m_result.range, m_run.end),
                    impactOf(*made->trace, all, m_run.end), made->trace->size()};
                trial.samples.emplace_back(sample);
                if (seed == 0) {
                    trial.mitigation.scenario = made->scenario;
                    trial.mitigation.scores = sample.scores;
                }
            }
        });
    }

    void noteTried()
    {
        std::set<std::string> seen;
        for (const auto& trial : m_candidates) {
            const auto& variable = trial.mitigation.variable;
            if (!seen.insert(variable.card.name).second) {
                continue;
            }
            bool hasRun = false;
            bool differs = false;
            for (const auto& each : m_candidates) {
                if (each.mitigation.variable.card.name == variable.card.name) {
                    hasRun = hasRun || each.samples.front().has_value();
                    differs = differs || changesRun(each);
                }
            }
            if (hasRun && !differs) {
                ++m_result.withoutEffect;
            } else {
                (hasRun ? m_result.tried : m_result.untried).push_back(variable);
            }
        }
    }

    /// Returns a score for the requests that were not served; lower is better. A closed-loop load
    /// sends fewer requests while it waits, so its score is the negated number of successes.
    [[nodiscard]] std::int64_t unservedIn(const ImpactSample& sample) const
    {
        return m_incident.hasClosedLoad ? -sample.overall.valueOf(ImpactMetric::Successes)
                                        : sample.overall.valueOf(ImpactMetric::Errors)
                + sample.overall.valueOf(ImpactMetric::Waiting);
    }

    /// Returns the baseline's value of `figure` minus the candidate's, for each seed from `first`
    /// on in which both runs succeeded.
    [[nodiscard]] std::vector<double>
    savings(const MitigationCandidate& trial, std::size_t first,
            const std::function<std::int64_t(const ImpactSample&)>& figure) const
    {
        std::vector<double> all;
        for (auto seed = first; seed < trial.samples.size(); ++seed) {
            if (m_baseline.samples[seed] && trial.samples[seed]) {
                all.push_back(static_cast<double>(figure(*m_baseline.samples[seed])
                                                  - figure(*trial.samples[seed])));
            }
        }
        return all;
    }

    static double sum(const std::vector<double>& figures)
    {
        return std::accumulate(figures.begin(), figures.end(), 0.0);
    }

    /// Like savings(), for a metric within the incident's range.
    [[nodiscard]] std::vector<double> reductions(const MitigationCandidate& trial,
                                                 std::size_t first, ScoredMetric metric) const
    {
        std::vector<double> all;
        for (auto seed = first; seed < trial.samples.size(); ++seed) {
            if (m_baseline.samples[seed] && trial.samples[seed]) {
                all.push_back(reductionOf(metric, m_baseline.samples[seed]->scores,
                                          trial.samples[seed]->scores, m_incident.baselineLatency));
            }
        }
        return all;
    }

    /// Returns the candidate's gain in the metric for each seed from `first` on. Impact that is
    /// only postponed does not count as a gain, and neither does a wait that turns into an error.
    [[nodiscard]] std::vector<double> gainsOf(const MitigationCandidate& trial, std::size_t first,
                                              ScoredMetric metric) const
    {
        auto gains = reductions(trial, first, metric);
        const auto overall = savings(trial, first, [&](const ImpactSample& each) {
            const auto value = RunScores{each.overall, each.scores.violations}.valueOf(metric);
            return isSafetyMetric(metric) ? value
                                          : unservedIn(each)
                    + (metric == ScoredMetric::Slow ? each.overall.valueOf(ImpactMetric::Slow) : 0);
        });
        for (std::size_t i = 0; i < gains.size(); ++i) {
            if (!isTimeMetric(metric)) {
                gains[i] = std::min(gains[i], overall[i]);
            } else if (metric == ScoredMetric::P99 && overall[i] < 0) {
                gains[i] = std::min(gains[i], 0.0);
            }
        }
        // A candidate gains nothing if it starts serving later than the baseline. A cluster that is
        // still starting has no outage and no leader to lose, but it serves no requests either.
        const auto earlier = savings(trial, first, [&](const ImpactSample& each) {
            return (std::max(each.scores.firstSuccess, m_result.range.from) - Instant()).count();
        });
        for (std::size_t i = 0; i < gains.size(); ++i) {
            gains[i] = earlier[i] < 0 ? std::min(gains[i], 0.0) : gains[i];
        }
        return gains;
    }

    /// Returns the metric's part of the score: its weight times its relative change, from -1 to 1.
    /// Errors and slow requests are both relative to the number of affected requests.
    [[nodiscard]] double weightedGain(const MitigationCandidate& trial, std::size_t first,
                                      ScoredMetric metric) const
    {
        const auto total = [&](const MitigationCandidate& each) {
            const bool countsRequests =
                metric == ScoredMetric::Errors || metric == ScoredMetric::Slow;
            return countsRequests ? totalOf(each, first, ScoredMetric::Errors)
                    + totalOf(each, first, ScoredMetric::Slow)
                                  : totalOf(each, first, metric);
        };
        const auto gain = sum(gainsOf(trial, first, metric));
        const auto change = gain > 0 ? gain : std::min(sum(reductions(trial, first, metric)), 0.0);
        return weightOf(metric) * change / std::max({total(m_baseline), total(trial), 1.0});
    }

    [[nodiscard]] double totalOf(const MitigationCandidate& trial, std::size_t first,
                                 ScoredMetric metric) const
    {
        double total = 0;
        for (auto seed = first; seed < trial.samples.size(); ++seed) {
            if (m_baseline.samples[seed] && trial.samples[seed]) {
                total += static_cast<double>(trial.samples[seed]->scores.valueOf(metric));
            }
        }
        return total;
    }

    [[nodiscard]] double scoreOf(const MitigationCandidate& trial, std::size_t first) const
    {
        double score = 0;
        for (const auto metric : allScoredMetrics) {
            score += weightedGain(trial, first, metric);
        }
        return score;
    }

    /// Returns true if the gains are negative for some faulty node. This detects a setting that
    /// only moves the faulty node's keys to another node, and so does worse when that other node
    /// fails.
    [[nodiscard]] bool onlyShiftsImpact(const std::vector<double>& gains) const
    {
        std::vector<double> byVictim(std::max<std::size_t>(m_run.keyOwners.size(), 1));
        for (std::size_t i = 0; i < gains.size(); ++i) {
            byVictim[i % byVictim.size()] += gains[i];
        }
        return std::ranges::min(byVictim) < 0;
    }

    /// Drops a candidate if a smaller change of the same setting helps at least as much in every
    /// seed so far. With only one seed, the smaller change must remove all of the impact.
    void dropNeedlesslyLarge()
    {
        const auto helpsAsMuch = [&](const MitigationCandidate& smaller,
                                     const MitigationCandidate& larger) {
            const auto target = larger.mitigation.target;
            const bool isKnown = smaller.samples.size() > 1
                || (smaller.mitigation.target == target
                    && smaller.mitigation.scores.valueOf(target) == 0);
            return isKnown && isSmallerChange(smaller.mitigation, larger.mitigation)
                && drawbackOf(smaller) == Mitigation::Drawback::None
                && std::ranges::equal(gainsOf(smaller, 0, target), gainsOf(larger, 0, target),
                                      std::greater_equal());
        };
        std::vector<bool> isNeedless;
        for (const auto& trial : m_candidates) {
            isNeedless.push_back(std::ranges::any_of(
                m_candidates, [&](const auto& each) { return helpsAsMuch(each, trial); }));
        }
        auto all = std::exchange(m_candidates, {});
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (!isNeedless[i]) {
                m_candidates.push_back(std::move(all[i]));
            }
        }
    }

    /// Returns the metric with the largest gain in the seeds from `first` on. If `first` is 0, the
    /// user's own run must gain too. Fresh seeds only test the metric that was chosen earlier.
    [[nodiscard]] std::optional<ScoredMetric> targetOf(const MitigationCandidate& trial,
                                                       std::size_t first) const
    {
        // While writes are blocked, it is a matter of chance whether reads have an outage too. So
        // the total outage is not used as the target.
        const auto& unchanged = m_baseline.mitigation.scores.impact;
        const bool areWritesBlocked = unchanged.writeOutage > unchanged.tally.outage;
        std::optional<ScoredMetric> target;
        for (const auto metric : allScoredMetrics) {
            if (metric == ScoredMetric::Outage && areWritesBlocked) {
                continue;
            }
            const auto gains = gainsOf(trial, first, metric);
            if (sum(gains) > 0 && !onlyShiftsImpact(gains)
                && (first == 0 ? gains.front() > 0 : metric == trial.mitigation.target)
                && (!target
                    || weightedGain(trial, first, metric) > weightedGain(trial, first, *target))) {
                target = metric;
            }
        }
        return target;
    }

    /// Keeps the candidates that gain in the seeds from `first` on, and sorts them: safe candidates
    /// first, and then by score. Drops a candidate that cannot run with one of the baseline's
    /// seeds, because that seed might have been its worst run.
    void keepGaining(std::size_t first)
    {
        std::multimap<std::pair<bool, double>, MitigationCandidate, std::greater<>> ranked;
        const auto seedsOf = [&](const MitigationCandidate& trial) {
            return reductions(trial, first, ScoredMetric::Errors).size();
        };
        for (auto& trial : std::exchange(m_candidates, {})) {
            const auto target =
                seedsOf(trial) == seedsOf(m_baseline) ? targetOf(trial, first) : std::nullopt;
            if (!target) {
                continue;
            }
            auto& mitigation = trial.mitigation;
            mitigation.target = *target;
            mitigation.worseInRun.clear();
            std::ranges::copy_if(
                allScoredMetrics, std::back_inserter(mitigation.worseInRun),
                [&](ScoredMetric metric) { return reductions(trial, 0, metric).front() < 0; });
            const std::pair rank(mitigation.isSafe(), scoreOf(trial, first));
            ranked.emplace(rank, std::move(trial));
        }
        for (auto& each : ranked) {
            m_candidates.push_back(std::move(each.second));
        }
    }

    /// Keeps the best candidates within the given quotas. A dropped candidate that loses writes is
    /// reported as rejected, because users may think of that setting themselves.
    void keepBest(std::size_t safeCount, std::size_t weakeningCount, int perParameter)
    {
        std::map<std::pair<bool, std::string>, int> uses;
        for (auto& trial : std::exchange(m_candidates, {})) {
            const bool isSafe = trial.mitigation.isSafe();
            auto& places = isSafe ? safeCount : weakeningCount;
            const auto& keys = trial.mitigation.variable.card.parameters;
            if (places > 0 && std::ranges::all_of(keys, [&](const auto& key) {
                    return uses[{isSafe, key}] < perParameter;
                })) {
                --places;
                for (const auto& key : keys) {
                    ++uses[{isSafe, key}];
                }
                m_candidates.push_back(std::move(trial));
            } else if (drawbackOf(trial) == Mitigation::Drawback::LostWrites) {
                trial.mitigation.drawback = Mitigation::Drawback::LostWrites;
                m_result.rejected.push_back(std::move(trial.mitigation));
            }
        }
    }

    [[nodiscard]] Mitigation::Drawback drawbackOf(const MitigationCandidate& trial) const
    {
        using Drawback = Mitigation::Drawback;
        const auto adds = [&](const auto& figure) { return sum(savings(trial, 0, figure)) < 0; };
        if (adds([](const ImpactSample& each) {
                return static_cast<std::int64_t>(each.scores.violations);
            })) {
            return Drawback::BrokenChecks;
        }
        if (adds([](const ImpactSample& each) {
                return each.overall.valueOf(ImpactMetric::LostWrites);
            })) {
            return Drawback::LostWrites;
        }
        if (adds([](const ImpactSample& each) {
                return each.overall.valueOf(ImpactMetric::StaleReads);
            })) {
            return Drawback::StaleReads;
        }
        // The outcome of a few requests is a matter of chance, so most seeds must be worse.
        const auto served =
            savings(trial, 0, [&](const ImpactSample& each) { return unservedIn(each); });
        const auto worse = std::ranges::count_if(served, [](double each) { return each < 0; });
        // A candidate that improves safety may serve fewer requests, because consistency costs
        // availability.
        if (!isSafetyMetric(trial.mitigation.target) && sum(served) < 0
            && 2 * worse > std::ssize(served)) {
            return Drawback::Unserved;
        }
        return scoreOf(trial, 0) > 0 ? Drawback::None : Drawback::Outweighed;
    }

    void rejectDrawbacks()
    {
        for (auto& trial : std::exchange(m_candidates, {})) {
            trial.mitigation.drawback = drawbackOf(trial);
            if (trial.mitigation.drawback == Mitigation::Drawback::None) {
                m_candidates.push_back(std::move(trial));
            } else {
                m_result.rejected.push_back(std::move(trial.mitigation));
            }
        }
    }

    void measureCosts(double share)
    {
        const auto from = m_result.range.from;
        forEachCandidate(share, [&](MitigationCandidate& trial) {
            auto& costs = trial.mitigation.costs;
            costs.fill(0.0);
            for (std::size_t seed = 0; seed < firstFreshSeed; ++seed) {
                const auto made = rerun(m_run, *trial.plan, seed, FaultMode::LeftOut, m_progress);
                if (!made) {
                    costs.fill(std::nullopt);
                    return;
                }
                const auto totals = analysis::metrics::totalsBetween(
                    made->trace, trace::eventAt(*made->trace, from - Duration(1)), from, m_run.end);
                for (std::size_t i = 0; i < costs.size(); ++i) {
                    const auto figure =
                        analysis::metrics::definitionOf(costMeasures[i]).read(totals);
                    costs[i] = figure && costs[i]
                        ? std::optional(*costs[i] + *figure / firstFreshSeed)
                        : std::nullopt;
                }
            }
        });
    }

    void runStandardFaults(double share)
    {
        if (m_candidates.empty()) {
            return;
        }
        const Progress quiet{.cancelled = m_progress.cancelled};
        std::vector<scenario::parser::PlanPtr> clusters{m_baseline.plan};
        for (const auto& trial : m_candidates) {
            clusters.push_back(trial.plan);
        }
        const auto all = standardFaultsFor(m_run, clusters, m_result.range.slowAfter, quiet);
        if (!all) {
            throw all.error();
        }
        const auto step = (share - m_share) / static_cast<double>(all->size());
        for (const auto& each : *all) {
            m_result.standardFaults.push_back(each.fault);
            forEachCandidate(m_share + step, [&](MitigationCandidate& trial) {
                trial.standardScores = scoresUnder(each, *trial.plan, seedsPerRound, quiet);
            });
            for (auto& trial : m_candidates) {
                if (m_baseline.standardScores.empty() || trial.standardScores.empty()) {
                    trial.mitigation.untestedFaults.push_back(each.fault);
                } else if (auto effect =
                               sideEffectOf(each.fault, m_baseline.standardScores,
                                            trial.standardScores, m_incident.baselineLatency)) {
                    trial.mitigation.sideEffects.push_back(std::move(*effect));
                }
            }
        }
        for (auto& trial : m_candidates) {
            std::ranges::stable_sort(trial.mitigation.sideEffects, {}, [](const SideEffect& each) {
                return std::pair(!each.isSevere(), each.metric);
            });
        }
    }

    /// Tests the finalists with one more round of seeds that were not used to choose them.
    void confirm(double chance)
    {
        m_result.freshSeeds += seedsPerRound;
        sampleUpTo(firstFreshSeed + m_result.freshSeeds, m_share + 0.1);
        keepGaining(firstFreshSeed);
        rejectDrawbacks();
        for (auto& trial : m_candidates) {
            auto& mitigation = trial.mitigation;
            const auto test = signTest(gainsOf(trial, firstFreshSeed, mitigation.target), chance);
            const auto seeds = static_cast<double>(test.pairs);
            mitigation.wins = test.wins;
            mitigation.losses = test.losses;
            mitigation.isConfirmed = test.showsGain();
            mitigation.meanBefore = totalOf(m_baseline, firstFreshSeed, mitigation.target) / seeds;
            mitigation.meanAfter = totalOf(trial, firstFreshSeed, mitigation.target) / seeds;
        }
    }

    const TimedRun& m_run;
    MitigationResults m_result;
    const explain::incidents::Incident& m_incident;
    const Progress& m_progress;
    MitigationCandidate m_baseline;
    std::vector<MitigationCandidate> m_candidates;
    double m_share = 0;
    support::ThreadPool m_pool{0};
};

} // namespace

Result<MitigationResults>
findMitigations(const session::RunPrefix& run, const explain::incidents::Incident& incident,
                const Progress& progress,
                const std::function<void(const MitigationResults&)>& grown)
{
    const auto range = measuredRangeOf(run.trace(), incident);
    try {
        // After lost writes or stale reads, rerun beyond the original end. Otherwise a slower
        // failover would look better, because it loses the same writes just after that end.
        const bool isInconsistent = incident.impact.lostWrites + incident.impact.staleReads > 0;
        const auto end = range.to + explain::incidents::settlingTime;
        const auto timed = timedRunOf(run, isInconsistent ? end : std::min(run.end, end),
                                      {.cancelled = progress.cancelled});
        if (!timed) {
            return timed.error();
        }
        const MitigationResults begun{.range = range,
                                      .isShortened = range != fullRangeOf(incident),
                                      .leftOut = timed->leftOut};
        auto found = MitigationSearch(*timed, begun, incident, progress).search(grown);
        completeScenarios(found, run, *timed, {.cancelled = progress.cancelled});
        return found;
    } catch (const Error& error) {
        return error;
    } catch (const std::bad_alloc&) {
        return fail(outOfMemory);
    } catch (const std::exception& error) {
        return fail(error.what());
    }
}

} // namespace lightcone::search::experiment
