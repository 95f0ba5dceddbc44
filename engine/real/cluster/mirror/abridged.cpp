#include "engine/real/cluster/mirror/abridged.h"

#include "engine/describe/scalars.h"
#include "engine/describe/to_value.h"
#include "engine/real/cluster/state_size.h"

#include <algorithm>
#include <bit>
#include <vector>

namespace lightcone::real::cluster::mirror {

namespace {

using describe::Layout;
using describe::ShapeKind;
using describe::Value;

/// Collects abridged values of the parts whose index is in [first, end).
struct PartRange final : describe::PartReader
{
    std::size_t first = 0;
    std::size_t end = 0;
    std::size_t next = 0;
    Value::List values;

    void read(const Layout& layout, const void* part) override
    {
        if (next >= first && next < end) {
            values.push_back(abridged({&layout, part}));
        }
        ++next;
    }
};

Value elementsOf(const Layout& layout, const void* container, std::size_t first, std::size_t end)
{
    const bool hasPairs = layout.listRuns != nullptr && layout.kind == ShapeKind::Map;
    const auto parts = hasPairs ? 1 : layout.parts.size();
    PartRange range;
    range.first = first * parts;
    range.end = end * parts;
    std::vector<describe::SharedRun> runs;
    if (layout.listRuns == nullptr) {
        layout.readAll(container, range);
    } else {
        layout.listRuns(container, runs);
    }
    for (const auto& run : runs) {
        if (range.next + run.count * parts > range.first && range.next < range.end) {
            layout.readRun(run, range);
        } else {
            range.next += run.count * parts;
        }
    }
    for (const auto& pair : hasPairs ? std::exchange(range.values, {}) : Value::List()) {
        range.values.insert(range.values.end(), pair.children().begin(), pair.children().end());
    }
    return Value::list(describe::shapeOf(layout), std::move(range.values));
}

/// Returns how many of the container's elements to keep. The count is a power of two, so that
/// consecutive states of similar size keep the same elements.
std::size_t keptElements(const Layout& layout, const void* container)
{
    constexpr std::size_t maxBytes = std::size_t{256} << 10;
    const auto each = cluster::estimatedBytes({&layout, container}) / (layout.count(container) + 1);
    return std::bit_floor(std::clamp<std::size_t>(maxBytes / (each + 1), 16, 512));
}

Value abridgedRecord(const Layout& layout, const void* record)
{
    const auto& shape = describe::shapeOf(layout);
    const describe::detail::Places places(layout, record);
    const auto start = shape->fieldWith(describe::Facet::LogStart);
    const bool hasStart = start && layout.parts[*start].layout->kind == ShapeKind::UInt;
    Value::List values;
    std::size_t skipped = 0;
    for (std::size_t i = 0; i < layout.parts.size(); ++i) {
        const auto& part = *layout.parts[i].layout;
        if (hasStart && part.kind == ShapeKind::List
            && shape->fieldWith(describe::Facet::Log) == i) {
            const auto count = part.count(places[i]);
            const auto kept = keptElements(part, places[i]);
            skipped = (count - std::min(count, kept)) / kept * kept;
            values.push_back(elementsOf(part, places[i], skipped, count));
        } else {
            values.push_back(abridged({&part, places[i]}));
        }
    }
    if (start && skipped > 0) {
        values[*start] =
            Value::unsignedInteger(values[*start].shape(), values[*start].asUInt() + skipped);
    }
    return Value::list(shape, std::move(values));
}

} // namespace

Value abridged(describe::Object object)
{
    const auto& layout = *object.layout;
    if (layout.kind == ShapeKind::Record) {
        return abridgedRecord(layout, object.address);
    }
    if (layout.readAll == nullptr || layout.count(object.address) == 0) {
        return describe::toValue(layout, object.address);
    }
    return elementsOf(layout, object.address, 0,
                      layout.kind == ShapeKind::Map ? keptElements(layout, object.address)
                                                    : layout.count(object.address));
}

} // namespace lightcone::real::cluster::mirror
