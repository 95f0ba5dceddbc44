#include "engine/search/experiment/timed_run.h"

#include "engine/faults/actions/stored_act.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/search/experiment/transfer.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/session/runner/lost_writes.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/sim/lines.h"
#include "engine/trace/index.h"

namespace lightcone::search::experiment {
namespace {

/// The events of that instant up to `last`, without the narration that a rerun lacks.
std::uint64_t positionIn(const trace::Trace& events, EventId last, Instant at)
{
    using trace::Kind;
    std::uint64_t count = 0;
    for (auto id = last; id && events[id].at == at; --id.value) {
        const auto kind = events[id].kind;
        count += kind == Kind::Say || kind == Kind::Ask || kind == Kind::Expect ? 0 : 1;
    }
    return count;
}

std::map<std::string, std::string> rolesByName(const session::ScenarioRunner& run)
{
    std::map<std::string, std::string> roles;
    for (const auto& [id, role] : changingRoles(run)) {
        roles[run.plan().about.nameOf(id)] = role;
    }
    return roles;
}

/// With names in the place of roles and queries.
faults::actions::Act withVictims(faults::actions::Act act, const session::ScenarioRunner& run)
{
    const auto& about = run.plan().about;
    const auto isName = [&](const auto* who) {
        return about.names().find(who->source.text).has_value();
    };
    if (!std::holds_alternative<faults::actions::Request>(act)
        && !std::ranges::all_of(scenario::parser::referencesIn(act), isName)) {
        if (const auto action =
                scenario::parser::actionOf(act, {&run.plan(), &run.cluster(), &run.simulation()})) {
            act = faults::actions::parseAct(sim::toLine(*action, about.names(), about.card.timers))
                      .value_or(act);
        }
    }
    return act;
}

/// Empty if the run has single requests, whose words may mean a certain node or its keys.
std::vector<std::string> keyOwnersHitIn(const TimedRun& timed)
{
    const auto& about = timed.cluster->about;
    if (!about.card.state || !about.card.state->fieldWith(describe::Facet::KeySpace)) {
        return {};
    }
    const auto lastTier = std::ranges::max(about.members, {}, &node::Member::tier).tier;
    std::vector<std::string> owners;
    for (const auto& member : about.members) {
        if (member.tier == lastTier && !member.spare) {
            owners.push_back(member.name);
        }
    }
    bool isHit = false;
    for (auto step : timed.steps) {
        if (std::holds_alternative<faults::actions::Request>(step.act)) {
            return {};
        }
        for (const auto* who : scenario::parser::referencesIn(step.act)) {
            isHit = isHit || std::ranges::count(owners, who->source.text) > 0;
        }
    }
    return isHit ? owners : std::vector<std::string>();
}

/// Which node of a rerun stands for which node of the original run.
class NodeMapping
{
public:
    NodeMapping(const std::vector<std::string>& rotated, std::uint64_t by)
    {
        for (std::size_t i = 0; i < rotated.size(); ++i) {
            m_names[rotated[i]] = rotated[(i + by) % rotated.size()];
        }
    }

    faults::actions::Act apply(const TimedRun::Step& step, faults::actions::Act act,
                               const session::ScenarioRunner& run)
    {
        const auto verb = faults::actions::verbOf(act);
        const auto references = scenario::parser::referencesIn(act);
        for (auto* who : references) {
            const auto original = who->source.text;
            if (isRepairAct(act)) {
                std::erase(m_victims, Victim(original, verb));
            } else {
                if (step.roles.contains(original)) {
                    follow(original, step.roles.at(original), rolesByName(run));
                }
                m_victims.emplace_back(original, repairOf(verb));
            }
            who->source.text = mapped(original);
        }
        std::erase_if(m_victims, [&](const Victim& each) {
            return each.second == faults::actions::Verb::Other
                || (references.empty() && each.second == verb);
        });
        return act;
    }

private:
    /// A node of the original run, and the verb until which it keeps its counterpart.
    using Victim = std::pair<std::string, faults::actions::Verb>;

