/// What each line of a scenario did in a run.
#include "engine/analysis/requests/conditions.h"
#include "engine/faults/actions/regions.h"
#include "engine/faults/actions/stored_act.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/session/editing/draft.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/session_metadata.h"

#include <utility>

namespace lightcone::session {
namespace {

/// A line runs before the steps of its instant, so an act that came after one needs a later time.
Instant timeOfManualAct(const trace::Trace& trace, const scenario::parser::LineTiming& when)
{
    const auto at = saturatedSum(when.event ? trace[when.event].at : Instant{}, when.time);
    for (auto id = when.event; id && trace[id].at == at && at != Instant{}; --id.value) {
        const auto cause = trace[id].cause;
        if (trace::isStep(trace[id]) && !(cause && trace[cause].kind == trace::Kind::Act)) {
            return std::chrono::ceil<std::chrono::microseconds>(at + Duration(1));
        }
    }
    return at;
}

std::optional<faults::actions::MessageName> nameOfMessage(EventId message,
                                                          const sim::Simulation& world)
{
    const auto packets = world.packets();
    const auto found = std::ranges::find(packets, message, &sim::Packet::id);
    if (found == packets.end()) {
        return std::nullopt;
    }
    const auto older = std::count_if(packets.begin(), found, [&](const sim::Packet& each) {
        return each.from == found->from && each.to == found->to
            && each.payload->name() == found->payload->name();
    });
    const auto nodes = world.membersAndClients();
    return faults::actions::MessageName{std::string(found->payload->name()),
                                        {{world.nameOf(nodes[found->from])}},
                                        {{world.nameOf(nodes[found->to])}},
                                        static_cast<std::uint32_t>(older + 1)};
}

/// `begin` is known, and the line has not failed.
Instant endOfLine(const DraftLine& line, const scenario::interpreter::LineState& state,
                  const trace::Trace& trace)
{
    using LineStatus = scenario::interpreter::LineState::Status;
    if (const auto* run = line.as<scenario::parser::RunFor>()) {
        return saturatedSum(line.begin, run->time);
    }
    const auto* until = line.as<scenario::parser::Until>();
    if (until == nullptr) {
        return line.begin;
    }
    if (state.status == LineStatus::NotChecked) {
        return saturatedSum(
            line.begin,
            until->within.value_or(scenario::interpreter::InterpreterOptions{}.maxWait));
    }
    return state.status == LineStatus::Passed
        ? std::max(line.begin, state.at ? trace[state.at].at : Instant{})
        : Instant::max();
}

} // namespace

EventId actEventBefore(const trace::Trace& trace, EventId last)
{
    while (last && trace[last].kind != trace::Kind::Act) {
        --last.value;
    }
    return last;
}

Result<ScenarioDraft> ScenarioDraft::fromRun(const RunPrefix& run, const SimulationView& view,
                                             const Progress& progress)
{
    const auto parsed =
        scenario::parser::parseScenario(withMetadata(view.plan->about.scenario, {}));
    if (!parsed) {
        return parsed.error();
    }
    const auto atEnd = view.replayTo(run.last(), nullptr, progress.cancelled);
    if (!atEnd) {
        return fail("cancelled");
    }
    ScenarioDraft scenarioDraft;
    scenarioDraft.m_trace = run.recording.trace;
    scenarioDraft.m_end = run.end;
    scenarioDraft.m_leftScript = view.scriptEnd.has_value();
    scenarioDraft.m_lines = splitIntoLines(*parsed);
    if (scenarioDraft.scriptedLines().size() != atEnd->lines().size()
        || atEnd->last() != run.last()) {
        return fail("this run does not match its scenario");
    }
    scenarioDraft.readManualActs(view);
    scenarioDraft.readScript(*atEnd, view);
    if (const auto done = scenarioDraft.readTargets(view, progress); !done) {
        return done.error();
    }
    scenarioDraft.readFaults();
    return scenarioDraft;
}

/// The branch may have other manual acts than its text. They go to the end, in their order.
void ScenarioDraft::readManualActs(const SimulationView& view)
{
    Lines manual;
    for (const auto& each : *view.interventions) {
        if (std::holds_alternative<scenario::parser::Stop>(each.line.statement)) {
            continue;
        }
        const auto written = std::ranges::find_if(
            m_lines, [&](const DraftLine& line) { return line.line == each.line; });
        if (written == m_lines.end()) {
            manual.push_back({toText(each.line) + "\n", each.line});
        } else {
            manual.splice(manual.end(), m_lines, written);
        }
        auto& line = manual.back();
        const EventId next(each.line.when->event.value + 1);
        if (next.value <= m_trace->size()) {
            line.begin = line.end = timeOfManualAct(*m_trace, *each.line.when);
            line.event = (*m_trace)[next].kind == trace::Kind::Act ? next : EventId{};
            m_end = std::max(m_end, line.begin);
        }
    }
    for (auto& line : m_lines) {
        if (line.isManual()) {
            line = {line.comment};
        }
    }
    m_lines.splice(m_lines.end(), manual);
}

void ScenarioDraft::readScript(const ScenarioRunner& run, const SimulationView& view)
{
    using LineStatus = scenario::interpreter::LineState::Status;
    const auto lines = scriptedLines();
    Instant clock{};
    bool isCut = false;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        auto& line = *lines[i];
        const auto& state = run.lines()[i];
        const bool isAct = line.as<faults::actions::Act>() != nullptr;
        line.begin = startOfLine(*line.line, clock).value();
        if (isCut || (view.scriptEnd && i >= view.scriptEnd->line)) {
            line.obsolete = "the run skipped this line";
        } else if (state.status == LineStatus::Failed
                   && (isAct || line.waits() || line.as<scenario::parser::Let>() != nullptr)) {
            line.obsolete = "this line failed";
        } else if (line.as<scenario::parser::Stop>() != nullptr && line.begin < m_end) {
            line.obsolete = "the run continued past this line";
        } else if (isAct && state.status == LineStatus::Done) {
            line.event = actEventBefore(*m_trace, state.at);
            line.begin = (*m_trace)[line.event].at;
        }
        isCut = !line.obsolete.empty();
        line.end = endOfLine(line, state, *m_trace);
        clock = line.as<scenario::parser::Stop>() != nullptr ? Instant::max() : line.end;
    }
    for (std::size_t i = 0; (isCut || m_leftScript) && i < lines.size(); ++i) {
        lines[i]->lostRepair = lines[i]->event && !run.lines()[i].decidedAt;
    }
}

