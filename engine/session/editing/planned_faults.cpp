#include "engine/session/editing/planned_faults.h"

#include "engine/faults/actions/ledger.h"
#include "engine/faults/actions/verbs.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/session/editing/draft_line.h"

#include <map>

namespace lightcone::session {
namespace {

/// Treats each role, query and `let` name in the act as a node name, because only a run can resolve
/// them. Equal words then mean the same node, so `restart old` ends `crash old`.
faults::actions::Act withWordsAsNodes(faults::actions::Act act)
{
    for (auto* who : scenario::parser::referencesIn(act)) {
        who->query = false;
    }
    return act;
}

faults::actions::ClusterLayout layoutOfWords(const scenario::parser::Scenario& scenario)
{
    // The empty word stands for the members that no line names.
    std::map<std::string, NodeId, std::less<>> nodes{{"", NodeId(1)}};
    for (auto line : scenario.lines) {
        if (auto* act = std::get_if<faults::actions::Act>(&line.statement)) {
            for (const auto* who : scenario::parser::referencesIn(*act)) {
                nodes.emplace(who->source.text,
                              NodeId(static_cast<std::uint32_t>(nodes.size() + 1)));
            }
        }
    }
    faults::actions::ClusterLayout layout;
    for (const auto& [word, node] : nodes) {
        layout.members.push_back(node);
    }
    layout.names.find = [nodes](std::string_view word) {
        const auto found = nodes.find(word);
        return found != nodes.end() ? std::optional(found->second) : std::nullopt;
    };
    return layout;
}

/// Pairs the faults of a text with the lines that end them.
class FaultPlanner
{
public:
    explicit FaultPlanner(const scenario::parser::Scenario& scenario)
        : m_ledger(layoutOfWords(scenario))
    {
    }

    void add(const scenario::parser::Line& line, const faults::actions::Act& act, Instant at)
    {
        using faults::actions::VerbRole;
        for (; !m_ends.empty() && m_ends.begin()->first <= at; m_ends.erase(m_ends.begin())) {
            const auto* fault = m_ledger.find(m_ends.begin()->second);
            if (const auto end =
                    fault != nullptr ? m_ledger.endingOf(fault->act, fault->start) : std::nullopt) {
                m_ledger.apply(*end, {});
            }
        }
        const EventId number(m_faults.size() + 1);
        for (const auto ended : m_ledger.apply(withWordsAsNodes(act), number)) {
            m_faults[ended.value - 1].to = at;
        }
        const auto role = roleOf(verbOf(act));
        if (role == VerbRole::MomentaryFault) {
            m_faults.push_back({line.position.line, act, at, at, line.repetition});
        } else if (role == VerbRole::StartsFault) {
            m_faults.push_back({line.position.line, act, at, std::nullopt, line.repetition});
            if (line.length) {
                m_faults.back().to = m_ends.emplace(saturatedSum(at, *line.length), number)->first;
            }
        }
    }

    std::vector<PlannedFault> takeFaults() { return std::move(m_faults); }

private:
    faults::actions::FaultLedger m_ledger; ///< identifies a fault by its index in `m_faults` + 1
    std::multimap<Instant, EventId> m_ends; ///< the pending ends of `for`
    std::vector<PlannedFault> m_faults;
};

} // namespace

ScenarioSchedule scheduleOf(const scenario::parser::Scenario& scenario)
{
    FaultPlanner planner(scenario);
    Instant reached{};
    Instant lastEnd{};
    std::optional<Instant> clock = Instant{};
    for (const auto& line : scenario.lines) {
        if (isManualLine(line)) {
            continue;
        }
        auto start = startOfLine(line, clock);
        // The time after an `until` is unknown, but a line cannot start before the latest known
        // time.
        start = start ? std::max(*start, reached) : start;
        clock = finishOfLine(line, start);
        reached = clock.value_or(start.value_or(reached));
        if (std::holds_alternative<scenario::parser::Stop>(line.statement)) {
            return {planner.takeFaults(), reached};
        }
        if (const auto* act = std::get_if<faults::actions::Act>(&line.statement);
            act != nullptr && start) {
            planner.add(line, *act, *start);
            const auto repetition = line.repetition.value_or(faults::actions::Repetition{});
            const auto last = startOfOccurrence(*start, repetition, repetition.times - 1);
            lastEnd = std::max(lastEnd, saturatedSum(last, line.length.value_or(Duration{})));
        }
    }
    return {planner.takeFaults(), std::max(reached, lastEnd)};
}

} // namespace lightcone::session
