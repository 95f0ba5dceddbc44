#pragma once

#include "engine/trace/measured.h"
#include "engine/trace/origins.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"
#include "engine/trace/time_of_day.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/support/synthetic_run.h"

namespace lightcone::explain::episodes {

using namespace std::chrono_literals;

/// Builds a trace of three members event by event.
class WrittenRun
{
public:
    explicit WrittenRun(std::string_view origin, Duration begins = {})
    {
        auto about = synthetic::aboutOf({.members = 3});
        about.origin = origin;
        trace = std::make_shared<trace::Trace>(std::move(about));
        add(0s, trace::Kind::Note, 0, trace::startTimeNote(trace::TimeOfDay(500'000h + begins)));
    }

    EventId add(Duration at, trace::Kind kind, std::uint32_t node, std::string text = {},
                EventId cause = {})
    {
        trace::Event event{cause, Instant(at), NodeId(node), {}, kind};
        event.payload = text.empty() ? nullptr : node::makePayload(node::Text{std::move(text)});
        const EventId id(trace->size() + 1);
        trace->record(id, std::move(event));
        return id;
    }

    void report(Duration at, std::uint32_t node, bool leads, std::uint64_t term)
    {
        trace->lanes().append({add(at, trace::Kind::Timer, node), NodeId(node), trace::Life::Up,
                               leads ? describe::Tone::Strong : describe::Tone::Calm,
                               static_cast<std::uint16_t>(leads), term});
    }

    void fallSilent(Duration at, std::uint32_t node, std::string_view why = "refused")
    {
        trace->lanes().append(
            {add(at, trace::Kind::Gap, node, trace::pollGapText(why)), NodeId(node),
             why == trace::noAddressReason ? trace::Life::NotStarted : trace::Life::Crashed});
    }

    void begin()
    {
        report(0s, 1, true, 4);
        report(0s, 2, false, 4);
        report(0s, 3, false, 4);
    }

    /// Adds successful requests for 2 s.
    void serve(Duration from)
    {
        for (auto at = from; at < from + 2s; at += 50ms) {
            const auto request = add(at, trace::Kind::Request, clientId(1).value);
            add(at + 2ms, trace::Kind::Reply, clientId(1).value, {}, request);
        }
    }

    /// Adds a request that has already waited for `age` when n1 reads it, and that n1 serves in 2
    /// ms.
    void serveLate(Duration at, Duration age)
    {
        const EventId request(trace->size() + 1);
        trace->record(request, {{}, Instant(at), clientId(2), NodeId(1), trace::Kind::Request});
        if (age > 0s) {
            add(at, trace::Kind::Note, clientId(2).value, trace::ageNoteText(age), request);
        }
        add(at + 2ms, trace::Kind::Reply, clientId(2).value, {}, request);
    }

    void find(Duration at, const std::vector<trace::Symptom>& found, int polls = 2)
    {
        for (; polls > 0; --polls) {
            for (const auto& note : symptoms.update(found, true, Instant(at))) {
                add(at, trace::Kind::Note, 0, note);
            }
        }
    }

    [[nodiscard]] std::string narration(Duration now = {}) const
    {
        return textOf(episodeLogOf(trace, nullptr, EventId(trace->size()), Instant(now)),
                      trace->about());
    }

    trace::SymptomLog symptoms;
    std::shared_ptr<trace::Trace> trace;
};

} // namespace lightcone::explain::episodes
