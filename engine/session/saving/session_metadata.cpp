#include "engine/session/saving/session_metadata.h"

#include "engine/session/saving/saved_selection.h"
#include "engine/session/saving/typed_text.h"
#include "engine/trace/hash.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <optional>

namespace lightcone::session {

namespace {

constexpr std::string_view markPrefix = "#: ";

/// Removes the text up to and including the separator, and returns the part before the separator.
std::string_view takeUpTo(std::string_view& text, char separator)
{
    const auto taken = text.substr(0, text.find(separator));
    text.remove_prefix(std::min(taken.size() + 1, text.size()));
    return taken;
}

template <class Number>
std::optional<Number> numberOfMark(std::string_view word, int base)
{
    Number number{};
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number, base);
    return error == std::errc{} && end == word.data() + word.size() ? std::optional(number)
                                                                    : std::nullopt;
}

EventId takeEvent(std::string_view& words)
{
    const auto word = takeUpTo(words, ' ');
    return EventId(
        word.starts_with('#') ? numberOfMark<std::uint32_t>(word.substr(1), 10).value_or(0) : 0);
}

void readMark(std::string_view words, SessionMetadata& marks)
{
    constexpr auto latest = std::chrono::years(10);
    const auto verb = takeUpTo(words, ' ');
    if (verb == "answer") {
        if (const auto line = numberOfMark<std::size_t>(takeUpTo(words, ' '), 10)) {
            marks.answers[*line] = words;
        }
        return;
    }
    if (verb == "release") {
        const bool isNumber = words.find_first_not_of("0123456789.") == std::string_view::npos;
        marks.release = isNumber ? words : marks.release;
        return;
    }
    auto event = takeEvent(words);
    if (verb == "open") {
        marks.opensAt = event;
    } else if (event && (verb == "note" || verb == "arrow")) {
        const auto to = verb == "arrow" ? takeEvent(words) : EventId{};
        marks.annotations.push_back({event, to, std::string(words)});
    } else if (verb == "step" || verb == "event") {
        const auto at = parseDuration(takeUpTo(words, ' '));
        const auto signature = numberOfMark<std::uint32_t>(words, 16);
        if (event && at && signature && *at >= Duration::zero() && *at < latest) {
            (verb == "step" ? marks.steps : marks.events)[event] = {Instant(*at), *signature};
        }
    } else if (verb == "joined") {
        for (; event; event = takeEvent(words)) {
            marks.joinedActs.insert(event);
        }
    } else if (verb == "trace") {
        for (; event && event <= lastMarkedEvent; event = takeEvent(words)) {
            if (const auto print = numberOfMark<std::uint32_t>(takeUpTo(words, ' '), 16)) {
                marks.fingerprints[event] = *print;
            }
        }
    }
}

} // namespace

SessionMetadata readMetadata(std::string_view scenario)
{
    SessionMetadata marks;
    while (!scenario.empty()) {
        auto line = takeUpTo(scenario, '\n');
        if (line.starts_with(markPrefix)) {
            line.remove_prefix(markPrefix.size());
            readMark(line.substr(0, line.find_last_not_of(" \r") + 1), marks);
        }
    }
    return marks;
}

