#pragma once

#include "engine/node/effects.h"
#include "engine/trace/trace.h"
#include "tests/support/synthetic_run.h"

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>

namespace lightcone::scenario::pacing {

/// Writes a trace event by event.
class Story
{
public:
    Story()
        : trace(std::make_shared<trace::Trace>(synthetic::aboutOf({})))
    {
    }

    EventId add(Duration at, trace::Event event)
    {
        event.at = Instant(at);
        const EventId id(trace->size() + 1);
        trace->record(id, std::move(event));
        return id;
    }

    EventId text(Duration at, const std::string& words, trace::Kind kind = trace::Kind::Say)
    {
        trace::Event event;
        event.kind = kind;
        event.payload = node::makePayload(node::Text{words});
        return add(at, std::move(event));
    }

    /// A message from one member to another. `kind` distinguishes the types of messages.
    EventId send(Duration at, std::uint32_t from, std::uint32_t to, std::uint16_t kind = 0,
                 EventId cause = {})
    {
        trace::Event event;
        event.kind = trace::Kind::Send;
        event.node = NodeId(from);
        event.peer = NodeId(to);
        event.tag = kind;
        event.cause = cause;
        return add(at, std::move(event));
    }

    EventId deliver(Duration at, EventId message)
    {
        const auto& sent = (*trace)[message];
        trace::Event event;
        event.kind = trace::Kind::Deliver;
        event.node = sent.peer;
        event.peer = sent.node;
        event.tag = sent.tag;
        event.cause = message;
        return add(at, std::move(event));
    }

    EventId happen(Duration at, trace::Kind kind, std::uint32_t node)
    {
        trace::Event event;
        event.kind = kind;
        event.node = NodeId(node);
        return add(at, std::move(event));
    }

    std::shared_ptr<trace::Trace> trace;
};

} // namespace lightcone::scenario::pacing
