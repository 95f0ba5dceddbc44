#include "engine/session/runner/traced_simulation.h"

#include "engine/core/check.h"
#include "engine/scenario/parser/reading/line_replacement.h"
#include "engine/session/replay/act_targets.h"
#include "engine/session/runner/lost_writes.h"
#include "engine/session/runner/unfinished_faults.h"
#include "engine/session/saving/saved_settings.h"
#include "engine/session/saving/session_metadata.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::session {
namespace {

/// Returns the branch's interventions, with names for the messages that its file has numbered.
std::vector<scenario::parser::PlannedLine> interventionsByName(const SimulationView& view)
{
    auto interventions = *view.interventions;
    std::unique_ptr<ScenarioRunner> run;
    for (auto& each : interventions) {
        auto* act = std::get_if<scenario::parser::Act>(&each.line.statement);
        const auto event = each.line.when->event;
        if (act != nullptr && needsMessageName(*act) && event.value < view.events) {
            run = view.replayTo(event, std::move(run));
            *act = withMessageName(*act, run->simulation());
        }
    }
    return interventions;
}

} // namespace

EventId SimulationView::replayTargetOf(EventId event) const
{
    if (event && (*trace)[event].kind == trace::Kind::Act) {
        return EventId(event.value - 1);
    }
    return event;
}

std::unique_ptr<ScenarioRunner> SimulationView::replayTo(EventId event,
                                                         std::unique_ptr<ScenarioRunner> from,
                                                         const std::function<bool()>& stop) const
{
    const auto frame = keyframes->before(event);
    if (!from || from->last() > event || from->last() < frame->last()) {
        from = std::make_unique<ScenarioRunner>(*frame);
    }
    from->setInterventions(interventions);
    const RunOutput output{nullptr, trace};
    std::uint64_t steps = 0;
    while (from->last() < event) {
        if (++steps % 64 == 0 && stop()) {
            return nullptr;
        }
        if (scriptEnd && from->last() >= scriptEnd->at) {
            from->skipRemainingLines(*scriptEnd);
        }
        const bool moved = from->advance(output);
        check(moved, "a run that repeats what its trace holds");
    }
    return from;
}

StatePtr SimulationView::stateAt(EventId event, const ScenarioRunner& run) const
{
    auto state = std::make_shared<trace::ClusterState>(run.simulation().state());
    state->event = event;
    state->now = event ? (*trace)[event].at : Instant{};
    // Messages that the rest of the step sends have not left yet.
    std::erase_if(state->flights,
                  [&](const trace::InFlightMessage& each) { return each.message > event; });
    return state;
}

TracedSimulation::TracedSimulation(const scenario::parser::PlanPtr& plan)
    : m_trace(std::make_shared<trace::Trace>(plan->about))
    , m_lanes(m_trace->lanes(), plan->protocol->card().state)
    , m_run(std::make_unique<ScenarioRunner>(plan))
{
    m_keyframes = std::make_shared<Keyframes<ScenarioRunner>>(
        m_run->last(), std::make_shared<const ScenarioRunner>(*m_run));
    m_trace->annotations().put(readMetadata(plan->scenario.text).annotations);
}

TracedSimulation::TracedSimulation(const trace::Trace& past, std::unique_ptr<ScenarioRunner> at,
                                   std::string origin)
    : m_trace(past.fork(at->last(), std::move(origin)))
    , m_lanes(m_trace->lanes(), at->plan().protocol->card().state)
    , m_keyframes(std::make_shared<Keyframes<ScenarioRunner>>(
          at->last(), std::make_shared<const ScenarioRunner>(*at)))
    , m_run(std::move(at))
    , m_inherited(m_run->last())
{
}

TracedSimulation::TracedSimulation(const SimulationView& from, std::unique_ptr<ScenarioRunner> at,
                                   std::string origin)
    : m_trace(from.trace->fork(at->last(), std::move(origin)))
    , m_lanes(m_trace->lanes(), at->plan().protocol->card().state)
    , m_keyframes(from.keyframes->fork(at->last()))
    , m_run(std::make_unique<ScenarioRunner>(*at)) // a copy drops the other trace's caches
    , m_inherited(from.inherited)
{
    auto done = *m_run->interventions();
    done.resize(m_run->interventionsDone());
    m_run->setInterventions(
        std::make_shared<const std::vector<scenario::parser::PlannedLine>>(std::move(done)));
}

SimulationView TracedSimulation::view() const
{
    recordLosses();
    return {m_trace,
            m_keyframes,
            m_run->interventions(),
            m_run->last().value,
            &m_run->plan(),
            m_run->scriptEnd(),
            m_inherited};
}

/// Updates the trace's list of lost writes. The losses in an inherited prefix are kept, because the
/// simulation does not know which writes were acknowledged during that prefix.
void TracedSimulation::recordLosses() const
{
    auto losses = m_trace->losses().upTo(m_inherited);
    auto own = lostWritesOf(m_run->monitor(), m_run->simulation());
    for (auto& loss : own.losses) {
        if (loss.at > m_inherited) {
            losses.push_back(std::move(loss));
        }
    }
    m_trace->losses().assign(std::move(losses));
}

