#include "engine/search/find/scenario_acts.h"

#include "engine/scenario/interpreter/statement.h"
#include "engine/search/find/attempt.h"
#include "engine/session/runner/runner.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <map>
#include <memory>

namespace lightcone::search::find {
namespace {

using scenario::interpreter::statementOf;
using LineIs = scenario::interpreter::LineState::Status;

/// Gives acts times that keep them behind the events that they followed.
class ActClock
{
public:
    void stepped(Instant at) { m_step = at; }

    Instant timeOfAct(Instant at)
    {
        // The event may be the consequence of an act that was moved, so the shifts add up.
        if (m_step == at) {
            m_shift += std::chrono::nanoseconds(1);
            at += m_shift;
            m_step = Instant::min();
        }
        return m_last = std::max(m_last, at);
    }

private:
    Instant m_step = Instant::min(); ///< of the newest step that no act has followed
    Duration m_shift{};
    Instant m_last{};
};

bool isRemark(trace::Kind kind)
{
    return kind == trace::Kind::Say || kind == trace::Kind::Ask || kind == trace::Kind::Expect;
}

/// The messages that lines name by the number of their event. In a search that number differs.
std::map<EventId, std::string> numberedMessagesOf(const scenario::parser::Plan& plan)
{
    std::map<EventId, std::string> messages;
    for (const auto* lines : {&plan.lines, &plan.interventions}) {
        for (const auto& line : *lines) {
            const auto* act = std::get_if<scenario::parser::MessageAction>(
                statementOf<scenario::parser::Act>(line));
            if (act != nullptr && !act->name && act->verb != faults::actions::Verb::Pick) {
                messages.try_emplace(act->message);
            }
        }
    }
    return messages;
}

/// "drop Vote from n2 to n1 number 1" for "drop #17".
std::string withMessageName(std::string text, const std::map<EventId, std::string>& names)
{
    const auto read = names.empty() ? std::nullopt : faults::actions::parseAct(text);
    const auto* act = read ? std::get_if<faults::actions::MessageAction>(&*read) : nullptr;
    const auto name = act != nullptr ? names.find(act->message) : names.end();
    if (act != nullptr && name != names.end() && !name->second.empty()
        && act->verb != faults::actions::Verb::Pick) {
        const auto number = fmt::format("#{}", act->message.value);
        text.replace(text.find(number), number.size(), name->second);
    }
    return text;
}

std::optional<Error> unreachedLineOf(const session::ScenarioRunner& run)
{
    const auto& plan = run.plan();
    const auto failures = run.failures();
    const auto errorAt = [&](const scenario::parser::PlannedLine& line, std::string message) {
        return Error{std::move(message), plan.scenario.file, line.line.position.line,
                     line.line.position.column};
    };
    const auto failureOf = [&](const scenario::parser::PlannedLine& line) {
        return std::ranges::find(failures, line.line.position.line,
                                 &analysis::checkers::Verdict::line);
    };
    const scenario::parser::PlannedLine* failedWait = nullptr;
    for (std::size_t i = 0; i < plan.lines.size(); ++i) {
        const auto& line = plan.lines[i];
        const auto is = run.lines()[i].status;
        const bool acts = statementOf<scenario::parser::Act>(line) != nullptr;
        if (statementOf<scenario::parser::Stop>(line) != nullptr) {
            break;
        }
        if (is == LineIs::Failed && acts) {
            return errorAt(line, failureOf(line)->text);
        }
        if (is == LineIs::Failed && statementOf<scenario::parser::Until>(line) != nullptr) {
            failedWait = &line;
        } else if (failedWait != nullptr
                   && (acts || statementOf<scenario::parser::RunFor>(line) != nullptr)) {
            return errorAt(line,
                           fmt::format("'{}' is never reached, because '{}' in line {} fails",
                                       line.text, failedWait->text,
                                       failedWait->line.position.line));
        }
    }
    for (std::size_t i = 0; i < plan.interventions.size(); ++i) {
        const auto& line = plan.interventions[i];
        if (statementOf<scenario::parser::Act>(line) == nullptr) {
            continue;
        }
        if (const auto failure = failureOf(line); failure != failures.end()) {
            return errorAt(line, failure->text);
        }
        if (i >= run.interventionsDone() && !run.isOver()) {
            return errorAt(line,
                           fmt::format("'{}' is never reached, because the run ends at event {}",
                                       line.text, run.last().value));
        }
    }
    return std::nullopt;
}

} // namespace

Result<ScenarioActs> recordActs(const scenario::parser::PlanPtr& plan,
                                const RecordActsOptions& options)
{
    const auto trace = std::make_shared<trace::Trace>(plan->about);
    const session::RunOutput output{trace.get(), trace};
    session::ScenarioRunner run(plan);
    auto names = numberedMessagesOf(*plan);
    auto awaited = options.line.value_or(plan->lines.size());
    ActClock clock;
    ScenarioActs past;
    for (bool goesOn = true; goesOn;) {
        if (awaited < plan->lines.size() && run.lines()[awaited].status != LineIs::NotReached) {
            past.acts.push_back({clock.timeOfAct(run.now()), plan->lines[awaited].text});
            awaited = plan->lines.size();
        }
        for (const auto& packet :
             names.empty() ? std::vector<sim::Packet>{} : run.simulation().packets()) {
            if (const auto name = names.find(packet.id); name != names.end()) {
                name->second = nameInScenario(packet, run.simulation());
            }
        }
        const auto before = run.last();
        goesOn = !run.isOver() && run.now() <= options.until && run.advance(output);
        if (run.last().value > maxAttemptEvents) {
            return fail(
                "the scenario is too long to be searched: it has more than 3 million events");
        }
        for (EventId id(before.value + 1); id <= run.last(); ++id.value) {
            const auto& event = (*trace)[id];
            if (event.kind == trace::Kind::Act) {
                past.acts.push_back(
                    {clock.timeOfAct(event.at),
                     withMessageName(node::payloadAs<node::Text>(*event.payload).text, names)});
                break; // The other events are its consequences.
            }
            if (!isRemark(event.kind)) {
                clock.stepped(event.at);
            }
        }
    }
    // The end lies behind the last act, so that a search without time to settle still has it.
    past.end = past.acts.empty() ? run.now() : std::max(run.now(), past.acts.back().at);
    past.unreached = unreachedLineOf(run);
    return past;
}

std::string nameInScenario(const sim::Packet& packet, const sim::Simulation& world)
{
    const auto number = std::ranges::count_if(world.packets(), [&](const sim::Packet& each) {
        return each.id <= packet.id && each.from == packet.from && each.to == packet.to
            && each.payload->name() == packet.payload->name();
    });
    const auto everyone = world.membersAndClients();
    return fmt::format("{} from {} to {} number {}", packet.payload->name(),
                       world.nameOf(everyone[packet.from]), world.nameOf(everyone[packet.to]),
                       number);
}

} // namespace lightcone::search::find
