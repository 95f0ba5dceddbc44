#include "engine/real/cluster/recorder/flight_head.h"

#include "engine/core/hash.h"
#include "engine/describe/described.h"
#include "engine/describe/text.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/real/cluster/mirror/input.h"
#include "engine/real/cluster/recorder/old_layouts.h"
#include "engine/trace/formats/stored_settings.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::real::cluster {

/// The head in a block with the count 1. A later build may append members.
struct DescribedFlightHead
{
    std::string protocol{};
    std::string release{};
    std::uint32_t behaviour = 0;
    Bytes types{}; ///< a describe::ShapeTable, whose last type is the record of the FlightLayout
    Bytes parameters{};
    bool continues = false;
};
BOOST_DESCRIBE_STRUCT(DescribedFlightHead, (),
                      (protocol, release, behaviour, types, parameters, continues))

/// The head in a block with the count 0, from releases 0.2 to 0.8.
struct UndescribedFlightHead
{
    std::uint64_t inputShape = 0;
    std::string protocol{};
    std::uint64_t shapes = 0; ///< see undescribedFingerprintOf()
    Bytes parameters{};
    bool continues = false;
};
BOOST_DESCRIBE_STRUCT(UndescribedFlightHead, (),
                      (inputShape, protocol, shapes, parameters, continues))

namespace {

constexpr std::string_view firstReleaseWithFlights = "0.2";

constexpr auto flightLayoutFields =
    std::to_array<std::pair<std::string_view, describe::ShapePtr FlightLayout::*>>(
        {{"input", &FlightLayout::input},
         {"parameters", &FlightLayout::parameters},
         {"state", &FlightLayout::state},
         {"disk", &FlightLayout::disk},
         {"message", &FlightLayout::message},
         {"request", &FlightLayout::request},
         {"write", &FlightLayout::write},
         {"timer", &FlightLayout::timer}});

Result<FlightLayout> flightLayoutIn(const describe::Shape& record)
{
    FlightLayout layout;
    for (const auto& [name, member] : flightLayoutFields) {
        const auto index = record.fieldIndex(name);
        if (!index) {
            return fail("the recording has no type for its " + std::string(name));
        }
        layout.*member = record.fields[*index].shape;
    }
    return layout;
}

std::uint64_t undescribedFingerprintOf(const node::Card& card)
{
    Hasher hasher;
    hasher.add(card.id);
    for (const auto& shape : {card.state, card.message, card.request, card.reply, card.write}) {
        hasher.add(describe::fingerprint(*shape));
    }
    if (card.behaviour != node::Card{}.behaviour) {
        hasher.add(std::uint64_t{card.behaviour});
    }
    return hasher.value();
}

FlightLayout undescribedLayoutOf(const UndescribedFlightHead& head)
{
    const auto shipped = oldLayoutOf(head.protocol);
    if (const auto layout = flightLayoutIn(shipped ? *shipped : describe::Shape{})) {
        return *layout;
    }
    // A user's protocol still has the recorded types if it still has the recorded fingerprint.
    FlightLayout layout;
    if (const auto* protocol = node::findProtocol(head.protocol);
        protocol != nullptr && undescribedFingerprintOf(protocol->card()) == head.shapes) {
        if (const auto setup = protocol->setup(node::Parameters(protocol->card()).value())) {
            layout = FlightLayout::of(*protocol, **setup);
        }
    }
    layout.input = oldLayoutOf("Input");
    return layout;
}

} // namespace

FlightLayout FlightLayout::of(const node::Protocol& protocol, const node::Setup& setup)
{
    const auto& card = protocol.card();
    describe::Shape timer{describe::ShapeKind::Enum, "Timer"};
    for (const auto& name : card.timers) {
        timer.enumerators.push_back({name});
    }
    return {.input = describe::shapeOf<mirror::Input>(),
            .parameters = setup.parameters.shape(),
            .state = card.state,
            .disk = protocol.makeDisk()->describe().shape(),
            .message = card.message,
            .request = card.request,
            .write = card.write,
            .timer = std::make_shared<const describe::Shape>(std::move(timer))};
}

bool haveSameEncoding(const describe::Shape& a, const describe::Shape& b)
{
    const auto isSamePart = [](const describe::ShapePtr& x, const describe::ShapePtr& y) {
        return x && y ? haveSameEncoding(*x, *y) : x == y;
    };
    const auto isSameField = [&](const describe::FieldShape& x, const describe::FieldShape& y) {
        return x.name == y.name && isSamePart(x.shape, y.shape);
    };
    constexpr auto name = &describe::EnumeratorShape::name;
    return a.kind == b.kind && isSamePart(a.of, b.of) && isSamePart(a.key, b.key)
        && std::ranges::equal(a.fields, b.fields, isSameField)
        && std::ranges::equal(a.enumerators, b.enumerators, {}, name, name);
}