bool TracedSimulation::advance()
{
    const auto before = m_run->last();
    const bool moved = m_run->advance(output());
    recordLanes(before);
    // Add a keyframe only directly after a new event. The user may leave the script later at the
    // same event, and that event's keyframe must still contain the script.
    if (m_run->last() > before && m_run->last() >= m_nextKeyframeAt
        && m_keyframes->isDue(m_run->last())) {
        addKeyframe();
    }
    return moved;
}

/// Stores a copy of the run and schedules the next keyframe. A copy grows with the nodes' states,
/// the scenario's lines and the queued requests. Larger copies are spaced further apart, so that
/// the cost per event stays constant. The spacing is limited to a fraction of the run, because
/// finding a state replays the events since the previous keyframe.
void TracedSimulation::addKeyframe()
{
    constexpr std::uint64_t bytesForAnEvent = 64;
    constexpr std::uint64_t minParts = 8;
    const auto states =
        encodedSize(m_run->simulation().sights()) + m_run->simulation().bytesBesideMembers();
    const auto bytes = states + m_run->lines().size() * sizeof(scenario::interpreter::LineState)
        + m_run->simulation().openRequests() * sizeof(node::Client::Operation);
    const auto last = m_run->last();
    m_keyframes->add(last, std::make_shared<const ScenarioRunner>(*m_run), states);
    m_nextKeyframeAt =
        EventId(last.value + std::min(bytes / bytesForAnEvent, last.value / minParts));
}

Result<void> TracedSimulation::intervene(scenario::parser::PlannedLine line)
{
    const auto before = m_run->last();
    auto done = m_run->intervene(std::move(line), output());
    recordLanes(before);
    return done;
}

/// Records the changes of life state, role and epoch in the events after `before`. The timeline
/// draws the nodes' lanes from these records.
void TracedSimulation::recordLanes(EventId before)
{
    using trace::Kind;
    for (auto number = before.value + 1; number <= m_run->last().value; ++number) {
        const auto& event = (*m_trace)[EventId(number)];
        switch (event.kind) {
        case Kind::Start:
        case Kind::Crash:
        case Kind::Restart:
        case Kind::Pause:
        case Kind::Resume:
            m_lanes.recordLifeChange(EventId(number), event.node, event.kind);
            break;
        default:
            break;
        }
        if (!trace::isStep(event)) {
            continue;
        }
        for (const auto& sight : m_run->simulation().sights()) {
            if (sight.id == event.node && sight.node != nullptr) {
                m_lanes.recordStep(EventId(number), sight.id,
                                   sight.node->field(m_lanes.roleField()),
                                   sight.node->field(m_lanes.epochField()));
            }
        }
    }
}

std::unique_ptr<TracedSimulation> openedSimulation(const scenario::parser::PlanPtr& plan)
{
    auto simulation = std::make_unique<TracedSimulation>(plan);
    const auto opensAt = readMetadata(plan->scenario.text).opensAt;
    const auto& run = simulation->run();
    const auto ends = [&] {
        return run.last() >= opensAt && run.interventionsDone() == run.interventions()->size();
    };
    while (opensAt && !ends() && run.last() < lastMarkedEvent && simulation->advance()) {
        simulation->closeQuestion();
    }
    return simulation;
}

std::string scenarioOf(const scenario::parser::Plan& plan, const SimulationView& view)
{
    auto interventions = interventionsByName(view);
    const EventId end(view.events);
    auto script = plan.scenario;
    for (auto i = view.scriptEnd ? view.scriptEnd->line : plan.lines.size(); i < plan.lines.size();
         ++i) {
        // Mark the skipped line as an intervention, so that it is omitted from the text.
        auto& left = script.lines.emplace_back(plan.lines[i].line);
        left.when = scenario::parser::LineTiming{scenario::parser::LineTiming::Kind::Event};
    }
    // Leaving the script also cancels the pending ends (`for`) and repetitions (`every`) of faults.
    // Rewrite those lines to contain only what has happened.
    const auto hasLaterSteps = [](const auto& each) {
        return each.line.length || each.line.repetition;
    };
    if (view.scriptEnd && std::ranges::any_of(plan.lines, hasLaterSteps)) {
        for (const auto& fault :
             view.replayTo(std::min(end, view.scriptEnd->at))->unfinishedFaults()) {
            const auto lines = linesSoFar(fault, plan, *view.trace);
            script.text = withLineReplaced(script.text, lines.front());
            for (std::size_t i = 1; i < lines.size(); ++i) {
                interventions.push_back({lines[i]});
            }
        }
        std::ranges::stable_sort(interventions, {},
                                 [](const auto& each) { return each.line.when->event; });
    }
    auto text = textOf(script, false);
    for (const auto& intervention : interventions) {
        if (intervention.line.when->event < end
            && !std::holds_alternative<scenario::parser::Stop>(intervention.line.statement)) {
            text += toText(intervention.line) + "\n";
        }
    }
    text += fmt::format("at #{} stop\n", end.value);
    auto marks = metadataOf(*view.trace, interventions, end);
    marks.defaults = defaultsInEffect(plan);
    return withMetadata(text, marks);
}

} // namespace lightcone::session
