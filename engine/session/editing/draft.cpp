/// The order and the times of a draft's lines.
#include "engine/session/editing/draft.h"

#include "engine/faults/actions/repair.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/scenario/parser/respelling.h"

#include <set>

namespace lightcone::session {
namespace {

/// Whether a manual act has no meaning without the numbers of events.
bool needsEventNumbers(const DraftLine& line)
{
    const auto* act = std::get_if<faults::actions::MessageAction>(
        line.pinned ? &*line.pinned : line.as<faults::actions::Act>());
    return (act != nullptr && !act->name) || (line.isManual() && line.begin == Instant::max());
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

ScenarioDraft::Lines::iterator ScenarioDraft::find(EventId event)
{
    return std::ranges::find_if(
        m_lines, [&](const DraftLine& line) { return event && line.line && line.event == event; });
}

/// The line that ends this fault and does nothing else. The run may not have reached it yet.
ScenarioDraft::Lines::iterator ScenarioDraft::ownRepairOf(EventId fault)
{
    if (const auto repair = m_repairs.find(fault); repair != m_repairs.end()) {
        const auto event = repair->second;
        const auto ended = std::ranges::count_if(
            m_repairs, [&](const auto& each) { return each.second == event; });
        const bool isFault = std::ranges::count(m_faults, event, &EditableFault::event) > 0;
        return ended == 1 && !isFault ? find(event) : m_lines.end();
    }
    const auto line = find(fault);
    if (line == m_lines.end() || line->line->length) {
        return m_lines.end();
    }
    return std::find_if(line, m_lines.end(), [&](const DraftLine& each) {
        const auto* act = each.as<faults::actions::Act>();
        return act != nullptr && !each.event
            && (*act == repairOf(*line->pinned)
                || *act == repairOf(*line->as<faults::actions::Act>()));
    });
}

/// The line stays where it is if that is in the order of time. A wait counts by its end.
void ScenarioDraft::moveTo(Lines::iterator line, Instant at)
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

ScenarioDraft::Lines::iterator ScenarioDraft::insert(const faults::actions::Act& act, Instant at)
{
    const scenario::parser::Line manual{
        .when = scenario::parser::LineTiming{scenario::parser::LineTiming::Kind::Event},
        .statement = act};
    const auto line = m_lines.insert(m_lines.end(), {.line = manual, .pinned = act});
    moveTo(line, at);
    return line;
}

void ScenarioDraft::commentOut(DraftLine& line, const std::string& why)
{
    const auto repair = ownRepairOf(line.event);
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
    if (repair != m_lines.end() && repair->line) {
        commentOut(*repair, "its fault was removed");
    }
}

/// Makes the manual acts from that instant on lines of the script.
void ScenarioDraft::scheduleFrom(Instant from)
{
    std::vector<Lines::iterator> manual;
    for (auto line = m_lines.begin(); line != m_lines.end(); ++line) {
        if (!line->obsolete.empty()) {
            commentOut(*line, std::string(line->obsolete));
        } else if (line->begin >= from && needsEventNumbers(*line)) {
            commentOut(*line, "the event numbers have changed");
        } else if (line->begin >= from && line->isManual()) {
            manual.push_back(line);
        } else if (line->lostRepair) {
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
        scheduleFrom({});
        keepTimes();
    }
}

/// A name that was given before the change still means its node.
void ScenarioDraft::pinFrom(Instant from)
{
    for (const auto* line : scriptedLines()) {
        if (!line->obsolete.empty()) { // a line that failed has made an event
            from = std::min(from, line->begin);
        }
    }
    m_changed = from;
    scheduleFrom(from);
    std::set<std::string> names;
    for (auto* line : scriptedLines()) {
        if (const auto* let = line->as<scenario::parser::Let>();
            let != nullptr && line->begin < from) {
            names.insert(let->name.text);
        } else if (let != nullptr) {
            names.erase(let->name.text);
        } else if (line->pinned && line->begin >= from) {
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
        if (line->waits() && clock > line->begin) { // an act has moved into the wait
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
