/// Schedules and executes the ends of faults with `for`, and the repetitions of faults with
/// `every`.
#include "engine/faults/actions/repair.h"
#include "engine/scenario/interpreter/interpreter.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/sim/lines.h"

#include <fmt/format.h>

namespace lightcone::scenario::interpreter {
namespace {

/// Replaces roles, queries and `let` names by the nodes that the action has hit. Regions and
/// settings stay as they were written.
parser::Act withHitNodes(parser::Act written, const sim::Action& action,
                         const faults::actions::ClusterLayout& layout)
{
    auto hit = sim::toAct(action, layout.names);
    const auto nodes = parser::referencesIn(hit);
    const bool listsRegions = std::holds_alternative<parser::Partition>(written);
    std::size_t index = 0;
    for (auto* who : parser::referencesIn(written)) {
        const auto* region = who->query ? nullptr : findRegion(layout.regions, who->source.text);
        if (region != nullptr && listsRegions) {
            index += region->nodes.size();
        } else {
            *who = *nodes.at(index++);
        }
    }
    return written;
}

} // namespace

/// Schedules the end of a fault with `for`. Call this right after the fault, because a role or a
/// query may select another node later.
void Interpreter::scheduleEnd(std::size_t line, std::uint32_t occurrence, RunPort& port)
{
    const auto& written = m_lines[line].line;
    if (!written.length) {
        return;
    }
    FaultStep end{laterBy(port.now(), *written.length), false, line, occurrence};
    end.fault = std::make_shared<const parser::Act>(std::get<parser::Act>(written.statement));
    if (!m_lines[line].repair) { // The ledger does not track protocol-specific faults.
        const auto& active = *port.activeFaults();
        const auto& injected = *active.newest();
        end.start = injected.start;
        end.fault = std::make_shared<const parser::Act>(
            withHitNodes(*end.fault, injected.action, active.ledger().layout()));
    }
    m_faultSteps.insert(std::move(end));
    m_states[line].decidedAt = {};
}

void Interpreter::scheduleRepetition(std::size_t line, std::uint32_t occurrence, Instant began)
{
    if (const auto& repetition = m_lines[line].line.repetition;
        repetition && occurrence < repetition->times) {
        m_faultSteps.insert({laterBy(began, repetition->period), true, line, occurrence + 1});
    }
}

void Interpreter::performFaultStep(RunPort& port)
{
    const auto step = *m_faultSteps.begin();
    m_faultSteps.erase(m_faultSteps.begin());
    if (!step.starts) {
        endFault(step, port);
        return;
    }
    // Later lines do not depend on a repetition, so an impossible repetition causes only a warning.
    const auto& line = m_lines[step.line];
    if (const auto done = performAct(line, port)) {
        scheduleEnd(step.line, step.occurrence, port);
    } else {
        addWarning({line.line.position.line, port.last(),
                    fmt::format("occurrence {} of '{}' was skipped: {}", step.occurrence, line.text,
                                done.error().message)});
    }
    scheduleRepetition(step.line, step.occurrence, step.at);
}

void Interpreter::endFault(const FaultStep& step, RunPort& port)
{
    const auto& written = m_lines[step.line].line;
    const auto& ledger = port.activeFaults()->ledger();
    const auto warn = [&](const parser::Act& repair, const std::string& why) {
        addWarning({written.position.line, port.last(),
                    fmt::format("'{}' had nothing to end: {}", toText(repair), why)});
    };
    const auto& request = m_lines[step.line].repair;
    auto repair = request ? parser::Act(*request) : ledger.endingOf(*step.fault, step.start);
    if (request) {
        // The request of the latest line is in force. If other lines' faults still last, the latest
        // of those takes the place of the repair.
        const FaultStep* latest = nullptr;
        for (const auto& other : m_faultSteps) {
            const auto& its = m_lines[other.line].repair;
            if (its && its->body == request->body && its->to == request->to
                && (latest == nullptr || other.line > latest->line)) {
                latest = &other;
            }
        }
        if (latest != nullptr) {
            repair = latest->line < step.line ? std::optional(*latest->fault) : std::nullopt;
        }
    }
    if (!repair && !request) {
        warn(repairOf(*step.fault).value(), "the fault was already over");
    }
    if (repair) {
        const parser::PlannedLine line{{written.position, written.lastLine, std::nullopt, *repair},
                                       toText(*repair)};
        if (const auto done = performAct(line, port); !done) {
            warn(*repair, done.error().message);
            return;
        }
    }
    if (!written.repetition || std::ranges::none_of(m_faultSteps, [&](const FaultStep& other) {
            return other.line == step.line && !other.starts;
        })) {
        m_states[step.line].decidedAt = port.last();
    }
}

std::vector<UnfinishedFault> Interpreter::unfinishedFaults() const
{
    std::map<std::size_t, UnfinishedFault> byLine;
    for (const auto& step : m_faultSteps) {
        auto& fault = byLine.try_emplace(step.line, UnfinishedFault{step.line, step.occurrence - 1})
                          .first->second;
        fault.completed = std::min(fault.completed, step.occurrence - 1);
        if (!step.starts) {
            fault.lasting.push_back(step.start);
        }
    }
    std::vector<UnfinishedFault> all;
    all.reserve(byLine.size());
    for (auto& each : byLine) {
        all.push_back(std::move(each.second));
    }
    return all;
}

} // namespace lightcone::scenario::interpreter
