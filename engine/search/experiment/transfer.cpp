#include "engine/search/experiment/transfer.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/scenario/parser/new_run.h"
#include "engine/search/experiment/node_aliases.h"
#include "engine/session/replay/node_mapping.h"
#include "engine/session/replay/past_act_reader.h"
#include "engine/session/runner/unfinished_faults.h"
#include "engine/session/saving/realign.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/trace/index.h"

#include <fmt/format.h>
#include <map>
#include <numeric>
#include <span>

namespace lightcone::search::experiment {
namespace {

using namespace std::chrono_literals;
using faults::actions::Verb;
using scenario::parser::LineTiming;
using LineIs = scenario::interpreter::LineState::Status;

LineTiming atTime(Instant at)
{
    return {LineTiming::Kind::At, at.time_since_epoch()};
}

/// Returns false for acts on a single message or timer, because another run has other messages and
/// timers, and for reseeding.
bool isTransferable(const faults::actions::Act& act)
{
    return !std::holds_alternative<faults::actions::MessageAction>(act)
        && !std::holds_alternative<faults::actions::TimerAction>(act)
        && !std::holds_alternative<faults::actions::Reseed>(act);
}

std::optional<std::string> soleRoleIn(const session::ScenarioRunner& run)
{
    const auto roles = changingRoles(run);
    for (const auto& member : run.plan().about.members) {
        if (const auto role = roles.find(member.name);
            role != roles.end() && isSoleRole(roles, role->second)) {
            return role->second;
        }
    }
    return std::nullopt;
}

/// A scenario that has run to the end of its lines and manual acts.
class FinishedRun
{
public:
    static Result<FinishedRun> of(const std::string& text, const Progress& progress)
    {
        const auto saved = session::prepareStoredScenario(scenario::parser::parseScenario(text));
        if (!saved) {
            return saved.error();
        }
        auto plan = std::make_shared<scenario::parser::Plan>(**saved);
        const auto end = plan->interventions.empty()
            ? EventId()
            : plan->interventions.back().line.when.value_or(LineTiming()).event;
        std::erase_if(plan->interventions, [](const auto& each) {
            return std::holds_alternative<scenario::parser::Stop>(each.line.statement);
        });
        session::TracedSimulation simulation(plan);
        const auto& run = simulation.run();
        const auto goesOn = [&] {
            return !run.isOver() || run.interventionsDone() < plan->interventions.size()
                || (run.last() < session::lastMarkedEvent
                    && (run.last() < end || run.now() < Instant(1s)));
        };
        while (goesOn() && simulation.advance()) {
            if (progress.cancelled() || (run.last() > session::lastMarkedEvent && goesOn())) {
                return fail("this run is too long to be repeated many times");
            }
        }
        FinishedRun past;
        past.m_view = simulation.view();
        past.m_end = std::make_unique<session::ScenarioRunner>(run);
        return past;
    }

    [[nodiscard]] const session::ScenarioRunner& end() const { return *m_end; }
    [[nodiscard]] const trace::Trace& events() const { return *m_view.trace; }
    [[nodiscard]] Instant timeOf(EventId id) const { return id ? events()[id].at : Instant(); }

    [[nodiscard]] const session::SimulationView& view() const { return m_view; }

    /// Returns the acts among the events (after, last].
    [[nodiscard]] Result<std::vector<session::PastAct>> actsIn(EventId after, EventId last,
                                                               const Progress& progress) const
    {
        return session::readPastActs(m_view, after, last, session::PositionPolicy::WithoutActs,
                                     progress);
    }

private:
    session::SimulationView m_view;
    std::unique_ptr<session::ScenarioRunner> m_end;
};

/// Returns a number of seeds with which an experiment on a run of this many events takes only
/// seconds.
std::size_t seedsFor(double events)
{
    return 10 * static_cast<std::size_t>(std::clamp(3e5 / (events + 1), 3.0, 20.0));
}

class DesignBuilder
{
public:
    DesignBuilder(const FinishedRun& past, std::vector<session::PastAct> acts)
        : m_past(past)
        , m_plan(past.end().plan())
        , m_acts(std::move(acts))
        , m_aliases(m_plan.about, m_acts)
    {
        m_design.cluster = m_plan.scenario.cluster;
    }

