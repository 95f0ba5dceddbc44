#include "engine/trace/formats/text/event_text_formatter.h"

#include "engine/describe/described.h"
#include "engine/node/effects.h"
#include "engine/trace/late_record.h"
#include "engine/trace/logged.h"
#include "engine/trace/node_conditions.h"
#include "engine/trace/queues.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::trace::formats {

namespace {

/// Returns the name of the enumerator with this number, or the number if there is no such
/// enumerator.
template <class Enum>
std::string named(std::uint8_t detail)
{
    const auto& shape = *describe::shapeOf<Enum>();
    return detail < shape.enumerators.size() ? shape.enumerators[detail].name
                                             : std::to_string(detail);
}

/// Returns the content of an imported message without the field that identifies its log line.
describe::Value withoutLogged(const describe::Value& value)
{
    if (!carriesLogged(*value.shape())) {
        return value;
    }
    auto shape = std::make_shared<describe::Shape>(*value.shape());
    auto fields = value.children();
    shape->fields.pop_back();
    fields.pop_back();
    return describe::Value::list(std::move(shape), std::move(fields));
}

} // namespace

EventTextFormatter::EventTextFormatter(const RunInfo& about)
    : m_about(&about)
    , m_names(about.names())
{
}

std::string EventTextFormatter::detail(const Event& event) const
{
    switch (event.kind) {
    case Kind::Send:
    case Kind::Deliver:
    case Kind::Duplicate:
        return named<Channel>(event.detail);
    case Kind::Drop:
        return isDeliveryUnknown(event)          ? std::string(unknownDeliveryWord)
            : event.detail == droppedUnsent      ? std::string(unsentWord)
            : event.detail == droppedByOverflow  ? std::string(overflowWord)
            : event.detail == droppedByAdmission ? std::string(shedWord)
                                                 : named<DropReason>(event.detail);
    case Kind::Crash:
        return named<CrashReason>(event.detail);
    case Kind::Write:
        return named<node::Sync>(event.detail);
    case Kind::Reply:
        return named<node::Answer>(event.detail);
    case Kind::Cut:
    case Kind::Heal:
        return named<Direction>(event.detail);
    case Kind::Rule:
        return event.detail == 1 ? "came" : "went";
    case Kind::Expect:
        return event.detail == notCheckedDetail ? "not judged"
            : event.detail == 1                 ? "held"
                                                : "failed";
    case Kind::Note:
        return isNotChecked(event) ? "not judged" : "";
    default:
        return {};
    }
}

std::string EventTextFormatter::payloadSummary(const Event& event) const
{
    if (!event.payload) {
        return {};
    }
    return isText(event) ? payloadText(event) : describe::brief(event.payload->describe(), m_names);
}

std::string EventTextFormatter::payloadText(const Event& event) const
{
    if (!event.payload) {
        return {};
    }
    const auto value = event.payload->describe();
    const auto* text = isText(event) ? value.find("text") : nullptr;
    return text != nullptr ? text->asText() : describe::toText(withoutLogged(value), m_names);
}

bool EventTextFormatter::isText(const Event& event)
{
    // An Explanation payload counts as text, because it begins with the same `text` field as other
    // violations.
    return event.payload
        && (event.payload->shape()->name == describe::shapeOf<node::Text>()->name
            || (event.kind == Kind::Violation && event.payload->name() == "Explanation"));
}

std::string EventTextFormatter::request(const Event& event) const
{
    return event.request ? fmt::format("{}#{}", name(event.request.client), event.request.sequence)
                         : std::string{};
}

std::string EventTextFormatter::tag(const Event& event) const
{
    const auto& card = m_about->card;
    if (event.kind == Kind::Timer) {
        return event.tag < card.timers.size() ? card.timers[event.tag]
                                              : fmt::format("timer {}", event.tag);
    }
    if (event.kind == Kind::Violation || isNotChecked(event)) {
        return event.tag < card.invariants.size() ? card.invariants[event.tag].name
                                                  : fmt::format("invariant {}", event.tag);
    }
    return {};
}

