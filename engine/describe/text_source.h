#pragma once

#include "engine/core/error.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <istream>
#include <string>
#include <string_view>

namespace lightcone::describe {

/// Reads the text of a file block by block, as UTF-8. Removes a byte-order mark and converts
/// UTF-16. Compressed text and other encodings give an error that names the cause.
class TextSource
{
public:
    /// Fills the buffer and returns the number of bytes. Fewer than `size` means the end of input.
    using Bytes = std::function<std::size_t(char* buffer, std::size_t size)>;

    explicit TextSource(Bytes bytes);

    /// The stream, or text, must outlive the source.
    static TextSource of(std::istream&);
    static TextSource of(std::string_view);

    /// Appends the next block to `out`. Returns false at the end of the input.
    Result<bool> read(std::string& out);

    /// Returns the next block without consuming it.
    Result<std::string_view> peek();

    static constexpr std::size_t blockSize = std::size_t{256} << 10;

private:
    enum class Encoding : std::uint8_t { Unknown, Utf8, Utf16Little, Utf16Big };

    Result<void> recognise();
    Result<void> readBlock(std::string& out);
    void convert(std::string& out);
    void appendPoint(std::uint32_t unit, std::string& out);

    Bytes m_bytes;
    std::string m_block; ///< read, but not converted yet
    std::string m_peeked;
    Encoding m_encoding = Encoding::Unknown;
    std::uint32_t m_highSurrogate = 0; ///< the first half of an incomplete surrogate pair
    bool m_ended = false;
};

/// Appends a code point as UTF-8.
void appendUtf8(std::string& out, std::uint32_t point);

} // namespace lightcone::describe
