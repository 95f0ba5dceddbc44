#include "engine/analysis/query/event_datum.h"

#include "engine/describe/described.h"
#include "engine/describe/skim.h"
#include "engine/node/effects.h"
#include "engine/trace/late_record.h"
#include "engine/trace/logged.h"
#include "engine/trace/measured.h"
#include "engine/trace/queues.h"

namespace lightcone::analysis::query {

namespace {

template <class Enum>
Datum enumeratorDatum(std::uint8_t detail)
{
    const auto& names = describe::shapeOf<Enum>()->enumerators;
    return detail < names.size() ? wordDatum(names[detail].name) : Datum{};
}

Datum payloadText(const trace::Event& event, const describe::NodeNames& names)
{
    if (!event.payload) {
        return {};
    }
    if (const auto* text = node::payloadIf<node::Text>(event.payload.get())) {
        return datumOf(describe::toValue(text->text));
    }
    const auto value = event.payload->describe();
    const auto* text = value.find("text");
    const bool isText = event.payload->name() == "Text" && text != nullptr;
    return datumOf(isText ? *text : describe::toValue(describe::toText(value, names)));
}

Datum detailOf(const std::string_view name, const trace::Event& event)
{
    using trace::Kind;
    const auto kind = event.kind;
    if (name == "reason") {
        if (kind == Kind::Drop && event.detail == trace::droppedUnsent) {
            return wordDatum(trace::unsentWord);
        }
        if (kind == Kind::Drop && event.detail == trace::droppedByOverflow) {
            return wordDatum(trace::overflowWord);
        }
        if (kind == Kind::Drop && event.detail == trace::droppedByAdmission) {
            return wordDatum(trace::shedWord);
        }
        return trace::isDeliveryUnknown(event) ? wordDatum(trace::unknownDeliveryWord)
            : kind == Kind::Drop               ? enumeratorDatum<trace::DropReason>(event.detail)
            : kind == Kind::Crash              ? enumeratorDatum<trace::CrashReason>(event.detail)
                                               : Datum{};
    }
    if (name == "channel") {
        return kind == Kind::Send || kind == Kind::Deliver
            ? enumeratorDatum<trace::Channel>(event.detail)
            : Datum{};
    }
    return kind == Kind::Reply ? enumeratorDatum<node::Answer>(event.detail) : Datum{};
}

/// Returns the duration of the request or message that this event ends.
Datum durationOf(std::string_view name, const trace::Trace& trace, const trace::Event& event)
{
    using trace::Kind;
    const bool isEnd = name == "latency" ? event.kind == Kind::Reply
                                         : event.kind == Kind::Deliver || event.kind == Kind::Drop;
    if (!isEnd || !event.cause) {
        return {};
    }
    const auto* begin = &trace[event.cause];
    const auto* before = name == "latency" && begin->cause ? &trace[begin->cause] : nullptr;
    if (before != nullptr && before->kind == Kind::Note && before->detail == trace::queuedDetail) {
        begin = before;
    }
    auto from = begin->at;
    if (const EventId next(event.cause.value + 1);
        name == "latency" && next.value <= trace.size() && trace[next].cause == event.cause) {
        from = trace::requestStartOf(trace[next]).value_or(from);
    }
    return numberDatum(static_cast<double>((event.at - from).count()), Datum::Unit::Time);
}

class KeySeeker final : public describe::SkimFinder
{
public:
    explicit KeySeeker(std::string_view key)
        : m_key(key)
    {
    }

    void request(RequestId) override { }
    void key(std::string_view key) override { found = found || key == m_key; }

    bool found = false;

private:
    std::string_view m_key;
};

} // namespace

bool hasKey(const trace::Event& event, std::string_view key)
{
    if (!event.payload || node::payloadIf<node::Text>(event.payload.get()) != nullptr) {
        return false;
    }
    Bytes bytes;
    event.payload->encode(bytes);
    if (bytes.find(key) == Bytes::npos) {
        return false;
    }
    ByteReader reader(bytes);
    KeySeeker seeker(key);
    describe::skim(*event.payload->shape(), reader, seeker);
    return seeker.found;
}

Datum timeDatum(Instant instant)
{
    return numberDatum(static_cast<double>(instant.time_since_epoch().count()), Datum::Unit::Time);
}

Datum attributeOf(const trace::Trace& trace, EventId id, std::string_view name,
                  const describe::NodeNames& names)
{
    using trace::Kind;
    const auto& event = trace[id];
    if (name == "kind") {
        return wordDatum(
            describe::shapeOf<Kind>()->enumerators[static_cast<std::size_t>(event.kind)].name);
    }
    if (name == "node" || name == "peer") {
        return nodeDatum(name == "node" ? event.node : event.peer);
    }
    if (name == "from" || name == "to") {
        const bool arrives = event.kind == Kind::Deliver || event.kind == Kind::Reply;
        return nodeDatum((name == "from") == arrives ? event.peer : event.node);
    }
    if (name == "client") {
        return nodeDatum(event.request.client);
    }
    if (name == "note") {
        return event.kind == Kind::Note ? payloadText(event, names) : Datum{};
    }
    if (name == "text") {
        return payloadText(event, names);
    }
    if (name == "topic") {
        const auto logged = trace::logSourceOf(event);
        return logged ? datumOf(describe::toValue(logged->topic)) : Datum{};
    }
    if (name == "event" || name == "cause") {
        return numberDatum(static_cast<double>((name == "event" ? id : event.cause).value),
                           Datum::Unit::Number);
    }
    if (name == "time") {
        return timeDatum(event.at);
    }
    if (name == "latency" || name == "underway") {
        return durationOf(name, trace, event);
    }
    if (name == "operation") {
        return event.request ? datumOf(describe::toValue(names.name(event.request.client) + "#"
                                                         + std::to_string(event.request.sequence)))
                             : Datum{};
    }
    return name == "anyKey" ? Datum{} : detailOf(name, event);
}

Datum messageField(const trace::Event& event, std::string_view path)
{
    if (!event.payload) {
        return {};
    }
    if (path.empty()) {
        return wordDatum(event.payload->name());
    }
    const auto value = event.payload->describe();
    const auto* field = value.findPath(path);
    // The datum may outlive `value`: an enumerator's name points into the shape, which the payload
    // keeps alive.
    return field != nullptr ? datumOf(*field) : Datum{};
}

} // namespace lightcone::analysis::query
