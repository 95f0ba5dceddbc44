#pragma once

#include "engine/real/systems/haproxy/messages.h"

#include <optional>
#include <string_view>

/// The HTTP of our clients and backends. All that they say is in a message's head.
namespace lightcone::real::systems::haproxy {

/// Of a target, without its slash. A backend reads no more of it.
constexpr std::size_t longestKey = 200;

/// 0 unless the text begins with a number that fits.
std::uint64_t leadingNumber(std::string_view);

/// "/x", with percent-escapes.
std::string targetOf(std::string_view key);

/// The header that names a request, with its line end. It is also the idempotency key.
std::string requestHeader(RequestId);

/// OPTIONS is a Check. Any other method is a Forward, which writes if it is POST.
Message requestIn(std::string_view head);

std::string responseText(const Response&);

/// Without the request, which only the connection knows.
Response responseIn(std::string_view head);

/// What HAProxy tells the client of each request, in the header X-Balancer.
struct Routing
{
    static constexpr std::string_view format = "%s %Tw %rc"; ///< for the configuration

    std::string server{};
    Duration waited{}; ///< until its last attempt
    std::uint32_t retries = 0;
};

/// Nothing if the head has no such header.
std::optional<Routing> routingIn(std::string_view head);

/// Whether one of our backends has written this head, and not HAProxy.
bool isFromBackend(std::string_view head);

} // namespace lightcone::real::systems::haproxy
