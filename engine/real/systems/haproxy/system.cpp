#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/haproxy/statistics.h"

#include <fmt/format.h>

namespace lightcone::real::systems::haproxy {

namespace {

SystemTypes typesOfHaproxy()
{
    auto types = typesOf<Parameters, State, Message, Request, Reply>();
    types.write = &describe::layoutOf<Write>();
    return types;
}

SystemTraits traitsOfHaproxy()
{
    return {.programs = {{"haproxy", "haproxy", {}, {"/usr/local/sbin", "/usr/sbin"}}},
            .onePort = true,
            .defaultPort = 8404,
            .conventions = {.scheme = "http",
                            .tlsScheme = "https",
                            .password = "HAPROXY_STATS_PASSWORD",
                            .hasResource = true,
                            .hasSockets = true,
                            .namesMembers = false,
                            .plainScheme = "tcp",
                            .example = "http://127.0.0.1:8404/stats, /run/haproxy/admin.sock",
                            .group = "Backend",
                            .groupHint = "only its servers; otherwise those of all backends"}};
}

bool isBalancer(const describe::Value& state)
{
    return state.exists() && state.find("role")->name() == balancerRole;
}

class Haproxy final : public System
{
public:
    Haproxy()
        : System(haproxyCard(), typesOfHaproxy(), traitsOfHaproxy())
    {
    }

    [[nodiscard]] Result<std::vector<node::Member>>
    members(const describe::Value& parameters) const override
    {
        return membersOf(describe::fromValue<Parameters>(parameters).value());
    }

    [[nodiscard]] std::string connectCommand(const MemberSite& site) const override
    {
        return fmt::format("echo 'show stat' | socat - UNIX-CONNECT:{}",
                           site.shellPathOf(socketName));
    }

    [[nodiscard]] LaunchSpec launchSpec(const ClusterLayout& layout, NodeId id) const override
    {
        return launchOf(layout, id);
    }

    [[nodiscard]] Result<std::unique_ptr<Service>> service(ServiceHost& host) const override
    {
        return makeBackend(host);
    }

    [[nodiscard]] std::unique_ptr<Decoder> decoder(const ClusterLayout&, NodeId,
                                                   NodeId) const override
    {
        return makeDecoder();
    }

    [[nodiscard]] std::unique_ptr<Client> client(IoLoop& loop,
                                                 const ConnectionConfig& contact) const override
    {
        return makeClient(loop, contact, nullptr);
    }

    [[nodiscard]] std::unique_ptr<Client> clientAt(IoLoop& loop, const ClusterLayout& layout,
                                                   NodeId id) const override
    {
        return makeClient(loop, {{"127.0.0.1", layout.siteOf(id).clientPort}}, &layout);
    }

    [[nodiscard]] std::unique_ptr<Probe> probe(IoLoop& loop, const ConnectionConfig& contact,
                                               MemberResolver resolve) const override
    {
        return makeProbe(loop, contact, std::move(resolve));
    }

    [[nodiscard]] std::unique_ptr<Probe> probeAt(IoLoop& loop, const ClusterLayout& layout, NodeId,
                                                 MemberResolver resolve) const override
    {
        return makeProbe(loop, socketOf(layout), std::move(resolve));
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

    /// Combines the reports of all balancers about a watched server, which may be behind several.
    [[nodiscard]] describe::Value
    completeState(const describe::Value& state, NodeId self,
                  std::span<const describe::Value> newest) const override
    {
        if (isBalancer(state) || std::ranges::count_if(newest, isBalancer) < 2) {
            return state;
        }
        std::vector<Upstream> views;
        for (const auto& other : newest) {
            const auto balancer =
                isBalancer(other) ? describe::fromValue<State>(other).value() : State();
            if (const auto found = balancer.backends.find(self); found != balancer.backends.end()) {
                views.push_back(found->second);
            }
        }
        return views.empty()
            ? state
            : describe::toValue(serverState(std::string(state.find("server")->asText()), views));
    }

    [[nodiscard]] bool acceptsRequests(const describe::Value& state) const override
    {
        return isBalancer(state);
    }

    void adaptToWatching(node::Card& card) const override { adaptCardToWatching(card); }
};

} // namespace

const System& haproxySystem()
{
    static const Haproxy system;
    return system;
}

} // namespace lightcone::real::systems::haproxy
