#include "engine/real/systems/etcd/gateway.h"

#include "engine/describe/utf8.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <charconv>

namespace lightcone::real::systems::etcd {
namespace {

constexpr std::string_view base64Digits =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

} // namespace

boost::json::value parseJsonOrNull(std::string_view text)
{
    boost::system::error_code error;
    auto value = boost::json::parse(text, error);
    return error ? boost::json::value() : value;
}

const boost::json::value& jsonAt(const boost::json::value& value, std::string_view name)
{
    static const boost::json::value nothing;
    const auto* found = value.is_object() ? value.get_object().if_contains(name) : nullptr;
    return found != nullptr ? *found : nothing;
}

const boost::json::array& jsonList(const boost::json::value& value)
{
    static const boost::json::array nothing;
    return value.is_array() ? value.get_array() : nothing;
}

std::string_view jsonString(const boost::json::value& value)
{
    return value.is_string() ? std::string_view(value.get_string()) : std::string_view();
}

std::uint64_t jsonNumber(const boost::json::value& value)
{
    if (value.is_int64()) {
        return static_cast<std::uint64_t>(std::max<std::int64_t>(value.get_int64(), 0));
    }
    const auto text = jsonString(value);
    std::uint64_t number = value.is_uint64() ? value.get_uint64() : 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

bool jsonFlag(const boost::json::value& value)
{
    return value.is_bool() && value.get_bool();
}

std::string gatewayErrorText(unsigned status, std::string_view body)
{
    constexpr std::size_t longest = 200;
    const auto json = parseJsonOrNull(body);
    auto words = json.is_object() ? jsonString(jsonAt(json, "message")) : body;
    words = words.empty() ? jsonString(jsonAt(json, "error")) : words;
    auto line = describe::asUtf8(describe::utf8Prefix(words.substr(0, words.find('\n')), longest));
    std::erase_if(line, [](unsigned char c) { return c < ' ' || c == 0x7F; });
    return line.empty() ? "HTTP status " + std::to_string(status) : line;
}

std::string toBase64(BytesView bytes)
{
    std::string text;
    for (std::size_t at = 0; at < bytes.size(); at += 3) {
        const auto group = bytes.substr(at, 3);
        std::uint32_t bits = 0;
        for (std::size_t i = 0; i < 3; ++i) {
            bits = bits << 8U | (i < group.size() ? static_cast<unsigned char>(group[i]) : 0U);
        }
        for (std::size_t i = 0; i < 4; ++i) {
            text += i <= group.size() ? base64Digits[bits >> (18 - 6 * i) & 63U] : '=';
        }
    }
    return text;
}

std::optional<Bytes> fromBase64(std::string_view text)
{
    Bytes bytes;
    std::size_t bits = 0;
    unsigned count = 0;
    for (const char c : text.substr(0, text.find('='))) {
        const auto digit = base64Digits.find(c);
        if (digit == std::string_view::npos) {
            return std::nullopt;
        }
        bits = (bits << 6U | digit) & 0xFFFFU;
        count += 6;
        if (count >= 8) {
            count -= 8;
            bytes.push_back(static_cast<char>(bits >> count));
        }
    }
    return bytes;
}

} // namespace lightcone::real::systems::etcd
