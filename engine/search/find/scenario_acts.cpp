#include "engine/search/find/scenario_acts.h"

#include "engine/analysis/requests/request_model.h"
#include "engine/faults/actions/verbs.h"
#include "engine/scenario/interpreter/statement.h"
#include "engine/search/find/attempt.h"
#include "engine/session/replay/act_targets.h"
#include "engine/session/replay/act_timing.h"
#include "engine/session/runner/runner.h"
#include "engine/trace/event_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <memory>

namespace lightcone::search::find {
namespace {

using scenario::interpreter::statementOf;
using LineIs = scenario::interpreter::LineState::Status;

/// Returns a map with an empty entry for each message that a line names by its event number. These
/// messages need names, because event numbers differ between the runs of a search.
std::map<EventId, std::string> numberedMessagesOf(const scenario::parser::Plan& plan)
{
    std::map<EventId, std::string> messages;
    for (const auto* lines : {&plan.lines, &plan.interventions}) {
        for (const auto& line : *lines) {
            const auto* act = statementOf<scenario::parser::Act>(line);
            if (act != nullptr && session::needsMessageName(*act)) {
                messages.try_emplace(std::get<scenario::parser::MessageAction>(*act).message);
            }
        }
    }
    return messages;
}

/// Replaces an event number by the message's name. For example, "drop #17" becomes "drop Vote from
/// n2 to n1 number 1".
std::string withNumberReplaced(std::string text, const std::map<EventId, std::string>& names)
{
    const auto act = names.empty() ? std::nullopt : faults::actions::parseAct(text);
    const auto name = act && session::needsMessageName(*act)
        ? names.find(std::get<faults::actions::MessageAction>(*act).message)
        : names.end();
    if (name != names.end() && !name->second.empty()) {
        const auto number = fmt::format("#{}", name->first.value);
        text.replace(text.find(number), number.size(), name->second);
    }
    return text;
}

/// Returns the faults that select their nodes by role or query, with their repairs. `indices` maps
/// each Act event to its index in ScenarioActs::acts.
std::map<std::size_t, MovingFault> movingFaultsIn(const trace::Trace& trace,
                                                  const std::map<EventId, std::size_t>& indices)
{
    using faults::actions::VerbRole;
    const auto isAct = [&](EventId id, VerbRole role, bool byState) {
        const auto act =
            indices.contains(id) ? faults::actions::parseActEvent(trace[id]) : std::nullopt;
        return act && roleOf(verbOf(*act)) == role
            && session::selectsByState(*act, trace.about()) == byState;
    };
    std::map<std::size_t, MovingFault> moving;
    std::shared_ptr<const analysis::requests::FaultList> list;
    for (const auto& [id, index] : indices) {
        if (!isAct(id, VerbRole::StartsFault, true)) {
            continue;
        }
        list = list ? list : analysis::requests::RequestModel(trace).faults();
        if (const auto* occurrence = list->findOccurrence(id)) {
            auto related = occurrence->joinedActs;
            related.push_back(occurrence->repair);
            auto& fault = moving[index] = {occurrence->act};
            for (const auto each : related) {
                if (isAct(each, VerbRole::EndsFault, false)) {
                    fault.repairs.push_back(indices.at(each));
                }
            }
        }
    }
    return moving;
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
    session::LineClock clock(session::LineTimePolicy::GrowingNanoseconds);
    EventId previousAct; // the last event of the previous act's step
    std::map<EventId, std::size_t> indices;
    ScenarioActs past;
    for (bool goesOn = true; goesOn;) {
        if (awaited < plan->lines.size() && run.lines()[awaited].status != LineIs::NotReached) {
            past.acts.push_back({clock.timeAfter(*trace, run.last(), run.now(), previousAct),
                                 plan->lines[awaited].text});
            previousAct = run.last();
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
                indices.emplace(id, past.acts.size());
                past.acts.push_back(
                    {clock.timeAfter(*trace, EventId(id.value - 1), event.at, previousAct),
                     withNumberReplaced(trace::textOf(event), names)});
                previousAct = run.last();
                break; // The remaining events are effects of this act.
            }
        }
    }
    if (options.findsMovingFaults) {
        past.movingFaults = movingFaultsIn(*trace, indices);
    }
    // The end must not precede the last act, so that a search without settling time still performs
    // that act.
    past.end = past.acts.empty() ? run.now() : std::max(run.now(), past.acts.back().at);
    past.unreached = unreachedLineOf(run);
    return past;
}

std::string nameInScenario(const sim::Packet& packet, const sim::Simulation& world)
{
    // Found scenarios spell out "number 1", which toText() omits.
    const auto name = session::messageNameOf(packet.id, world).value();
    return fmt::format("{} from {} to {} number {}", name.type, toText(name.from), toText(name.to),
                       name.number);
}

} // namespace lightcone::search::find
