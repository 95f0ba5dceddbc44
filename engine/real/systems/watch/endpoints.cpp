#include "engine/real/systems/system.h"
#include "engine/real/systems/watch/watch.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems {

namespace {

constexpr std::size_t maxEndpoints = 64;

Result<void> undoPercentEscapes(std::string_view text, std::string& plain)
{
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] != '%') {
            plain += text[i];
            continue;
        }
        const auto digits = text.substr(i + 1, 2);
        const auto* end = digits.data() + digits.size();
        unsigned char byte = 0;
        if (digits.size() != 2 || std::from_chars(digits.data(), end, byte, 16).ptr != end) {
            return fail("expected two hexadecimal digits after each %, and %25 for a literal %");
        }
        plain += static_cast<char>(byte);
        i += 2;
    }
    return {};
}

/// Removes the text up to and including the first separator, and returns the part before it.
std::string_view takeUpTo(std::string_view& text, char separator)
{
    const auto part = text.substr(0, text.find(separator));
    text.remove_prefix(std::min(part.size() + 1, text.size()));
    return part;
}

/// Parses one address in the format of etcdctl or redis-cli, or the URL of a stats page.
class EndpointReader
{
public:
    explicit EndpointReader(const SystemTraits& traits)
        : m_traits(traits)
        , m_conventions(traits.conventions)
    {
    }

    Result<Endpoint> read(std::string_view text)
    {
        if (text.starts_with('/') && m_conventions.hasSockets) {
            const auto address = addressIn(text);
            return Endpoint{
                .host = address->host, .port = address->port, .displayText = address->text()};
        }
        auto done = takeScheme(text);
        done = done ? takeCredentials(text) : done;
        done = done ? takeResource(text) : done;
        if (!done) {
            return done.error();
        }
        return endpointAt(text);
    }

private:
    [[nodiscard]] Error noAddress() const
    {
        return fail(
            fmt::format("expected a host and a port, such as 127.0.0.1:{}", m_traits.defaultPort));
    }

    Result<void> takeScheme(std::string_view& text)
    {
        const auto end = text.find("://");
        if (end == std::string_view::npos) {
            return {};
        }
        const auto scheme = text.substr(0, end);
        const auto isOf = [&](std::string ClientConventions::* kind) {
            return !scheme.empty()
                && (scheme == m_conventions.*kind
                    || std::ranges::contains(m_traits.forks, scheme, kind));
        };
        const auto& secure = m_conventions.tlsScheme;
        if (isOf(&ClientConventions::tlsScheme)) {
            m_endpoint.tls = true;
        } else if (isOf(&ClientConventions::scheme)) {
            m_endpoint.tls = false;
        } else if (!isOf(&ClientConventions::plainScheme)) {
            return fail(fmt::format("expected {}://{} at its beginning, or only host:port",
                                    m_conventions.scheme,
                                    secure.empty() ? "" : " or " + secure + "://"));
        }
        m_endpoint.scheme = scheme;
        text.remove_prefix(end + 3);
        return {};
    }

    /// Parses and removes the credentials before the "@". Without a colon, they are a user name in
    /// the URL of a page, but a password in redis-cli's format.
    Result<void> takeCredentials(std::string_view& text)
    {
        const auto at = text.rfind('@');
        if (at == std::string_view::npos) {
            return {};
        }
        if (m_endpoint.scheme.empty()) {
            return fail(fmt::format(
                "expected {}:// before a password, and %2C or %20 for a comma or a space in it",
                m_conventions.scheme));
        }
        auto password = text.substr(0, at);
        if (m_conventions.hasResource && password.find_first_of("/?") != std::string_view::npos) {
            return fail("expected %2F, %3F and %40 for a /, a ? and an @ in a name or a password");
        }
        const bool hasUser = m_conventions.hasResource || password.contains(':');
        text.remove_prefix(at + 1);
        auto& into = m_endpoint.credentials;
        const auto done = undoPercentEscapes(hasUser ? takeUpTo(password, ':') : "", into.user);
        return done ? undoPercentEscapes(password, into.password) : done;
    }

    /// Removes the path and query from `text`, which leaves the host and port. For a page, stores
    /// them as the resource without decoding their escapes.
    Result<void> takeResource(std::string_view& text)
    {
        const auto end = std::min(text.find_first_of("/?"), text.size());
        auto rest = text.substr(end + (text.substr(end).starts_with('/') ? 1 : 0));
        text = text.substr(0, end);
        if (!m_conventions.hasResource) {
            // A database number may follow. It is ignored, because all databases share one status.
            const bool isNumber = rest.find_first_not_of("0123456789") == std::string_view::npos;
            return isNumber ? Result<void>() : noAddress();
        }
        if (std::ranges::any_of(rest, [](char c) { return static_cast<unsigned char>(c) < ' '; })) {
            return noAddress();
        }
        m_endpoint.resource = takeUpTo(rest, '#');
        return {};
    }

