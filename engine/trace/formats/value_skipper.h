#pragma once

#include "engine/describe/shape.h"
#include "engine/trace/formats/patch.h"

#include <optional>
#include <vector>

namespace lightcone::trace::formats {

/// Calls `decode` with a reader that starts at byte `from`. Returns the position at which decoding
/// ended, or nullopt if it failed. Most values are short, so `decode` first gets a small window,
/// and is retried with larger windows.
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

/// Finds the ends of encoded values in a PatchedBytes buffer, without rereading the unchanged
/// elements of long containers.
class ValueSkipper
{
public:
    /// Call this after each patch.
    void applyPatch(describe::Pieces);

    /// Returns the end of the value that begins at `from`, or nullopt if no value of that shape
    /// begins there.
    std::optional<std::size_t> endOf(const describe::Shape&, const PatchedBytes&, std::size_t from);

private:
    /// A byte range that holds only whole elements of a container.
    struct ElementRange
    {
        std::size_t from = 0;
        std::size_t size = 0;
        std::uint64_t elements = 0;
        const describe::Shape* container = nullptr;
    };

    std::optional<std::size_t> endOfElements(const describe::Shape&, const PatchedBytes&,
                                             std::size_t from, std::uint64_t count);

    std::vector<ElementRange> m_spans; ///< sorted by `from`
    Bytes m_scratch;
};

} // namespace lightcone::trace::formats
