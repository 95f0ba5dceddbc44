#include "engine/real/systems/postgres/addresses.h"

#include "engine/real/systems/connection.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

constexpr auto nowhere = std::string_view::npos;
constexpr std::string_view blankLetters = " \t\r\n";

bool isUri(std::string_view text)
{
    return text.starts_with("postgresql://") || text.starts_with("postgres://");
}

bool beginsWithKeyword(std::string_view text)
{
    const auto begin = text.find_first_not_of(blankLetters);
    const auto end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz_", begin);
    const auto next = text.find_first_not_of(blankLetters, end);
    return next != nowhere && text[next] == '=';
}

std::string percentEscaped(std::string_view text, std::string_view special = "%@?&=,/:[]")
{
    std::string escaped;
    for (const char c : text) {
        const bool isSpecial = static_cast<unsigned char>(c) <= ' ' || special.find(c) != nowhere;
        escaped += isSpecial ? fmt::format("%{:02X}", static_cast<int>(c)) : std::string(1, c);
    }
    return escaped;
}

/// Removes the hosts and ports from `words`, and returns them in URI form, such as "a:5432,b:5433".
/// If a URI cannot express them in that form, returns "" and leaves `words` unchanged.
std::string takeHosts(Keywords& words)
{
    const auto hosts = itemsOf(words, "host");
    auto ports = itemsOf(words, "port");
    if (ports.size() == 1 && !ports.front().empty()) {
        ports.resize(hosts.size(), valueOf(words, "port"));
    }
    if (hosts.size() != ports.size() || std::ranges::contains(hosts, std::string())) {
        return {};
    }
    std::string text;
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        const auto host = percentEscaped(hosts[i], "%@?&=/[]");
        text += (i > 0 ? "," : "") + (host.find(':') != nowhere ? "[" + host + "]" : host)
            + (ports[i].empty() ? "" : ":" + ports[i]);
    }
    words.erase("host");
    if (!valueOf(words, "port").empty()) {
        words.erase("port");
    }
    return text;
}

/// Returns a URI that libpq parses to the same connection settings.
std::string uriOf(Keywords words)
{
    auto uri = "postgresql://" + takeHosts(words);
    if (const auto database = valueOf(words, "dbname"); !database.empty()) {
        uri += "/" + percentEscaped(database);
        words.erase("dbname");
    }
    auto separator = '?';
    for (const auto& [keyword, value] : words) {
        uri += std::exchange(separator, '&') + keyword + "=" + percentEscaped(value, "%@?&=,:");
    }
    return uri;
}

/// Escapes each "=" inside a value of the query, because libpq rejects an unescaped one.
std::string strictQuery(std::string_view query)
{
    std::string strict;
    bool inValue = false;
    for (const char c : query) {
        strict += c == '=' && inValue ? std::string("%3D") : std::string(1, c);
        inValue = c == '=' || (inValue && c != '&');
    }
    return strict;
}

/// Parses a URI; `rest` is the text after the scheme. Here a password ends at the last "@". libpq
/// would end it at the first "@" or at a slash, and would treat the rest of the password as a host
/// or database name.
Result<Keywords> keywordsInUri(std::string_view rest)
{
    const auto at = rest.substr(0, rest.find('/')).rfind('@');
    const auto login = rest.substr(0, at != nowhere ? at : 0);
    rest.remove_prefix(at != nowhere ? at + 1 : 0);
    const auto place = rest.substr(0, rest.find('?'));
    if (place.find('@') != nowhere || login.find('=', login.find('?')) != nowhere) {
        return fail("expected %2F, %3F and %40 for a /, a ? and an @ in a name or a password");
    }
    const auto uri = fmt::format("postgresql://{}@{}", percentEscaped(login, "@"), place);
    if (auto words = parseKeywords(uri + strictQuery(rest.substr(place.size())))) {
        return std::move(*words);
    }
    return fail(parseKeywords(uri) ? "expected libpq parameters, as name=value, after the ?"
                                   : "expected a URI that psql accepts, with %25 for a literal %");
}

Result<Keywords> keywordsInAddress(std::string_view word)
{
    if (word.starts_with('/')) {
        const auto colon = std::min(word.rfind(':'), word.size());
        const auto numbered = readAddress("path" + std::string(word.substr(colon)));
        return numbered ? Keywords{{"host", std::string(word.substr(0, colon))},
                                   {"port", std::to_string(numbered->port)}}
                        : Keywords{{"host", std::string(word)}};
    }
    if (!isUri(word) && word.find('@') != nowhere) {
        return fail("expected postgresql:// before a password, and %2C or %20 for a comma or a "
                    "space in it");
    }
    return keywordsInUri(word.substr(isUri(word) ? word.find("//") + 2 : 0));
}

Result<Keywords> keywordsInPairs(std::string_view text)
{
    if (auto words = parseKeywords(std::string(text))) {
        return std::move(*words);
    }
    return fail("expected libpq parameters as name=value, with single quotes around a value that "
                "contains spaces");
}

