#pragma once

#include "engine/core/bytes.h"
#include "engine/describe/shape.h"
#include "engine/node/payload.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <memory>
#include <utility>
#include <vector>

namespace lightcone::trace {

/// Storage for long runs, in unnamed memory-mapped files. Readers access the data like ordinary
/// memory, without a lock; the operating system writes pages out and loads them on access. One
/// thread allocates; any thread reads. The arena lives as long as any object in it.
class MappedArena : public std::enable_shared_from_this<MappedArena>
{
public:
    /// segmentBytes: the allocation unit. The newest two segments stay in memory.
    static std::shared_ptr<MappedArena> open(std::filesystem::path folder = defaultFolder(),
                                             std::size_t segmentBytes = std::size_t{16} << 20);

    /// Returns TMPDIR, or the system's folder for large temporary files.
    static std::filesystem::path defaultFolder();

    MappedArena(const MappedArena&) = delete;
    MappedArena& operator=(const MappedArena&) = delete;
    ~MappedArena();

    /// Allocates memory, aligned for any type.
    [[nodiscard]] std::byte* allocate(std::size_t bytes);

    /// Stores a payload as bytes, which are decoded on every access. Storing the same payload again
    /// soon reuses the first copy.
    [[nodiscard]] node::PayloadPtr storePayload(const node::PayloadPtr&);

    /// Releases the memory of all but the newest segments.
    void releaseOldSegments();

    /// Drops the caches. Call this when nothing more will be stored.
    void close();

    /// Returns how many bytes were allocated on the heap because the folder was full.
    [[nodiscard]] std::size_t heapBytes() const { return m_heapBytes; }
    [[nodiscard]] const std::filesystem::path& folder() const { return m_folder; }

private:
    class StoredPayload;
    struct Slot;
    struct Segment
    {
        std::byte* begin = nullptr;
        std::size_t size = 0;
        bool mapped = false;
    };

    MappedArena(std::filesystem::path folder, std::size_t segmentBytes);
    void addSegment(std::size_t minimum);
    [[nodiscard]] std::byte* map(std::size_t bytes) const;
    const describe::ShapePtr& internShape(const describe::ShapePtr&);

    std::filesystem::path m_folder;
    std::size_t m_segmentBytes;
    std::vector<Segment> m_segments;
    std::size_t m_used = 0; ///< the bytes used in the newest segment
    std::size_t m_released = 0; ///< the number of released segments
    std::size_t m_heapBytes = 0;
    std::deque<describe::ShapePtr> m_shapes;
    Bytes m_buffer;
    std::array<std::pair<node::PayloadPtr, node::PayloadPtr>, 1024>
        m_recent{}; ///< original and stored payload
};

} // namespace lightcone::trace
