#include "engine/real/systems/etcd/etcd.h"
#include "engine/real/systems/etcd/parts.h"
#include "engine/real/systems/etcd/rafthttp.h"
#include "engine/real/systems/etcd/state.h"
#include "engine/real/systems/etcd/wire_message.h"
#include "engine/real/systems/watch/watch.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fmt/format.h>
#include <openssl/sha.h>

namespace lightcone::real::systems::etcd {
namespace {

/// Makes TLS the default if ETCDCTL_INSECURE_TRANSPORT is false. etcdctl then uses TLS even without
/// an https scheme or certificate files.
Result<void> secureAsEtcdctl(WatchPlan&, std::vector<Endpoint>& endpoints)
{
    const auto* insecure = std::getenv("ETCDCTL_INSECURE_TRANSPORT");
    if (insecure != nullptr && std::string_view(insecure).find_first_of("0fF") == 0) {
        for (auto& each : endpoints) {
            each.tls = each.tls.value_or(true);
        }
    }
    return {};
}

constexpr std::string_view clusterToken = "lightcone";

std::string loopbackUrl(std::uint16_t port)
{
    return fmt::format("http://127.0.0.1:{}", port);
}

/// Computes a founding member's id as etcd does, from its peer URL and the cluster token. So the id
/// is known before the member starts.
std::string memberIdOf(const MemberSite& site)
{
    const auto text = loopbackUrl(site.proxyPort).append(clusterToken);
    std::array<unsigned char, SHA_DIGEST_LENGTH> hash{};
    SHA1(reinterpret_cast<const unsigned char*>(text.data()), text.size(), hash.data());
    std::uint64_t id = 0;
    for (std::size_t i = 0; i < sizeof id; ++i) {
        id = id << 8U | hash.at(i);
    }
    return fmt::format("{:x}", id);
}

auto wholeMilliseconds(Duration time)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(time).count();
}

class Etcd final : public System
{
public:
    Etcd()
        : System(makeCard(), typesOf<Parameters, State, Message, Request, Reply>(),
                 {.programs = {{"etcd", "etcd-server"}},
                  .cuts = CutBehaviour::Lose,
                  .defaultPort = 2379,
                  .conventions = {.scheme = "http",
                                  .tlsScheme = "https",
                                  .addresses = "ETCDCTL_ENDPOINTS",
                                  .caCertificate = "ETCDCTL_CACERT",
                                  .certificate = "ETCDCTL_CERT",
                                  .key = "ETCDCTL_KEY",
                                  .user = "ETCDCTL_USER",
                                  .password = "ETCDCTL_PASSWORD",
                                  .complete = secureAsEtcdctl}})
    {
    }

    [[nodiscard]] Result<std::vector<node::Member>>
    members(const describe::Value& values) const override
    {
        const auto parameters = describe::fromValue<Parameters>(values).value();
        if (parameters.electionTimeout < 5 * parameters.heartbeat) {
            return fail(fmt::format("electionTimeout is {}: etcd requires at least five heartbeat "
                                    "intervals, which is {}",
                                    toText(parameters.electionTimeout),
                                    toText(5 * parameters.heartbeat)));
        }
        std::vector<node::Member> all;
        for (std::uint32_t number = 1; number <= parameters.nodes; ++number) {
            all.push_back({NodeId(number), fmt::format("n{}", number), ""});
        }
        return all;
    }

    [[nodiscard]] std::string connectCommand(const MemberSite& site) const override
    {
        return fmt::format("etcdctl --endpoints 127.0.0.1:{} member list", site.clientPort);
    }