Result<Endpoint> connectionIn(std::string_view text, bool isPairs)
{
    Endpoint endpoint{.host = {}, .scheme = isPairs || isUri(text) ? "postgresql" : ""};
    if (endpoint.scheme.empty() && text.find("://") != nowhere) {
        return fail("expected postgresql:// at its beginning, or only host:port");
    }
    if (!hasLibpq()) {
        // The scheme is enough to select PostgreSQL, which later reports that libpq is missing.
        return endpoint;
    }
    auto words = isPairs ? keywordsInPairs(text) : keywordsInAddress(text);
    if (!words) {
        return words.error();
    }
    if (const auto checked = rejectMisplacedPasswords(*words); !checked) {
        return checked.error();
    }
    endpoint.options = *words;
    endpoint.credentials = {valueOf(*words, "user"), valueOf(*words, "password")};
    std::erase_if(*words,
                  [](const auto& each) { return each.first == "user" || isSecret(each.first); });
    endpoint.displayText = uriOf(std::move(*words));
    return endpoint;
}

/// Returns the first address of a list. A comma inside a URI separates its hosts, so it ends the
/// URI only if another URI or a blank follows.
std::string_view firstAddressOf(std::string_view text)
{
    auto word = text.substr(0, text.find_first_of(blankLetters));
    if (!isUri(word)) {
        return word.substr(0, word.find(','));
    }
    word = word.substr(0, std::min(word.find(",postgresql://"), word.find(",postgres://")));
    return word.substr(0, word.find_last_not_of(',') + 1);
}

/// Returns true if an unescaped blank may have split parameters or part of a password from the URI.
/// Such a URI must be rejected: it could connect without its sslmode, or the rest of the password
/// could be used as a host name.
bool seemsCut(std::string_view uri, std::string_view after)
{
    const auto cutOff = after.substr(
        0, std::min({after.find(','), after.find("postgresql://"), after.find("postgres://")}));
    const bool endsWithPassword = uri.find("password=", uri.find_last_of("?&")) != nowhere;
    return (endsWithPassword ? cutOff.find_first_not_of(blankLetters) : cutOff.find('='))
        != nowhere;
}

} // namespace

Result<std::vector<Endpoint>> readConnections(std::string_view text)
{
    constexpr std::string_view between = ", \t\r\n";
    const bool isPairs = beginsWithKeyword(text);
    std::vector<Endpoint> endpoints;
    while (text.find_first_not_of(between) != nowhere) {
        text.remove_prefix(text.find_first_not_of(between));
        const auto word = isPairs ? text : firstAddressOf(text);
        text.remove_prefix(word.size());
        auto read = connectionIn(word, isPairs);
        if (isUri(word) && seemsCut(word, text)) {
            read = fail("expected %20 for a space in a URI, or a comma and a space after the URI");
        }
        if (!read) {
            return fail(fmt::format("address {}: {}", endpoints.size() + 1, read.error().message));
        }
        endpoints.push_back(std::move(*read));
    }
    return endpoints;
}

std::string connectionInVariables(const Environment& environment)
{
    Keywords words;
    const auto take = [&](const char* keyword, const char* variable) {
        if (auto value = environment(variable); !value.empty()) {
            words[keyword] = std::move(value);
        }
    };
    take("service", "PGSERVICE");
    if (!words.empty()) {
        // Omit the other variables, because values in the URI would override the service's.
        return uriOf(words);
    }
    take("host", "PGHOST");
    take("hostaddr", "PGHOSTADDR");
    if (words.empty()) {
        return {};
    }
    take("port", "PGPORT");
    take("dbname", "PGDATABASE");
    take("sslmode", "PGSSLMODE");
    return uriOf(words);
}

std::vector<std::string> itemsOf(const Keywords& words, const std::string& keyword)
{
    std::vector<std::string> items(1);
    for (const char c : valueOf(words, keyword)) {
        if (c == ',') {
            items.emplace_back();
        } else if (c != ' ' || keyword != "port") {
            items.back() += c;
        }
    }
    return items;
}

Result<void> rejectMisplacedPasswords(const Keywords& words)
{
    const auto isPort = [](const std::string& port) {
        return port.empty() || readAddress("host:" + port).has_value();
    };
    const auto isHost = [](const std::string& host) {
        return host.starts_with('/') || host.find_first_of("@/?=&# ", 1) == nowhere;
    };
    if (!std::ranges::all_of(itemsOf(words, "port"), isPort)
        || !std::ranges::all_of(itemsOf(words, "host"), isHost)) {
        return fail(
            fmt::format("expected a host and a port, such as 127.0.0.1:{}", usualServerPort));
    }
    for (const auto& [keyword, value] : words) {
        const bool hasPassword =
            value.find("password=") != nowhere || value.find('@', value.find("://")) != nowhere;
        if (hasPassword && !isSecret(keyword)) {
            return fail(
                fmt::format("expected the password as a parameter of its own, not in {}", keyword));
        }
    }
    return {};
}

} // namespace lightcone::real::systems::postgres
