/// Maintains the order and the times of a draft's lines.
#include "engine/session/editing/draft.h"

#include "engine/scenario/parser/named_nodes.h"

#include <set>
#include <utility>

namespace lightcone::session {
namespace {

/// Returns true if the line depends on event numbers: it names a message by its number, or it is a
/// manual act whose time is unknown.
bool needsEventNumbers(const DraftLine& line)
{
    const auto* act = std::get_if<faults::actions::MessageAction>(
        line.pinned ? &*line.pinned : line.as<faults::actions::Act>());
    return (act != nullptr && !act->name) || (line.isManual() && line.begin == Instant::max());
}

/// Returns true if the occurrences of a repeated line hit different nodes. A role in such a line
/// cannot be replaced by a single node name.
bool hitsSeveralTargets(const DraftLine& line)
{
    return std::ranges::any_of(line.repeats, [&](const LaterOccurrence& each) {
        return each.event && each.pinned != line.pinned;
    });
}

} // namespace

std::vector<DraftLine*> ScenarioDraft::scriptedLines()
{
    std::vector<DraftLine*> lines;
    for (auto& line : m_lines) {
        if (line.isScripted()) {
            lines.push_back(&line);
        }
    }
    return lines;
}

DraftLine* ScenarioDraft::lineAt(std::size_t number)
{
    std::size_t last = 0;
    for (auto& line : m_lines) {
        last += static_cast<std::size_t>(std::ranges::count(line.comment + line.text, '\n'));
        if (number <= last) {
            return line.line ? &line : nullptr;
        }
    }
    return nullptr;
}

/// Indexes the lines and their repairs. Also removes from each `every` the occurrences that the run
/// has omitted.
void ScenarioDraft::beginEditing()
{
    for (auto line = m_lines.begin(); line != m_lines.end(); ++line) {
        indexLine(line);
        for (const auto fault : line->ended) {
            m_repairs.emplace(fault, line);
        }
        if (line->lostRepeats) {
            dropLostRepeats(line);
        }
    }
}

void ScenarioDraft::indexLine(LineRef line)
{
    m_byKey[line->key] = line;
    for (const auto& each : line->repeats) {
        m_byKey[each.event] = line;
    }
}

ScenarioDraft::LineRef ScenarioDraft::find(EventId key)
{
    const auto found = key ? m_byKey.find(key) : m_byKey.end();
    return found != m_byKey.end() && found->second->line ? found->second : m_lines.end();
}

std::vector<ScenarioDraft::LineRef> ScenarioDraft::FaultLines::all() const
{
    std::vector lines{start};
    lines.insert(lines.end(), closes.begin(), closes.end());
    if (repair) {
        lines.push_back(*repair);
    }
    lines.insert(lines.end(), recoveries.begin(), recoveries.end());
    return lines;
}

/// Returns the lines that belong to the fault `key`. They include the fault's repair even if the
/// run has not reached that line yet.
ScenarioDraft::FaultLines ScenarioDraft::linesOf(LineRef start, EventId key)
{
    std::vector<LineRef> own;
    if (const auto* occurrence = m_faults->findOccurrence(key);
        occurrence != nullptr && occurrence->start == key) {
        for (const auto event : occurrence->joinedActs) {
            own.push_back(find(event));
        }
    }
    for (auto [each, last] = m_repairs.equal_range(key); each != last; ++each) {
        if (each->second->ended.size() == 1 && !std::ranges::contains(own, each->second)) {
            own.push_back(each->second);
        }
    }
    FaultLines lines{start};
    for (const auto line : own) {
        if (line == m_lines.end() || !line->line) {
            continue;
        }
        const auto& act = line->act();
        if (!m_rules->isRepair(act)) {
            lines.closes.push_back(line);
        } else if (!lines.repair
                   && (!line->event || std::holds_alternative<faults::actions::RemoveRule>(act)
                       || m_rules->reachOf(act, start->act()) == RepairReach::Whole)) {
            lines.repair = line;
        } else {
            lines.recoveries.push_back(line);
        }
    }
    return lines;
}

/// Sets the line's time to `at`, and moves the line only if it would otherwise be out of time
/// order. A `run` or `until` line is ordered by the time at which it ends.
void ScenarioDraft::moveTo(LineRef line, Instant at)
{
    bool isInOrder = line->isScripted();
    bool isBelow = false;
    auto target = m_lines.end();
    for (auto each = m_lines.begin(); each != m_lines.end(); ++each) {
        isBelow = isBelow || each == line;
        if (each == line || !each->isScripted()) {
            continue;
        }
        const bool isLater = each->end > at || each->as<scenario::parser::Stop>() != nullptr;
        target = isLater && target == m_lines.end() ? each : target;
        isInOrder = isInOrder && isBelow == isLater;
    }
    if (target == m_lines.end()) {
        target = std::ranges::find_if(m_lines, &DraftLine::isManual);
    }
    if (!isInOrder) {
        m_lines.splice(target, m_lines, line);
    }
    line->begin = line->end = at;
    line->setTime(at);
}

/// Inserts a line for the act in time order. The search for its position starts at `earlier`, which
/// must be a scripted line whose time is not after `at`.
ScenarioDraft::LineRef ScenarioDraft::insert(const Act& act, Instant at,
                                             std::optional<LineRef> earlier)
{
    const auto next =
        std::find_if(earlier.value_or(m_lines.begin()), m_lines.end(), [&](const DraftLine& each) {
            return each.line
                && (each.isManual() || each.end > at
                    || each.as<scenario::parser::Stop>() != nullptr);
        });
    const scenario::parser::Line line{
        .when = scenario::parser::LineTiming{scenario::parser::LineTiming::Kind::At,
                                             at.time_since_epoch()},
        .statement = act};
    return m_lines.insert(
        next, {.text = toText(line) + "\n", .line = line, .begin = at, .end = at, .pinned = act});
}

void ScenarioDraft::commentOut(DraftLine& line, const std::string& why)
{
    if (line.isOptional) {
        line.erase();
        return;
    }
    std::vector<LineRef> own;
    if (const auto start = find(line.key); start != m_lines.end()) {
        own = linesOf(start, line.key).all();
    }
    if (line.waits()) {
        const auto lines = scriptedLines();
        const auto self = std::ranges::find(lines, &line);
        if (lines.end() - self > 1) {
            self[1]->needsTime = true;
        }
    }
    m_skipped.push_back({line.event, line.begin, toText(line.line->statement), why});
    auto text = "# no longer applies (" + why + "): ";
    for (const char c : line.text) {
        text += text.back() == '\n' ? "# " : "";
        text += c;
    }
    line = {line.comment + text};
    for (const auto each : own) {
        if (each->line) {
            commentOut(*each, "its fault was removed");
        }
    }
}

/// Turns the manual acts at or after `from` into scripted lines with a time. Comments out the lines
/// that are obsolete or depend on event numbers.
void ScenarioDraft::scheduleFrom(Instant from)
{
    std::vector<LineRef> manual;
    for (auto line = m_lines.begin(); line != m_lines.end(); ++line) {
        if (!line->obsolete.empty()) {
            commentOut(*line, std::string(line->obsolete));
        } else if (line->begin >= from && needsEventNumbers(*line)) {
            commentOut(*line, "the event numbers have changed");
        } else if (line->begin >= from && line->isManual()) {
            manual.push_back(line);
        } else if (std::exchange(line->lostRepair, false)) {
            line->setLength(std::nullopt);
        }
    }
    for (const auto line : manual) {
        moveTo(line, line->begin);
        if (line->pinned) {
            line->setStatement(*line->pinned);
        }
    }
}

void ScenarioDraft::convertEventsToTimes()
{
    if ((m_leftScript || std::ranges::any_of(m_lines, &DraftLine::isManual))
        && std::ranges::none_of(m_lines, needsEventNumbers)) {
        beginEditing();
        scheduleFrom({});
        keepTimes();
    }
}

/// Pins the acts at or after `from` to the nodes that they hit, by replacing roles and queries with
/// node names. A `let` name that was defined before `from` stays, because it still means the same
/// node.
void ScenarioDraft::pinFrom(Instant from)
{
    for (const auto* line : scriptedLines()) {
        if (!line->obsolete.empty()) { // a failed line has recorded an event too
            from = std::min(from, line->begin);
        }
    }
    if (from >= m_changed) {
        return;
    }
    m_changed = from;
    scheduleFrom(from);
    for (auto line = m_lines.begin(); line != m_lines.end(); ++line) {
        if (!line->repeats.empty() && !line->isEdited) {
            pinRepetition(line, from);
        }
    }
    std::set<std::string> names;
    for (auto* line : scriptedLines()) {
        if (const auto* let = line->as<scenario::parser::Let>();
            let != nullptr && line->begin < from) {
            names.insert(let->name.text);
        } else if (let != nullptr) {
            names.erase(let->name.text);
        } else if (line->pinned && line->begin >= from && !hitsSeveralTargets(*line)) {
            auto written = *line->as<faults::actions::Act>();
            auto act = *line->pinned;
            const auto old = scenario::parser::referencesIn(written);
            const auto now = scenario::parser::referencesIn(act);
            for (std::size_t i = 0; i < std::min(old.size(), now.size()); ++i) {
                if (names.contains(old[i]->source.text)) {
                    *now[i] = *old[i];
                }
            }
            line->setStatement(act);
        }
    }
}

void ScenarioDraft::keepTimes()
{
    std::optional<Instant> clock = Instant{};
    for (auto* line : scriptedLines()) {
        if (line->begin == Instant::max()) {
            return;
        }
        if (line->waits() && clock > line->begin) {
            // An act was moved into this wait, so the rest of the wait begins after the act.
            line->begin = *clock;
            line->setTime(std::nullopt);
        }
        auto start = startOfLine(*line->line, clock);
        const bool runs = line->as<scenario::parser::RunFor>() != nullptr;
        const bool isTimed = line->needsTime || line->as<faults::actions::Act>() != nullptr
            || line->as<scenario::parser::Stop>() != nullptr;
        if (start ? start != line->begin && !(runs && start <= line->end) : isTimed) {
            line->setTime(line->begin);
            start = line->begin;
        }
        if (runs && start) {
            line->setStatement(scenario::parser::RunFor{line->end - *start});
        }
        const bool mayDiffer = line->as<scenario::parser::Until>() != nullptr
            && (line->end > m_changed || line->begin >= m_changed);
        clock = start && !mayDiffer ? std::optional(line->end) : std::nullopt;
    }
}

} // namespace lightcone::session
