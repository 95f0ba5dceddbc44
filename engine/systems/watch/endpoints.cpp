#include "engine/systems/system.h"
#include "engine/systems/watch/watch.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>

namespace lightcone::systems {

namespace {

constexpr std::size_t mostEndpoints = 64;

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
            return fail("expected two hexadecimal digits after each %, and %25 for a % itself");
        }
        plain += static_cast<char>(byte);
        i += 2;
    }
    return {};
}

std::string withPercentEscapes(std::string_view text)
{
    std::string escaped;
    for (const char c : text) {
        const bool isSpecial = std::string_view("/%@?&=, ").find(c) != std::string_view::npos;
        escaped += isSpecial ? fmt::format("%{:02X}", static_cast<int>(c)) : std::string(1, c);
    }
    return escaped;
}

/// Removes the text up to the first separator, and that one.
std::string_view takeUpTo(std::string_view& text, char separator)
{
    const auto part = text.substr(0, text.find(separator));
    text.remove_prefix(std::min(part.size() + 1, text.size()));
    return part;
}

/// Reads one word of the addresses. Where a resource may follow, it is a URL as libpq takes it,
/// which can have several hosts. Otherwise it is one address, as for etcdctl and redis-cli.
class EndpointReader
{
public:
    explicit EndpointReader(const Traits& traits)
        : m_traits(traits)
        , m_conventions(traits.conventions)
    {
    }

    Result<std::vector<Endpoint>> read(std::string_view text)
    {
        if (text.starts_with('/') && m_conventions.hasSockets) {
            const auto address = addressIn(text);
            return std::vector<Endpoint>{
                {.host = address->host, .port = address->port, .shown = address->text()}};
        }
        auto done = takeScheme(text);
        done = done ? takeCredentials(text) : done;
        done = done ? takeResource(text) : done;
        if (!done) {
            return done.error();
        }
        std::vector<Endpoint> endpoints;
        while (endpoints.empty() || !text.empty()) {
            auto endpoint = endpointAt(takeUpTo(text, ','));
            if (!endpoint) {
                return endpoint.error();
            }
            endpoints.push_back(std::move(*endpoint));
        }
        return endpoints;
    }

private:
    [[nodiscard]] Error noAddress() const
    {
        return fail(
            fmt::format("expected a host and a port, such as 127.0.0.1:{}", m_traits.usualPort));
    }

    /// A scheme says nothing about TLS unless it has a sibling for that.
    Result<void> takeScheme(std::string_view& text)
    {
        const auto end = text.find("://");
        if (end == std::string_view::npos) {
            return {};
        }
        const auto scheme = text.substr(0, end);
        const auto isOf = [&](std::string ClientConventions::*kind) {
            return !scheme.empty()
                && (scheme == m_conventions.*kind
                    || std::ranges::count(m_traits.forks, scheme, kind) > 0);
        };
        const auto& secure = m_conventions.tlsScheme;
        if (isOf(&ClientConventions::tlsScheme)) {
            m_common.tls = true;
        } else if (isOf(&ClientConventions::scheme)) {
            m_common.tls = secure.empty() ? std::nullopt : std::optional(false);
        } else if (!isOf(&ClientConventions::plainScheme)) {
            return fail(fmt::format("expected {}://{} at its beginning, or only host:port",
                                    m_conventions.scheme,
                                    secure.empty() ? "" : " or " + secure + "://"));
        }
        m_common.scheme = scheme;
        text.remove_prefix(end + 3);
        return {};
    }

    /// One word alone is a user in a URL, and a password for redis-cli.
    Result<void> takeCredentials(std::string_view& text)
    {
        const auto at = text.rfind('@');
        if (at == std::string_view::npos) {
            return {};
        }
        if (m_common.scheme.empty()) {
            return fail(fmt::format("expected {}:// before a password, and %2C or %20 for a comma "
                                    "or a blank in it",
                                    m_conventions.scheme));
        }
        auto password = text.substr(0, at);
        if (m_conventions.hasResource && password.find_first_of("/?") != std::string_view::npos) {
            return fail("expected %2F, %3F and %40 for a /, a ? and an @ in a name or a password");
        }
        const bool hasUser =
            m_conventions.hasResource || password.find(':') != std::string_view::npos;
        text.remove_prefix(at + 1);
        auto& into = m_common.credentials;
        const auto done = undoPercentEscapes(hasUser ? takeUpTo(password, ':') : "", into.user);
        return done ? undoPercentEscapes(password, into.password) : done;
    }

