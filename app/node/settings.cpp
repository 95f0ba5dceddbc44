#include "app/node/settings.h"

#include "engine/cluster/admin/cluster_file.h"
#include "engine/cluster/admin/toml_reader.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"

#include <algorithm>
#include <array>

namespace lightcone::node_program {

namespace {

using cluster::TomlFile;
using cluster::TomlTable;

constexpr std::array logLevels{"debug", "info", "warning", "error"};

template <class T>
Given given(const cluster::Placed<T>& placed, const std::string& file)
{
    return {placed.value, file, placed.line, placed.column};
}

Result<void> read(TomlTable& table, std::string_view key, const std::string& file,
                  std::optional<Given>& into)
{
    auto text = table.text(key);
    if (!text) {
        return text.error();
    }
    if (*text) {
        into = given(**text, file);
    }
    return {};
}

Result<void> readListen(TomlTable& root, const std::string& file, WantedSettings& wanted)
{
    auto listen = root.table("listen");
    if (!listen) {
        return listen.error();
    }
    for (const auto& [key, into] :
         {std::pair("peer", &wanted.peer), std::pair("control", &wanted.control),
          std::pair("metrics", &wanted.metrics)}) {
        if (auto done = read(*listen, key, file, *into); !done) {
            return done;
        }
    }
    return listen->finish();
}

Result<void> readLog(TomlTable& root, const std::string& file, WantedSettings& wanted)
{
    auto log = root.table("log");
    if (!log) {
        return log.error();
    }
    for (const auto& [key, into] :
         {std::pair("level", &wanted.logLevel), std::pair("format", &wanted.logFormat)}) {
        if (auto done = read(*log, key, file, *into); !done) {
            return done;
        }
    }
    return log->finish();
}

Result<void> readParameters(TomlTable& root, const std::string& file, WantedSettings& wanted)
{
    auto table = root.table("parameters");
    if (!table) {
        return table.error();
    }
    for (const auto& key : table->keys()) {
        auto word = table->word(key);
        if (!word) {
            return word.error();
        }
        wanted.parameters.emplace_back(key, given(**word, file));
    }
    return {};
}

Result<cluster::Address> addressOf(const Given& text)
{
    auto address = cluster::parseAddress(text.text);
    return address ? address : Result<cluster::Address>(text.wrong(address.error().message));
}

Result<node::SetupPtr> setupOf(const node::Protocol& protocol, const WantedSettings& wanted)
{
    node::Parameters parameters(protocol.card());
    for (const auto& [name, text] : wanted.parameters) {
        if (auto set = parameters.set(name, text.text); !set) {
            return text.wrong(set.error().message);
        }
    }
    auto setup = protocol.setup(parameters.value());
    if (!setup) {
        // The parameters contradict each other; report the position of the first one.
        return wanted.parameters.empty()
            ? fail(setup.error().message)
            : wanted.parameters.front().second.wrong(setup.error().message);
    }
    return setup;
}

/// Assigns ids to the names and checks that all members are listed.
Result<std::vector<cluster::MemberAddress>> membersOf(const node::Setup& setup,
                                                      const WantedSettings& wanted)
{
    const auto at = wanted.membersAt.value_or(Given{});
    std::vector<cluster::MemberAddress> out;
    for (const auto& member : setup.members) {
        const auto found =
            std::ranges::find(wanted.members, member.name, &cluster::MemberAddress::name);
        if (found == wanted.members.end()) {
            return at.wrong("the cluster has a member '" + member.name
                            + "', and its address is not given: [[member]] name = \"" + member.name
                            + "\" peer = \"HOST:PORT\", or --member " + member.name + "=HOST:PORT");
        }
        if (found->peer.empty()) {
            return at.wrong("member '" + member.name + "' has no peer address");
        }
        auto whole = *found;
        whole.id = member.id;
        whole.takesRequests = member.takesRequests;
        out.push_back(std::move(whole));
    }
    for (const auto& member : wanted.members) {
        if (std::ranges::find(out, member.name, &cluster::MemberAddress::name) == out.end()) {
            return at.wrong(
                "'" + member.name + "' is not a member: with these parameters there are "
                + std::to_string(setup.members.size()) + ", from '" + setup.members.front().name
                + "' to '" + setup.members.back().name + "'");
        }
    }
    return out;
}

Result<void> understandLog(const WantedSettings& wanted, Settings& settings)
{
    if (wanted.logLevel) {
        settings.logLevel = wanted.logLevel->text;
        if (std::find(logLevels.begin(), logLevels.end(), settings.logLevel) == logLevels.end()) {
            return wanted.logLevel->wrong("expected a log level (debug, info, warning or error), "
                                          "found '"
                                          + settings.logLevel + "'");
        }
    }
    if (wanted.logFormat) {
        const auto& format = wanted.logFormat->text;
        if (format != "text" && format != "json") {
            return wanted.logFormat->wrong("expected a log format (text or json), found '" + format
                                           + "'");
        }
        settings.logFormat = format == "json" ? LogFormat::Json : LogFormat::Text;
    }
    return {};
}

/// Determines this node's id and its listening addresses; by default those that the other members
/// use.
Result<void> understandPlace(const WantedSettings& wanted, Settings& settings)
{
    if (!wanted.id) {
        return fail("expected the member's name: id = \"n1\" in the file, or --id n1");
    }
    const auto mine = std::ranges::find_if(settings.members, [&](const auto& member) {
        return member.name == wanted.id->text || std::to_string(member.id.value) == wanted.id->text;
    });
    if (mine == settings.members.end()) {
        return wanted.id->wrong(
            "expected one of the members as id, from '" + settings.members.front().name + "' to '"
            + settings.members.back().name + "', found '" + wanted.id->text + "'");
    }
    settings.self = mine->id;
    settings.name = mine->name;
    auto peer = addressOf(wanted.peer.value_or(Given{mine->peer}));
    if (!peer) {
        return peer.error();
    }
    settings.peer = *peer;
    if (wanted.control || !mine->control.empty()) {
        auto control = addressOf(wanted.control.value_or(Given{mine->control}));
        if (!control) {
            return control.error();
        }
        settings.control = *control;
    }
    if (wanted.metrics) {
        auto metrics = addressOf(*wanted.metrics);
        if (!metrics) {
            return metrics.error();
        }
        settings.metrics = *metrics;
    }
    return {};
}

/// Checks before opening any port that only authorised parties can connect.
Result<void> checkSafety(const WantedSettings& wanted, const Settings& settings)
{
    if (settings.tls.given()) {
        return {};
    }
    const auto open = [&](const cluster::Address& address, const std::optional<Given>& at,
                          std::string_view what) -> Result<void> {
        if (cluster::isLoopback(address)) {
            return {};
        }
        return at.value_or(Given{}).wrong(
            "the " + std::string(what) + " would listen on " + address.text()
            + " without TLS, where anybody could connect: give [tls] authority, certificate and "
              "key ('lightcone-node init' creates them), or listen on 127.0.0.1");
    };
    if (auto safe = open(settings.peer, wanted.peer, "peer port"); !safe) {
        return safe;
    }
    return settings.control ? open(*settings.control, wanted.control, "control port")
                            : Result<void>();
}

} // namespace

Error Given::wrong(std::string message) const
{
    auto error = fail(std::move(message), line, column);
    error.file = file;
    return error;
}

Result<WantedSettings> readNodeFile(const std::string& path)
{
    auto file = TomlFile::read(path);
    if (!file) {
        return file.error();
    }
    auto root = file->root();
    WantedSettings wanted;
    wanted.membersAt = Given{{}, path, 0, 0};
    for (const auto& [key, into] :
         {std::pair("cluster", &wanted.cluster), std::pair("cluster_id", &wanted.clusterId),
          std::pair("protocol", &wanted.protocol), std::pair("id", &wanted.id),
          std::pair("data", &wanted.data), std::pair("token_file", &wanted.tokenFile)}) {
        if (auto done = read(root, key, path, *into); !done) {
            return done.error();
        }
    }
    for (auto* each : {&wanted.data, &wanted.tokenFile}) {
        if (*each) {
            (*each)->text = file->pathOf((*each)->text);
        }
    }
    auto faults = root.flag("allow_faults");
    if (!faults) {
        return faults.error();
    }
    if (*faults) {
        wanted.allowFaults = (*faults)->value;
    }
    for (const auto read : {readListen, readLog, readParameters}) {
        if (auto done = read(root, path, wanted); !done) {
            return done.error();
        }
    }
    auto members = cluster::readMembers(root);
    auto tls = cluster::readTlsFiles(root, *file);
    if (!members || !tls) {
        return members ? tls.error() : members.error();
    }
    wanted.members = std::move(*members);
    wanted.tls = std::move(*tls);
    if (auto finished = root.finish(); !finished) {
        return finished.error();
    }
    return wanted;
}

Result<const node::Protocol*> protocolOf(const Given& name)
{
    if (const auto* protocol = node::findProtocol(name.text)) {
        return protocol;
    }
    std::string known;
    for (const auto* each : node::catalog()) {
        known += (known.empty() ? "" : ", ") + each->card().id;
    }
    return name.wrong("'" + name.text + "' is not a protocol: expected one of " + known);
}

Result<Settings> understand(const WantedSettings& wanted)
{
    if (!wanted.protocol) {
        return fail("expected a protocol: protocol = \"raft\" in the file, or --protocol raft");
    }
    if (!wanted.data) {
        return fail("expected a data directory: data = \"data\" in the file, or --data DIR");
    }
    Settings settings;
    auto protocol = protocolOf(*wanted.protocol);
    if (!protocol) {
        return protocol.error();
    }
    settings.protocol = *protocol;
    auto setup = setupOf(*settings.protocol, wanted);
    if (!setup) {
        return setup.error();
    }
    settings.setup = *setup;
    auto members = membersOf(*settings.setup, wanted);
    if (!members) {
        return members.error();
    }
    settings.members = std::move(*members);
    settings.cluster = wanted.cluster ? wanted.cluster->text : settings.protocol->card().id;
    settings.clusterId = wanted.clusterId ? wanted.clusterId->text : std::string();
    settings.directory = wanted.data->text;
    settings.tls = wanted.tls;
    settings.allowFaults = wanted.allowFaults.value_or(false);
    for (const auto understandPart : {understandPlace, understandLog}) {
        if (auto done = understandPart(wanted, settings); !done) {
            return done.error();
        }
    }
    if (wanted.tokenFile) {
        if (settings.tls.given()) {
            return wanted.tokenFile->wrong("expected either TLS or a token, not both");
        }
        auto token = cluster::readTokenFile(wanted.tokenFile->text);
        if (!token) {
            return token.error();
        }
        settings.token = std::move(*token);
    }
    if (auto safe = checkSafety(wanted, settings); !safe) {
        return safe.error();
    }
    return settings;
}

} // namespace lightcone::node_program
