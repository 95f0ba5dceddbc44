#pragma once

#include "engine/describe/shape.h"
#include "engine/trace/formats/patch.h"

#include <optional>
#include <vector>

namespace lightcone::trace::formats {

/// Lets `decode` read from that byte on, and returns where it ended; nothing if it failed. Most
/// values are short, so it first gets only a few of the bytes.
template <class Decode>
std::optional<std::size_t> decodeFrom(const PatchedBytes& bytes, std::size_t from, Bytes& scratch,
                                      Decode decode)
{
    for (std::size_t maximum = 1024;; maximum *= 16) {
        const auto some = bytes.read(scratch, from, maximum);
        ByteReader reader(some);
        decode(reader);
        if (reader.ok()) {
            return from + some.size() - reader.left();
        }
        if (some.size() < maximum) {
            return std::nullopt;
        }
    }
}

/// Finds the ends of encoded values in bytes that patches change. It does not read the unchanged
/// elements of long containers again.
class ValueSkipper
{
public:
    /// Call this after each patch.
    void applyPatch(describe::Pieces);

    /// Nothing if no such value begins there.
    std::optional<std::size_t> endOf(const describe::Shape&, const PatchedBytes&, std::size_t from);

private:
    /// Whole elements of a container.
    struct ElementRange
    {
        std::size_t from = 0;
        std::size_t size = 0;
        std::uint64_t elements = 0;
        const describe::Shape* container = nullptr;
    };

    std::optional<std::size_t> endOfElements(const describe::Shape&, const PatchedBytes&,
                                             std::size_t from, std::uint64_t count);

    std::vector<ElementRange> m_spans; ///< by `from`
    Bytes m_scratch;
};

} // namespace lightcone::trace::formats
