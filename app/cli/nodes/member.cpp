#include "app/cli/grammar/standard_streams.h"
#include "app/cli/nodes/operator_connection.h"
#include "engine/describe/described.h"
#include "engine/node/catalog.h"
#include "engine/node/parameters.h"
#include "engine/real/cluster/admin/cluster_folders.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/roster.h"
#include "engine/real/cluster/storage/filesystem.h"

#include <boost/json.hpp>

#include <algorithm>
#include <filesystem>
#include <fmt/format.h>
#include <iostream>
#include <thread>

namespace lightcone::cli {

namespace {

/// Parses a new member's addresses: "HOST:PORT" for the peer port, optionally followed by
/// ",HOST:PORT" for the control port.
real::cluster::MemberAddress newAddresses(const std::string& text, bool hasTls)
{
    const auto comma = text.find(',');
    const auto peer = real::cluster::parseAddress(text.substr(0, comma));
    if (!peer) {
        refuse("expected the name of a spare or the new member's address: " + peer.error().message);
    }
    const auto first = peer->text();
    const auto usual = first.substr(0, first.rfind(':') + 1)
        + std::to_string(peer->port + real::cluster::controlOffset);
    const auto control = required(
        real::cluster::parseAddress(comma == std::string::npos ? usual : text.substr(comma + 1)));
    if (!hasTls && !(real::cluster::isLoopback(*peer) && real::cluster::isLoopback(control))) {
        refuse("a cluster without TLS must stay on this machine: expected a loopback address");
    }
    return {{}, {}, first, control.text()};
}

/// Changes the membership of a running cluster. Each step is idempotent, so repeating the command
/// resumes an interrupted change.
class MemberChange
{
public:
    MemberChange(OperatorConnection& link, const node::Protocol& protocol,
                 std::filesystem::path root, Duration wait)
        : m_link(link)
        , m_protocol(protocol)
        , m_root(std::move(root))
        , m_wait(wait)
    {
    }

    /// Adds the member `target`, which is a spare's name or an address. If `leaving` is not empty,
    /// removes that member first.
    void add(const std::string& target, const std::string& leaving = {})
    {
        // First run the steps that can fail without changing the cluster.
        if (!leaving.empty()) {
            checkMajorityWithout(leaving);
        }
        const auto member = prepare(target, leaving);
        if (!leaving.empty()) {
            remove(leaving);
        }
        announce({{member}, {}});
        required(real::cluster::addMemberToUserFiles(m_root, member));
        join(member.name);
    }

    void remove(const std::string& name)
    {
        checkMajorityWithout(name);
        required(m_link.request("removeServer " + name));
        announce({{}, {addressOf(name).id}}, name);
        std::cout << name << " was removed. Its process stops, and its data is no longer needed.\n";
        required(m_link.refresh());
    }

private:
    /// Returns the member's addresses. The health report and the welcome message list the members
    /// in the same order, so one index applies to both.
    [[nodiscard]] real::cluster::MemberAddress addressOf(const std::string& name) const
    {
        const auto place = m_link.health().member(name) - m_link.health().members.data();
        return m_link.admin().fullestResponse().welcome.members.at(static_cast<std::size_t>(place));
    }

    void checkMajorityWithout(const std::string& name) const
    {
        int voters = 0;
        int running = 0;
        for (const auto& member : m_link.health().members) {
            if (member.votes && member.name != name) {
                ++voters;
                running += member.whyDown.empty() ? 1 : 0;
            }
        }
        if (2 * running <= voters) {
            refuse(fmt::format(
                "without {}, only {} of {} members would be running: expected a majority", name,
                running, voters));
        }
    }

    /// Returns the existing member that `target` refers to, or writes the folder for a new member.
    real::cluster::MemberAddress prepare(const std::string& target, const std::string& leaving)
    {
        if (const auto* named = m_link.health().member(target)) {
            if (named->removed || target == leaving) {
                refuse("the name of a removed member cannot be reused: expected the new member's "
                       "address");
            }
            return addressOf(target);
        }
        const auto member = newAddresses(target, m_link.admin().plan().tls != nullptr);
        for (const auto& each : m_link.health().members) {
            if (each.peer == member.peer && !each.removed && each.name != leaving) {
                return addressOf(each.name);
            }
        }
        auto folders = foldersWith(member);
        const auto& named = folders.members.back();
        const auto file = m_root / named.name / "node.toml";
        if (const auto old = real::cluster::posixFilesystem().read(file)) {
            if (!old->contains('"' + named.peer + '"')) {
                refuse("is configured for another address: move its folder elsewhere", file);
            }
        } else {
            required(folders.writeNode(named));
        }
        return named;
    }

