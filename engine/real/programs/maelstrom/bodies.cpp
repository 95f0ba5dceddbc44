#include "engine/real/programs/maelstrom/bodies.h"

#include "engine/describe/described.h"
#include "engine/describe/utf8.h"
#include "engine/node/effects.h"
#include "engine/real/programs/vocabulary.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::programs {

namespace {

constexpr std::size_t maxTypes = 200;
/// The maximum number of shapes per message type. The timeline and the metrics track each shape.
constexpr std::size_t maxForms = 32;
constexpr std::size_t longestType = 60;

} // namespace

BodyRegistry::Type& BodyRegistry::typeOf(const boost::json::object& body, trace::Channel channel,
                                         std::uint16_t& place)
{
    auto& types = m_types[static_cast<std::size_t>(channel)];
    const auto* given = body.if_contains("type");
    const auto* text = given != nullptr && !isWideNumber(*given) ? given->if_string() : nullptr;
    std::string name = "message";
    if (text != nullptr && !text->empty()) {
        name = describe::utf8Prefix({text->data(), text->size()}, longestType);
    }
    auto found = std::ranges::find(types, name, &Type::name);
    if (found == types.end() && types.size() >= maxTypes) {
        name = "other";
        found = std::ranges::find(types, name, &Type::name);
    }
    if (found == types.end()) {
        types.push_back({std::move(name), nullptr, {}});
        found = types.end() - 1;
    }
    place = static_cast<std::uint16_t>(found - types.begin());
    return *found;
}

BodyRegistry::Body BodyRegistry::add(const boost::json::object& body, trace::Channel channel)
{
    Body described;
    auto& type = typeOf(body, channel, described.tag);
    auto shape = type.forms.size() < maxForms ? m_shapes.record(type.name, body)
                                              : m_shapes.opaqueRecord(type.name);
    if (type.forms.insert(shape).second) {
        auto joined = type.shape ? m_shapes.join(type.shape, shape) : shape;
        m_version += joined != type.shape ? 1 : 0;
        type.shape = std::move(joined);
    }
    Bytes bytes;
    encode(m_shapes.value(body, shape), bytes);
    auto payload = node::recordedPayload(shape, std::move(bytes));
    described.payload =
        payload ? std::move(*payload) : node::makePayload(node::Text{payload.error().message});
    return described;
}

describe::ShapePtr BodyRegistry::typesOf(trace::Channel channel) const
{
    const auto& types = m_types[static_cast<std::size_t>(channel)];
    if (types.empty()) {
        return nullptr;
    }
    describe::Shape all{describe::ShapeKind::Variant};
    std::uint64_t parts = 0;
    for (const auto& type : types) {
        // The file format rejects a type with more than 10,000 parts, so the excess becomes plain
        // text.
        parts += m_shapes.partsOf(type.shape);
        const bool small = parts < 8000;
        all.fields.push_back(
            {type.name, small ? type.shape : describe::shapeOfKind(describe::ShapeKind::Text)});
    }
    return std::make_shared<const describe::Shape>(std::move(all));
}

} // namespace lightcone::real::programs
