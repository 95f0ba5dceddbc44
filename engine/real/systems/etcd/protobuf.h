#pragma once

#include "engine/core/bytes.h"

#include <cstdint>

namespace lightcone::real::systems::etcd {

/// One field of a Protocol Buffers message: a number or bytes.
struct ProtoField
{
    std::uint64_t tag = 0;
    bool hasBytes = false;
    std::uint64_t number = 0;
    BytesView bytes{};
};

/// Calls `see` for each field. Returns false if the bytes are not a valid message. Any input is
/// safe.
template <class See>
bool readProto(BytesView bytes, See see)
{
    ByteReader in(bytes);
    while (!in.atEnd()) {
        const auto key = in.varint();
        ProtoField field{.tag = key >> 3U};
        switch (key & 7U) {
        case 0:
            field.number = in.varint();
            break;
        case 1:
            field.number = in.fixed64();
            break;
        case 2:
            field.hasBytes = true;
            field.bytes = in.text();
            break;
        case 5:
            field.number = in.fixed32();
            break;
        default:
            return false;
        }
        if (!in.ok() || field.tag == 0) {
            return false;
        }
        see(field);
    }
    return true;
}

inline void writeProto(Bytes& out, std::uint64_t tag, std::uint64_t number)
{
    ByteWriter writer(out);
    writer.varint(tag << 3U);
    writer.varint(number);
}

inline void writeProto(Bytes& out, std::uint64_t tag, BytesView bytes)
{
    ByteWriter writer(out);
    writer.varint(tag << 3U | 2U);
    writer.text(bytes);
}

} // namespace lightcone::real::systems::etcd