FlightHead FlightHead::of(const node::Protocol& protocol, const node::Setup& setup, bool continues)
{
    FlightHead head{.protocol = protocol.card().id,
                    .release = std::string(trace::formats::currentRelease),
                    .behaviour = protocol.card().behaviour,
                    .layout = FlightLayout::of(protocol, setup),
                    .continues = continues};
    describe::encode(setup.parameters, head.parameters);
    return head;
}

Bytes FlightHead::encode() const
{
    auto record = std::make_shared<describe::Shape>(describe::ShapeKind::Record, "FlightLayout");
    for (const auto& [name, member] : flightLayoutFields) {
        record->fields.push_back({std::string(name), layout.*member});
    }
    describe::ShapeTable types;
    types.add(record);
    return trace::formats::makeBlock(
        trace::formats::BlockKind::About, {}, 1,
        describe::toBytes(DescribedFlightHead{protocol, release, behaviour, types.encode(),
                                              parameters, continues}));
}

Result<FlightHead> FlightHead::decode(const trace::formats::Block& block)
{
    const auto raw = trace::formats::unpack(block).value_or(Bytes());
    if (block.header.count == 0) {
        const auto old = describe::fromBytes<UndescribedFlightHead>(raw);
        if (!old) {
            return old.error();
        }
        return FlightHead{.protocol = old->protocol,
                          .layout = undescribedLayoutOf(*old),
                          .parameters = old->parameters,
                          .continues = old->continues};
    }
    ByteReader reader(raw);
    const auto stored = describe::decode<DescribedFlightHead>(reader);
    const auto types = describe::ShapeTable::decode(stored.types);
    if (!reader.ok() || !types || types->shapes().empty()) {
        return fail("the recording's types cannot be read");
    }
    const auto layout = flightLayoutIn(*types->shapes().back());
    if (!layout) {
        return layout.error();
    }
    return FlightHead{stored.protocol, stored.release,    stored.behaviour,
                      *layout,         stored.parameters, stored.continues};
}

Result<describe::Value> FlightHead::decodeRecord(const describe::ShapePtr& shape,
                                                 BytesView bytes) const
{
    if (!release.empty() || shape->kind != describe::ShapeKind::Record) {
        return describe::decodeValue(shape, bytes);
    }
    auto stored = std::make_shared<describe::Shape>(*shape);
    describe::Value::List values;
    ByteReader reader(bytes);
    while (reader.ok() && !reader.atEnd() && values.size() < stored->fields.size()) {
        values.push_back(describe::decodeValue(stored->fields[values.size()].shape, reader));
    }
    if (!reader.ok() || !reader.atEnd()) {
        return fail("a record is invalid from byte " + std::to_string(reader.position()));
    }
    stored->fields.resize(values.size());
    return describe::Value::list(std::move(stored), std::move(values));
}

Result<describe::Value> FlightHead::parametersFor(const node::Card& card) const
{
    if (!layout.parameters) {
        return fail("the nodes ran another version of " + card.id);
    }
    const auto stored = decodeRecord(layout.parameters, parameters);
    if (!stored || stored->kind() != describe::ShapeKind::Record) {
        return fail("the recorded parameters cannot be read");
    }
    // A recording stores all parameters that its release had. So former defaults remain only for
    // the later parameters, and these have the same former default in all earlier releases.
    node::Parameters today(card);
    Result<void> done;
    for (const auto& [name, value] : trace::formats::formerDefaultsOf(
             card.id, release.empty() ? firstReleaseWithFlights : std::string_view(release))) {
        done = done ? today.set(name, std::string(value)) : done;
    }
    for (std::size_t i = 0; done && i < stored->children().size(); ++i) {
        const auto& name = stored->shape()->fields[i].name;
        const auto& value = stored->children()[i];
        if (!trace::formats::isRetiredSetting(card.id, name)) {
            const bool isText = value.kind() == describe::ShapeKind::Text;
            done = today.set(name, isText ? value.asText() : describe::toText(value));
        }
    }
    return done ? Result<describe::Value>(today.value()) : done.error();
}

bool FlightHead::isOfThisBuild(const node::Protocol& ours, const node::Setup& setup) const
{
    const auto today = of(ours, setup, continues);
    return release == today.release && behaviour == today.behaviour
        && std::ranges::all_of(flightLayoutFields, [&](const auto& field) {
               return haveSameEncoding(*(layout.*field.second), *(today.layout.*field.second));
           });
}

} // namespace lightcone::real::cluster
