#include "app/node/machines.h"

#include "app/common/wrong_input.h"
#include "engine/core/ascii.h"
#include "engine/language/plural.h"
#include "engine/modules/modules.h"
#include "engine/real/cluster/admin/cluster_folders.h"
#include "engine/real/cluster/wire/address.h"

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>

namespace lightcone::node_program {

namespace {

using Lines = std::vector<std::string>;

/// Normalises a host name, so that two spellings such as "localhost" and "127.0.0.1" compare equal.
std::string machineKey(std::string host)
{
    std::ranges::transform(host, host.begin(), ascii::toLower);
    return host == "localhost" ? "127.0.0.1" : host;
}

const std::string& hostOf(const Lines& hosts, std::size_t member, bool spread)
{
    return member < hosts.size() ? hosts[member]
        : spread                 ? hosts[(member - 1) % hosts.size()]
                                 : hosts.back();
}

/// Returns the members that count towards a majority: the role whose size equals the parameter
/// `nodes`, or else all members except spares.
std::vector<NodeId> countedMembers(const node::Setup& setup)
{
    std::vector<NodeId> all;
    std::map<std::string, std::vector<NodeId>> byRole;
    for (const auto& member : setup.members) {
        if (!member.spare) {
            all.push_back(member.id);
            byRole[member.role].push_back(member.id);
        }
    }
    const auto* nodes = setup.parameters.find("nodes");
    if (nodes != nullptr && nodes->isNumber()) {
        for (const auto& member : setup.members) {
            // If several roles have that size, take the last, because routers are listed before the
            // stores that they serve.
            const auto& ids = byRole[member.role];
            all = static_cast<double>(ids.size()) == nodes->asReal() ? ids : all;
        }
    }
    return all;
}

/// The files of the protocols that --protocol-module has loaded.
std::vector<std::filesystem::path> ownModules()
{
    std::vector<std::filesystem::path> files;
    const auto flags = modules::moduleFlags();
    for (std::size_t i = 1; i < flags.size(); i += 2) {
        files.emplace_back(flags[i]);
    }
    return files;
}

/// Returns the shell command for the program `name` in this program's directory, with the flags
/// that load the protocol's module.
std::string localProgram(const InitOptions& requested, const char* name)
{
    auto words = shellQuoted(std::filesystem::path(requested.program).replace_filename(name));
    for (const auto& flag : modules::moduleFlags()) {
        words += " " + shellQuoted(flag);
    }
    return words;
}

std::string fileIn(const InitOptions& requested, const std::string& folder, const char* name)
{
    return shellQuoted(std::filesystem::path(requested.directory) / folder / name);
}

std::string portsComment(const Machine& machine)
{
    Lines names;
    std::vector<std::uint16_t> peer;
    std::vector<std::uint16_t> control;
    for (const auto& member : machine.members) {
        names.push_back(member.name);
        peer.push_back(real::cluster::parseAddress(member.peer)->port);
        control.push_back(real::cluster::parseAddress(member.control)->port);
    }
    return fmt::format("# {} runs {}. Open TCP {} for nodes and clients, and {} for operators.",
                       machine.host, fmt::join(names, ", "), fmt::join(peer, ", "),
                       fmt::join(control, ", "));
}

/// Returns the shell command that installs and starts a node as a systemd service. The second mkdir
/// fails on purpose if the machine already has a node with that name.
std::string serviceCommand(const std::string& folder, const std::string& name)
{
    return fmt::format("sudo mkdir -p /etc/lightcone && sudo mkdir {1} && "
                       "sudo install -d -m 750 -g lightcone {1} && "
                       "sudo install -m 640 -g lightcone {0}/* {1} && rm -r {0} && "
                       "sudo systemctl enable --now {2}",
                       shellQuoted(folder + "/" + name), shellQuoted("/etc/lightcone/" + name),
                       shellQuoted("lightcone-node@" + name));
}

std::string backgroundCommand(const std::string& folder, const std::string& name)
{
    std::string flags;
    for (const auto& module : ownModules()) {
        flags += " --protocol-module " + shellQuoted(folder / module.filename());
    }
    return fmt::format("nohup lightcone-node{} --config {} >> {} 2>&1 &", flags,
                       shellQuoted(folder + "/" + name + "/node.toml"),
                       shellQuoted(folder + "/" + name + ".log"));
}

void addRemoteCommands(const InitOptions& requested, const Machine& machine, Lines& lines)
{
    // The folder's name includes the cluster id, so a new cluster never uses an earlier cluster's
    // data.
    constexpr std::size_t idDigits = 8;
    const auto folder = requested.protocol + "-" + requested.id.substr(0, idDigits);
    // -h follows symbolic links, because a module may be a link.
    auto pack = "tar -chf - -C " + shellQuoted(requested.directory);
    for (const auto& member : machine.members) {
        pack += " " + shellQuoted(member.name);
    }
    for (const auto& module : ownModules()) {
        pack += fmt::format(" -C {} {}", shellQuoted(module.parent_path()),
                            shellQuoted(module.filename()));
    }
    lines.push_back(portsComment(machine));
    lines.push_back(fmt::format("{0} | ssh {1} 'mkdir -p {2} && tar -xof - -C {2}'", pack,
                                machine.host, folder));
    for (const auto& member : machine.members) {
        // Without -n, ssh would consume the commands that the user pastes after this one. A service
        // needs -t instead, because sudo needs a terminal.
        lines.push_back(
            fmt::format("ssh {} {} {}", requested.asService ? "-t" : "-n", machine.host,
                        shellQuoted(requested.asService ? serviceCommand(folder, member.name)
                                                        : backgroundCommand(folder, member.name))));
    }
}

} // namespace

std::string shellQuoted(const std::string& text)
{
    const bool isPlain = std::ranges::all_of(text, [](unsigned char c) {
        return ascii::isAlnum(c) || c >= 0x80
            || std::string_view("_-./:@,+").find(static_cast<char>(c)) != std::string_view::npos;
    });
    if (isPlain && !text.empty()) {
        return text;
    }
    std::string word = "'";
    for (const char c : text) {
        word += c == '\'' ? std::string("'\\''") : std::string(1, c);
    }
    return word + "'";
}

bool hasSeveralMachines(const std::vector<std::string>& hosts)
{
    return std::ranges::any_of(
        hosts, [&](const auto& host) { return machineKey(host) != machineKey(hosts.front()); });
}

bool hasRemoteHost(const std::vector<std::string>& hosts)
{
    return std::ranges::any_of(
        hosts, [](const auto& host) { return !real::cluster::isLoopback({host, 0}); });
}

std::vector<Machine> assignMachines(const InitOptions& requested, const node::Setup& setup,
                                    bool spread)
{
    using real::cluster::controlOffset;
    const auto count = setup.members.size();
    constexpr std::size_t highestPort = 65535;
    if (requested.basePort + controlOffset + count > highestPort || requested.basePort == 0
        || count > controlOffset) {
        refuse("expected a base port of at least 1 that leaves room for "
               + language::counted(count, "node") + " below 65536, found "
               + std::to_string(requested.basePort));
    }
    const auto hosts = requested.hosts.empty() ? Lines{"127.0.0.1"} : requested.hosts;
    std::vector<Machine> machines;
    for (std::size_t i = 0; i < count; ++i) {
        const auto& member = setup.members[i];
        const auto& host = hostOf(hosts, i, spread);
        const auto known = std::ranges::find(
            machines, machineKey(host), [](const Machine& each) { return machineKey(each.host); });
        auto& machine = known != machines.end()
            ? *known
            : machines.emplace_back(Machine{host, real::cluster::isLoopback({host, 0})});
        const auto port = static_cast<std::uint16_t>(
            requested.basePort + 1 + (requested.samePorts ? machine.members.size() : i));
        const real::cluster::Address peer{host, port};
        const real::cluster::Address control{host,
                                             static_cast<std::uint16_t>(port + controlOffset)};
        required(real::cluster::parseAddress(peer.text()));
        if (host.starts_with('-')) {
            refuse("--host: expected a name or an address, found '" + host + "'");
        }
        if (!requested.tls && !machine.isLoopback) {
            refuse("a cluster without TLS must stay on this machine: '" + host
                   + "' is not a loopback address");
        }
        machine.members.push_back(
            {member.id, member.name, peer.text(), control.text(), member.takesRequests});
    }
    return machines;
}

std::vector<std::string> placementWarnings(const node::Setup& setup,
                                           const std::vector<Machine>& machines)
{
    const auto counted = countedMembers(setup);
    if ((machines.size() == 1 && machines.front().isLoopback) || counted.size() < 2) {
        return {};
    }
    Lines warnings;
    for (const auto& machine : machines) {
        Lines names;
        for (const auto& member : machine.members) {
            if (std::ranges::contains(counted, member.id)) {
                names.push_back(member.name);
            }
        }
        const bool half = 2 * names.size() == counted.size();
        if (2 * names.size() > counted.size()
            || (half && setup.parameters.find("nodes") != nullptr)) {
            warnings.push_back(fmt::format(
                "{} holds {} of the {} nodes ({}): if that machine fails, no majority is left",
                machine.host, half ? "half" : "a majority", counted.size(),
                fmt::join(names, ", ")));
        }
        const bool hasMonitor = std::ranges::any_of(machine.members, [&](const auto& member) {
            return setup.member(member.id)->role == "monitor";
        });
        if (hasMonitor && !names.empty() && names.size() < counted.size()) {
            warnings.push_back(
                fmt::format("{} holds the monitor and {}: if that machine fails, no view change is "
                            "possible; with --nodes {}, add one more --host for the monitor",
                            machine.host, fmt::join(names, ", "), counted.size()));
        }
        if (machine.isLoopback && !std::ranges::all_of(machines, &Machine::isLoopback)) {
            warnings.push_back(machine.host
                               + " is a loopback address, which the other machines cannot reach");
        }
    }
    return warnings;
}

std::vector<std::string> startCommands(const InitOptions& requested,
                                       const std::vector<Machine>& machines)
{
    Lines lines{std::ranges::all_of(machines, &Machine::isLoopback)
                    ? "# Paste these lines to start the cluster."
                    : "# Install Lightcone on each machine, then paste these lines here."};
    for (const auto& machine : machines) {
        if (!machine.isLoopback) {
            addRemoteCommands(requested, machine, lines);
            continue;
        }
        for (const auto& member : machine.members) {
            lines.push_back(fmt::format("{} --config {} &",
                                        localProgram(requested, "lightcone-node"),
                                        fileIn(requested, member.name, "node.toml")));
        }
    }
    lines.emplace_back("# Check the cluster. Nodes need a few seconds to find each other.");
    lines.push_back(fmt::format("sleep 5; {} status {}", localProgram(requested, "lightcone-cli"),
                                fileIn(requested, "operator", "cluster.toml")));
    return lines;
}

} // namespace lightcone::node_program
