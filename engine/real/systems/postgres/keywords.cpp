#include "engine/real/systems/postgres/keywords.h"

#include "engine/real/systems/postgres/addresses.h"
#include "engine/real/systems/watch/discovery.h"

#include <cstdlib>
#include <filesystem>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

/// Moves the plan's credentials and TLS files into libpq keywords. A value that only repeats its
/// environment variable is omitted, so that libpq can give a service file its usual precedence.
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

/// Raises the sslmode of an address that does not specify one. If TLS files are set, libpq's
/// default "prefer" becomes "verify-full" or "require". TLS settings in the plan also raise a mode
/// from the environment or a service file, if that mode allows plain text.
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

/// Returns true if libpq may take a password from a file.
bool hasPasswordFile(const Keywords& words)
{
    std::error_code ignored;
    const auto file = valueOf(words, "passfile");
    return !file.empty() && std::filesystem::exists(file, ignored);
}

/// Adds one endpoint for each server in the host list. psql would use only the first server that
/// responds, but here each server is a member.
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
                        .options = words,
                        .hasPasswordFile = hasPasswordFile(words),
                        .verifiesWithOwnCa = valueOf(words, "sslmode").starts_with("verify-")
                            && valueOf(words, "sslrootcert") != "system"};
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

/// Returns the keywords for a server that Lightcone started. They override libpq's environment
/// variables, which could select another server or require features that this server lacks.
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
    // A discovered member inherits the options of the member that reported it, so replace the host.
    if (words["hostaddr"] != address.host) {
        words["host"] = address.host;
        words["hostaddr"] = "";
    }
    if (contact.tls && !filesOf(*contact.tls).serverName.empty() && !isUnixSocket(address)) {
        words["host"] = filesOf(*contact.tls).serverName;
        words["hostaddr"] = address.host == "localhost" ? "127.0.0.1" : address.host;
    }
    // Set a dummy passphrase. Otherwise OpenSSL would prompt on the terminal and block all polls.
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

/// Returns true if an address that the server `from` has reported may be dialled with the same
/// login. That is unsafe in three cases. A local address from a remote server would lead to this
/// machine instead. libpq treats a host with a comma as a list. And libpq never uses TLS on a Unix
/// socket, even if sslmode requires it.
bool mayReuseLogin(const ConnectionConfig& from, const Address& named)
{
    const bool hasTls = !isUnixSocket(from.address) && !allowsPlainText(from.options);
    return (isOnThisMachine(from.address) || !isOnThisMachine(named)) && !named.host.contains(',')
        && !(hasTls && isUnixSocket(named));
}

Keywords keywordsOf(const ConnectionConfig& contact)
{
    auto words = contact.isOurs ? keywordsOfOurs(contact.address) : keywordsOfForeign(contact);
    words["port"] = std::to_string(contact.address.port);
    words["user"] = contact.user;
    words["password"] = contact.password;
    words["client_encoding"] = "UTF8";
    // Connect to standbys too, even if the URI was copied from an application that wants a primary.
    words["target_session_attrs"] = "any";
    for (const auto& [keyword, usual] :
         Keywords{{"dbname", "postgres"}, {"application_name", "lightcone"}}) {
        if (words[keyword].empty()) {
            words[keyword] = usual;
        }
    }
    return words;
}

} // namespace lightcone::real::systems::postgres
