#include "engine/describe/skim.h"

#include <algorithm>
#include <string>

namespace lightcone::describe {

namespace {

class ValueSkimmer
{
public:
    ValueSkimmer(ByteReader& reader, SkimFinder* finder)
        : m_reader(reader)
        , m_finder(finder)
    {
    }

    void value(const Shape& shape, bool isKey)
    {
        switch (shape.kind) {
        case ShapeKind::Bool:
            m_reader.byte();
            break;
        case ShapeKind::Real:
            m_reader.fixed64();
            break;
        case ShapeKind::Int:
            number(m_reader.zigzag(), isKey);
            break;
        case ShapeKind::UInt:
            number(m_reader.varint(), isKey);
            break;
        case ShapeKind::Duration:
        case ShapeKind::Instant:
        case ShapeKind::Node:
        case ShapeKind::Enum:
            m_reader.varint();
            break;
        case ShapeKind::Text: {
            const auto text = m_reader.text();
            if (isKey && m_finder != nullptr && m_reader.ok()) {
                m_finder->key(text);
            }
            break;
        }
        case ShapeKind::Request:
            request();
            break;
        case ShapeKind::Variant: {
            const auto index = m_reader.varint();
            if (index < shape.fields.size()) {
                value(*shape.fields[index].shape, isKey);
            } else {
                m_reader.fail();
            }
            break;
        }
        case ShapeKind::Record:
            for (const auto& field : shape.fields) {
                value(*field.shape, isKey || field.facet == Facet::Key);
            }
            break;
        case ShapeKind::Optional:
        case ShapeKind::List:
        case ShapeKind::Set:
        case ShapeKind::Map:
            elements(shape, isKey);
            break;
        }
    }

private:
    void elements(const Shape& shape, bool isKey)
    {
        for (auto left = m_reader.count(); left > 0 && m_reader.ok(); --left) {
            if (shape.kind == ShapeKind::Map) {
                value(*shape.key, isKey);
            }
            value(*shape.of, isKey);
        }
    }

    template <class Number>
    void number(Number found, bool isKey)
    {
        if (isKey && m_finder != nullptr && m_reader.ok()) {
            m_finder->key(std::to_string(found));
        }
    }

    void request()
    {
        const auto client = static_cast<std::uint32_t>(m_reader.varint());
        const auto sequence = static_cast<std::uint32_t>(m_reader.varint());
        if (client != 0 && m_finder != nullptr && m_reader.ok()) {
            m_finder->request({NodeId(client), sequence});
        }
    }

    ByteReader& m_reader;
    SkimFinder* m_finder;
};

} // namespace

void skim(const Shape& shape, ByteReader& reader, SkimFinder& finder)
{
    ValueSkimmer(reader, &finder).value(shape, false);
}

void skip(const Shape& shape, ByteReader& reader)
{
    ValueSkimmer(reader, nullptr).value(shape, false);
}

bool mayHoldRequests(const Shape& shape)
{
    return shape.kind == ShapeKind::Request || (shape.of && mayHoldRequests(*shape.of))
        || (shape.key && mayHoldRequests(*shape.key))
        || std::ranges::any_of(
               shape.fields, [](const FieldShape& field) { return mayHoldRequests(*field.shape); });
}

} // namespace lightcone::describe