    [[nodiscard]] LaunchSpec launchSpec(const ClusterLayout& layout, NodeId id) const override
    {
        const auto parameters = describe::fromValue<Parameters>(layout.parameters).value();
        const auto& site = layout.siteOf(id);
        std::string founders;
        for (const auto& each : layout.sites) {
            founders += fmt::format("{}{}={}", founders.empty() ? "" : ",", each.member.name,
                                    loopbackUrl(each.proxyPort));
        }
        // The defaults of --pre-vote, --snapshot-count and --logger differ by version.
        return {.command = {"etcd", "--name=" + site.member.name,
                            "--data-dir=" + (site.folder / "data").string(),
                            "--listen-client-urls=" + loopbackUrl(site.clientPort),
                            "--advertise-client-urls=" + loopbackUrl(site.clientPort),
                            "--listen-peer-urls=" + loopbackUrl(site.peerPort),
                            "--initial-advertise-peer-urls=" + loopbackUrl(site.proxyPort),
                            "--initial-cluster=" + founders, "--initial-cluster-state=new",
                            fmt::format("--initial-cluster-token={}", clusterToken),
                            fmt::format("--pre-vote={}", parameters.preVote),
                            fmt::format("--heartbeat-interval={}",
                                        wholeMilliseconds(parameters.heartbeat)),
                            fmt::format("--election-timeout={}",
                                        wholeMilliseconds(parameters.electionTimeout)),
                            fmt::format("--snapshot-count={}", parameters.snapshotThreshold),
                            "--host-whitelist=127.0.0.1", "--logger=zap", "--log-level=warn"},
                .identities = {memberIdOf(site)}};
    }

    [[nodiscard]] std::unique_ptr<Decoder> decoder(const ClusterLayout&, NodeId,
                                                   NodeId) const override
    {
        return rafthttpDecoder();
    }
    [[nodiscard]] std::unique_ptr<Client> client(IoLoop& loop,
                                                 const ConnectionConfig& contact) const override
    {
        return makeClient(loop, contact);
    }
    [[nodiscard]] std::unique_ptr<Probe> probe(IoLoop& loop, const ConnectionConfig& contact,
                                               MemberResolver resolve) const override
    {
        return makeProbe(loop, contact, std::move(resolve));
    }
    [[nodiscard]] std::unique_ptr<Checker> checker(const ClusterLayout& layout) const override
    {
        return makeChecker(layout);
    }
    [[nodiscard]] std::unique_ptr<MessageObserver>
    observer(const ClusterLayout& layout) const override
    {
        return makeObserver(layout);
    }

    [[nodiscard]] describe::Value
    completeState(const describe::Value& value, NodeId self,
                  std::span<const describe::Value> newest) const override
    {
        auto commit = value.find("commitIndex")->asUInt();
        for (std::size_t i = 0; i < newest.size(); ++i) {
            if (newest[i].exists() && i + 1 != self.value) {
                commit = std::max(commit, newest[i].find("commitIndex")->asUInt());
            }
        }
        const auto lag = commit - std::min(commit, value.find("lastApplied")->asUInt());
        auto fields = value.children();
        fields[static_cast<std::size_t>(value.find("lag") - value.children().data())] =
            describe::toValue(lag);
        return describe::Value::list(value.shape(), std::move(fields));
    }

    void adaptToWatching(node::Card& card) const override
    {
        // Without the member list, an empty field may mean a member whose id is unknown, so hide
        // it.
        card.pictures.fields.push_back({"votedFor", "!members and !votedFor", ""});
        card.pictures.fields.push_back({"leader", "!members and !leader and role=follower", ""});
        card.pictures.fields.push_back({"alarms", "!dbSize and withheld", ""});
        card.pictures.episodes = {
            {"withheld",
             "",
             {{"state", "withheld"},
              {"is", "condition"},
              {"title", "Unknown on {node}: {withheld}"}}},
        };
    }

    /// Returns true if the member knows a leader, because it then forwards requests to that leader.
    [[nodiscard]] bool acceptsRequests(const describe::Value& state) const override
    {
        return static_cast<bool>(state.find("leader")->asNode());
    }

    [[nodiscard]] std::vector<LoggedWrite> writesIn(const node::Payload& payload) const override
    {
        return writesInPayload(payload);
    }

    [[nodiscard]] bool mayCause(const node::Payload& received, const node::Payload& sent,
                                bool back) const override
    {
        return mayCauseMessage(received, sent, back);
    }
};

} // namespace

const System& etcdSystem()
{
    static const Etcd one;
    return one;
}

} // namespace lightcone::real::systems::etcd
