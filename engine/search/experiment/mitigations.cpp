#include "engine/search/experiment/mitigations.h"

#include "engine/analysis/requests/request_model.h"
#include "engine/faults/actions/word_reader.h"
#include "engine/search/experiment/statistics.h"
#include "engine/search/experiment/timed_run.h"
#include "engine/search/support/thread_pool.h"
#include "engine/session/editing/run_editor.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/trace/index.h"

#include <cmath>
#include <cstdlib>
#include <numeric>
#include <set>

namespace lightcone::search::experiment {
namespace {

using explain::incidents::ImpactMetric;

// These bound the work.
constexpr std::size_t maxScreened = 16;
constexpr std::size_t maxFinalists = 5;
constexpr std::size_t seedsPerRound = 12;
constexpr std::size_t maxFreshSeeds = 36;
constexpr std::uint64_t maxIncidentEvents = 100'000;

constexpr std::size_t firstFreshSeed = screeningSeeds + 1;

bool isInconsistency(ImpactMetric harm)
{
    return harm == ImpactMetric::LostWrites || harm == ImpactMetric::StaleReads;
}

/// The harm that the incident's text names first.
ImpactMetric primaryImpactOf(const explain::incidents::Incident& incident)
{
    const auto& tally = incident.impact.tally;
    const bool hasErrors = tally.errors() > (incident.areFailuresUsual ? tally.failed : 0);
    for (const auto column : explain::incidents::allImpactMetrics) {
        const bool yields = column == ImpactMetric::Outage
            ? hasErrors && !incident.isOutageDominant
            : column == ImpactMetric::Errors && !hasErrors;
        if (!yields && column != ImpactMetric::Successes && incident.impact.valueOf(column) > 0) {
            return column;
        }
    }
    return ImpactMetric::Errors;
}

/// Harm that goes on and on is measured only until some time after the last fault or repair.
explain::incidents::ImpactRange measuredRangeOf(const trace::Trace& events,
                                                const explain::incidents::Incident& incident)
{
    auto range = incident.range;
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

/// What an operator can choose. The network, the load and the work of a request are given.
bool isTunable(const Variable& variable)
{
    static const std::set<std::string> ofClients{"clientTimeout", "clientBackOff", "clientPatience",
                                                 "retryRefused"};
    static const std::set<std::string> ofWork{"service",   "serviceTime", "spread",   "slowShare",
                                              "slowTimes", "warmUp",      "coldTimes"};
    return variable.scope == Variable::Scope::Protocol
        ? variable.isOffered && !ofWork.contains(variable.card.name)
        : ofClients.contains(variable.card.name);
}

Result<scenario::parser::PlanPtr> clusterWith(const Variable& variable, const std::string& value,
                                              const scenario::parser::Plan& cluster)
{
    ExperimentDesign design{.cluster = cluster.scenario.cluster};
    applyValue(variable, value, cluster, design);
    return clusterOf(design);
}

/// Of a count or a time; nothing for other values.
std::optional<std::int64_t> countOrTimeOf(const std::string& value)
{
    if (faults::actions::isNumber(value)) {
        return std::strtoll(value.c_str(), nullptr, 10);
    }
    const auto time = parseDuration(value);
    return time ? std::optional<std::int64_t>(time->count()) : std::nullopt;
}

/// Whether `one` changes the same setting in the same direction, but by less.
bool isSmallerChange(const Mitigation& one, const Mitigation& other)
{
    const auto own = countOrTimeOf(one.variable.baselineValue);
    const auto near = countOrTimeOf(one.value);
    const auto far = countOrTimeOf(other.value);
    return one.variable.card.name == other.variable.card.name && own && near && far
        && std::min(*own, *far) < *near && *near < std::max(*own, *far);
}

std::set<std::string> otherValuesOf(const Variable& variable, const scenario::parser::Plan& cluster)
{
    std::set<std::string> values{"none"};
    if (variable.card.name != "mistake") {
        const auto proposed = proposedValues(variable, cluster);
        values = {proposed.begin(), proposed.end()};
    }
    if (values.size() > 1 && faults::actions::isNumber(variable.baselineValue)) {
        values.insert("0"); // it often turns a mechanism off
        const auto next =
            std::to_string(std::strtoull(variable.baselineValue.c_str(), nullptr, 10) + 1);
        if (const auto larger = clusterWith(variable, next, cluster);
            larger && (*larger)->about.members.size() > cluster.about.members.size()) {
            values.insert(next); // one more node is the least that can be added
        }
    }
    values.erase(variable.baselineValue);
    return values;
}

Instant firstSuccessIn(const trace::Trace& events)
{
    const analysis::requests::RequestModel model(events);
    for (const analysis::requests::Request& request : model.endedAfter(EventId())) {
        if (request.outcome == analysis::requests::Outcome::Succeeded) {
            return request.ended;
        }
    }
    return Instant::max();
}

/// What is kept of one rerun.
struct ImpactSample
{
    explain::incidents::Impact impact{};
    explain::incidents::Impact
        overall{}; ///< of the whole run, so that harm cannot hide beside the range
    std::size_t brokenChecks = 0;
    std::uint64_t events = 0;
    Instant firstSuccess{};
    friend bool operator==(const ImpactSample&, const ImpactSample&) = default;
};

struct MitigationCandidate
{
    Mitigation mitigation{};
    scenario::parser::PlanPtr plan{};
    std::vector<Result<ImpactSample>> samples{}; ///< by seed offset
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

    /// Errors are thrown.
    MitigationResults search(const std::function<void(const MitigationResults&)>& grown)
    {
        sampleUpTo(1, 0.01);
        if (!m_baseline.samples.front()) {
            throw m_baseline.samples.front().error();
        }
        grown(result());
        if (m_baseline.mitigation.impact.valueOf(m_result.impactMetric) > 0) {
            propose();
        }
        sampleUpTo(1, 0.4);
        noteTried();
        keepGaining(0);
        dropNeedlesslyLarge();
        keepBest(maxScreened, 2);
        sampleUpTo(firstFreshSeed, 0.6);
        keepGaining(0);
        rejectDrawbacks();
        keepBest(maxFinalists, 1);
        grown(result());
        measureCosts(0.7);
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
        for (const bool isConfirmed : {true, false}) {
            for (const auto& trial : m_candidates) {
                if (trial.mitigation.isConfirmed == isConfirmed) {
                    made.ranked.push_back(trial.mitigation);
                }
            }
        }
        return made;
    }

    void propose()
    {
        const auto& cluster = *m_run.cluster;
        const ExperimentDesign unchanged{.cluster = cluster.scenario.cluster};
        for (const auto& variable : variablesOf(unchanged, cluster)) {
            if (!isTunable(variable)) {
                continue;
            }
            for (const auto& value : otherValuesOf(variable, cluster)) {
                if (const auto plan = clusterWith(variable, value, cluster)) {
                    m_candidates.push_back({{variable, value}, *plan});
                }
            }
        }
    }

    /// Calls `work` for the baseline and each trial, on all threads. The progress rises to `share`.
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
                const ImpactSample sample{impactOf(*made->trace, m_result.range, m_run.end),
                                          impactOf(*made->trace, all, m_run.end),
                                          made->brokenChecks, made->trace->size(),
                                          firstSuccessIn(*made->trace)};
                trial.samples.emplace_back(sample);
                if (seed == 0) {
                    trial.mitigation.scenario = made->scenario;
                    trial.mitigation.impact = sample.impact;
                }
            }
        });
    }

    /// The trials of one setting are still neighbours.
    void noteTried()
    {
        for (auto trial = m_candidates.begin(); trial != m_candidates.end();) {
            const auto& variable = trial->mitigation.variable;
            bool hasRun = false;
            bool differs = false;
            for (; trial != m_candidates.end()
                 && trial->mitigation.variable.card.name == variable.card.name;
                 ++trial) {
                const auto& sample = trial->samples.front();
                hasRun = hasRun || sample.has_value();
                differs = differs || (sample && *sample != *m_baseline.samples.front());
            }
            if (hasRun && !differs) {
                ++m_result.withoutEffect;
            } else {
                (hasRun ? m_result.tried : m_result.untried).push_back(variable);
            }
        }
    }

    /// A closed load sends less while it waits, so there only its successes tell.
    [[nodiscard]] std::int64_t unservedIn(const ImpactSample& sample) const
    {
        return m_incident.hasClosedLoad ? -sample.overall.valueOf(ImpactMetric::Successes)
                                        : sample.overall.valueOf(ImpactMetric::Errors)
                + sample.overall.valueOf(ImpactMetric::Waiting);
    }

    /// By how much the figure is lower than the baseline's, in each seed from `first` on that both
    /// have.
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

    /// Harm that is only put off is no gain, and neither is a wait that ends in an error.
    [[nodiscard]] std::vector<double> gainsOf(const MitigationCandidate& trial,
                                              std::size_t first) const
    {
        const auto harm = m_result.impactMetric;
        auto gains = savings(trial, first,
                             [&](const ImpactSample& each) { return each.impact.valueOf(harm); });
        if (const bool isUnserved = harm == ImpactMetric::Errors || harm == ImpactMetric::Waiting;
            isUnserved || isInconsistency(harm)) {
            const auto overall = savings(trial, first, [&](const ImpactSample& each) {
                return isUnserved ? unservedIn(each) : each.overall.valueOf(harm);
            });
            std::ranges::transform(gains, overall, gains.begin(), std::ranges::min);
        } else if (harm == ImpactMetric::Outage) {
            // An outage ends with an answer, so it is known only to within the time of a request.
            const auto usual = static_cast<double>(m_incident.baselineLatency.count());
            std::ranges::replace_if(
                gains, [&](double each) { return std::abs(each) < usual; }, 0.0);
        }
        // A cluster that is still starting has no outage and no leader to lose, but serves nobody.
        const auto earlier = savings(trial, first, [&](const ImpactSample& each) {
            return (std::max(each.firstSuccess, m_result.range.from) - Instant()).count();
        });
        for (std::size_t i = 0; i < gains.size(); ++i) {
            gains[i] = earlier[i] < 0 ? std::min(gains[i], 0.0) : gains[i];
        }
        return gains;
    }

    /// A setting that only gives the victim's keys to another node loses when that one is hit.
    [[nodiscard]] bool onlyShiftsImpact(const std::vector<double>& gains) const
    {
        std::vector<double> byVictim(std::max<std::size_t>(m_run.keyOwners.size(), 1));
        for (std::size_t i = 0; i < gains.size(); ++i) {
            byVictim[i % byVictim.size()] += gains[i];
        }
        return std::ranges::min(byVictim) < 0;
    }

    /// Of the values of a setting that remove all of the harm, the nearest one is enough.
    void dropNeedlesslyLarge()
    {
        std::vector<Mitigation> sufficient;
        for (const auto& trial : m_candidates) {
            if (trial.mitigation.impact.valueOf(m_result.impactMetric) == 0
                && drawbackOf(trial) == Mitigation::Drawback::None) {
                sufficient.push_back(trial.mitigation);
            }
        }
        std::erase_if(m_candidates, [&](const MitigationCandidate& trial) {
            return std::ranges::any_of(sufficient, [&](const Mitigation& each) {
                return isSmallerChange(each, trial.mitigation);
            });
        });
    }

    /// Keeps the trials that gain in the seeds from `first` on, the best first. One that cannot
    /// run with a seed of the baseline goes too: that may have been its worst run.
    void keepGaining(std::size_t first)
    {
        std::multimap<std::pair<double, double>, MitigationCandidate, std::greater<>> ranked;
        const auto seeds = gainsOf(m_baseline, first).size();
        for (auto& trial : std::exchange(m_candidates, {})) {
            if (const auto gains = gainsOf(trial, first);
                gains.size() == seeds && sum(gains) > 0 && !onlyShiftsImpact(gains)) {
                // Among equals, fewer other requests should suffer.
                const auto spared = savings(trial, first, [&](const ImpactSample& each) {
                    return unservedIn(each) + each.overall.valueOf(ImpactMetric::Slow);
                });
                ranked.emplace(std::pair(sum(gains), sum(spared)), std::move(trial));
            }
        }
        for (auto& each : ranked) {
            m_candidates.push_back(std::move(each.second));
        }
    }

    void keepBest(std::size_t count, int perParameter)
    {
        std::map<std::string, int> uses;
        for (auto& trial : std::exchange(m_candidates, {})) {
            const auto& keys = trial.mitigation.variable.card.parameters;
            if (m_candidates.size() < count && std::ranges::all_of(keys, [&](const auto& key) {
                    return uses[key] < perParameter;
                })) {
                for (const auto& key : keys) {
                    ++uses[key];
                }
                m_candidates.push_back(std::move(trial));
            }
        }
    }

    [[nodiscard]] Mitigation::Drawback drawbackOf(const MitigationCandidate& trial) const
    {
        using Drawback = Mitigation::Drawback;
        const auto adds = [&](const auto& figure) { return sum(savings(trial, 0, figure)) < 0; };
        if (adds([](const ImpactSample& each) {
                return static_cast<std::int64_t>(each.brokenChecks);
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
        // Chance decides the fate of a few requests, so most seeds must agree.
        const auto served =
            savings(trial, 0, [&](const ImpactSample& each) { return unservedIn(each); });
        const auto worse = std::ranges::count_if(served, [](double each) { return each < 0; });
        // Consistency is paid for with availability.
        return !isInconsistency(m_result.impactMetric) && sum(served) < 0
                && 2 * worse > std::ssize(served)
            ? Drawback::Unserved
            : Drawback::None;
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

    /// One more round of seeds that had no part in choosing the finalists.
    void confirm(double chance)
    {
        m_result.freshSeeds += seedsPerRound;
        sampleUpTo(firstFreshSeed + m_result.freshSeeds, m_share + 0.1);
        keepGaining(firstFreshSeed);
        rejectDrawbacks();
        const auto evaluate = [&](MitigationCandidate& trial) {
            const auto test = signTest(gainsOf(trial, firstFreshSeed), chance);
            trial.mitigation.wins = test.wins;
            trial.mitigation.losses = test.losses;
            trial.mitigation.isConfirmed = test.showsGain();
            double harm = 0;
            for (auto seed = firstFreshSeed; seed < trial.samples.size(); ++seed) {
                harm += m_baseline.samples[seed] ? static_cast<double>(
                            trial.samples[seed]->impact.valueOf(m_result.impactMetric))
                                                 : 0;
            }
            trial.mitigation.meanImpact = harm / std::max(static_cast<double>(test.pairs), 1.0);
        };
        evaluate(m_baseline);
        std::ranges::for_each(m_candidates, evaluate);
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

/// The user's text with the settings of `cluster`, up to `end`.
Result<scenario::parser::PlanPtr> ownTextWith(const std::string& text,
                                              const scenario::parser::Plan& cluster, Instant end)
{
    using scenario::parser::LineTiming;
    auto parsed = scenario::parser::parseScenario(text);
    if (!parsed) {
        return parsed.error();
    }
    bool stops = false;
    for (const auto& line : parsed->lines) {
        if (line.when && line.when->kind == LineTiming::Kind::Event) {
            return fail("the events have other numbers");
        }
        stops = stops || std::holds_alternative<scenario::parser::Stop>(line.statement);
    }
    parsed->cluster.settings = cluster.scenario.cluster.settings;
    const scenario::parser::Line stop{.when = LineTiming{LineTiming::Kind::At, end - Instant()},
                                      .statement = scenario::parser::Stop{}};
    parsed = scenario::parser::parseScenario(textOf(*parsed, false)
                                             + (stops ? "" : toText(stop) + "\n"));
    return parsed ? scenario::parser::preparePlan(std::move(*parsed)) : parsed.error();
}

/// The search ends its runs soon after the incident, but a run that is opened should be whole. It
/// keeps the user's text if that gives the same figures, which it cannot if another node was hit.
void completeScenarios(MitigationResults& found, const session::RunPrefix& run,
                       const TimedRun& timed, const Progress& progress)
{
    const auto editor = session::RunEditor::create(run, progress);
    const auto end = std::max(run.end, timed.end);
    const auto whole = timedRunOf(run, end, progress);
    for (auto& mitigation : found.ranked) {
        const auto cluster =
            clusterWith(mitigation.variable, mitigation.value, *timed.cluster).value();
        if (const auto plan =
                editor ? ownTextWith(editor->text(), *cluster, end) : editor.error()) {
            session::TracedSimulation simulation(*plan);
            if (simulateUntil(simulation, timed.end, progress)
                && simulation.run().failures().empty()
                && impactOf(*simulation.view().trace, found.range, timed.end)
                    == mitigation.impact) {
                mitigation.scenario = (*plan)->scenario.text;
                continue;
            }
        }
        if (whole && end > timed.end) {
            if (const auto made = rerun(*whole, *cluster, 0, FaultMode::Kept, progress)) {
                mitigation.scenario = made->scenario;
            }
        }
    }
}

} // namespace

Result<MitigationResults>
findMitigations(const session::RunPrefix& run, const explain::incidents::Incident& incident,
                const Progress& progress,
                const std::function<void(const MitigationResults&)>& grown)
{
    const auto range = measuredRangeOf(run.trace(), incident);
    try {
        // A slower failover would lose the same writes just after the run's end.
        const auto harm = primaryImpactOf(incident);
        const auto end = range.to + explain::incidents::settlingTime;
        const auto timed = timedRunOf(run, isInconsistency(harm) ? end : std::min(run.end, end),
                                      {.cancelled = progress.cancelled});
        if (!timed) {
            return timed.error();
        }
        const MitigationResults begun{.impactMetric = harm,
                                      .range = range,
                                      .isShortened = range != incident.range,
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
