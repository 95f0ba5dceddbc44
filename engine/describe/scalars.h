#pragma once

#include "engine/describe/shape_of.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <limits>

/// Loads and stores numbers whose width only the layout knows. The functions copy the bytes,
/// because a `long long` must not be read through a pointer to `long`.
namespace lightcone::describe::detail {

template <class T>
const T& as(const void* object)
{
    return *static_cast<const T*>(object);
}

template <class T>
T copied(const void* object)
{
    T value{};
    std::memcpy(&value, object, sizeof value);
    return value;
}

inline std::uint64_t loadUnsigned(const Layout& layout, const void* object)
{
    switch (layout.size) {
    case 1:
        return copied<std::uint8_t>(object);
    case 2:
        return copied<std::uint16_t>(object);
    case 4:
        return copied<std::uint32_t>(object);
    default:
        return copied<std::uint64_t>(object);
    }
}

inline std::int64_t loadSigned(const Layout& layout, const void* object)
{
    switch (layout.size) {
    case 1:
        return copied<std::int8_t>(object);
    case 2:
        return copied<std::int16_t>(object);
    case 4:
        return copied<std::int32_t>(object);
    default:
        return copied<std::int64_t>(object);
    }
}

inline double loadReal(const Layout& layout, const void* object)
{
    return layout.size == sizeof(float) ? copied<float>(object) : copied<double>(object);
}

/// Stores the lowest `layout.size` bytes of the number. Works for signed and unsigned types.
inline void store(const Layout& layout, std::uint64_t bits, void* object)
{
    const auto put = [object](auto value) { std::memcpy(object, &value, sizeof value); };
    switch (layout.size) {
    case 1:
        return put(static_cast<std::uint8_t>(bits));
    case 2:
        return put(static_cast<std::uint16_t>(bits));
    case 4:
        return put(static_cast<std::uint32_t>(bits));
    default:
        return put(bits);
    }
}

inline void storeReal(const Layout& layout, double value, void* object)
{
    if (layout.size == sizeof(float)) {
        const auto narrow = static_cast<float>(value);
        std::memcpy(object, &narrow, sizeof narrow);
    } else {
        std::memcpy(object, &value, sizeof value);
    }
}

inline std::uint64_t mostUnsigned(const Layout& layout)
{
    return std::numeric_limits<std::uint64_t>::max() >> (64 - 8 * layout.size);
}

inline std::int64_t mostSigned(const Layout& layout)
{
    return std::numeric_limits<std::int64_t>::max() >> (64 - 8 * layout.size);
}

/// Returns the index of the stored enumerator in its enum's described list.
inline std::uint64_t loadIndex(const Layout& layout, const void* object)
{
    return indexOf(layout,
                   layout.isSigned ? loadSigned(layout, object)
                                   : static_cast<std::int64_t>(loadUnsigned(layout, object)));
}

/// The addresses of a record's members, or of both parts of a pair.
class Places
{
public:
    Places(const Layout& layout, const void* record)
        : m_record(static_cast<const std::byte*>(record))
    {
        layout.places(record, m_places.data());
    }

    const void* operator[](std::size_t part) const { return m_places[part]; }

    /// Returns the writable address of the given member in `record`.
    void* in(void* record, std::size_t part) const
    {
        return static_cast<std::byte*>(record)
            + (static_cast<const std::byte*>(m_places[part]) - m_record);
    }

private:
    const std::byte* m_record;
    std::array<const void*, Layout::mostMembers> m_places; // one slot is set for each member
};

} // namespace lightcone::describe::detail
