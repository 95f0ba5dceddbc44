#include "engine/session/saving/saved_run_match.h"

#include <algorithm>
#include <utility>

namespace lightcone::session {
namespace {

using scenario::parser::SavedRunDifference;

/// Returns the difference in (same, last], within the trace.
SavedRunDifference differenceAfter(EventId same, EventId last, const trace::Trace& trace,
                                   const SessionMetadata& marks)
{
    last = std::min(last, EventId(trace.size()));
    return {marks.release, std::min(EventId(same.value + 1), last), last};
}

std::optional<SavedRunDifference> differenceOfParts(const trace::Trace& trace,
                                                    const SessionMetadata& marks)
{
    EventId same;
    std::uint64_t count = 0;
    for (const auto& [countAtEnd, print] : marks.fingerprints) {
        auto last = same;
        while (count < countAtEnd.value && last.value < trace.size()) {
            ++last.value;
            count += trace[last].kind == trace::Kind::Note ? 0 : 1;
        }
        if (count < countAtEnd.value || fingerprintOf(trace, same, last) != print) {
            return differenceAfter(same, last, trace, marks);
        }
        same = last;
    }
    return std::nullopt;
}

bool hasWordsIn(const trace::Trace& trace, EventId after, EventId last)
{
    bool found = false;
    forEach(trace, EventId(after.value + 1), last, [&](EventId, const trace::Event& event) {
        found = found || (event.payload && !withoutWords(event).payload);
    });
    return found;
}

bool matchesWordedParts(const trace::Trace& trace, const SessionMetadata& marks)
{
    EventId after;
    return std::ranges::all_of(marks.fingerprints, [&](const auto& part) {
        return worded::fingerprintOf(trace, std::exchange(after, part.first), part.first)
            == part.second;
    });
}

std::optional<SavedRunDifference> differenceOfWordedParts(const trace::Trace& trace,
                                                          const SessionMetadata& marks,
                                                          bool keepsNumbers,
                                                          EventId firstLostAnchor)
{
    // A part that matches, with its times and event numbers, vouches for the parts before it. Those
    // may differ in words.
    EventId same;
    EventId after;
    for (const auto& [last, print] : marks.fingerprints) {
        if (last.value > trace.size() || (firstLostAnchor && last >= firstLostAnchor)) {
            break;
        }
        if (worded::fingerprintOf(trace, after, last) == print) {
            same = last;
        } else if (keepsNumbers && !hasWordsIn(trace, after, last)) {
            return differenceAfter(same, last, trace, marks);
        }
        after = last;
    }
    return firstLostAnchor ? std::optional(differenceAfter(same, firstLostAnchor, trace, marks))
                           : std::nullopt;
}

} // namespace

Likeness likenessOfEvent(const EventAnchor& anchor, const trace::Trace& trace, EventId id)
{
    const auto& event = trace[id];
    const bool hasSignature =
        anchor.signature == (anchor.rank ? signatureOf(event) : worded::signatureOf(event));
    if (event.at == anchor.at && (!anchor.rank || anchor.rank == rankInInstant(trace, id))) {
        return hasSignature ? Likeness::Same : Likeness::SameButForNotes;
    }
    return hasSignature ? Likeness::Similar : Likeness::Unrelated;
}

Likeness likenessOfStep(const EventAnchor& anchor, const trace::Trace& trace, EventId last)
{
    const bool isInTime = trace[last].at == anchor.at;
    if (anchor.endsPick) {
        return isInTime ? Likeness::Same : Likeness::Unrelated;
    }
    if (anchor.rank) {
        if (anchor.signature != signatureOfStep(trace, last)) {
            return Likeness::Unrelated;
        }
        return isInTime && anchor.rank == rankInInstant(trace, last) ? Likeness::Same
                                                                     : Likeness::Similar;
    }
    // The saved step had the signature of its last note, or without a note that of its input.
    const auto& input = trace[beginOfStep(trace, last)];
    const auto& noteOrInput = trace[worded::eventOfStep(trace, last)];
    if (anchor.signature == worded::signatureOf(noteOrInput)
        || anchor.signature == signatureOf(input)) {
        return isInTime ? Likeness::Same : Likeness::Similar;
    }
    return isInTime && (trace::isStep(input) || noteOrInput.kind == trace::Kind::Note)
        ? Likeness::SameButForNotes
        : Likeness::Unrelated;
}

EventId lastComparedEvent(const SessionMetadata& marks)
{
    const auto lastOf = [](const auto& map) {
        return map.empty() ? EventId{} : map.rbegin()->first;
    };
    return std::min(std::max(lastOf(marks.steps), lastOf(marks.fingerprints)), lastMarkedEvent);
}

bool keepsEventNumbers(const trace::Trace& trace, const SessionMetadata& marks,
                       const std::vector<scenario::parser::PlannedLine>& interventions)
{
    using trace::Kind;
    const auto end = lastComparedEvent(marks);
    if (trace.size() < end.value || (trace.size() > end.value && end < lastMarkedEvent)) {
        return false;
    }
    // The anchors of a long run may all lie beyond the end. Then only its fingerprints can tell.
    if (end == lastMarkedEvent && marks.hasWordedFingerprints
        && !matchesWordedParts(trace, marks)) {
        return false;
    }
    // If a note had been removed, the numbers would have shifted. So only rewording is possible.
    const auto keepsStep = [&](const auto& each) {
        const auto& [last, anchor] = each;
        const auto likeness = last > end ? Likeness::Same : likenessOfStep(anchor, trace, last);
        return likeness == Likeness::Same
            || (likeness == Likeness::SameButForNotes
                && trace[worded::eventOfStep(trace, last)].kind == Kind::Note);
    };
    const auto keepsEvent = [&](const auto& each) {
        const auto& [event, anchor] = each;
        const auto likeness = event > end ? Likeness::Same : likenessOfEvent(anchor, trace, event);
        return likeness == Likeness::Same
            || (likeness == Likeness::SameButForNotes && !anchor.rank
                && trace[event].kind == Kind::Note);
    };
    const auto hasRun = [&](const scenario::parser::PlannedLine& each) {
        const EventId own(each.line.when->event.value + 1);
        return own > end || !std::holds_alternative<scenario::parser::Act>(each.line.statement)
            || trace[own].kind == Kind::Act;
    };
    return std::ranges::all_of(marks.steps, keepsStep)
        && std::ranges::all_of(marks.events, keepsEvent)
        && std::ranges::all_of(interventions, hasRun);
}

std::optional<SavedRunDifference> differenceOf(const trace::Trace& trace,
                                               const SessionMetadata& marks, bool keepsNumbers,
                                               EventId firstLostAnchor)
{
    return marks.hasWordedFingerprints
        ? differenceOfWordedParts(trace, marks, keepsNumbers, firstLostAnchor)
        : differenceOfParts(trace, marks);
}

} // namespace lightcone::session
