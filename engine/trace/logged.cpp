#include "engine/trace/logged.h"

#include "engine/node/effects.h"
#include "engine/trace/capabilities.h"

namespace lightcone::trace {
namespace {

constexpr std::string_view importReportField = "report";

/// Returns the last field of the payload's record, if that field has the given name and type.
template <class T>
std::optional<T> lastPayloadField(const describe::Value& record, std::string_view name)
{
    const auto& shape = *record.shape();
    if (shape.kind != describe::ShapeKind::Record || shape.fields.empty()
        || shape.fields.back().name != name) {
        return std::nullopt;
    }
    auto value = describe::fromValue<T>(record.children().back());
    return value ? std::optional(std::move(*value)) : std::nullopt;
}

} // namespace

bool carriesLogged(const describe::Shape& shape)
{
    return shape.kind == describe::ShapeKind::Record && !shape.fields.empty()
        && shape.fields.back().name == loggedField
        && shape.fields.back().shape->name == describe::shapeOf<Logged>()->name;
}

std::optional<Logged> logSourceOf(const Event& event)
{
    if (!event.payload || !carriesLogged(*event.payload->shape())) {
        return std::nullopt;
    }
    const auto value = event.payload->describe();
    auto logged = lastPayloadField<Logged>(value, loggedField);
    // A note stores the log line only once, in its own `text` field.
    if (logged && logged->text.empty() && value.name() == describe::shapeOf<node::Text>()->name) {
        const auto* text = value.find("text");
        if (text != nullptr && text->kind() == describe::ShapeKind::Text) {
            logged->text = text->asText();
        }
    }
    return logged;
}

bool isInferred(const Trace& trace, EventId id)
{
    const auto& event = trace[id];
    if (!event.payload || !carriesLogged(*event.payload->shape())) {
        return false;
    }
    if (event.kind == Kind::Send || event.kind == Kind::Deliver) {
        // Read the flag from the shape instead of decoding the payload, because a view asks this
        // for every arrow in every frame.
        return event.payload->shape()->fields.back().shape->tone == inferredTone;
    }
    const auto logged = logSourceOf(event);
    return logged && logged->inferred;
}

node::PayloadPtr reportPayload(const std::string& text, const ImportReport& report)
{
    auto shape = *describe::shapeOf<node::Text>();
    shape.fields.push_back({std::string(importReportField), describe::shapeOf<ImportReport>(),
                            describe::Facet::Detail});
    Bytes bytes;
    ByteWriter writer(bytes);
    describe::encode(text, writer);
    describe::encode(report, writer);
    return node::recordedPayload(std::make_shared<const describe::Shape>(std::move(shape)),
                                 std::move(bytes))
        .value();
}

std::optional<ImportReport> importReportOf(const Trace& trace)
{
    if (!capabilitiesOf(trace.about()).readsLines || trace.size() == 0
        || !trace[EventId(1)].payload) {
        return std::nullopt;
    }
    return lastPayloadField<ImportReport>(trace[EventId(1)].payload->describe(), importReportField);
}

} // namespace lightcone::trace
