#include "engine/trace/mapped_arena.h"

#include "engine/core/check.h"

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <limits>
#include <new>

#if defined(__unix__) || defined(__APPLE__)
#define LIGHTCONE_HAS_MAPPED_FILES 1
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>
#endif

namespace lightcone::trace {

namespace {

constexpr std::size_t alignment = alignof(std::max_align_t);

std::size_t aligned(std::size_t bytes)
{
    return (bytes + alignment - 1) / alignment * alignment;
}

} // namespace

/// A payload whose bytes are stored right behind it.
class MappedArena::StoredPayload final : public node::Payload
{
public:
    StoredPayload(const describe::ShapePtr* shape, std::uint16_t tag, std::uint32_t size)
        : m_size(size)
        , m_tag(tag)
        , m_shape(shape)
    {
    }

    [[nodiscard]] const describe::ShapePtr& shape() const override { return *m_shape; }
    [[nodiscard]] std::uint16_t tag() const override { return m_tag; }
    [[nodiscard]] std::string_view name() const override
    {
        const auto& described = **m_shape;
        return described.kind == describe::ShapeKind::Variant ? described.fields[m_tag].name
                                                              : described.name;
    }
    [[nodiscard]] describe::Value describe() const override
    {
        auto value = describe::decodeValue(*m_shape, bytes());
        lightcone::check(value.has_value(), "what was encoded here can be decoded here");
        return std::move(*value);
    }
    void encode(Bytes& out) const override { out += bytes(); }

    /// The arena owns the memory, so this only releases a reference to the arena.
    static void operator delete(void*);

private:
    [[nodiscard]] BytesView bytes() const;

    std::uint32_t m_size;
    std::uint16_t m_tag;
    const describe::ShapePtr* m_shape;
};

/// The arena's pointer is stored beside the payload, because it is needed after the payload's
/// destruction.
struct MappedArena::Slot
{
    alignas(StoredPayload) std::byte storage[sizeof(StoredPayload)];
    std::shared_ptr<const MappedArena> arena;
};

void MappedArena::StoredPayload::operator delete(void* place)
{
    // Releasing this reference may destroy the arena, including the memory of this slot.
    const auto arena = std::move(std::launder(reinterpret_cast<Slot*>(place))->arena);
}

BytesView MappedArena::StoredPayload::bytes() const
{
    return {reinterpret_cast<const char*>(this) + aligned(sizeof(Slot)), m_size};
}

std::shared_ptr<MappedArena> MappedArena::open(std::filesystem::path folder,
                                               std::size_t segmentBytes)
{
    return std::shared_ptr<MappedArena>(new MappedArena(std::move(folder), segmentBytes));
}

std::filesystem::path MappedArena::defaultFolder()
{
    // Prefer /var/tmp. The default temporary folder is often in RAM, so a file there would save no
    // memory.
    std::error_code none;
    const std::filesystem::path large = "/var/tmp";
    if (std::getenv("TMPDIR") == nullptr && std::filesystem::is_directory(large, none)) {
        return large;
    }
    return std::filesystem::temp_directory_path(none);
}

MappedArena::MappedArena(std::filesystem::path folder, std::size_t segmentBytes)
    : m_folder(std::move(folder))
    , m_segmentBytes(segmentBytes)
{
}

MappedArena::~MappedArena()
{
    for (const auto& segment : m_segments) {
#ifdef LIGHTCONE_HAS_MAPPED_FILES
        if (segment.mapped) {
            ::munmap(segment.begin, segment.size);
            continue;
        }
#endif
        ::operator delete(segment.begin, std::align_val_t{alignment});
    }
}

std::byte* MappedArena::allocate(std::size_t bytes)
{
    bytes = aligned(bytes);
    if (m_segments.empty() || m_segments.back().size - m_used < bytes) {
        addSegment(bytes);
    }
    auto* place = m_segments.back().begin + m_used;
    m_used += bytes;
    return place;
}

void MappedArena::addSegment(std::size_t minimum)
{
    Segment segment;
    segment.size = std::max(m_segmentBytes, minimum);
    segment.begin = m_heapBytes == 0 ? map(segment.size) : nullptr;
    segment.mapped = segment.begin != nullptr;
    if (!segment.mapped) {
        m_heapBytes += segment.size;
        segment.begin =
            static_cast<std::byte*>(::operator new(segment.size, std::align_val_t{alignment}));
    }
    m_segments.push_back(segment);
    m_used = 0;
}

/// Maps a new temporary file, or returns nullptr if the folder has no space. Allocates the disk
/// space immediately, because a page that the disk cannot store would later raise a signal.
std::byte* MappedArena::map([[maybe_unused]] std::size_t bytes) const
{
#ifdef LIGHTCONE_HAS_MAPPED_FILES
    auto name = (m_folder / "lightcone-XXXXXX").string();
    const int file = ::mkstemp(name.data());
    if (file < 0) {
        return nullptr;
    }
    ::unlink(name.c_str());
    void* place = MAP_FAILED;
    if (::posix_fallocate(file, 0, static_cast<off_t>(bytes)) == 0) {
        place = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    }
    ::close(file);
    return place == MAP_FAILED ? nullptr : static_cast<std::byte*>(place);
#else
    return nullptr;
#endif
}

node::PayloadPtr MappedArena::storePayload(const node::PayloadPtr& payload)
{
    if (!payload) {
        return payload;
    }
    const auto address = reinterpret_cast<std::uintptr_t>(payload.get()) / alignment;
    auto& recent = m_recent[address % m_recent.size()];
    if (recent.first == payload) {
        return recent.second;
    }
    m_buffer.clear();
    payload->encode(m_buffer);
    const auto& shape = internShape(payload->shape());
    lightcone::check(m_buffer.size() <= std::numeric_limits<std::uint32_t>::max(),
                     "a payload of at most 4 GiB");
    auto* place = allocate(aligned(sizeof(Slot)) + m_buffer.size());
    auto* slot = new (place) Slot;
    slot->arena = shared_from_this();
    std::memcpy(place + aligned(sizeof(Slot)), m_buffer.data(), m_buffer.size());
    const node::PayloadPtr kept(new (slot->storage) StoredPayload(
        &shape, payload->tag(), static_cast<std::uint32_t>(m_buffer.size())));
    recent = {payload, kept};
    return kept;
}

/// Returns the arena's own pointer to the shape. A linear search suffices, because there are few
/// shapes.
const describe::ShapePtr& MappedArena::internShape(const describe::ShapePtr& shape)
{
    const auto known = std::find(m_shapes.begin(), m_shapes.end(), shape);
    return known != m_shapes.end() ? *known : m_shapes.emplace_back(shape);
}

void MappedArena::close()
{
    m_recent = {};
}

void MappedArena::releaseOldSegments()
{
    constexpr std::size_t awake = 2;
    if (m_segments.size() < m_released + awake + 1) {
        return;
    }
    // Release the older segments again too, because reads may have brought them back into memory.
    m_released = m_segments.size() - awake;
#ifdef LIGHTCONE_HAS_MAPPED_FILES
    for (std::size_t i = 0; i < m_released; ++i) {
        if (m_segments[i].mapped) {
            // The mapping is shared, so the pages stay in the file.
            ::madvise(m_segments[i].begin, m_segments[i].size, MADV_DONTNEED);
        }
    }
#endif
}

} // namespace lightcone::trace