    /// Parses a network address or a socket path. A path gets no default port.
    [[nodiscard]] Result<Address> addressIn(std::string_view text) const
    {
        if (text.starts_with('/') && m_conventions.hasSockets) {
            const auto colon = std::min(text.rfind(':'), text.size());
            const auto numbered = readAddress("path" + std::string(text.substr(colon)));
            return numbered ? Address{std::string(text.substr(0, colon)), numbered->port}
                            : Address{std::string(text)};
        }
        const auto address = readAddress(text, m_traits.defaultPort);
        return address && address->host.find_first_of("?=#") == std::string::npos ? address
                                                                                  : noAddress();
    }

    [[nodiscard]] Result<Endpoint> endpointAt(std::string_view host) const
    {
        const auto address = addressIn(host);
        if (!address) {
            return address.error();
        }
        auto endpoint = m_endpoint;
        endpoint.host = address->host;
        endpoint.port = address->port;
        endpoint.displayText = (endpoint.scheme.empty() ? "" : endpoint.scheme + "://")
            + address->text() + (endpoint.resource.empty() ? "" : "/" + endpoint.resource);
        return endpoint;
    }

    const SystemTraits& m_traits;
    const ClientConventions& m_conventions;
    Endpoint m_endpoint{};
};

Result<std::vector<Endpoint>> readEachEndpoint(const SystemTraits& traits, std::string_view text)
{
    constexpr std::string_view between = ", \t\r\n";
    std::vector<Endpoint> endpoints;
    for (auto begin = text.find_first_not_of(between); begin != std::string_view::npos;) {
        const auto end = text.find_first_of(between, begin);
        const auto read = EndpointReader(traits).read(text.substr(begin, end - begin));
        if (!read) {
            return fail(fmt::format("address {}: {}", endpoints.size() + 1, read.error().message));
        }
        endpoints.push_back(*read);
        begin = text.find_first_not_of(between, end);
    }
    return endpoints;
}

WatchableSystem watchableOf(const System& system, const Environment& environment)
{
    const auto& conventions = system.traits().conventions;
    WatchableSystem made{
        system.card().id, system.card().title,
        fmt::format("{}://127.0.0.1:{}", conventions.scheme, system.traits().defaultPort)};
    made.example = conventions.example.empty() ? made.example : conventions.example;
    made.group = {conventions.group, conventions.groupHint};
    made.namesMembers = conventions.namesMembers;
    if (conventions.hasSentinels) {
        made.otherPassword = {"Sentinel password", "only if it is different"};
        made.group = {"Sentinel group", "only with several primaries"};
    }
    const auto readNamed = [&](const std::string& name) {
        auto value = name.empty() ? std::string() : environment(name);
        if (!value.empty()) {
            made.variables.push_back(name);
        }
        return value;
    };
    auto clients = system.traits().forks;
    clients.insert(clients.begin(), conventions);
    const auto read = [&](std::string ClientConventions::* variable) {
        for (const auto& client : clients) {
            if (auto value = readNamed(client.*variable); !value.empty()) {
                return value;
            }
        }
        return std::string();
    };
    auto& plan = made.fromEnvironment;
    plan.system = made.id;
    plan.addresses = conventions.addressesIn != nullptr ? conventions.addressesIn(readNamed)
                                                        : read(&ClientConventions::addresses);
    plan.caCertificate = read(&ClientConventions::caCertificate);
    plan.certificate = read(&ClientConventions::certificate);
    plan.key = read(&ClientConventions::key);
    auto& [user, password] = plan.credentials;
    user = read(&ClientConventions::user);
    password = read(&ClientConventions::password);
    if (const auto colon = user.find(':'); colon != std::string::npos) {
        password = password.empty() ? user.substr(colon + 1) : password;
        user.resize(colon);
    }
    return made;
}

} // namespace

std::vector<WatchableSystem> watchableSystems(const Environment& environment)
{
    std::vector<WatchableSystem> systems;
    for (const auto* system : allSystems()) {
        if (!system->traits().conventions.scheme.empty()) {
            systems.push_back(watchableOf(*system, environment));
        }
    }
    return systems;
}

Result<std::vector<Endpoint>> readEndpoints(std::string_view system, std::string_view text)
{
    const auto* found = findSystem(system);
    if (found == nullptr) {
        return fail(fmt::format("this build cannot watch '{}'", system));
    }
    const auto ownReader = found->traits().conventions.read;
    auto endpoints =
        ownReader != nullptr ? ownReader(text) : readEachEndpoint(found->traits(), text);
    if (endpoints && (endpoints->empty() || endpoints->size() > maxEndpoints)) {
        return fail(fmt::format("expected 1 to {} addresses", maxEndpoints));
    }
    return endpoints;
}

} // namespace lightcone::real::systems