    /// Leaves the hosts. Without options, a page keeps its query and its escapes.
    Result<void> takeResource(std::string_view& text)
    {
        const auto end = std::min(text.find_first_of("/?"), text.size());
        auto rest = text.substr(end + (text.substr(end).starts_with('/') ? 1 : 0));
        text = text.substr(0, end);
        if (!m_conventions.hasResource) {
            // The number of a database may follow. All of them have the same status.
            const bool isNumber = rest.find_first_not_of("0123456789") == std::string_view::npos;
            return isNumber ? Result<void>() : noAddress();
        }
        if (std::ranges::any_of(rest, [](char c) { return static_cast<unsigned char>(c) < ' '; })) {
            return noAddress();
        }
        const bool hasOptions = !m_conventions.options.empty();
        const auto resource = takeUpTo(rest, hasOptions ? '?' : '#');
        m_shownEnd = resource.empty() ? "" : "/" + std::string(resource);
        if (!hasOptions) {
            m_common.resource = resource;
            return {};
        }
        auto done = undoPercentEscapes(resource, m_common.resource);
        while (done && !rest.empty()) {
            done = takeOption(takeUpTo(rest, '&'));
        }
        return done;
    }

    Result<void> takeOption(std::string_view option)
    {
        auto value = option;
        const std::string name(takeUpTo(value, '='));
        auto* into = name == "user" ? &m_common.credentials.user
            : name == "password"    ? &m_common.credentials.password
            : name == "host"        ? &m_host
            : name == "port"        ? &m_port
                                    : nullptr;
        if (into == nullptr) {
            if (std::ranges::count(m_conventions.options, name) == 0) {
                return fail(fmt::format("expected user, password, host, port, {} after the ?",
                                        fmt::join(m_conventions.options, ", ")));
            }
            m_shownEnd += (m_common.options.empty() ? "?" : "&") + std::string(option);
            into = &m_common.options[name];
        }
        into->clear();
        return undoPercentEscapes(value, *into);
    }

    /// A path has a port only if one is given.
    [[nodiscard]] Result<Address> addressIn(std::string_view text) const
    {
        if (text.starts_with('/') && m_conventions.hasSockets) {
            const auto colon = std::min(text.rfind(':'), text.size());
            const auto numbered = readAddress("path" + std::string(text.substr(colon)));
            return numbered ? Address{std::string(text.substr(0, colon)), numbered->port}
                            : Address{std::string(text)};
        }
        const auto address = readAddress(text, m_traits.usualPort);
        return address && address->host.find_first_of("?=#") == std::string::npos ? address
                                                                                  : noAddress();
    }

    [[nodiscard]] Result<Endpoint> endpointAt(std::string_view host) const
    {
        std::string plain;
        if (m_conventions.options.empty()) {
            plain = host;
        } else if (const auto done = undoPercentEscapes(host, plain); !done) {
            return done.error();
        }
        if (!m_host.empty() && !plain.empty()) {
            return fail("expected a host before the ? or after it, and not both");
        }
        const auto address = addressIn(plain + m_host + (m_port.empty() ? "" : ":" + m_port));
        if (!address) {
            return address.error();
        }
        auto endpoint = m_common;
        endpoint.host = address->host;
        endpoint.port = address->port;
        endpoint.shown = (endpoint.scheme.empty() ? "" : endpoint.scheme + "://")
            + (address->isPath() ? withPercentEscapes(address->text()) : address->text())
            + m_shownEnd;
        return endpoint;
    }

    const Traits& m_traits;
    const ClientConventions& m_conventions;
    Endpoint m_common{}; ///< to all hosts
    std::string m_shownEnd; ///< what follows a host, without secrets
    std::string m_host; ///< from the options
    std::string m_port;
};

