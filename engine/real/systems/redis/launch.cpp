#include "engine/real/systems/redis/launch.h"

#include "engine/describe/described.h"
#include "engine/real/systems/redis/resp.h"

#include <algorithm>
#include <fmt/format.h>

// Each member announces its proxy's address, and members learn only announced addresses. So the
// connections after a failover pass through the proxies too. Redis saves the learned addresses in
// its configuration file, and reads them again after a restart.
namespace lightcone::real::systems::redis {

namespace {

std::string runIdOf(NodeId sentinel)
{
    return fmt::format("{:08x}{:032x}", sentinel.value, 0);
}

std::string serverConfiguration(const ClusterLayout& layout, const MemberSite& site)
{
    const auto set = parametersOf(layout);
    const auto seconds = [](Duration time) {
        return std::chrono::ceil<std::chrono::seconds>(time).count();
    };
    // fsync is off, because a crash kills only the process, and the page cache survives. Diskless
    // sync is off, because a snapshot from a file uses the stream's connection in all Redis
    // versions.
    auto text = fmt::format("save \"\"\n"
                            "appendonly {}\n"
                            "appendfsync no\n"
                            "repl-diskless-sync no\n"
                            "repl-ping-replica-period 1\n"
                            "repl-timeout {}\n"
                            "min-replicas-to-write {}\n"
                            "min-replicas-max-lag {}\n"
                            "replica-announce-ip 127.0.0.1\n"
                            "replica-announce-port {}\n",
                            set.appendOnly ? "yes" : "no", seconds(set.linkTimeout),
                            set.minReplicas, seconds(set.maxLag), site.proxyPort);
    text += fmt::format("masterauth \"{}\"\n", layout.secret);
    if (&site != &layout.sites.front()) {
        text += fmt::format("replicaof 127.0.0.1 {}\n", layout.sites.front().proxyPort);
    }
    return text;
}

std::string sentinelConfiguration(const ClusterLayout& layout, const MemberSite& site)
{
    const auto set = parametersOf(layout);
    const std::chrono::milliseconds unit(1);
    auto text = fmt::format("sentinel myid {}\n"
                            "sentinel announce-ip 127.0.0.1\n"
                            "sentinel announce-port {}\n"
                            "sentinel monitor lightcone 127.0.0.1 {} {}\n"
                            "sentinel down-after-milliseconds lightcone {}\n"
                            "sentinel failover-timeout lightcone {}\n",
                            runIdOf(site.member.id), site.proxyPort, layout.sites.front().proxyPort,
                            set.quorum != 0 ? set.quorum : set.sentinels / 2 + 1,
                            set.suspectAfter / unit, set.failoverTimeout / unit);
    text += fmt::format("sentinel auth-pass lightcone \"{}\"\n", layout.secret);
    // List the other members, because a Sentinel would need ten seconds to discover them.
    for (const auto& other : layout.sites) {
        if (other.member.role == sentinelRole && &other != &site) {
            text += fmt::format("sentinel known-sentinel lightcone 127.0.0.1 {} {}\n",
                                other.proxyPort, runIdOf(other.member.id));
        } else if (other.member.role != sentinelRole && &other != &layout.sites.front()) {
            text += fmt::format("sentinel known-replica lightcone 127.0.0.1 {}\n", other.proxyPort);
        }
    }
    return text;
}

} // namespace

Result<std::vector<node::Member>> membersOf(const Parameters& set)
{
    std::vector<node::Member> members;
    for (std::uint32_t number = 1; number <= set.replicas + 1; ++number) {
        members.push_back({NodeId(number), fmt::format("n{}", number), ""});
    }
    for (std::uint32_t number = 1; number <= set.sentinels; ++number) {
        members.push_back({NodeId(set.replicas + 1 + number), fmt::format("s{}", number),
                           std::string(sentinelRole), 0, false});
    }
    return members;
}

LaunchSpec launchOf(const ClusterLayout& layout, NodeId id)
{
    const auto& site = layout.siteOf(id);
    const bool isSentinel = site.member.role == sentinelRole;
    LaunchSpec launch{{std::string(serverProgram), "redis.conf"}};
    if (isSentinel) {
        launch.command.emplace_back("--sentinel");
    }
    // Without a password, any local user could make Redis write files as the user who started it.
    launch.files[std::string(passwordFile)] = layout.secret;
    launch.files["redis.conf"] =
        fmt::format("bind 127.0.0.1\nport {}\nrequirepass \"{}\"\n", site.peerPort, layout.secret)
        + (isSentinel ? sentinelConfiguration(layout, site) : serverConfiguration(layout, site));
    launch.identities = {Address{"127.0.0.1", site.proxyPort}.text(),
                         Address{"127.0.0.1", site.clientPort}.text()};
    return launch;
}

Parameters parametersOf(const ClusterLayout& layout)
{
    return describe::fromValue<Parameters>(layout.parameters).value();
}

NodeId memberAtPort(const ClusterLayout& layout, std::string_view port)
{
    const auto found = std::ranges::find(layout.sites, countIn(port), &MemberSite::proxyPort);
    return found != layout.sites.end() ? found->member.id : NodeId{};
}

NodeId sentinelWithId(const ClusterLayout& layout, std::string_view runId)
{
    const auto found = std::ranges::find_if(
        layout.sites, [runId](const MemberSite& site) { return runIdOf(site.member.id) == runId; });
    return found != layout.sites.end() ? found->member.id : NodeId{};
}

} // namespace lightcone::real::systems::redis
