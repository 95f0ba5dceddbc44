/// Edits repetitions, which are written either with `every` or as equal lines at equal intervals.
#include "engine/faults/actions/verbs.h"
#include "engine/session/editing/draft.h"
#include "engine/session/replay/act_targets.h"

#include <set>
#include <utility>

namespace lightcone::session {

/// Splits a line with `every` into consecutive lines. `startsLine` decides whether an occurrence
/// starts a new line. It is called in order for each later occurrence that happened, and then once,
/// with an unset event, for all occurrences that the run has not reached.
void ScenarioDraft::splitRepetition(LineRef line,
                                    const std::function<bool(const LaterOccurrence&)>& startsLine)
{
    const auto whole = *line;
    const auto repetition = whole.repetition();
    const auto reached = static_cast<std::uint32_t>(whole.repeats.size()) + 1;
    std::uint32_t first = 0;
    line->repeats.clear();
    for (std::uint32_t index = 1; index <= reached && index < repetition.times; ++index) {
        const auto next = index < reached ? whole.repeats[index - 1] : LaterOccurrence{};
        if ((index < reached && !next.event) || !startsLine(next)) {
            if (index < reached) {
                line->repeats.push_back(next);
            }
            continue;
        }
        line->setRepetition({repetition.period, index - first});
        indexLine(line);
        first = index;
        line = insert(*whole.as<Act>(), startOfOccurrence(whole.begin, repetition, index), line);
        line->setLength(whole.line->length);
        line->event = line->key = next.event;
        line->pinned = next.event ? std::optional(next.pinned) : std::nullopt;
    }
    line->setRepetition({repetition.period, repetition.times - first});
    indexLine(line);
}

/// Gives the occurrence `key` a line of its own, by splitting an `every` if necessary. Returns that
/// line.
ScenarioDraft::LineRef ScenarioDraft::separateOccurrence(EventId key)
{
    if (const auto line = find(key); line != m_lines.end() && line->line->repetition) {
        splitRepetition(line, [key, previous = line->key](const LaterOccurrence& next) mutable {
            return std::exchange(previous, next.event) == key || next.event == key;
        });
    }
    return find(key);
}

/// Splits each `every` line whose occurrences belong partly to this fault and partly to another.
void ScenarioDraft::separateFault(const faults::actions::Fault& fault)
{
    std::set<const DraftLine*> seen;
    const auto separate = [&](EventId event) {
        const auto line = find(event);
        if (line == m_lines.end() || line->repeats.empty() || !seen.insert(&*line).second) {
            return;
        }
        auto wasOwn = m_faults->find(line->key) == &fault;
        splitRepetition(line, [&](const LaterOccurrence& next) {
            const bool isOwn = next.event ? m_faults->find(next.event) == &fault : wasOwn;
            return std::exchange(wasOwn, isOwn) != isOwn;
        });
    };
    for (const auto& occurrence : fault.occurrences) {
        separate(occurrence.start);
        std::ranges::for_each(occurrence.joinedActs, separate);
    }
}

/// Replaces the role in an `every` line by node names. A role can select a different node each
/// time, so the line is split wherever the node changes. Occurrences that the run has not reached
/// keep the role.
void ScenarioDraft::pinRepetition(LineRef line, Instant from)
{
    const auto last = startOfOccurrence(line->begin, line->repetition(),
                                        static_cast<std::uint32_t>(line->repeats.size()));
    if (last < from || !selectsByState(*line->as<Act>(), m_trace->about())) {
        return;
    }
    std::vector starts{line->key};
    auto previous = line->act();
    splitRepetition(line, [&](const LaterOccurrence& next) {
        const bool differs = !next.event || next.pinned != std::exchange(previous, next.pinned);
        if (differs && next.event) {
            starts.push_back(next.event);
        }
        return differs;
    });
    for (const auto key : starts) {
        find(key)->setStatement(find(key)->act());
    }
}

/// Keeps only the occurrences and ends that happened before the run left its script.
void ScenarioDraft::dropLostRepeats(LineRef line)
{
    while (!line->repeats.empty() && !line->repeats.back().event) {
        line->repeats.pop_back();
    }
    line->setRepetition(
        {line->repetition().period, static_cast<std::uint32_t>(line->repeats.size()) + 1});
    line->lostRepeats = false;
    if (std::exchange(line->lostRepair, false) && line->line->length) {
        separateOccurrence(line->repeats.empty() ? line->key : line->repeats.back().event)
            ->setLength(std::nullopt);
    }
}

ScenarioDraft::LaterLines ScenarioDraft::laterLinesOf(const faults::actions::Fault& fault)
{
    const auto first = find(fault.id());
    const auto own = linesOf(first, fault.id());
    const auto ownLines = own.all();
    LaterLines later{{},
                     {fault.occurrences.size() > 1 ? fault.period : first->repetition().period}};
    auto lastStart = first->begin;
    const auto add = [&](LineRef start, EventId key) {
        const auto repetition = start->repetition();
        lastStart =
            std::max(lastStart, startOfOccurrence(start->begin, repetition, repetition.times - 1));
        for (const auto line : linesOf(start, key).all()) {
            if (!std::ranges::contains(ownLines, line)) {
                later.lines.push_back(line);
            }
        }
    };
    for (const auto& occurrence : fault.occurrences) {
        if (const auto start = find(occurrence.start); start != m_lines.end()) {
            add(start, occurrence.start);
        }
    }
    const auto period = later.repetition.period;
    if (period <= Duration::zero()) {
        return later;
    }
    for (auto line = first; line != m_lines.end() && own.closes.empty(); ++line) {
        if (line->key && !line->event && line->begin == saturatedSum(lastStart, period)
            && line->line->statement == first->line->statement
            && line->line->length == first->line->length) {
            add(line, line->key);
        }
    }
    later.repetition.times =
        static_cast<std::uint32_t>((lastStart - first->begin + period / 2) / period) + 1;
    return later;
}

/// Repeats the line. Only faults support `every`, so a request or a restart gets a separate line
/// for each occurrence.
void ScenarioDraft::repeat(LineRef line, faults::actions::Repetition repetition)
{
    const auto role = roleOf(verbOf(line->act()));
    if (role == faults::actions::VerbRole::StartsFault
        || role == faults::actions::VerbRole::MomentaryFault) {
        line->setRepetition(repetition);
        return;
    }
    auto copy = line;
    for (std::uint32_t index = 1; index < repetition.times; ++index) {
        const auto at = startOfOccurrence(line->begin, repetition, index);
        if (line->isOptional && at > m_end) {
            // The rerun stops at `m_end`, so it could not detect that a later optional line fails.
            break;
        }
        if (!line->isOptional || !touchesOtherFault(line->act(), at)) {
            copy = insert(*line->as<Act>(), at, copy);
            copy->pinned = line->pinned;
            copy->isOptional = line->isOptional;
        }
    }
}

} // namespace lightcone::session