    ExperimentDesign design() &&
    {
        m_naming.keepsNames = std::ranges::any_of(m_plan.lines, [](const auto& each) {
            return actAs<faults::actions::TimerAction>(each.line) != nullptr;
        });
        keepScript();
        m_naming.keepsNames = false;
        while (m_taken < m_acts.size()) {
            const auto& next = m_acts[m_taken];
            m_design.isDelayed = m_design.isDelayed || isEarlyFault(next);
            takeAct(atTime(next.at + (m_design.isDelayed ? 2s : 0s)));
        }
        addEnd(provideLoad() || m_past.end().simulation().hasLoad());
        awaitStart();
        const auto seconds = [](Instant at) {
            return std::chrono::duration<double>(at - Instant()).count();
        };
        m_design.seeds = seedsFor(static_cast<double>(m_past.events().size()) * seconds(m_reached)
                                  / std::max(seconds(m_past.end().now()), 1.0));
        return std::move(m_design);
    }

private:
    void add(scenario::parser::Statement statement, std::optional<LineTiming> when = {})
    {
        m_design.lines.push_back({{.when = when, .statement = std::move(statement)}});
    }

    /// Returns true if the act is the first fault and comes within 2 s, but after the roles have
    /// settled. Playback is slow, so users tend to crash the leader early, when a case with slower
    /// elections would have no leader yet. The caller therefore delays such a fault.
    [[nodiscard]] bool isEarlyFault(const session::PastAct& past) const
    {
        if (m_hasFault || past.at >= Instant(2s) || !past.disturbs || past.roles.empty()) {
            return false;
        }
        const auto calm = FinishedRun::of(toText(m_design.cluster) + "\nrun 2s", {});
        return calm && past.roles == changingRoles(calm->end());
    }

    /// Copies the scripted lines up to the first manual act into the design. Their waits keep the
    /// original conditions.
    void keepScript()
    {
        const auto click = m_plan.interventions.empty()
            ? m_past.end().last()
            : m_plan.interventions.front().line.when.value_or(LineTiming()).event;
        for (std::size_t i = 0; i < m_plan.lines.size(); ++i) {
            const auto& line = m_plan.lines[i].line;
            const auto& state = m_past.end().lines()[i];
            const bool isAct = std::holds_alternative<faults::actions::Act>(line.statement);
            const bool waits = std::holds_alternative<scenario::parser::Until>(line.statement)
                || std::holds_alternative<scenario::parser::RunFor>(line.statement);
            if (state.status == LineIs::NotReached || ((isAct || waits) && state.at > click)
                || (isAct && state.status == LineIs::Failed)) {
                return;
            }
            if (line.length || line.repetition) {
                // The end or the repetitions of this fault fall between later lines. So stop
                // copying the script, and let all further acts keep their recorded times.
                takeAct(line.when);
                return;
            }
            if (isAct) {
                takeAct(line.when);
            } else if (waits) {
                keepWait(line, m_past.timeOf(state.at));
            } else if (line.when && state.at <= click) {
                add(scenario::parser::RunFor{1ns}, line.when);
            } else if (line.when && !m_plan.interventions.empty()) {
                return;
            }
        }
    }

    void keepWait(scenario::parser::Line line, Instant ended)
    {
        const auto took = std::max<Duration>(ended - std::exchange(m_reached, ended), 1ns);
        if (auto* until = std::get_if<scenario::parser::Until>(&line.statement)) {
            until->within = std::chrono::ceil<std::chrono::seconds>(4 * took + 3s);
            const auto isNamed = [&](const node::Member& member) {
                return until->query && until->query->text.contains(member.name);
            };
            // The design omits the original `let` lines, so a query that uses their names becomes a
            // fixed wait.
            const bool needsLet = until->query
                && !analysis::query::Query::parse(until->query->text,
                                                  analysis::query::QueryContext::forRun(
                                                      m_plan.about, analysis::query::Scope::Both));
            if (needsLet
                || (!m_naming.keepsNames && !changingRoles(m_past.end()).empty()
                    && std::ranges::any_of(m_plan.about.members, isNamed))) {
                line.statement = scenario::parser::RunFor{took};
                m_naming.awaitsRoles = true;
            }
        }
        add(line.statement, line.when);
    }