    /// Other for an act that does not last.
    static faults::actions::Verb repairOf(faults::actions::Verb verb)
    {
        using faults::actions::Verb;
        switch (verb) {
        case Verb::Crash:
            return Verb::Restart;
        case Verb::Pause:
            return Verb::Resume;
        case Verb::Isolate:
        case Verb::Cut:
        case Verb::Partition:
            return Verb::Heal;
        case Verb::ChangeLink:
            return Verb::ResetLink;
        case Verb::AddRule:
            return Verb::RemoveRule;
        case Verb::Request:
        case Verb::Close:
        case Verb::FireTimer:
        case Verb::Pick:
            return Verb::Other;
        default:
            return verb;
        }
    }

    [[nodiscard]] std::string mapped(const std::string& original) const
    {
        return m_names.contains(original) ? m_names.at(original) : original;
    }

    /// Swaps two counterparts, if that gives the node its role and neither is under a fault.
    void follow(const std::string& original, const std::string& role,
                const std::map<std::string, std::string>& roles)
    {
        const auto isVictim = [&](const std::string& name) {
            return std::ranges::count(m_victims, name, &Victim::first) > 0;
        };
        const auto present = mapped(original);
        if (isVictim(original) || (roles.contains(present) && roles.at(present) == role)) {
            return;
        }
        for (const auto& [name, held] : roles) {
            auto other = name;
            while (mapped(other) != name) {
                other = mapped(other);
            }
            if (held == role && !isVictim(other)) {
                m_names[other] = present;
                m_names[original] = name;
                return;
            }
        }
    }

    std::map<std::string, std::string> m_names; ///< a permutation
    std::vector<Victim> m_victims;
};

/// Drives a run from act to act, and writes down the scenario that does the same.
class RerunDriver
{
public:
    RerunDriver(const scenario::parser::PlanPtr& plan, std::uint64_t maxEvents,
                const Progress& progress)
        : m_trace(std::make_shared<trace::Trace>(plan->about))
        , m_sink(*m_trace)
        , m_output{&m_sink, m_trace}
        , m_run(plan)
        , m_maxEvents(maxEvents)
        , m_progress(progress)
        , m_text(toText(plan->scenario.cluster) + "\n")
    {
    }

    [[nodiscard]] const session::ScenarioRunner& run() const { return m_run; }

    Result<void> approach(Instant at, std::uint64_t position)
    {
        for (std::uint64_t steps = 1;; ++steps) {
            const auto next = m_run.nextAt(m_output).value_or(Instant::max());
            if (next > at
                || (next == at && !m_run.simulation().isRestartingRegion()
                    && positionIn(*m_trace, m_run.last(), at) >= position)) {
                m_run.waitUntil(at);
                return {};
            }
            if (m_run.last().value > m_maxEvents) {
                return fail("this run is too long to be repeated many times");
            }
            if (steps % 1024 == 0 && m_progress.cancelled()) {
                return fail("cancelled");
            }
            m_run.advance(m_output);
            m_steppedAt = next;
        }
    }

    Result<void> perform(const faults::actions::Act& act)
    {
        const auto text = lineOf(act);
        const auto line = scenario::parser::planLine(m_run.plan(), {.statement = act});
        auto done = line ? m_run.intervene(*line, m_output) : Result<void>(line.error());
        m_text += done ? text : "";
        return done;
    }

    Rerun finish()
    {
        m_trace->losses().assign(session::lostWritesOf(m_run.monitor(), m_run.simulation()).losses);
        return {m_trace, m_text + lineOf(scenario::parser::Stop{}), m_run.failures().size()};
    }

private:
    /// A line with a time comes before all steps of that instant, so a later one names its event.
    [[nodiscard]] std::string lineOf(scenario::parser::Statement statement) const
    {
        using scenario::parser::LineTiming;
        const auto when = m_steppedAt == m_run.now() && m_run.last()
            ? LineTiming{LineTiming::Kind::Event, m_run.now() - (*m_trace)[m_run.last()].at,
                         m_run.last()}
            : LineTiming{LineTiming::Kind::At, m_run.now() - Instant()};
        return toText(scenario::parser::Line{.when = when, .statement = std::move(statement)})
            + "\n";
    }

