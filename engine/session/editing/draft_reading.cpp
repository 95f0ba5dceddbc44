/// Determines what each line of a scenario did in a run.
#include "engine/analysis/requests/request_model.h"
#include "engine/session/editing/draft.h"
#include "engine/session/replay/act_targets.h"
#include "engine/session/replay/act_timing.h"
#include "engine/session/replay/past_act_reader.h"
#include "engine/session/runner/traced_simulation.h"
#include "engine/session/saving/session_metadata.h"

#include <set>
#include <utility>

namespace lightcone::session {
namespace {

/// The acts that no line has caused directly, keyed by time. They are the repairs at the end of a
/// `for` and the later occurrences of an `every`.
using UnclaimedActs = std::multimap<Instant, LaterOccurrence>;

/// Moves the later occurrences of a line with `every` from `acts` into `line.repeats`.
void readRepeats(DraftLine& line, UnclaimedActs& acts, const trace::RunInfo& about, Instant end)
{
    const bool mayDiffer = selectsByState(*line.as<faults::actions::Act>(), about);
    for (std::uint32_t index = 1; index < line.repetition().times; ++index) {
        const auto at = startOfOccurrence(line.begin, line.repetition(), index);
        const auto [first, last] = acts.equal_range(at);
        const auto found = std::find_if(first, last, [&](const auto& each) {
            return mayDiffer ? verbOf(each.second.pinned) == verbOf(line.act())
                             : each.second.pinned == line.act();
        });
        if (found != last) {
            line.repeats.push_back(std::move(found->second));
            acts.erase(found);
        } else if (at < end) {
            line.repeats.emplace_back();
        } else {
            break;
        }
    }
}

/// Returns the time at which the line finished, or Instant::max() if that is unknown. `line.begin`
/// must be known, and the line must not have failed.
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
    scenarioDraft.m_faults = analysis::requests::RequestModel(run.trace(), run.last()).faults();
    scenarioDraft.m_rules = std::make_shared<const RepairRules>(run.trace().about());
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
    scenarioDraft.readRepairs();
    return scenarioDraft;
}

/// Replaces the manual acts of the text by the manual acts of the branch, which may differ. They
/// are placed at the end of the draft, in the order of their execution.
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
            line.event = actEventOfStep(*m_trace, state.at);
            line.begin = (*m_trace)[line.event].at;
        }
        isCut = !line.obsolete.empty();
        line.end = endOfLine(line, state, *m_trace);
        clock = line.as<scenario::parser::Stop>() != nullptr ? Instant::max() : line.end;
    }
    for (std::size_t i = 0; (isCut || m_leftScript) && i < lines.size(); ++i) {
        lines[i]->lostRepair = lines[i]->event && !run.lines()[i].decidedAt;
        lines[i]->lostRepeats = lines[i]->event && lines[i]->line->repetition;
    }
}

Result<void> ScenarioDraft::readTargets(const SimulationView& view, const Progress& progress)
{
    std::map<EventId, DraftLine*> lines;
    for (auto& line : m_lines) {
        lines[std::exchange(line.event, {})] = &line;
    }
    PastActReader reader(view);
    UnclaimedActs unclaimed;
    const analysis::requests::RequestModel model(*m_trace, EventId(m_trace->size()));
    for (const auto& each : model.acts()) {
        if (progress.cancelled()) {
            return fail("cancelled");
        }
        auto act = reader.pinnedAct(each.event);
        if (const auto line = lines.find(each.event); act && line != lines.end()) {
            line->second->event = each.event;
            line->second->pinned = std::move(act);
        } else if (act) {
            unclaimed.emplace((*m_trace)[each.event].at,
                              LaterOccurrence{each.event, std::move(*act)});
        }
    }
    EventId unreached(m_trace->size());
    for (auto& line : m_lines) {
        if (line.as<Act>() != nullptr) {
            line.key = line.event ? line.event : EventId(++unreached.value);
        }
        if (line.event && line.line->repetition) {
            readRepeats(line, unclaimed, m_trace->about(), m_end);
        }
    }
    return {};
}

/// Finds the faults that each repair line ends. The run's fault list has the answer for repairs
/// that were executed. A ledger predicts it for repairs that the run has not reached.
void ScenarioDraft::readRepairs()
{
    auto ledger = m_rules->emptyLedger();
    // The ledger cannot pair a fault such as `crash old` with its repair. Such faults are looked up
    // by the text of their repair.
    std::map<std::string, EventId> byRepairText;
    const auto open = [&](const DraftLine& line) {
        if (line.line->length || !m_rules->isLasting(line.act())) {
            return;
        }
        ledger.apply(line.act(), line.key);
        if (const auto repair = m_rules->repairFor(*line.as<Act>())) {
            byRepairText[toText(*repair)] = line.key;
        }
    };
    std::map<EventId, const DraftLine*> lasting;
    for (auto& line : m_lines) {
        const auto* own = line.event ? m_faults->findOccurrence(line.event) : nullptr;
        if (!line.event || !m_rules->isRepair(line.act())) {
            if (own != nullptr && own->start == line.event && !own->to) {
                lasting[line.event] = &line;
            }
        } else if (own != nullptr && m_rules->reachOf(line.act(), own->act) == RepairReach::Whole) {
            // The repair belongs to a fault that continues. For example, `disk ok` repairs a full
            // disk while the node is still down.
            line.ended.push_back(own->start);
        } else {
            for (const auto* occurrence : m_faults->endedBy(line.event)) {
                line.ended.push_back(occurrence->start);
            }
        }
    }
    for (const auto& [event, line] : lasting) {
        open(*line);
    }
    std::set<EventId> ended;
    for (auto* line : scriptedLines()) {
        if (line->event || !line->key) {
            continue;
        }
        if (!m_rules->isRepair(line->act())) {
            open(*line);
            continue;
        }
        line->ended = ledger.apply(line->act(), line->key);
        const auto paired = byRepairText.find(toText(line->act()));
        if (line->ended.empty() && paired != byRepairText.end()
            && !ended.contains(paired->second)) {
            line->ended.push_back(paired->second);
        }
        ended.insert(line->ended.begin(), line->ended.end());
    }
}

} // namespace lightcone::session