    void takeAct(std::optional<LineTiming> when)
    {
        const auto& past = m_acts[m_taken++];
        m_reached = past.at;
        if (!isTransferable(past.written)
            && !(m_naming.keepsNames
                 && std::holds_alternative<faults::actions::TimerAction>(past.written))) {
            m_design.leftOut.push_back(faults::actions::toText(past.written));
            return;
        }
        m_hasFault = m_hasFault || past.disturbs;
        const auto first = m_design.lines.size();
        for (auto& statement : m_aliases.statementsFor(past, m_naming)) {
            add(std::move(statement));
        }
        m_design.lines[first].line.when = when;
    }

    /// Adds a default load if the design has none, and returns true in that case. Also adds enough
    /// clients for the open-loop loads.
    bool provideLoad()
    {
        auto& lines = m_design.lines;
        const auto proposal = scenario::parser::newRunDefaultsFor(m_design.cluster);
        const auto usual = scenario::parser::readAct(m_plan, proposal.loadLine(proposal.rate));
        const bool adds = usual && std::ranges::none_of(lines, [](const RunLine& each) {
                              return actAs<faults::actions::Load>(each.line) != nullptr;
                          });
        if (adds) {
            lines.insert(lines.begin(), RunLine{usual->line});
        }
        auto clients = m_plan.settings.clients;
        for (const auto& each : lines) {
            if (const auto* load = actAs<faults::actions::Load>(each.line);
                load != nullptr && valueOf(load->settings, "loop") == "open") {
                clients = std::max(clients, clientsFor(*load));
            }
        }
        // Set `clients` only if necessary. Without that setting, prepare() can still add clients
        // for a load that it makes open-loop.
        if (clients > m_plan.settings.clients) {
            assignSetting(m_design.cluster.settings, "clients", std::to_string(clients));
        }
        return adds;
    }

    /// Makes the load wait for the first election, which should not count as an outage. The faults
    /// keep their times.
    void awaitStart()
    {
        auto& lines = m_design.lines;
        const auto* field = session::changingRoleField(m_plan.about.card);
        const auto next = std::ranges::find_if(lines, [](const RunLine& each) {
            return actAs<faults::actions::Load>(each.line) == nullptr
                && actAs<faults::actions::Request>(each.line) == nullptr;
        });
        if (field == nullptr || next == lines.begin() || next == lines.end()) {
            return;
        }
        const auto timeAfter = [](Duration before, const RunLine& each) {
            const auto when = each.line.when.value_or(LineTiming());
            return when.kind == LineTiming::Kind::After ? before + when.time
                                                        : std::max(before, when.time);
        };
        const auto* run = std::get_if<scenario::parser::RunFor>(&next->line.statement);
        const Duration due = std::accumulate(lines.begin(), next + 1, Duration(), timeAfter)
            + (run != nullptr ? run->time : Duration());
        const Duration timeout = due - timeAfter({}, lines.front());
        if (timeout < 1s) {
            return;
        }
        const auto calm = FinishedRun::of(
            toText(m_design.cluster) + "\nrun " + toScenarioText(std::min<Duration>(due, 4s)), {});
        const auto role = calm ? soleRoleIn(calm->end()) : std::nullopt;
        if (!role) {
            return;
        }
        next->line.when = atTime(Instant(due));
        if (run != nullptr) {
            next->line.statement = scenario::parser::RunFor{1ns};
        }
        const auto when = std::exchange(lines.front().line.when, std::nullopt);
        lines.insert(lines.begin(),
                     RunLine{{.when = when, .statement = untilRole(*field, *role, timeout)}});
    }

