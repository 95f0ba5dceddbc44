#include "engine/real/systems/redis/resp.h"

#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems::redis {

namespace {

constexpr std::size_t longestRespLine = std::size_t{64} << 10; // as in Redis
constexpr std::int64_t largestRespSize = std::int64_t{1} << 40;
constexpr std::size_t deepestRespList = 16;

std::string_view namedPiece(std::string_view text, char separator, std::string_view name, char sign)
{
    while (!text.empty()) {
        auto piece = takeUntil(text, separator);
        if (takeUntil(piece, sign) == name) {
            return takeUntil(piece, '\r');
        }
    }
    return {};
}

} // namespace

const RespValue& RespValue::operator[](std::size_t index) const
{
    static const RespValue none;
    return index < elements.size() ? elements[index] : none;
}

bool RespValue::is(std::string_view word) const
{
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : +c; };
    return std::ranges::equal(text, word, {}, lower, lower);
}

std::string_view RespValue::valueOf(std::string_view name) const
{
    for (std::size_t i = 0; i + 1 < elements.size(); i += 2) {
        if (elements[i].text == name) {
            return elements[i + 1].text;
        }
    }
    return {};
}

std::optional<RespValue> RespReader::read(BytesView& bytes)
{
    while (!bytes.empty() && !m_failed) {
        if (auto part = m_text ? readText(bytes) : readLine(bytes)) {
            if (auto whole = addToOpenList(std::move(*part))) {
                m_keptBytes = 0;
                m_keptElements = 0;
                return whole;
            }
        }
    }
    return std::nullopt;
}

std::optional<RespValue> RespReader::readLine(BytesView& bytes)
{
    const auto end = bytes.find('\n');
    const auto size = end == BytesView::npos ? bytes.size() : end + 1;
    const char type = m_line.empty() ? bytes.front() : m_line.front();
    if (std::string_view("+-:$*").find(type) == std::string_view::npos
        || m_line.size() + size > longestRespLine) {
        m_failed = true;
        return std::nullopt;
    }
    m_line += bytes.substr(0, size);
    bytes.remove_prefix(size);
    if (end == BytesView::npos) {
        return std::nullopt;
    }
    const auto line = std::exchange(m_line, {});
    if (!line.ends_with("\r\n")) {
        m_failed = true;
        return std::nullopt;
    }
    return begin(type, std::string_view(line).substr(1, line.size() - 3));
}

std::optional<RespValue> RespReader::begin(char type, std::string_view rest)
{
    if (type == '+' || type == '-') {
        rest = rest.substr(0, std::min(m_limits.text, m_limits.texts - m_keptBytes));
        m_keptBytes += rest.size();
        return RespValue{type == '+' ? RespValue::Kind::Status : RespValue::Kind::Error,
                         std::string(rest)};
    }
    const auto number = trace::parsedNumber<std::int64_t>(rest);
    if (number && type == ':') {
        return RespValue{RespValue::Kind::Integer, {}, *number};
    }
    if (!number || *number < -1 || *number > largestRespSize
        || (type == '*' && m_lists.size() == deepestRespList)) {
        m_failed = true;
    } else if (*number == -1) {
        return RespValue{};
    } else if (type == '$') {
        m_text = OpenValue{{RespValue::Kind::Text, {}, *number}, *number + 2};
    } else if (*number == 0) {
        return RespValue{RespValue::Kind::List};
    } else {
        m_lists.push_back({{RespValue::Kind::List, {}, *number}, *number});
    }
    return std::nullopt;
}

std::optional<RespValue> RespReader::readText(BytesView& bytes)
{
    auto& left = m_text->left;
    if (left > 2) {
        auto& text = m_text->value.text;
        const auto size = std::min(bytes.size(), static_cast<std::size_t>(left - 2));
        const auto kept =
            std::min({size, m_limits.text - text.size(), m_limits.texts - m_keptBytes});
        text += bytes.substr(0, kept);
        m_keptBytes += kept;
        left -= static_cast<std::int64_t>(size);
        bytes.remove_prefix(size);
        return std::nullopt;
    }
    if (bytes.front() != (left == 2 ? '\r' : '\n')) {
        m_failed = true;
        return std::nullopt;
    }
    bytes.remove_prefix(1);
    if (--left > 0) {
        return std::nullopt;
    }
    auto text = std::move(m_text->value);
    m_text.reset();
    return text;
}

std::optional<RespValue> RespReader::addToOpenList(RespValue value)
{
    while (!m_lists.empty()) {
        auto& list = m_lists.back();
        if (m_keptElements < m_limits.elements) {
            ++m_keptElements;
            list.value.elements.push_back(std::move(value));
        }
        if (--list.left > 0) {
            return std::nullopt;
        }
        value = std::move(list.value);
        m_lists.pop_back();
    }
    return value;
}

Bytes commandOf(const std::vector<std::string_view>& words)
{
    auto bytes = fmt::format("*{}\r\n", words.size());
    for (const auto word : words) {
        bytes += fmt::format("${}\r\n", word.size());
        bytes += word;
        bytes += "\r\n";
    }
    return bytes;
}

std::string errorCodeOf(std::string_view error)
{
    const auto code = takeUntil(error, ' ');
    const bool isCode = !code.empty() && code.size() <= 16
        && code.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") == std::string_view::npos;
    return std::string(isCode ? code : "ERR");
}

std::uint64_t countIn(std::string_view text)
{
    return static_cast<std::uint64_t>(
        std::max<std::int64_t>(0, trace::parsedNumber<std::int64_t>(text).value_or(0)));
}

std::string_view takeUntil(std::string_view& text, char separator)
{
    const auto front = text.substr(0, text.find(separator));
    text.remove_prefix(std::min(text.size(), front.size() + 1));
    return front;
}

std::string_view infoValue(std::string_view info, std::string_view name)
{
    return namedPiece(info, '\n', name, ':');
}

std::string_view infoPart(std::string_view value, std::string_view name)
{
    return namedPiece(value, ',', name, '=');
}

} // namespace lightcone::real::systems::redis
