#include "engine/real/cluster/state_size.h"

#include "engine/describe/scalars.h"

#include <algorithm>
#include <vector>

namespace lightcone::real::cluster {

namespace {

constexpr std::size_t sizeSamples = 32;

/// Sums the estimated sizes of the parts that it reads.
struct SizeSampler final : describe::PartReader
{
    /// Thrown to stop early, because Layout::readAll() has no other way to stop. Walking a million
    /// keys would take as long as a heartbeat interval.
    struct StopSampling
    {
    };

    SizeMeasure of = SizeMeasure::Encoding;
    std::size_t parts = 0;
    std::size_t bytes = 0;

    void read(const describe::Layout& layout, const void* part) override
    {
        bytes += estimatedBytes({&layout, part}, of);
        if (++parts == 4 * sizeSamples * sizeSamples) {
            throw StopSampling{};
        }
    }
};

std::size_t containerBytes(const describe::Layout& layout, const void* container, SizeMeasure of)
{
    const bool hasRuns = layout.listRuns != nullptr;
    if (hasRuns && of == SizeMeasure::Copy) {
        return 0;
    }
    SizeSampler sampler;
    sampler.of = of;
    try {
        std::vector<describe::SharedRun> runs;
        hasRuns ? layout.listRuns(container, runs) : layout.readAll(container, sampler);
        for (std::size_t i = 0; i < runs.size(); i += runs.size() / sizeSamples + 1) {
            layout.readRun(runs[i], sampler);
        }
    } catch (const SizeSampler::StopSampling&) {
        // The remaining elements are assumed to have the same average size.
    }
    // Allocating one node of a map takes about as long as copying this many bytes.
    constexpr std::size_t nodeOfMap = 200;
    const auto count = layout.count(container);
    // readAll() passes a map's key and value as two parts, but readRun() passes them as one pair.
    const auto parts = count * (hasRuns ? 1 : layout.parts.size());
    return 1 + sampler.bytes * parts / std::max<std::size_t>(sampler.parts, 1)
        + (of == SizeMeasure::Copy && layout.kind == describe::ShapeKind::Map ? count * nodeOfMap
                                                                              : 0);
}

} // namespace

std::size_t estimatedBytes(describe::Object object, SizeMeasure of)
{
    using describe::ShapeKind;
    const auto& layout = *object.layout;
    if (layout.kind == ShapeKind::Text) {
        // The cost of a copy is capped at 1 MiB. A longer text is a snapshot in transit, which is
        // soon freed.
        const auto size = describe::detail::as<std::string>(object.address).size();
        return 1 + (of == SizeMeasure::Copy ? std::min(size, std::size_t{1} << 20) : size);
    }
    if (layout.kind == ShapeKind::Variant) {
        return 1
            + estimatedBytes(
                   {layout.parts[layout.index(object.address)].layout, layout.held(object.address)},
                   of);
    }
    if (layout.kind == ShapeKind::Record) {
        const describe::detail::Places places(layout, object.address);
        std::size_t bytes = 0;
        for (std::size_t i = 0; i < layout.parts.size(); ++i) {
            bytes += estimatedBytes({layout.parts[i].layout, places[i]}, of);
        }
        return bytes;
    }
    return layout.readAll != nullptr ? containerBytes(layout, object.address, of) : 2;
}

} // namespace lightcone::real::cluster
