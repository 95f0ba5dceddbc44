#include "engine/describe/shape_of.h"

#include "engine/core/check.h"
#include "engine/describe/value.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace lightcone::describe {

namespace {

Facet facetOf(const Layout& layout, std::string_view member)
{
    const auto row = std::ranges::find(layout.facets, member, &FieldFacet::field);
    return row != layout.facets.end() ? row->facet : Facet::None;
}

Tone toneOf(const Layout& layout, std::string_view enumerator)
{
    const auto row = std::ranges::find(layout.tones, enumerator, &EnumeratorTone::enumerator);
    return row != layout.tones.end() ? row->tone : Tone::Neutral;
}

void addMembers(Shape& record, const Layout& layout)
{
    for (const auto& part : layout.parts) {
        auto name = memberName(part.name);
        const auto facet = facetOf(layout, name);
        record.fields.push_back({std::move(name), shapeOf(*part.layout), facet});
    }
}

void addAlternatives(Shape& variant, const Layout& layout)
{
    for (const auto& part : layout.parts) {
        auto name = typeName(*part.layout->text);
        check(!variant.fieldIndex(name), "alternatives with names of their own");
        variant.fields.push_back({std::move(name), shapeOf(*part.layout), Facet::None});
    }
}

ShapePtr makeShape(const Layout& layout)
{
    if (layout.kind < ShapeKind::Enum) {
        return shapeOfKind(layout.kind);
    }
    auto shape = std::make_shared<Shape>();
    shape->kind = layout.kind;
    switch (layout.kind) {
    case ShapeKind::Enum:
        shape->name = typeName(*layout.text);
        for (const auto& row : layout.enumerators) {
            shape->enumerators.push_back({enumeratorName(row.name), toneOf(layout, row.name)});
        }
        break;
    case ShapeKind::Record:
        shape->name = layout.isPair ? "Pair" : typeName(*layout.text);
        shape->tone = layout.tone;
        addMembers(*shape, layout);
        break;
    case ShapeKind::Variant:
        addAlternatives(*shape, layout);
        break;
    case ShapeKind::Map:
        shape->key = shapeOf(*layout.parts[0].layout);
        shape->of = shapeOf(*layout.parts[1].layout);
        break;
    default:
        shape->of = shapeOf(*layout.parts[0].layout);
    }
    return shape;
}

} // namespace

const ShapePtr& shapeOf(const Layout& layout)
{
    if (const auto* known = layout.shape.load(std::memory_order_acquire)) {
        return *known;
    }
    // Two threads may both build the shape. The first result is kept until the program ends.
    auto made = std::make_unique<const ShapePtr>(makeShape(layout));
    const ShapePtr* before = nullptr;
    return layout.shape.compare_exchange_strong(before, made.get()) ? *made.release() : *before;
}

std::uint64_t indexOf(const Layout& layout, std::int64_t enumerator)
{
    const auto rows = layout.enumerators;
    const auto likely = static_cast<std::uint64_t>(enumerator);
    if (likely < rows.size() && rows[likely].value == enumerator) {
        return likely;
    }
    const auto row = std::ranges::find(rows, enumerator, &Layout::Enumerator::value);
    return row != rows.end() ? static_cast<std::uint64_t>(row - rows.begin()) : 0;
}

} // namespace lightcone::describe