    /// The cluster's configuration with one more spare.
    [[nodiscard]] real::cluster::ClusterFolders
    foldersWith(real::cluster::MemberAddress member) const
    {
        const auto& known = m_link.admin().fullestResponse();
        const auto& card = m_protocol.card();
        if (known.welcome.shapes != real::cluster::watchedShapes(card)) {
            refuse(fmt::format("a member runs another build of {} ({}), whose parameters this "
                               "build cannot read: upgrade all nodes first",
                               card.id, real::cluster::printable(known.welcome.software)));
        }
        const auto given =
            required(real::cluster::decodeTermsParameters(m_protocol, known.terms.parameters));
        const auto setup = required(real::cluster::withOneMoreSpare(m_protocol, given));
        real::cluster::ClusterFolders folders{m_root, m_link.health().cluster,
                                              known.welcome.belongs.clusterId, card.id};
        folders.parameters = node::changedParameters(card, setup->parameters);
        boost::system::error_code ignored;
        const auto json = boost::json::parse(known.body, ignored);
        const auto* faults = json.find_pointer("/allowFaults", ignored);
        folders.allowFaults = faults != nullptr && *faults == true;
        member.id = setup->members.back().id;
        member.name = setup->members.back().name;
        folders.members = known.welcome.members;
        folders.members.push_back(std::move(member));
        folders.token = m_link.admin().plan().hello.token;
        if (m_link.admin().plan().tls) {
            folders.authority = required(real::cluster::readAuthority(m_root));
        }
        return folders;
    }

    /// Sends the roster change to the first running voter, which forwards it to the other members.
    /// Two competing changes therefore reach the same node, which refuses the second.
    void announce(const real::cluster::Roster& roster, const std::string& except = {})
    {
        auto& admin = m_link.admin();
        for (const auto& member : m_link.health().members) {
            if (member.whyDown.empty() && member.votes && member.name != except) {
                const auto answers = admin.sendToAll({admin.controlAddressOf(member.name)},
                                                     real::cluster::ChangeRoster{1, roster},
                                                     std::chrono::seconds(30));
                if (const auto& why = answers.front().whyNot; !why.empty()) {
                    refuse(member.name + " did not apply the membership change: " + why);
                }
                return;
            }
        }
        refuse("no member is running");
    }

    void join(const std::string& name)
    {
        std::cout << fmt::format(
            "Waiting for {}. Start it on its machine: lightcone-node --config {}\n", name,
            (m_root / name / "node.toml").string())
                  << std::flush;
        const auto end = real::cluster::steadyNow() + m_wait;
        std::string why = "it is not running";
        do {
            const auto* member = m_link.refresh() ? m_link.health().member(name) : nullptr;
            if (member != nullptr && member->whyDown.empty()) {
                const auto done = m_link.request("addServer " + name);
                if (done) {
                    std::cout << name << " has caught up and is now a voting member.\n";
                    return;
                }
                why = done.error().message;
            }
            std::this_thread::sleep_for(std::chrono::milliseconds(200));
        } while (real::cluster::steadyNow() < end);
        refuse(fmt::format("{} is not a voting member yet ({}): repeat this command to continue",
                           name, why));
    }

    OperatorConnection& m_link;
    const node::Protocol& m_protocol;
    std::filesystem::path m_root;
    Duration m_wait;
};

const node::Protocol& changeableProtocol(OperatorConnection& link)
{
    const auto& health = link.health();
    const auto* protocol = node::findProtocol(health.protocol);
    if (protocol == nullptr || !real::cluster::supportsMembershipChanges(protocol->card())) {
        refuse("a cluster of " + health.protocol
               + " cannot add or remove members; "
                 "'lightcone-node inspect' shows how to repair a member");
    }
    if (const auto& why = link.admin().fullestResponse().terms.whyNoRequests; !why.empty()) {
        refuse(link.admin().plan().tls
                   ? "expected the certificate of an operator, found an observer's"
                   : real::cluster::printable(why));
    }
    return *protocol;
}

} // namespace

int changeMember(const Arguments& arguments)
{
    Options given("member");
    given.add()("dir", options::value<std::string>(),
                "the directory that 'lightcone-node init' wrote; by default the parent of the "
                "cluster file's directory")(
        "wait", options::value<std::string>()->default_value("10m"),
        "how long a new member may take to start and to catch up");
    addOperatorOptions(given);
    given.parse(arguments);
    const auto rest = given.list("words");
    const auto action = rest.empty() ? "" : rest.front();
    const bool known = action == "add" || action == "remove" || action == "replace";
    if (!known || (rest.size() != 3 && (action != "replace" || rest.size() != 4))) {
        refuse("expected add CLUSTER HOST:PORT, remove CLUSTER NAME, or "
               "replace CLUSTER NAME [HOST:PORT]");
    }
    const auto wait = durationOf(given, "wait");
    OperatorConnection link(given, rest[1]);
    const auto& protocol = changeableProtocol(link);
    const auto* old = link.health().member(rest[2]);
    if (action != "add" && old == nullptr) {
        refuse("there is no member named '" + rest[2] + "'");
    }
    if (action != "remove" && !given.has("dir")
        && (rest[1] == standardInputPath || !std::filesystem::exists(rest[1]))) {
        refuse("expected --dir, for the new member's folder");
    }
    const auto beside = (std::filesystem::path(rest[1]).parent_path() / "..").lexically_normal();
    MemberChange change(link, protocol, given.find("dir").value_or(beside.string()), wait);
    const auto work = [&] {
        if (action == "remove") {
            change.remove(rest[2]);
        } else if (action == "add" || old == nullptr) {
            change.add(rest[2]);
        } else {
            change.add(rest.size() == 4 ? rest[3] : old->peer + "," + old->control, rest[2]);
        }
        return exitSuccess;
    };
    return runReportingErrors("member", work, exitFailed);
}

} // namespace lightcone::cli
