#pragma once

#include "engine/core/bytes.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>

namespace lightcone::describe {

/// Buffers small writes to a ByteWriter, because appending each byte to a string is slow.
class BufferedWriter
{
public:
    explicit BufferedWriter(ByteWriter& writer)
        : m_writer(writer)
    {
    }

    void varint(std::uint64_t value)
    {
        if (value < 0x80 && m_size < m_buffer.size()) {
            m_buffer[m_size++] = static_cast<char>(value);
        } else {
            longVarint(value);
        }
    }
    void zigzag(std::int64_t value) { varint(ByteWriter::folded(value)); }
    void fixed64(std::uint64_t value) { flushed().fixed64(value); }
    void text(BytesView bytes)
    {
        varint(bytes.size());
        if (bytes.size() > m_buffer.size() - m_size) {
            flushed().raw(bytes);
        } else {
            m_size += bytes.copy(m_buffer.data() + m_size, bytes.size());
        }
    }
    /// Flushes the buffer and returns the underlying writer, so that other code can append to it.
    ByteWriter& flushed()
    {
        flush();
        return m_writer;
    }
    void flush() { m_writer.raw({m_buffer.data(), std::exchange(m_size, 0)}); }

private:
    /// A separate function, so that the one-byte case of varint() is inlined.
    [[gnu::noinline]] void longVarint(std::uint64_t value)
    {
        constexpr std::size_t longest = 10;
        if (m_size + longest > m_buffer.size()) {
            flush();
        }
        auto size = m_size;
        for (; value >= 0x80; value >>= 7) {
            m_buffer[size++] = static_cast<char>(value | 0x80);
        }
        m_buffer[size] = static_cast<char>(value);
        m_size = size + 1;
    }

    ByteWriter& m_writer;
    std::size_t m_size = 0;
    std::array<char, 1024> m_buffer; // filled up to m_size
};

} // namespace lightcone::describe