std::string withMetadata(std::string_view scenario, const SessionMetadata& marks)
{
    std::string text;
    while (!scenario.empty()) {
        const auto line = takeUpTo(scenario, '\n');
        const auto own = readMetadata(line);
        if (own.annotations.empty() && !own.opensAt && own.steps.empty() && own.events.empty()
            && own.fingerprints.empty() && own.answers.empty() && own.release.empty()
            && own.joinedActs.empty() && !line.starts_with("#: branch ")
            && !line.starts_with("#: |") && !line.starts_with(selectionPrefix)
            && !line.starts_with(typedTextPrefix)) {
            text.append(line).append("\n");
        }
    }
    for (const auto& each : marks.annotations) {
        text += each.to
            ? fmt::format("#: arrow #{} #{} {}\n", each.event.value, each.to.value, each.text)
            : fmt::format("#: note #{} {}\n", each.event.value, each.text);
    }
    for (const auto& [line, choice] : marks.answers) {
        if (!choice.contains('\n')) {
            text += fmt::format("#: answer {} {}\n", line, choice);
        }
    }
    if (!marks.joinedActs.empty()) {
        text += "#: joined";
        for (const auto act : marks.joinedActs) {
            text += fmt::format(" #{}", act.value);
        }
        text += '\n';
    }
    if (marks.opensAt) {
        text += fmt::format("#: open #{}\n", marks.opensAt.value);
    }
    for (const auto& [verb, anchors] :
         {std::pair("step", &marks.steps), std::pair("event", &marks.events)}) {
        for (const auto& [event, anchor] : *anchors) {
            text += fmt::format("#: {} #{} {} {:x}\n", verb, event.value,
                                toScenarioText(anchor.at.time_since_epoch()), anchor.signature);
        }
    }
    if (!marks.release.empty()) {
        text += fmt::format("#: release {}\n", marks.release);
    }
    std::string prints;
    for (const auto& [event, print] : marks.fingerprints) {
        prints += fmt::format(" #{} {:x}", event.value, print);
    }
    return prints.empty() ? text : text + "#: trace" + prints + "\n";
}

std::string withOpeningEvent(std::string_view scenario, const trace::Trace& trace, EventId event)
{
    auto marks = readMetadata(scenario);
    marks.opensAt = event;
    if (event) {
        marks.events[event] = {trace[event].at, signatureOf(trace[event])};
    }
    return withMetadata(scenario, marks);
}

SessionMetadata metadataOf(const trace::Trace& trace,
                           const std::vector<scenario::parser::PlannedLine>& interventions,
                           EventId end)
{
    SessionMetadata marks{trace.annotations().upTo(end)};
    const auto markStep = [&](EventId id) {
        if (id && id <= end) {
            marks.steps[id] = {trace[id].at, signatureOfStep(trace, id)};
        }
    };
    const auto markEvent = [&](EventId id) {
        if (id && id <= end) {
            marks.events[id] = {trace[id].at, signatureOf(trace[id])};
        }
    };
    for (const auto& each : interventions) {
        markStep(each.line.when->event);
        if (const auto* act = std::get_if<scenario::parser::MessageAction>(
                std::get_if<scenario::parser::Act>(&each.line.statement));
            act != nullptr && !act->name) {
            markEvent(act->message);
        }
    }
    markStep(end);
    for (const auto& each : marks.annotations) {
        markEvent(each.event);
        markEvent(each.to);
    }
    constexpr std::uint64_t parts = 12;
    EventId after;
    for (std::uint64_t part = 1; part <= parts; ++part) {
        const EventId last(std::min(end, lastMarkedEvent).value * part / parts);
        if (last > after) {
            marks.fingerprints[last] = fingerprintOf(trace, after, last);
            after = last;
        }
    }
    return marks;
}

std::uint32_t fingerprintOf(const trace::Trace& trace, EventId after, EventId last)
{
    constexpr std::uint64_t longest = 4096;
    trace::TraceHasher hasher;
    const EventId first(last.value - std::min(last.value - after.value, longest) + 1);
    forEach(trace, first, last, [&](EventId, const trace::Event& event) { hasher.add(event); });
    return static_cast<std::uint32_t>(hasher.value() >> 40U);
}

std::uint32_t signatureOf(const trace::Event& event)
{
    Hasher hasher;
    hasher.add(static_cast<std::uint64_t>(event.kind));
    hasher.add(event.node.value);
    hasher.add(event.peer.value);
    if (event.kind == trace::Kind::Timer) {
        hasher.add(event.tag);
    } else if (event.kind == trace::Kind::Note && event.payload) {
        auto words = describe::toText(event.payload->describe());
        std::erase_if(words, [](char c) { return c < 'a' || c > 'z'; });
        hasher.add(words);
    } else if (event.payload) {
        hasher.add(event.payload->name());
    }
    return static_cast<std::uint32_t>(hasher.value() >> 40U);
}

std::uint32_t signatureOfStep(const trace::Trace& trace, EventId last)
{
    using trace::Kind;
    auto id = last;
    while (id.value > 1 && (trace[id].kind == Kind::Send || trace[id].kind == Kind::Write)) {
        --id.value;
    }
    return signatureOf(trace[id]);
}

} // namespace lightcone::session
