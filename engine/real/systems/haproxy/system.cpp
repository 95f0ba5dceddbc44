#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/haproxy/statistics.h"

namespace lightcone::real::systems::haproxy {

namespace {

Types typesOfHaproxy()
{
    auto types = typesOf<Parameters, State, Message, Request, Reply>();
    types.write = &describe::layoutOf<Write>();
    return types;
}

Traits traitsOfHaproxy()
{
    return {.programs = {{"haproxy", "haproxy", {}, {"/usr/local/sbin", "/usr/sbin"}}},
            .onePort = true,
            .usualPort = 8404,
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

    [[nodiscard]] Launch launch(const Layout& layout, NodeId id) const override
    {
        return launchOf(layout, id);
    }

    [[nodiscard]] Result<std::unique_ptr<Service>> service(ServiceHost& host) const override
    {
        return backendOf(host);
    }

    [[nodiscard]] std::unique_ptr<Decoder> decoder(const Layout&, NodeId, NodeId) const override
    {
        return decoderOf();
    }

    [[nodiscard]] std::unique_ptr<Client> client(Loop& loop, const Contact& contact) const override
    {
        return clientOf(loop, contact, nullptr);
    }

    [[nodiscard]] std::unique_ptr<Client> clientAt(Loop& loop, const Layout& layout,
                                                   NodeId id) const override
    {
        return clientOf(loop, {{"127.0.0.1", layout.of(id).clientPort}}, &layout);
    }

    [[nodiscard]] std::unique_ptr<Probe> probe(Loop& loop, const Contact& contact,
                                               Resolve resolve) const override
    {
        return probeOf(loop, contact, std::move(resolve));
    }

    [[nodiscard]] std::unique_ptr<Probe> probeAt(Loop& loop, const Layout& layout, NodeId,
                                                 Resolve resolve) const override
    {
        return probeOf(loop, socketOf(layout), std::move(resolve));
    }

    [[nodiscard]] std::unique_ptr<Checker> checker(const Layout& layout) const override
    {
        return checkerOf(layout);
    }

    [[nodiscard]] std::unique_ptr<Observer> observer(const Layout& layout) const override
    {
        return observerOf(layout);
    }

    /// A watched server may stand behind several balancers.
    [[nodiscard]] describe::Value among(const describe::Value& state, NodeId self,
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

    [[nodiscard]] bool serves(const describe::Value& state) const override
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
