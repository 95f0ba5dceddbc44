#pragma once

#include "engine/real/systems/haproxy/messages.h"

#include <optional>
#include <string_view>

/// The HTTP messages of Lightcone's clients and backends. All their content is in the head of a
/// message.
namespace lightcone::real::systems::haproxy {

/// The max length of a request target without its slash. A backend ignores the rest.
constexpr std::size_t longestKey = 200;

/// Returns the number at the start of the text, or 0 if there is none or it is too large.
std::uint64_t leadingNumber(std::string_view);

/// Returns the request target for a key, such as "/x", with percent-escapes.
std::string targetOf(std::string_view key);

/// Returns the header line that identifies a request, with its line end. The id is also the
/// idempotency key.
std::string requestHeader(RequestId);

/// Parses a request's head. OPTIONS is a Check. Any other method is a Forward, which is a write if
/// the method is POST.
Message requestIn(std::string_view head);

std::string responseText(const Response&);

/// Parses a response's head. Response::request is not set, because only the connection knows the
/// request.
Response responseIn(std::string_view head);

/// How HAProxy routed a request, as it reports to the client in the header X-Balancer.
struct Routing
{
    /// The header's format in the configuration.
    static constexpr std::string_view format = "%s %Tw %rc";

    std::string server{};
    Duration waited{}; ///< the wait until the last attempt
    std::uint32_t retries = 0;
};

/// Returns nullopt if the head has no X-Balancer header.
std::optional<Routing> routingIn(std::string_view head);

/// Returns true if one of Lightcone's backends wrote this head, and false if HAProxy did.
bool isFromBackend(std::string_view head);

} // namespace lightcone::real::systems::haproxy
