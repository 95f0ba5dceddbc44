#include "engine/real/systems/http/http_framer.h"

#include "engine/core/ascii.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <optional>

namespace lightcone::real::systems {
namespace {

constexpr std::string_view httpLineEnd = "\r\n";

std::optional<std::uint64_t> httpNumber(std::string_view text, int base)
{
    std::uint64_t number = 0;
    const auto* end = text.data() + text.size();
    const auto read = std::from_chars(text.data(), end, number, base);
    return read.ec == std::errc{} && read.ptr == end ? std::optional(number) : std::nullopt;
}

bool equalsLowerCase(std::string_view text, std::string_view lower)
{
    return std::ranges::equal(text, lower, [](unsigned char one, unsigned char other) {
        return ascii::toLower(one) == other;
    });
}

/// Returns true if the bytes can be the start of an HTTP head. This detects other protocols early,
/// so that their bytes are not buffered while waiting for the end of a head.
bool beginsLikeHttp(std::string_view bytes)
{
    const auto line = bytes.substr(0, bytes.find('\n'));
    const bool isWhole = line.size() < bytes.size();
    return ascii::isUpper(line.empty() ? 0 : line.front())
        && (!isWhole || line.contains("HTTP/1."));
}

} // namespace

std::string_view headerIn(std::string_view head, std::string_view name)
{
    for (auto at = head.find(httpLineEnd); at != std::string_view::npos;
         at = head.find(httpLineEnd)) {
        head.remove_prefix(at + httpLineEnd.size());
        auto line = head.substr(0, head.find(httpLineEnd));
        if (line.size() > name.size() && line[name.size()] == ':'
            && equalsLowerCase(line.substr(0, name.size()), name)) {
            line.remove_prefix(std::min(line.find_first_not_of(' ', name.size() + 1), line.size()));
            return line.substr(0, line.find_last_not_of(' ') + 1);
        }
    }
    return {};
}

Bytes chunkOf(BytesView bytes)
{
    return bytes.empty() ? Bytes() : fmt::format("{:x}\r\n{}\r\n", bytes.size(), bytes);
}

void HttpFramer::read(BytesView bytes, const PartHandler& see)
{
    while (!bytes.empty()) {
        if (m_at == ParseState::Lost) {
            see(Part::Unknown, bytes);
            return;
        }
        if (m_at == ParseState::Body || m_at == ParseState::ChunkData) {
            const auto data = bytes.substr(0, std::min<std::uint64_t>(m_left, bytes.size()));
            bytes.remove_prefix(data.size());
            m_left -= data.size();
            see(Part::Data, data);
            if (m_left == 0 && m_at == ParseState::Body) {
                see(Part::End, {});
            }
            m_at = m_left > 0              ? m_at
                : m_at == ParseState::Body ? ParseState::Head
                                           : ParseState::ChunkEnd;
            continue;
        }
        const auto size = std::min(bytes.find('\n'), bytes.size() - 1) + 1;
        const bool begins =
            m_at == ParseState::Head && (m_lines.empty() || bytes[size - 1] == '\n');
        m_lines += bytes.substr(0, size);
        bytes.remove_prefix(size);
        if (m_lines.size() > longestHead || (begins && !beginsLikeHttp(m_lines))) {
            stopParsing(see);
        } else if (m_lines.back() == '\n') {
            takeLine(see);
        }
    }
}

void HttpFramer::takeLine(const PartHandler& see)
{
    if (!m_lines.ends_with(httpLineEnd)) {
        stopParsing(see);
        return;
    }
    if (m_at == ParseState::Head || m_at == ParseState::Trailers) {
        if (!m_lines.ends_with("\r\n\r\n")) {
            return;
        }
        if (m_at == ParseState::Head) {
            takeHead(see);
            return;
        }
        see(Part::End, m_lines);
        m_at = ParseState::Head;
    } else if (m_at == ParseState::ChunkEnd && m_lines == httpLineEnd) {
        see(Part::Framing, m_lines);
        m_at = ParseState::ChunkSize;
    } else {
        const auto size =
            httpNumber(BytesView(m_lines).substr(0, m_lines.find_first_of(";\r")), 16);
        if (m_at == ParseState::ChunkEnd || !size) {
            stopParsing(see);
            return;
        }
        m_left = *size;
        m_at = m_left == 0 ? ParseState::Trailers : ParseState::ChunkData;
        if (m_left == 0) {
            return;
        }
        see(Part::Framing, m_lines);
    }
    m_lines.clear();
}

void HttpFramer::takeHead(const PartHandler& see)
{
    const auto length = headerIn(m_lines, "content-length");
    const auto size = length.empty() ? std::optional<std::uint64_t>(0) : httpNumber(length, 10);
    const auto status = m_lines.starts_with("HTTP/") ? BytesView(m_lines).substr(9, 3) : "";
    const bool hasNoBody = status == "204" || status == "304" || status.starts_with('1');
    m_chunked = !hasNoBody && equalsLowerCase(headerIn(m_lines, "transfer-encoding"), "chunked");
    if (!size || (!status.empty() && !hasNoBody && !m_chunked && length.empty())) {
        stopParsing(see);
        return;
    }
    see(Part::Head, m_lines);
    m_left = hasNoBody ? 0 : *size;
    m_at = m_chunked ? ParseState::ChunkSize : m_left > 0 ? ParseState::Body : ParseState::Head;
    m_lines.clear();
    if (m_at == ParseState::Head) {
        see(Part::End, {});
    }
}

void HttpFramer::stopParsing(const PartHandler& see)
{
    m_at = ParseState::Lost;
    see(Part::Unknown, m_lines);
    m_lines = {};
}

} // namespace lightcone::real::systems
