#include "engine/describe/text_source.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

namespace lightcone::describe {

namespace {

constexpr std::uint32_t replacement = 0xFFFD;

/// The magic bytes of another file type, and advice for the user.
struct ForeignFileType
{
    std::string_view beginning;
    std::string_view advice;
};

constexpr std::array foreigners{
    ForeignFileType{"\x1F\x8B", "this file is compressed with gzip: decompress it first (gunzip)"},
    ForeignFileType{"\x28\xB5\x2F\xFD",
                    "this file is compressed with zstd: decompress it first (unzstd)"},
    ForeignFileType{"\xFD"
                    "7zXZ",
                    "this file is compressed with xz: decompress it first (unxz)"},
    ForeignFileType{"BZh", "this file is compressed with bzip2: decompress it first (bunzip2)"},
    ForeignFileType{"PK\x03\x04", "this is a zip archive: extract it first"},
    ForeignFileType{"JEPSEN", "this is Jepsen's binary test file: use the history.edn next to it"},
    ForeignFileType{std::string_view("\xFF\xFE\0\0", 4), "this file is UTF-32: save it as UTF-8"},
    ForeignFileType{std::string_view("\0\0\xFE\xFF", 4), "this file is UTF-32: save it as UTF-8"},
    ForeignFileType{std::string_view("\0\0\0\0", 4),
                    "this is not a text file: it begins with zero bytes"},
};

} // namespace

void appendUtf8(std::string& out, std::uint32_t point)
{
    const auto tail = [&](unsigned shift) {
        out += static_cast<char>(0x80U | ((point >> shift) & 0x3FU));
    };
    if (point < 0x80U) {
        out += static_cast<char>(point);
    } else if (point < 0x800U) {
        out += static_cast<char>(0xC0U | (point >> 6U));
        tail(0);
    } else if (point < 0x10000U) {
        out += static_cast<char>(0xE0U | (point >> 12U));
        tail(6);
        tail(0);
    } else {
        out += static_cast<char>(0xF0U | (point >> 18U));
        tail(12);
        tail(6);
        tail(0);
    }
}

TextSource::TextSource(Bytes bytes)
    : m_bytes(std::move(bytes))
{
}

TextSource TextSource::of(std::istream& in)
{
    return TextSource([&in](char* buffer, std::size_t size) {
        in.read(buffer, static_cast<std::streamsize>(size));
        return static_cast<std::size_t>(in.gcount());
    });
}

TextSource TextSource::of(std::string_view text)
{
    return TextSource([text](char* buffer, std::size_t size) mutable {
        const auto taken = text.copy(buffer, size);
        text.remove_prefix(taken);
        return taken;
    });
}

Result<void> TextSource::recognise()
{
    for (const auto& foreign : foreigners) {
        if (m_block.starts_with(foreign.beginning)) {
            return fail(std::string(foreign.advice), 1, 1);
        }
    }
    // Detect the encoding. Without a byte-order mark, a zero byte indicates UTF-16: UTF-8 text has
    // no zero bytes, and the first character of every history is ASCII, which has a zero byte in
    // UTF-16.
    const bool pair = m_block.size() >= 2;
    std::size_t mark = 0;
    if (m_block.starts_with("\xEF\xBB\xBF")) {
        m_encoding = Encoding::Utf8;
        mark = 3;
    } else if (m_block.starts_with("\xFF\xFE")) {
        m_encoding = Encoding::Utf16Little;
        mark = 2;
    } else if (m_block.starts_with("\xFE\xFF")) {
        m_encoding = Encoding::Utf16Big;
        mark = 2;
    } else if (pair && m_block[0] != '\0' && m_block[1] == '\0') {
        m_encoding = Encoding::Utf16Little;
    } else if (pair && m_block[0] == '\0' && m_block[1] != '\0') {
        m_encoding = Encoding::Utf16Big;
    } else {
        m_encoding = Encoding::Utf8;
    }
    m_block.erase(0, mark);
    return {};
}

/// Appends a UTF-16 code unit to `out` as UTF-8. An unpaired surrogate becomes U+FFFD.
void TextSource::appendPoint(std::uint32_t unit, std::string& out)
{
    const bool high = unit >= 0xD800U && unit < 0xDC00U;
    const bool low = unit >= 0xDC00U && unit < 0xE000U;
    const auto before = std::exchange(m_highSurrogate, high ? unit : 0);
    if (before != 0 && low) {
        appendUtf8(out, 0x10000U + ((before - 0xD800U) << 10U) + (unit - 0xDC00U));
        return;
    }
    if (before != 0) {
        appendUtf8(out, replacement);
    }
    if (!high) {
        appendUtf8(out, low ? replacement : unit);
    }
}

void TextSource::convert(std::string& out)
{
    if (m_encoding == Encoding::Utf8) {
        out += m_block;
        m_block.clear();
        return;
    }
    const std::size_t big = m_encoding == Encoding::Utf16Big ? 0 : 1;
    std::size_t at = 0;
    for (; at + 1 < m_block.size(); at += 2) {
        const auto upper = static_cast<unsigned char>(m_block[at + big]);
        const auto lower = static_cast<unsigned char>(m_block[at + 1 - big]);
        appendPoint(static_cast<std::uint32_t>(upper) << 8U | lower, out);
    }
    m_block.erase(0, at);
    if (m_ended && (m_highSurrogate != 0 || !m_block.empty())) {
        appendUtf8(out, replacement);
        m_highSurrogate = 0;
        m_block.clear();
    }
}

Result<void> TextSource::readBlock(std::string& out)
{
    const auto before = out.size();
    while (!m_ended && out.size() == before) {
        const auto kept = m_block.size();
        m_block.resize(kept + blockSize);
        const auto taken = m_bytes(m_block.data() + kept, blockSize);
        m_block.resize(kept + taken);
        m_ended = taken < blockSize;
        if (m_encoding == Encoding::Unknown) {
            if (const auto known = recognise(); !known) {
                return known.error();
            }
        }
        convert(out);
    }
    return {};
}

Result<std::string_view> TextSource::peek()
{
    if (m_peeked.empty()) {
        if (const auto read = readBlock(m_peeked); !read) {
            return read.error();
        }
    }
    return std::string_view(m_peeked);
}

Result<bool> TextSource::read(std::string& out)
{
    if (!m_peeked.empty()) {
        out += std::exchange(m_peeked, {});
        return true;
    }
    const auto before = out.size();
    if (const auto read = readBlock(out); !read) {
        return read.error();
    }
    return out.size() > before;
}

} // namespace lightcone::describe
