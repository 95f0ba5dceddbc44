#include "engine/real/systems/haproxy/wire.h"

#include "engine/real/systems/http/http_framer.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace lightcone::real::systems::haproxy {

namespace {

/// Removes the first word and the blank after it.
std::string_view takeWord(std::string_view& text)
{
    const auto word = text.substr(0, text.find_first_of(" \r"));
    text.remove_prefix(std::min(word.size() + 1, text.size()));
    return word;
}

/// Parses a number of milliseconds, capped at one day so that sums cannot overflow.
Duration millisecondsIn(std::string_view text)
{
    constexpr std::uint64_t day = 86'400'000;
    return std::chrono::milliseconds(std::min(leadingNumber(text), day));
}

RequestId requestIdIn(std::string_view text)
{
    constexpr std::uint64_t maximum = 0xFFFF'FFFF;
    const auto client = leadingNumber(takeWord(text));
    const auto sequence = leadingNumber(text);
    if (client == 0 || client >= firstClient || sequence > maximum) {
        return {};
    }
    return {clientId(static_cast<std::uint32_t>(client)), static_cast<std::uint32_t>(sequence)};
}

} // namespace

std::uint64_t leadingNumber(std::string_view text)
{
    std::uint64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

std::string targetOf(std::string_view key)
{
    std::string target = "/";
    for (const char c : key) {
        const bool isPlain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
            || (c >= '0' && c <= '9') || c == '-' || c == '_' || c == '.';
        target +=
            isPlain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<std::uint8_t>(c));
    }
    return target;
}

std::string requestHeader(RequestId id)
{
    return id ? fmt::format("X-Request: {} {}\r\n", id.client.value - firstClient, id.sequence)
              : "";
}

Message requestIn(std::string_view head)
{
    auto line = head;
    const auto method = takeWord(line);
    if (method == "OPTIONS") {
        return Check{};
    }
    const auto target = takeWord(line);
    std::string key(target.substr(target.starts_with('/') ? 1 : 0, longestKey));
    std::ranges::replace_if(key, [](char c) { return c <= ' ' || c > '~'; }, '?');
    return Forward{requestIdIn(headerIn(head, "x-request")), std::move(key), method == "POST"};
}

std::string responseText(const Response& response)
{
    return fmt::format("HTTP/1.1 {} {}\r\nContent-Length: 0\r\nX-Value: {}\r\nX-Waited: {}\r\n\r\n",
                       response.status, response.status == 200 ? "OK" : "Error", response.value,
                       std::chrono::round<std::chrono::milliseconds>(response.waited).count());
}

Response responseIn(std::string_view head)
{
    auto line = head;
    takeWord(line);
    return {{},
            static_cast<std::uint32_t>(leadingNumber(line.substr(0, 3))),
            leadingNumber(headerIn(head, "x-value")),
            millisecondsIn(headerIn(head, "x-waited"))};
}

std::optional<Routing> routingIn(std::string_view head)
{
    auto words = headerIn(head, "x-balancer");
    if (words.empty()) {
        return std::nullopt;
    }
    Routing routing{std::string(takeWord(words))};
    routing.waited = millisecondsIn(takeWord(words));
    // HAProxy prefixes the count with "+" if the request was redispatched to another server.
    const auto retries = takeWord(words);
    routing.retries =
        static_cast<std::uint32_t>(leadingNumber(retries.substr(retries.starts_with('+') ? 1 : 0)));
    return routing;
}

bool isFromBackend(std::string_view head)
{
    return !headerIn(head, "x-value").empty();
}

} // namespace lightcone::real::systems::haproxy