/// Where the word that begins a text ends. The commas of a URL with options belong to it, unless
/// another URL follows.
std::size_t endOfAddress(std::string_view text, const ClientConventions& conventions)
{
    const auto blank = std::min(text.find_first_of(" \t\r\n"), text.size());
    const auto word = text.substr(0, blank);
    const auto scheme = word.find("://");
    if (conventions.options.empty() || scheme > word.find(',')
        || scheme == std::string_view::npos) {
        return std::min(word.find(','), blank);
    }
    const auto next = word.find("://", scheme + 1);
    const auto end =
        next != std::string_view::npos ? std::min(word.rfind(',', next), blank) : blank;
    return word.substr(0, end).find_last_not_of(',') + 1;
}

/// The hosts of a variable as a URL, with what other variables add.
std::string urlOf(const ClientConventions& conventions, std::string_view hosts,
                  const std::function<std::string(const std::string& variable)>& read)
{
    const auto allPorts = read(conventions.port);
    std::string_view ports = allPorts;
    std::string url = conventions.scheme + "://";
    for (std::string_view port; !hosts.empty(); url += hosts.empty() ? "" : ",") {
        const auto host = withPercentEscapes(takeUpTo(hosts, ','));
        port = ports.empty() ? port : takeUpTo(ports, ',');
        url += host.find(':') != std::string::npos ? "[" + host + "]" : host;
        url += port.empty() ? "" : ":" + std::string(port);
    }
    url += "/" + withPercentEscapes(read(conventions.resource));
    auto separator = '?';
    for (const auto& [option, variable] : conventions.optionVariables) {
        if (const auto value = read(variable); !value.empty()) {
            url += std::exchange(separator, '&') + option + "=" + withPercentEscapes(value);
        }
    }
    return url;
}

Watchable watchableOf(const System& system, const Environment& environment)
{
    const auto& conventions = system.traits().conventions;
    Watchable made{system.card().id, system.card().title,
                   fmt::format("{}://127.0.0.1:{}", conventions.scheme, system.traits().usualPort)};
    made.example = conventions.example.empty() ? made.example : conventions.example;
    made.group = {conventions.group, conventions.groupHint};
    made.namesMembers = conventions.namesMembers;
    if (conventions.hasSentinels) {
        made.otherPassword = {"Sentinels' password", "only if they have another one"};
        made.group = {"Sentinels' group", "only if they watch several primaries"};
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
    const auto read = [&](std::string ClientConventions::*variable) {
        for (const auto& client : clients) {
            if (auto value = readNamed(client.*variable); !value.empty()) {
                return value;
            }
        }
        return std::string();
    };
    auto& plan = made.fromEnvironment;
    plan.system = made.id;
    plan.addresses = read(&ClientConventions::addresses);
    if (!conventions.options.empty() && !plan.addresses.empty()) {
        plan.addresses = urlOf(conventions, plan.addresses, readNamed);
    }
    plan.authority = read(&ClientConventions::authority);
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

std::vector<Watchable> watchableSystems(const Environment& environment)
{
    std::vector<Watchable> systems;
    for (const auto* system : all()) {
        if (!system->traits().conventions.scheme.empty()) {
            systems.push_back(watchableOf(*system, environment));
        }
    }
    return systems;
}

Result<std::vector<Endpoint>> readEndpoints(std::string_view system, std::string_view text)
{
    const auto* found = named(system);
    if (found == nullptr) {
        return fail(fmt::format("this build cannot watch '{}'", system));
    }
    constexpr std::string_view between = ", \t\r\n";
    std::vector<Endpoint> endpoints;
    for (auto begin = text.find_first_not_of(between); begin != std::string_view::npos;) {
        const auto end = begin + endOfAddress(text.substr(begin), found->traits().conventions);
        const auto read = EndpointReader(found->traits()).read(text.substr(begin, end - begin));
        if (!read) {
            return fail(fmt::format("address {}: {}", endpoints.size() + 1, read.error().message));
        }
        endpoints.insert(endpoints.end(), read->begin(), read->end());
        begin = text.find_first_not_of(between, end);
    }
    if (endpoints.empty() || endpoints.size() > mostEndpoints) {
        return fail(fmt::format("expected 1 to {} addresses", mostEndpoints));
    }
    return endpoints;
}

} // namespace lightcone::systems