/// Roles, queries and the numbers of messages need the run as it was just before their act.
Result<void> ScenarioDraft::readTargets(const SimulationView& view, const Progress& progress)
{
    const auto& about = m_trace->about();
    std::unique_ptr<ScenarioRunner> run;
    for (auto& line : m_lines) {
        line.pinned =
            line.event ? faults::actions::parseActEvent((*m_trace)[line.event]) : std::nullopt;
        if (!line.pinned) {
            line.event = {};
            continue;
        }
        if (progress.cancelled()) {
            return fail("cancelled");
        }
        const auto before = [&]() -> const ScenarioRunner& {
            run = view.replayTo(EventId(line.event.value - 1), std::move(run));
            return *run;
        };
        for (auto* who : scenario::parser::referencesIn(*line.pinned)) {
            const auto& word = who->source.text;
            if (who->query
                || (!about.names().find(word) && findRegion(about.regions, word) == nullptr)) {
                const auto node = scenario::parser::nodeOf(*who, {view.plan, &before().cluster()});
                *who = node ? faults::actions::NodeReference{{about.nameOf(*node)}} : *who;
            }
        }
        auto* act = std::get_if<faults::actions::MessageAction>(&*line.pinned);
        if (act != nullptr && !act->name && act->verb != faults::actions::Verb::Pick) {
            act->name = nameOfMessage(act->message, before().simulation());
            act->message = act->name ? EventId{} : act->message;
        }
    }
    return {};
}

void ScenarioDraft::readFaults()
{
    analysis::requests::FaultConditions conditions(*m_trace);
    std::set<EventId> all;
    std::set<EventId> lasting;
    forEach(*m_trace, EventId(1), EventId(m_trace->size()),
            [&](EventId id, const trace::Event& event) {
                conditions.observe(id, event);
                const auto act = conditions.faultOf(id);
                std::erase_if(lasting, [&](EventId fault) {
                    const bool hasEnded = !conditions.isActive(fault);
                    if (hasEnded && act != id) {
                        m_repairs[fault] = act;
                    }
                    return hasEnded;
                });
                if (act != id && conditions.isActive(act)) {
                    all.insert(act);
                    lasting.insert(act);
                    m_repairs.erase(act); // a full disk can crash its node again
                }
            });
    for (const auto& line : m_lines) {
        if (all.contains(line.event)) {
            // A link that another cut needs outlasts the `for` of the act that has cut it.
            if (line.line->length && cutsLinks(*line.pinned) && !line.lostRepair
                && saturatedSum(line.begin, *line.line->length)
                    < faultOf(line).to.value_or(m_end)) {
                m_repairs[line.event] = {};
            }
            m_faults.push_back(faultOf(line));
        }
    }
    std::ranges::sort(m_faults, {}, &EditableFault::event);
}

EditableFault ScenarioDraft::faultOf(const DraftLine& line) const
{
    EditableFault fault{line.event, line.pinned.value(), {}, (*m_trace)[line.event].at};
    for (const auto* who : scenario::parser::referencesIn(fault.act)) {
        const auto& members = m_trace->about().members;
        const auto member = std::ranges::find(members, who->source.text, &node::Member::name);
        if (member != members.end()) {
            fault.nodes.push_back(member->id);
        }
    }
    if (const auto repair = m_repairs.find(line.event); repair != m_repairs.end()) {
        fault.to =
            repair->second ? (*m_trace)[repair->second].at : fault.from + line.line->length.value();
    }
    return fault;
}

} // namespace lightcone::session
