#include "engine/real/systems/postgres/keywords.h"

#include "engine/real/systems/postgres/addresses.h"
#include "engine/real/systems/watch/discovery.h"

#include <cstdlib>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

/// A field that only repeats its variable is left to libpq, which puts a service before it.
Keywords takeFields(WatchPlan& plan)
{
    Keywords words;
    const auto take = [&](const char* keyword, const std::string& value, const char* variable) {
        const auto* repeated = variable != nullptr ? std::getenv(variable) : nullptr;
        if (!value.empty() && (repeated == nullptr || value != repeated)) {
            words[keyword] = value;
        }
    };
    take("user", plan.credentials.user, "PGUSER");
    take("password", plan.credentials.password, "PGPASSWORD");
    take("sslrootcert", plan.caCertificate, "PGSSLROOTCERT");
    take("sslcert", plan.certificate, "PGSSLCERT");
    take("sslkey", plan.key, "PGSSLKEY");
    take("sslpassword", plan.passphrase, nullptr);
    plan.credentials = {};
    plan.caCertificate = valueOf(words, "sslrootcert");
    if (!words.contains("sslcert") && !words.contains("sslkey")) {
        plan.certificate = plan.key = "";
    }
    return words;
}

bool allowsPlainText(const Keywords& words)
{
    const auto mode = valueOf(words, "sslmode");
    return mode.empty() || mode == "disable" || mode == "allow" || mode == "prefer";
}

/// For an address without a mode. Files for TLS raise libpq's default. Those of the plan also
/// raise a mode from elsewhere that could do without them.
void raiseSslMode(Keywords& words, const WatchPlan& plan)
{
    const auto mode = valueOf(words, "sslmode");
    const bool isDefault = mode == "prefer" && std::getenv("PGSSLMODE") == nullptr;
    const bool planHasTls = !(plan.caCertificate + plan.certificate + plan.serverName).empty();
    if (!isDefault && !(planHasTls && allowsPlainText(words))) {
        return;
    }
    if (!valueOf(words, "sslrootcert").empty() || !plan.serverName.empty()) {
        words["sslmode"] = "verify-full";
    } else if (!valueOf(words, "sslcert").empty()) {
        words["sslmode"] = "require";
    }
}

/// psql takes the first server of a list that answers. Here each one is a member.
Result<void> addServers(const Keywords& words, std::vector<Endpoint>& servers)
{
    auto hosts = itemsOf(words, "host");
    auto numbers = itemsOf(words, "hostaddr");
    const auto ports = itemsOf(words, "port");
    if (valueOf(words, "hostaddr").empty()) {
        numbers.resize(hosts.size());
    } else if (valueOf(words, "host").empty()) {
        hosts.resize(numbers.size());
    }
    if (hosts.size() != numbers.size() || (ports.size() != 1 && ports.size() != hosts.size())) {
        return fail("expected lists of the same length for host, hostaddr and port");
    }
    if (servers.size() + hosts.size() > Discovery::maxMembers) {
        return fail(fmt::format("expected 1 to {} addresses", Discovery::maxMembers));
    }
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        const auto& host = numbers[i].empty() ? hosts[i] : numbers[i];
        const auto numbered = readAddress("host:" + ports[ports.size() == 1 ? 0 : i]);
        Endpoint server{.host = host.empty() ? defaultHost(words) : host,
                        .port = numbered ? numbered->port : usualServerPort,
                        .credentials = {valueOf(words, "user"), valueOf(words, "password")},
                        .options = words};
        server.options["host"] = hosts[i];
        server.options["hostaddr"] = numbers[i];
        servers.push_back(std::move(server));
    }
    return {};
}

bool isUnixSocket(const Address& address)
{
    return address.isPath() || address.host.starts_with('@');
}

bool isOnThisMachine(const Address& address)
{
    return isUnixSocket(address) || address.host == "localhost" || address.host == "::1"
        || address.host.starts_with("127.");
}

/// No variable may lead us to another server, or demand what ours do not offer.
Keywords keywordsOfOurs(const Address& address)
{
    auto words = builtInKeywords();
    words["host"] = words["hostaddr"] = address.host;
    words["options"] = "-c client_min_messages=warning";
    words["sslmode"] = words["gssencmode"] = words["channel_binding"] = "disable";
    return words;
}

Keywords keywordsOfForeign(const ConnectionConfig& contact)
{
    const auto& address = contact.address;
    auto words = contact.options;
    // A member that was found has the options of the one that has named it.
    if (words["hostaddr"] != address.host) {
        words["host"] = address.host;
        words["hostaddr"] = "";
    }
    if (contact.tls && !filesOf(*contact.tls).serverName.empty() && !isUnixSocket(address)) {
        words["host"] = filesOf(*contact.tls).serverName;
        words["hostaddr"] = address.host == "localhost" ? "127.0.0.1" : address.host;
    }
    // Without any passphrase, OpenSSL would ask on the terminal while all polls wait.
    if (valueOf(words, "sslpassword").empty() && parseKeywords("sslpassword=")) {
        words["sslpassword"] = "none";
    }
    return words;
}

} // namespace

Result<void> resolveConnections(WatchPlan& plan, std::vector<Endpoint>& endpoints)
{
    if (!hasLibpq()) {
        return fail("PostgreSQL cannot be reached without libpq: install the package libpq5");
    }
    const auto fields = takeFields(plan);
    for (auto& connection : std::exchange(endpoints, {})) {
        auto& given = connection.options;
        given.insert(fields.begin(), fields.end());
        auto words = withDefaults(given);
        if (!words) {
            return words.error();
        }
        if (!given.contains("sslmode")) {
            raiseSslMode(*words, plan);
        }
        auto done = rejectMisplacedPasswords(*words);
        done = done ? addServers(*words, endpoints) : done;
        if (!done) {
            return done;
        }
    }
    return {};
}

/// A remote server's loopback is not ours, libpq takes a comma for a list, and it has no TLS on a
/// Unix socket whatever the mode.
bool mayReuseLogin(const ConnectionConfig& from, const Address& named)
{
    const bool hasTls = !isUnixSocket(from.address) && !allowsPlainText(from.options);
    return (isOnThisMachine(from.address) || !isOnThisMachine(named))
        && named.host.find(',') == std::string::npos && !(hasTls && isUnixSocket(named));
}

Keywords keywordsOf(const ConnectionConfig& contact)
{
    auto words = contact.isOurs ? keywordsOfOurs(contact.address) : keywordsOfForeign(contact);
    words["port"] = std::to_string(contact.address.port);
    words["user"] = contact.user;
    words["password"] = contact.password;
    words["client_encoding"] = "UTF8";
    words["target_session_attrs"] = "any"; // also if an application's URI wants only the primary
    for (const auto& [keyword, usual] :
         Keywords{{"dbname", "postgres"}, {"application_name", "lightcone"}}) {
        if (words[keyword].empty()) {
            words[keyword] = usual;
        }
    }
    return words;
}

} // namespace lightcone::real::systems::postgres