std::string EventTextFormatter::describeMessageEvent(const Event& event) const
{
    const auto what = payloadSummary(event);
    const auto peer = name(event.peer);
    switch (event.kind) {
    case Kind::Send:
        return fmt::format("sends {} to {}", what, peer);
    case Kind::Deliver:
        return fmt::format("receives {} from {}", what, peer);
    case Kind::Drop:
        return isDeliveryUnknown(event)
            ? fmt::format("{} to {} may have arrived", what, peer)
            : fmt::format("{} to {} is dropped: {}", what, peer, detail(event));
    case Kind::Duplicate:
        return fmt::format("{} to {} is duplicated", what, peer);
    case Kind::Request:
        return fmt::format("asks {}: {}", peer, what);
    default:
        return what.empty() ? fmt::format("operation ends: {}", detail(event))
                            : fmt::format("response from {}: {} ({})", peer, what, detail(event));
    }
}

std::string EventTextFormatter::describeOtherEvent(const Event& event) const
{
    const auto what = payloadSummary(event);
    const bool oneWay = event.detail == static_cast<std::uint8_t>(Direction::OneWay);
    if (const auto* condition = findNodeCondition(event.kind)) {
        return fmt::format("{} changes: {}", condition->noun, what);
    }
    switch (event.kind) {
    case Kind::Cut:
        return fmt::format("link to {} is cut{}", name(event.peer), oneWay ? " one way" : "");
    case Kind::Heal:
        return fmt::format("link to {} is healed{}", name(event.peer), oneWay ? " one way" : "");
    case Kind::Rule:
        return fmt::format("rule {}: {}", event.detail == 1 ? "added" : "removed", what);
    case Kind::Link:
        return fmt::format("link to {} changes: {}", name(event.peer), what);
    case Kind::Expect:
        // This sentence uses other words than detail(). The words of detail() cannot change,
        // because importers parse them.
        return fmt::format("expectation {}: {}",
                           event.detail == notCheckedDetail ? "not checked"
                               : event.detail == 1          ? "passed"
                                                            : "failed",
                           what);
    case Kind::Violation:
        return fmt::format("violates {}: {}", tag(event), what);
    case Kind::Gap:
        return fmt::format("events are missing here: {}", what);
    default:
        return isNotChecked(event)
            ? fmt::format("not checked from here on: {} ({})", tag(event), what)
            : what; // Note, Act, Say, Ask
    }
}

std::string EventTextFormatter::sentence(const Event& event) const
{
    switch (event.kind) {
    case Kind::Start:
        return "starts";
    case Kind::Crash:
        return fmt::format("crashes ({})", detail(event));
    case Kind::Restart:
        return "restarts";
    case Kind::Pause:
        return "is paused";
    case Kind::Resume:
        return "resumes";
    case Kind::Timer:
        return fmt::format("{} expires", tag(event));
    case Kind::Write:
        return fmt::format("writes {}", payloadSummary(event));
    case Kind::Sync:
        return "has its writes on disk";
    case Kind::Send:
    case Kind::Deliver:
    case Kind::Drop:
    case Kind::Duplicate:
    case Kind::Request:
    case Kind::Reply:
        return describeMessageEvent(event);
    default:
        return describeOtherEvent(event);
    }
}

std::string EventTextFormatter::logLine(const Event& event)
{
    const auto source = logSourceOf(event);
    return source && !source->inferred ? source->text : std::string();
}

std::string EventTextFormatter::sentenceWithLogLine(const Event& event) const
{
    const auto text = sentence(event);
    const auto line = logLine(event);
    return text.contains(line) ? text : text + ": " + line;
}

std::string kindName(Kind kind)
{
    return named<Kind>(static_cast<std::uint8_t>(kind));
}

ExportRange clampedToTrace(ExportRange excerpt)
{
    const EventId end(excerpt.trace->size());
    excerpt.first = std::max(excerpt.first, EventId(1));
    excerpt.last = excerpt.last ? std::min(excerpt.last, end) : end;
    return excerpt;
}

} // namespace lightcone::trace::formats
