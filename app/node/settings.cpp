#include "app/node/settings.h"

#include "app/common/wrong_input.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/admin/toml_reader.h"

#include <algorithm>
#include <array>

namespace lightcone::node_program {

namespace {

using real::cluster::TomlFile;
using real::cluster::TomlTable;

constexpr std::array logLevels{"debug", "info", "warning", "error"};

template <class T>
RawSetting rawSettingOf(const real::cluster::Placed<T>& placed, const std::string& file)
{
    return {placed.value, file, placed.line, placed.column};
}

using Texts = std::initializer_list<std::pair<std::string_view, std::optional<RawSetting>*>>;

void read(TomlTable& table, const std::string& file, Texts texts)
{
    for (const auto& [key, into] : texts) {
        if (const auto text = required(table.text(key))) {
            *into = rawSettingOf(*text, file);
        }
    }
}

/// Reads a table that has nothing but these texts.
void readTable(TomlTable& root, std::string_view name, const std::string& file, Texts texts)
{
    auto table = required(root.table(name));
    read(table, file, texts);
    required(table.finish());
}

void readParameters(TomlTable& root, const std::string& file, WantedSettings& wanted)
{
    auto table = required(root.table("parameters"));
    for (const auto& key : table.keys()) {
        wanted.parameters.emplace_back(key, rawSettingOf(required(table.word(key)).value(), file));
    }
}

real::cluster::Address addressOf(const RawSetting& text)
{
    const auto address = real::cluster::parseAddress(text.text);
    return required(address ? address : text.wrong(address.error().message));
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
Result<std::vector<real::cluster::MemberAddress>> membersOf(const node::Setup& setup,
                                                            const WantedSettings& wanted)
{
    const auto at = wanted.membersAt.value_or(RawSetting{});
    std::vector<real::cluster::MemberAddress> out;
    for (const auto& member : setup.members) {
        const auto found =
            std::ranges::find(wanted.members, member.name, &real::cluster::MemberAddress::name);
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
        if (std::ranges::find(out, member.name, &real::cluster::MemberAddress::name) == out.end()) {
            return at.wrong(
                "'" + member.name + "' is not a member: with these parameters there are "
                + std::to_string(setup.members.size()) + ", from '" + setup.members.front().name
                + "' to '" + setup.members.back().name + "'");
        }
    }
    return out;
}

void understandLog(const WantedSettings& wanted, Settings& settings)
{
    if (wanted.logLevel) {
        settings.logLevel = wanted.logLevel->text;
        if (std::find(logLevels.begin(), logLevels.end(), settings.logLevel) == logLevels.end()) {
            refuse(wanted.logLevel->wrong(
                "expected a log level (debug, info, warning or error), found '" + settings.logLevel
                + "'"));
        }
    }
    if (wanted.logFormat) {
        const auto& format = wanted.logFormat->text;
        if (format != "text" && format != "json") {
            refuse(wanted.logFormat->wrong("expected a log format (text or json), found '" + format
                                           + "'"));
        }
        settings.logFormat = format == "json" ? LogFormat::Json : LogFormat::Text;
    }
}

/// Determines this node's id and its listening addresses; by default those that the other members
/// use.
void resolveIdAndAddresses(const WantedSettings& wanted, Settings& settings)
{
    if (!wanted.id) {
        refuse("expected the member's name: id = \"n1\" in the file, or --id n1");
    }
    const auto mine = std::ranges::find_if(settings.members, [&](const auto& member) {
        return member.name == wanted.id->text || std::to_string(member.id.value) == wanted.id->text;
    });
    if (mine == settings.members.end()) {
        refuse(wanted.id->wrong(
            "expected one of the members as id, from '" + settings.members.front().name + "' to '"
            + settings.members.back().name + "', found '" + wanted.id->text + "'"));
    }
    settings.self = mine->id;
    settings.name = mine->name;
    settings.peer = addressOf(wanted.peer.value_or(RawSetting{mine->peer}));
    if (wanted.control || !mine->control.empty()) {
        settings.control = addressOf(wanted.control.value_or(RawSetting{mine->control}));
    }
    if (wanted.metrics) {
        settings.metrics = addressOf(*wanted.metrics);
    }
}

/// Checks before opening any port that only authorised parties can connect.
void checkSafety(const WantedSettings& wanted, const Settings& settings)
{
    const auto open = [&](const real::cluster::Address& address, const std::optional<RawSetting>& at,
                          std::string_view what) {
        if (!settings.tlsFiles.isConfigured() && !real::cluster::isLoopback(address)) {
            refuse(at.value_or(RawSetting{}).wrong(
                "the " + std::string(what) + " would listen on " + address.text()
                + " without TLS, where anybody could connect: give [tls] authority, certificate "
                  "and "
                  "key ('lightcone-node init' creates them), or listen on 127.0.0.1"));
        }
    };
    open(settings.peer, wanted.peer, "peer port");
    if (settings.control) {
        open(*settings.control, wanted.control, "control port");
    }
}

} // namespace

Error RawSetting::wrong(std::string message) const
{
    return {std::move(message), file, line, column};
}

WantedSettings readNodeFile(const std::string& path)
{
    const auto file = required(TomlFile::read(path));
    auto root = file.root();
    WantedSettings wanted;
    wanted.membersAt = RawSetting{{}, path, 0, 0};
    read(root, path,
         {{"cluster", &wanted.cluster},
          {"cluster_id", &wanted.clusterId},
          {"protocol", &wanted.protocol},
          {"id", &wanted.id},
          {"data", &wanted.data},
          {"token_file", &wanted.tokenFile}});
    for (auto* each : {&wanted.data, &wanted.tokenFile}) {
        if (*each) {
            (*each)->text = file.pathOf((*each)->text);
        }
    }
    if (const auto faults = required(root.flag("allow_faults"))) {
        wanted.allowFaults = faults->value;
    }
    readTable(root, "listen", path,
              {{"peer", &wanted.peer}, {"control", &wanted.control}, {"metrics", &wanted.metrics}});
    readTable(root, "log", path, {{"level", &wanted.logLevel}, {"format", &wanted.logFormat}});
    readParameters(root, path, wanted);
    wanted.members = required(real::cluster::readMembers(root));
    wanted.tls = required(real::cluster::readTlsFiles(root, file));
    required(root.finish());
    return wanted;
}

const node::Protocol& protocolOf(const RawSetting& name)
{
    if (const auto* protocol = node::findProtocol(name.text)) {
        return *protocol;
    }
    std::string known;
    for (const auto* each : node::catalog()) {
        known += (known.empty() ? "" : ", ") + each->card().id;
    }
    refuse(name.wrong("'" + name.text + "' is not a protocol: expected one of " + known));
}

Settings understand(const WantedSettings& wanted)
{
    if (!wanted.protocol) {
        refuse("expected a protocol: protocol = \"raft\" in the file, or --protocol raft");
    }
    if (!wanted.data) {
        refuse("expected a data directory: data = \"data\" in the file, or --data DIR");
    }
    Settings settings;
    settings.protocol = &protocolOf(*wanted.protocol);
    settings.setup = required(setupOf(*settings.protocol, wanted));
    settings.members = required(membersOf(*settings.setup, wanted));
    settings.cluster = wanted.cluster ? wanted.cluster->text : settings.protocol->card().id;
    settings.clusterId = wanted.clusterId ? wanted.clusterId->text : std::string();
    settings.directory = wanted.data->text;
    settings.tlsFiles = wanted.tls;
    settings.allowFaults = wanted.allowFaults.value_or(false);
    resolveIdAndAddresses(wanted, settings);
    understandLog(wanted, settings);
    if (wanted.tokenFile) {
        if (settings.tlsFiles.isConfigured()) {
            refuse(wanted.tokenFile->wrong("expected either TLS or a token, not both"));
        }
        settings.token = required(real::cluster::readTokenFile(wanted.tokenFile->text));
    }
    checkSafety(wanted, settings);
    return settings;
}

} // namespace lightcone::node_program
