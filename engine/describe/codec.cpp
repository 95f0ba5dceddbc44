#include "engine/describe/codec.h"

#include "engine/core/hash.h"
#include "engine/describe/buffered_writer.h"
#include "engine/describe/scalars.h"

#include <bit>

namespace lightcone::describe {

using namespace detail;

namespace {

struct HashWriter
{
    Hasher& hasher;

    void varint(std::uint64_t value) const { hasher.add(value); }
    void zigzag(std::int64_t value) const { hasher.add(ByteWriter::folded(value)); }
    void fixed64(std::uint64_t value) const { hasher.add(value); }
    void text(BytesView bytes) const { hasher.add(bytes); }
};

template <class Writer>
class PartEncoder final : public PartReader
{
public:
    explicit PartEncoder(Writer& writer)
        : m_writer(writer)
    {
    }

    void read(const Layout& layout, const void* object) override
    {
        switch (layout.kind) {
        case ShapeKind::Bool:
            m_writer.varint(as<bool>(object) ? 1 : 0);
            break;
        case ShapeKind::Int:
        case ShapeKind::Duration:
        case ShapeKind::Instant:
            m_writer.zigzag(loadSigned(layout, object));
            break;
        case ShapeKind::UInt:
        case ShapeKind::Node:
            m_writer.varint(loadUnsigned(layout, object));
            break;
        case ShapeKind::Real:
            m_writer.fixed64(std::bit_cast<std::uint64_t>(loadReal(layout, object)));
            break;
        case ShapeKind::Text:
            m_writer.text(as<std::string>(object));
            break;
        case ShapeKind::Request:
            m_writer.varint(as<RequestId>(object).client.value);
            m_writer.varint(as<RequestId>(object).sequence);
            break;
        case ShapeKind::Enum:
            m_writer.varint(loadIndex(layout, object));
            break;
        case ShapeKind::Optional:
        case ShapeKind::List:
        case ShapeKind::Set:
        case ShapeKind::Map: {
            m_writer.varint(layout.count(object));
            layout.readAll(object, *this);
            break;
        }
        case ShapeKind::Record: {
            const Places places(layout, object);
            for (std::size_t i = 0; i < layout.parts.size(); ++i) {
                read(*layout.parts[i].layout, places[i]);
            }
            break;
        }
        case ShapeKind::Variant: {
            const auto index = layout.index(object);
            m_writer.varint(index);
            read(*layout.parts[index].layout, layout.held(object));
            break;
        }
        }
    }

private:
    Writer& m_writer;
};

void decodePart(const Layout&, void* object, ByteReader&);

class PartDecoder final : public PartWriter
{
public:
    explicit PartDecoder(ByteReader& reader)
        : m_reader(reader)
    {
    }

    bool write(const Layout& layout, void* part) override
    {
        decodePart(layout, part, m_reader);
        return m_reader.ok();
    }

private:
    ByteReader& m_reader;
};

std::uint64_t upTo(std::uint64_t maximum, std::uint64_t number, ByteReader& reader)
{
    if (number > maximum) {
        reader.fail();
    }
    return number;
}

void decodeSigned(const Layout& layout, void* object, ByteReader& reader)
{
    const auto value = reader.zigzag();
    const auto maximum = mostSigned(layout);
    if (value > maximum || value < -maximum - 1) {
        reader.fail();
    }
    store(layout, static_cast<std::uint64_t>(value), object);
}

void decodeEnumerator(const Layout& layout, void* object, ByteReader& reader)
{
    const auto index = reader.varint();
    if (index >= layout.enumerators.size()) {
        reader.fail();
        return;
    }
    store(layout, static_cast<std::uint64_t>(layout.enumerators[index].value), object);
}

void decodeVariant(const Layout& layout, void* object, ByteReader& reader)
{
    const auto index = upTo(layout.parts.size() - 1, reader.varint(), reader);
    if (reader.ok()) {
        decodePart(*layout.parts[index].layout, layout.emplace(object, index), reader);
    }
}

void decodeContainer(const Layout& layout, void* object, ByteReader& reader)
{
    layout.clear(object);
    PartDecoder decoder(reader);
    auto left =
        layout.kind == ShapeKind::Optional ? upTo(1, reader.byte(), reader) : reader.count();
    for (; left > 0 && reader.ok(); --left) {
        layout.add(object, decoder);
    }
}

void decodePart(const Layout& layout, void* object, ByteReader& reader)
{
    switch (layout.kind) {
    case ShapeKind::Bool:
        *static_cast<bool*>(object) = upTo(1, reader.byte(), reader) == 1;
        break;
    case ShapeKind::Int:
    case ShapeKind::Duration:
    case ShapeKind::Instant:
        decodeSigned(layout, object, reader);
        break;
    case ShapeKind::UInt:
    case ShapeKind::Node:
        store(layout, upTo(mostUnsigned(layout), reader.varint(), reader), object);
        break;
    case ShapeKind::Real:
        storeReal(layout, std::bit_cast<double>(reader.fixed64()), object);
        break;
    case ShapeKind::Text:
        *static_cast<std::string*>(object) = reader.text();
        break;
    case ShapeKind::Request: {
        auto& request = *static_cast<RequestId*>(object);
        const auto number = [&reader] {
            return static_cast<std::uint32_t>(upTo(UINT32_MAX, reader.varint(), reader));
        };
        request.client = NodeId(number());
        request.sequence = number();
        break;
    }
    case ShapeKind::Enum:
        decodeEnumerator(layout, object, reader);
        break;
    case ShapeKind::Optional:
    case ShapeKind::List:
    case ShapeKind::Set:
    case ShapeKind::Map:
        decodeContainer(layout, object, reader);
        break;
    case ShapeKind::Record: {
        const Places places(layout, object);
        for (std::size_t i = 0; i < layout.parts.size(); ++i) {
            decodePart(*layout.parts[i].layout, places.in(object, i), reader);
        }
        break;
    }
    case ShapeKind::Variant:
        decodeVariant(layout, object, reader);
        break;
    }
}

} // namespace

void encode(const Layout& layout, const void* object, ByteWriter& writer)
{
    if (layout.encode != nullptr) {
        layout.encode(object, writer);
        return;
    }
    BufferedWriter buffered(writer);
    PartEncoder(buffered).read(layout, object);
    buffered.flush();
}

void addToHash(const Layout& layout, const void* object, Hasher& hasher)
{
    HashWriter writer{hasher};
    PartEncoder(writer).read(layout, object);
}

void decode(const Layout& layout, void* object, ByteReader& reader)
{
    if (layout.decode != nullptr) {
        layout.decode(object, reader);
    } else {
        decodePart(layout, object, reader);
    }
}

std::optional<Error> decodeWhole(BytesView bytes, const Layout& layout, void* object)
{
    ByteReader reader(bytes);
    decode(layout, object, reader);
    if (reader.ok() && reader.atEnd()) {
        return std::nullopt;
    }
    return fail("cannot decode a value of type " + typeName(*layout.text)
                + ": the data is corrupt at byte " + std::to_string(reader.position()));
}

std::uint64_t hashOf(const Layout& layout, const void* object)
{
    Bytes bytes;
    ByteWriter writer(bytes);
    encode(layout, object, writer);
    Hasher hasher;
    hasher.add(bytes);
    return hasher.value();
}

} // namespace lightcone::describe
