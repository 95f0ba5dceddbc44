#include "engine/session/saving/signatures.h"

#include "engine/describe/text.h"
#include "engine/trace/hash.h"

#include <algorithm>
#include <set>
#include <utility>

namespace lightcone::session {
namespace {

constexpr std::uint64_t maxHashedEvents = 4096;

std::uint32_t shortHashOf(std::uint64_t hash)
{
    return static_cast<std::uint32_t>(hash >> 40U);
}

bool isOutputOfStep(const trace::Event& event)
{
    return event.kind == trace::Kind::Send || event.kind == trace::Kind::Write;
}

/// Returns true if the event introduces data that the run depends on. Other events repeat such
/// data, or may explain it in words, as a reply does.
bool introducesData(const trace::Event& event)
{
    return event.kind == trace::Kind::Request || event.kind == trace::Kind::Write
        || (event.kind == trace::Kind::Send
            && event.detail != std::to_underlying(trace::Channel::Reply));
}

Hasher hasherOfKindAndNodes(const trace::Event& event)
{
    Hasher hasher;
    hasher.add(static_cast<std::uint64_t>(event.kind));
    hasher.add(event.node.value);
    hasher.add(event.peer.value);
    return hasher;
}

} // namespace

trace::Event withoutWords(trace::Event event)
{
    if (event.payload && (event.payload->name() == "Text" || event.payload->name() == "Refusal")) {
        event.payload = {};
    }
    return event;
}

std::uint64_t countWithoutNotes(const trace::Trace& trace, EventId after, EventId last)
{
    std::uint64_t count = 0;
    forEach(trace, EventId(after.value + 1), last, [&](EventId, const trace::Event& event) {
        count += event.kind == trace::Kind::Note ? 0 : 1;
    });
    return count;
}

std::uint32_t rankInInstant(const trace::Trace& trace, EventId event)
{
    auto before = event;
    while (before && trace[before].at == trace[event].at) {
        --before.value;
    }
    return static_cast<std::uint32_t>(countWithoutNotes(trace, before, event));
}

std::uint32_t fingerprintOf(const trace::Trace& trace, EventId after, EventId last)
{
    trace::TraceHasher hasher;
    for (std::uint64_t hashed = 0; last > after && hashed < maxHashedEvents; --last.value) {
        if (auto event = trace[last]; event.kind != trace::Kind::Note) {
            event.cause = {};
            if (!introducesData(event)) {
                event.payload = {};
            }
            hasher.add(event);
            ++hashed;
        }
    }
    return shortHashOf(hasher.value());
}

std::uint32_t signatureOf(const trace::Event& event)
{
    auto hasher = hasherOfKindAndNodes(event);
    if (event.kind == trace::Kind::Timer) {
        hasher.add(event.tag);
    } else if (event.payload) {
        hasher.add(event.payload->name());
    }
    return shortHashOf(hasher.value());
}

EventId beginOfStep(const trace::Trace& trace, EventId last)
{
    // A note that is not at a member is a step of its own, such as a client's queued operation.
    const auto isEffect = [](const trace::Event& event) {
        return isOutputOfStep(event)
            || (event.kind == trace::Kind::Note && event.node && !isClient(event.node));
    };
    while (last.value > 1 && isEffect(trace[last])) {
        --last.value;
    }
    return last;
}

std::uint32_t signatureOfStep(const trace::Trace& trace, EventId last)
{
    const auto begin = beginOfStep(trace, last);
    auto input = trace[begin];
    input.peer = {}; // in another run, another peer may complete the quorum
    std::set<std::string_view> outputs;
    forEach(trace, EventId(begin.value + 1), last, [&](EventId, const trace::Event& event) {
        if (isOutputOfStep(event) && event.payload) {
            outputs.insert(event.payload->name());
        }
    });
    Hasher hasher;
    hasher.add(signatureOf(input));
    for (const auto type : outputs) {
        hasher.add(type);
    }
    return shortHashOf(hasher.value());
}

std::uint32_t worded::fingerprintOf(const trace::Trace& trace, EventId after, EventId last)
{
    trace::TraceHasher hasher;
    const EventId first(last.value - std::min(last.value - after.value, maxHashedEvents) + 1);
    forEach(trace, first, last, [&](EventId, const trace::Event& event) { hasher.add(event); });
    return shortHashOf(hasher.value());
}

std::uint32_t worded::signatureOf(const trace::Event& event)
{
    if (event.kind != trace::Kind::Note || !event.payload) {
        return session::signatureOf(event);
    }
    auto words = describe::toText(event.payload->describe());
    std::erase_if(words, [](char c) { return c < 'a' || c > 'z'; });
    auto hasher = hasherOfKindAndNodes(event);
    hasher.add(words);
    return shortHashOf(hasher.value());
}

EventId worded::eventOfStep(const trace::Trace& trace, EventId last)
{
    while (last.value > 1 && isOutputOfStep(trace[last])) {
        --last.value;
    }
    return last;
}

} // namespace lightcone::session