    /// Adds time to recover from the last fault. If the run has a load but no fault, proposes a
    /// crash.
    void addEnd(bool hasLoad)
    {
        const auto runFor = [this](Duration time) {
            add(scenario::parser::RunFor{time});
            m_reached += time;
        };
        if (m_hasFault || !hasLoad) {
            runFor(std::clamp(
                std::chrono::ceil<std::chrono::seconds>(m_past.end().now() - m_reached), 4s, 30s));
            return;
        }
        const auto& members = m_plan.about.members;
        const auto worker = std::ranges::find(members, members.back().role, &node::Member::role);
        runFor(4s);
        add(faults::actions::Act(faults::actions::NodeAction{
            Verb::Crash, {{soleRoleIn(m_past.end()).value_or(worker->name)}}}));
        m_design.lines.back().isProposed = true;
        runFor(4s);
    }

    const FinishedRun& m_past;
    const scenario::parser::Plan& m_plan;
    std::vector<session::PastAct> m_acts;
    std::size_t m_taken = 0; ///< the number of acts that the design has so far
    NodeAliases m_aliases;
    AliasOptions m_naming;
    ExperimentDesign m_design;
    Instant m_reached; ///< the time that the lines added so far have reached
    bool m_hasFault = false;
};

/// Returns the lines that repeat a run up to just before `act`, and reseed the run there.
std::vector<RunLine> linesUpTo(const FinishedRun& past, EventId act)
{
    session::PastActReader reader(past.view());
    const auto& run = reader.runBefore(act);
    const EventId fork(act.value - 1);
    // Shorten the `for` and `every` lines to what has happened so far. Their pending ends and
    // repetitions are added with the later acts.
    std::map<std::size_t, scenario::parser::Line> shortened;
    std::multimap<EventId, scenario::parser::Line> manual;
    for (const auto& fault : run.unfinishedFaults()) {
        const auto soFar = session::linesSoFar(fault, run.plan(), past.events());
        shortened.emplace(fault.line, soFar.front());
        for (const auto& line : std::span(soFar).subspan(1)) {
            manual.emplace(line.when->event, line);
        }
    }
    for (const auto& each : run.plan().interventions) {
        if (each.line.when && each.line.when->event < fork) {
            manual.emplace(each.line.when->event, each.line);
        }
    }
    std::vector<RunLine> lines;
    for (std::size_t i = 0; i < run.lines().size() && run.lines()[i].status != LineIs::NotReached;
         ++i) {
        const auto& line = shortened.contains(i) ? shortened.at(i) : run.plan().lines[i].line;
        const bool isOver = run.lines()[i].status != LineIs::Waiting
            || std::holds_alternative<scenario::parser::Expect>(line.statement);
        if (isOver && !std::holds_alternative<scenario::parser::Stop>(line.statement)) {
            lines.push_back({line});
        }
    }
    for (const auto& each : manual) {
        lines.push_back({each.second});
    }
    lines.push_back(
        {{.when = LineTiming{LineTiming::Kind::Event, past.timeOf(act) - past.timeOf(fork), fork},
          .statement = faults::actions::Act(faults::actions::Reseed{1})}});
    return lines;
}

/// Returns the most severe measure in which the two cases differ in the first few seeds.
std::string tellingMeasure(ExperimentDesign design, const Progress& progress)
{
    design.seeds = 3;
    for (const auto* name : {"lostWrites", "staleReads", "unavailable", "failed", "p99"}) {
        design.measure.name = name;
        Samples samples;
        const auto tried = prepare(design);
        if (!tried || !runMissing(*tried, samples, {}, progress)) {
            continue;
        }
        for (std::size_t run = 0; run < samples.size(); run += 2) {
            if (samples[run].value != samples[run + 1].value) {
                return name;
            }
        }
    }
    return "unavailable";
}

} // namespace

Result<ExperimentDesign> designOfRun(const std::string& scenario, const Progress& progress)
{
    auto past = FinishedRun::of(scenario, progress);
    auto acts = past ? past->actsIn({}, past->end().last(), progress) : past.error();
    if (!acts) {
        return acts.error();
    }
    return DesignBuilder(*past, std::move(*acts)).design();
}

Result<ExperimentDesign> designOfFork(const std::string& scenario, const session::WhatIfRun& whatIf,
                                      const Progress& progress)
{
    auto past = FinishedRun::of(scenario, progress);
    const EventId omitted(whatIf.fork.value + 1);
    if (!past || omitted > past->end().last()) {
        return past ? fail("the run no longer has this action") : past.error();
    }
    const auto forkAt = past->timeOf(omitted);
    ExperimentDesign design{.cluster = past->end().plan().scenario.cluster,
                            .lines = linesUpTo(*past, omitted),
                            .variations = {{"act", {"with", "without"}}},
                            .seeds = seedsFor(static_cast<double>(whatIf.run.last().value) / 2),
                            .from = forkAt - Instant()};
    // The omitted act can be of any kind, even an act on a single message, because that message is
    // still in flight at the fork.
    design.lines.push_back(
        {{.when = LineTiming{LineTiming::Kind::Event, {}, omitted}, .statement = whatIf.omitted},
         Setting{"act", "with"}});
    std::multimap<Instant, RunLine> later;
    const auto add = [&](const faults::actions::Act& act, Instant at, const char* value) {
        const scenario::parser::Line line{.when = atTime(std::max(at, forkAt + 1ns)),
                                          .statement = act};
        const auto [first, last] = later.equal_range(at);
        const auto twin = std::find_if(first, last, [&](const auto& each) {
            return each.second.line == line && each.second.condition
                && each.second.condition->value != value;
        });
        if (twin != last) {
            twin->second.condition.reset();
        } else if (isTransferable(act)) {
            later.emplace(at, RunLine{line, Setting{"act", value}});
        }
    };
    // As in a single what-if run, each later act hits the same nodes as in the original run.
    const auto original =
        past->actsIn(omitted, trace::eventAt(past->events(), whatIf.run.end), progress);
    if (!original) {
        return original.error();
    }
    for (const auto& each : *original) {
        add(each.pinned, each.at, "with");
        if (!isTransferable(each.written)) {
            design.leftOut.push_back(faults::actions::toText(each.written));
        }
    }
    const auto& without = whatIf.run.trace();
    for (const auto id : session::actEventsIn(without, whatIf.fork, whatIf.run.last())) {
        if (const auto act = faults::actions::parseActEvent(without[id])) {
            add(*act, without[id].at, "without");
        }
    }
    for (const auto& each : later) {
        design.lines.push_back(each.second);
    }
    design.lines.push_back({{.when = atTime(std::max(whatIf.run.end, forkAt + 1s)),
                             .statement = scenario::parser::Stop{}}});
    design.measure.name = tellingMeasure(design, progress);
    return design;
}

Result<ExperimentDesign> readDesign(const std::string& text, const std::string& file,
                                    const Progress& progress)
{
    auto design = parseDesign(text, file);
    if (!design) {
        return design;
    }
    // Manual acts before a fork belong to the prefix that all runs share.
    auto& lines = design->lines;
    const auto click = std::find_if(lines.rbegin(), lines.rend(), [](const RunLine& each) {
        return isAtEvent(each.line) && !each.condition;
    });
    if (click == lines.rend() || actAs<faults::actions::Reseed>(click->line) != nullptr) {
        return design;
    }
    if (std::ranges::any_of(lines,
                            [](const RunLine& each) { return each.condition.has_value(); })) {
        return Error{"event numbers differ between runs: expected a time, as in: at 2s", file,
                     click->line.position.line, 1};
    }
    const auto transferred = designOfRun(text, progress);
    if (!transferred) {
        auto error = transferred.error();
        error.file = file;
        return error;
    }
    design->cluster = transferred->cluster;
    design->lines = transferred->lines;
    design->isDelayed = transferred->isDelayed;
    design->leftOut = transferred->leftOut;
    return design;
}

std::vector<std::string> targetsOf(const scenario::parser::Plan& cluster)
{
    std::vector<std::string> targets;
    if (const auto* field = session::changingRoleField(cluster.about.card)) {
        for (const auto& role : field->shape->enumerators) {
            targets.push_back(role.name);
        }
    }
    for (const auto& member : cluster.about.members) {
        targets.push_back(member.name);
    }
    return targets;
}

} // namespace lightcone::search::experiment
