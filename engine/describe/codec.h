#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/core/hash.h"
#include "engine/describe/shape_of.h"

#include <cstdint>
#include <optional>
#include <utility>

namespace lightcone::describe {

void encode(const Layout&, const void* object, ByteWriter&);
void decode(const Layout&, void* object, ByteReader&);

template <class T>
void encode(const T& value, ByteWriter& writer)
{
    if constexpr (HasCompiledCodec<T>) {
        CompiledCodec<T>::encode(&value, writer);
    } else {
        encode(layoutOf<T>(), &value, writer);
    }
}

template <class T>
Bytes toBytes(const T& value)
{
    Bytes out;
    ByteWriter writer(out);
    encode(value, writer);
    return out;
}

/// Decodes what encode() wrote for the same type. Terminates on any input, and its memory use is
/// bounded by the input's size. Afterwards, reader.ok() is true if the input was valid.
template <class T>
T decode(ByteReader& reader)
{
    T out{};
    if constexpr (HasCompiledCodec<T>) {
        CompiledCodec<T>::decode(&out, reader);
    } else {
        decode(layoutOf<T>(), &out, reader);
    }
    return out;
}

/// Decodes a complete byte string into the object. Leftover bytes are an error.
std::optional<Error> decodeWhole(BytesView, const Layout&, void* object);

template <class T>
std::optional<Error> decodeWhole(BytesView bytes, T& object)
{
    return decodeWhole(bytes, layoutOf<T>(), &object);
}

/// Decodes a complete byte string; remaining bytes are an error.
template <class T>
Result<T> fromBytes(BytesView bytes)
{
    T out{};
    if (auto wrong = decodeWhole(bytes, out)) {
        return std::move(*wrong);
    }
    // Constructed in place, because a text would also convert to an Error.
    return Result<T>(boost::system::in_place_value, std::move(out));
}

/// Returns a hash of the object that is the same on every machine and build.
std::uint64_t hashOf(const Layout&, const void* object);

template <class T>
std::uint64_t hashOf(const T& value)
{
    return hashOf(layoutOf<T>(), &value);
}

/// Adds an object to a running hash, without encoding the object to bytes first.
void addToHash(const Layout&, const void* object, Hasher&);

} // namespace lightcone::describe