    std::shared_ptr<trace::Trace> m_trace;
    EventsOnlySink m_sink;
    session::RunOutput m_output;
    session::ScenarioRunner m_run;
    std::uint64_t m_maxEvents;
    const Progress& m_progress;
    std::string m_text;
    Instant m_steppedAt = Instant::max();
};

} // namespace

Result<TimedRun> timedRunOf(const session::RunPrefix& run, Instant end, const Progress& progress)
{
    const auto& events = run.trace();
    const auto last = trace::eventAt(events, end);
    if (last > session::lastMarkedEvent) {
        return fail("this run is too long to be repeated many times");
    }
    const auto source = session::ResumableRun::fromRun(run, progress);
    if (!source || source->view.inherited) {
        return source ? fail("this run began on real nodes: expected a simulation")
                      : source.error();
    }
    const auto cluster = clusterOf({.cluster = source->view.plan->scenario.cluster});
    if (!cluster) {
        return cluster.error();
    }
    TimedRun timed{*cluster, {}, {}, end, positionIn(events, last, end), last.value};
    std::unique_ptr<session::ScenarioRunner> moment;
    for (EventId id(1); id <= last; ++id.value) {
        const auto& event = events[id];
        const auto act =
            event.kind == trace::Kind::Act ? faults::actions::parseActEvent(event) : std::nullopt;
        if (act && std::holds_alternative<faults::actions::MessageAction>(*act)) {
            timed.leftOut.push_back(faults::actions::toText(*act));
        } else if (act) {
            const EventId before(id.value - 1);
            moment = source->view.replayTo(before, std::move(moment), progress.cancelled);
            if (!moment) {
                return fail("cancelled");
            }
            timed.steps.push_back({event.at, positionIn(events, before, event.at),
                                   withVictims(*act, *moment), isFault(events.about(), event),
                                   rolesByName(*moment)});
        }
    }
    timed.keyOwners = keyOwnersHitIn(timed);
    return timed;
}

Result<Rerun> rerun(const TimedRun& timed, const scenario::parser::Plan& cluster,
                    std::uint64_t seedOffset, FaultMode faults, const Progress& progress)
{
    const auto plan = std::make_shared<scenario::parser::Plan>(cluster);
    plan->about.seed = plan->settings.seed += seedOffset;
    assignSetting(plan->scenario.cluster.settings, "seed", std::to_string(plan->settings.seed));
    // A setting that floods the network must not hold up the others.
    RerunDriver driver(plan, 10 * timed.events + 10'000, progress);
    NodeMapping nodes(timed.keyOwners, seedOffset);
    for (const auto& step : timed.steps) {
        if (step.isFault && faults == FaultMode::LeftOut) {
            continue;
        }
        if (const auto reached = driver.approach(step.at, step.position); !reached) {
            return reached.error();
        }
        auto act = step.act;
        if (auto* reseed = std::get_if<faults::actions::Reseed>(&act)) {
            reseed->seed += seedOffset;
        } else if (auto* partition = std::get_if<faults::actions::Partition>(&act)) {
            leaveLargestGroupUnnamed(*partition, timed.cluster->about);
        }
        // A repair can be needless: a full disk crashes a node only if it writes.
        if (const auto done = driver.perform(nodes.apply(step, act, driver.run()));
            !done && !isRepairAct(act)) {
            return done.error();
        }
    }
    const auto ended = driver.approach(timed.end, timed.endPosition);
    return ended ? Result<Rerun>(driver.finish()) : ended.error();
}

} // namespace lightcone::search::experiment
