#include "engine/real/systems/redis/card.h"
#include "engine/real/systems/redis/client.h"
#include "engine/real/systems/redis/decoder.h"
#include "engine/real/systems/redis/launch.h"
#include "engine/real/systems/redis/probe.h"
#include "engine/real/systems/redis/redis.h"
#include "engine/real/systems/redis/status.h"
#include "engine/real/systems/redis/write_tracker.h"

#include <fmt/format.h>

namespace lightcone::real::systems::redis {

namespace {

bool hasRole(const describe::Value& state, std::string_view role)
{
    return state.exists() && state.find("role")->name() == role;
}

ConnectionConfig loginAt(const ClusterLayout& layout, NodeId id)
{
    return {.address = {"127.0.0.1", layout.siteOf(id).clientPort},
            .password = layout.secret,
            .isOurs = true};
}

class Redis final : public System
{
public:
    Redis()
        : System(redisCard(), typesOf<Parameters, State, Message, Request, Reply>(),
                 {{{std::string(serverProgram), "redis-server", {"valkey-server"}}},
                  CutBehaviour::HoldBack,
                  true,
                  6379,
                  {.scheme = "redis",
                   .tlsScheme = "rediss",
                   .hasSentinels = true,
                   .password = "REDISCLI_AUTH"},
                  {{.scheme = "valkey", .tlsScheme = "valkeys", .password = "VALKEYCLI_AUTH"}}})
    {
    }

    [[nodiscard]] Result<std::vector<node::Member>>
    members(const describe::Value& parameters) const override
    {
        return membersOf(describe::fromValue<Parameters>(parameters).value());
    }

    [[nodiscard]] std::string connectCommand(const MemberSite& site) const override
    {
        return fmt::format("REDISCLI_AUTH=$(cat {}) redis-cli -p {}",
                           site.shellPathOf(passwordFile), site.clientPort);
    }

    [[nodiscard]] LaunchSpec launchSpec(const ClusterLayout& layout, NodeId id) const override
    {
        return launchOf(layout, id);
    }

    [[nodiscard]] std::unique_ptr<Decoder> decoder(const ClusterLayout& layout, NodeId dialler,
                                                   NodeId listener) const override
    {
        return makeDecoder(layout, dialler, listener);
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

    [[nodiscard]] std::unique_ptr<Client> clientAt(IoLoop& loop, const ClusterLayout& layout,
                                                   NodeId id) const override
    {
        return makeClient(loop, loginAt(layout, id));
    }

    [[nodiscard]] std::unique_ptr<Probe> probeAt(IoLoop& loop, const ClusterLayout& layout,
                                                 NodeId id, MemberResolver resolve) const override
    {
        return makeProbe(loop, loginAt(layout, id), std::move(resolve));
    }

    [[nodiscard]] std::unique_ptr<Checker> checker(const ClusterLayout& layout) const override
    {
        return std::make_unique<WriteTracker>(layout);
    }

    [[nodiscard]] describe::Value
    completeState(const describe::Value& state, NodeId self,
                  std::span<const describe::Value> newest) const override
    {
        if (hasRole(state, "monitor")) {
            return state;
        }
        std::vector<std::optional<State>> all(newest.size());
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (newest[i].exists()) {
                all[i] = describe::fromValue<State>(newest[i]).value();
            }
        }
        auto own = describe::fromValue<State>(state).value();
        completeFromPeers(own, self, all);
        return describe::toValue(own);
    }

    /// Finds the primary as Sentinel's clients do: takes the Sentinels in order, and returns the
    /// first named server that itself reports being a primary.
    [[nodiscard]] NodeId entryPoint(std::span<const describe::Value> newest) const override
    {
        for (const auto& state : newest) {
            const auto named =
                hasRole(state, "monitor") ? state.find("primary")->asNode() : NodeId{};
            if (named && named.value <= newest.size()
                && hasRole(newest[named.value - 1], "primary")) {
                return named;
            }
        }
        return {};
    }

    void adaptToWatching(node::Card& card) const override
    {
        card.pictures.fields.push_back({"epoch", "cluster=unknown", ""});
        card.pictures.lines = {{"", "role=backup|joining and link=up and primary.{node}"}};
        card.pictures.episodes = {
            {"oneShard",
             "",
             {{"state", "cluster=unknown"},
              {"is", "condition"},
              {"title", "The state of the cluster is unknown: only one shard is seen on {node}"}}},
        };
    }

    [[nodiscard]] bool acceptsRequests(const describe::Value& state) const override
    {
        return hasRole(state, "primary");
    }

    [[nodiscard]] bool mayCause(const node::Payload& received, const node::Payload& sent,
                                bool back) const override
    {
        return mayCauseMessage(received, sent, back);
    }
};

} // namespace

const System& redisSystem()
{
    static const Redis system;
    return system;
}

} // namespace lightcone::real::systems::redis
