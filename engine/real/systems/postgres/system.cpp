#include "engine/real/systems/postgres/addresses.h"
#include "engine/real/systems/postgres/card.h"
#include "engine/real/systems/postgres/checker.h"
#include "engine/real/systems/postgres/client.h"
#include "engine/real/systems/postgres/coordinator.h"
#include "engine/real/systems/postgres/decoder.h"
#include "engine/real/systems/postgres/failover.h"
#include "engine/real/systems/postgres/keywords.h"
#include "engine/real/systems/postgres/launch.h"
#include "engine/real/systems/postgres/messages.h"
#include "engine/real/systems/postgres/postgres.h"
#include "engine/real/systems/postgres/probe.h"

#include <fmt/format.h>

namespace lightcone::real::systems::postgres {

namespace {

bool hasRole(const describe::Value& state, std::string_view role)
{
    return state.exists() && state.find("role")->name() == role;
}

SystemTypes typesOfPostgres()
{
    auto types = typesOf<Parameters, State, Message, Request, Reply>();
    types.write = &describe::layoutOf<Record>();
    return types;
}

SystemTraits traitsOfPostgres()
{
    const ClientConventions conventions{
        .scheme = "postgresql",
        .caCertificate = "PGSSLROOTCERT",
        .certificate = "PGSSLCERT",
        .key = "PGSSLKEY",
        .user = "PGUSER",
        .password = "PGPASSWORD",
        .hasResource = true,
        .read = readConnections,
        .addressesIn = connectionInVariables,
        .complete = resolveConnections,
    };
    return {.programs =
                {{"postgres", "postgresql", {}, {"/usr/lib/postgresql/*/bin", "/usr/pgsql-*/bin"}},
                 {.program = "initdb", .package = "postgresql", .besideFirst = true},
                 {.program = "pg_basebackup", .package = "postgresql", .besideFirst = true}},
            .onePort = true,
            .defaultPort = usualServerPort,
            .conventions = conventions,
            .refusesRoot = true};
}

class Postgres final : public System
{
public:
    Postgres()
        : System(postgresCard(), typesOfPostgres(), traitsOfPostgres())
    {
    }

    [[nodiscard]] std::vector<std::string> missingLibraries() const override
    {
        return hasLibpq() ? std::vector<std::string>() : std::vector<std::string>{"libpq5"};
    }

    [[nodiscard]] Result<std::vector<node::Member>>
    members(const describe::Value& parameters) const override
    {
        return membersOf(describe::fromValue<Parameters>(parameters).value());
    }

    [[nodiscard]] std::string connectCommand(const MemberSite& site) const override
    {
        return fmt::format("psql -h {} -p {} -U {} postgres", site.shellPathOf(""), site.clientPort,
                           superuser);
    }

    [[nodiscard]] LaunchSpec launchSpec(const ClusterLayout& layout, NodeId id) const override
    {
        return launchOf(layout, id);
    }

    [[nodiscard]] std::optional<LaunchSpec>
    restartSpec(const ClusterLayout& layout, NodeId id,
                std::span<const describe::Value> newest) const override
    {
        std::optional<LaunchSpec> launch;
        std::uint64_t highest = 1;
        for (std::uint32_t i = 0; i < newest.size() && parametersOf(layout).rejoin; ++i) {
            const auto timeline = hasRole(newest[i], "primary")
                ? describe::fromValue<State>(newest[i]).value().epoch
                : 0;
            if (timeline > highest) {
                highest = timeline;
                launch = rejoiningLaunchOf(layout, id, NodeId(i + 1), timeline);
            }
        }
        return launch;
    }

    [[nodiscard]] Result<std::unique_ptr<Service>> service(ServiceHost& host) const override
    {
        return startCoordinator(host);
    }

    [[nodiscard]] std::vector<std::string>
    procedures(const describe::Value& parameters) const override
    {
        const auto set = describe::fromValue<Parameters>(parameters).value();
        return set.shards == 1 && set.standbys > 0 && set.rejoin
            ? std::vector<std::string>{"failover"}
            : std::vector<std::string>();
    }

    [[nodiscard]] std::unique_ptr<FaultProcedure> procedure(const ClusterLayout& layout,
                                                            std::string_view) const override
    {
        return failoverProcedure(layout);
    }

    void adaptToWatching(node::Card& card) const override { adaptCardToWatching(card); }

    [[nodiscard]] std::unique_ptr<Decoder> decoder(const ClusterLayout&, NodeId,
                                                   NodeId) const override
    {
        return wireDecoder();
    }

    [[nodiscard]] std::unique_ptr<Client> client(IoLoop& loop,
                                                 const ConnectionConfig& contact) const override
    {
        return dataClient(loop, contact);
    }

    [[nodiscard]] std::unique_ptr<Client> clientAt(IoLoop& loop, const ClusterLayout& layout,
                                                   NodeId id) const override
    {
        return memberClient(loop, layout, id);
    }

    [[nodiscard]] std::unique_ptr<Probe> probe(IoLoop& loop, const ConnectionConfig& contact,
                                               MemberResolver resolve) const override
    {
        return serverProbe(loop, contact, std::move(resolve), ProbeTarget::Foreign);
    }

    [[nodiscard]] std::unique_ptr<Probe> probeAt(IoLoop& loop, const ClusterLayout& layout,
                                                 NodeId id, MemberResolver resolve) const override
    {
        return serverProbe(
            loop, contactAt(layout, layout.siteOf(id).clientPort, superuser), std::move(resolve),
            parametersOf(layout).shards > 1 ? ProbeTarget::Shard : ProbeTarget::Replica);
    }

    [[nodiscard]] std::unique_ptr<Checker> checker(const ClusterLayout& layout) const override
    {
        return tableChecker(layout);
    }

    [[nodiscard]] describe::Value
    completeState(const describe::Value& state, NodeId,
                  std::span<const describe::Value> newest) const override
    {
        if (!hasRole(state, "primary") && !hasRole(state, "backup")
            && !hasRole(state, "subscriber")) {
            return state;
        }
        auto own = describe::fromValue<State>(state).value();
        completeFromPeers(own, newest);
        return describe::toValue(own);
    }

    [[nodiscard]] std::string unwatchedPeers(NodeId id,
                                             std::span<const describe::Value> newest) const override
    {
        return unwatchedStreams(id, newest);
    }

    [[nodiscard]] bool acceptsRequests(const describe::Value& state) const override
    {
        return hasRole(state, "coordinator")
            || (hasRole(state, "primary") && !state.find("strays")->asBool());
    }

    [[nodiscard]] bool mayCause(const node::Payload& received, const node::Payload& sent,
                                bool back) const override
    {
        return mayCauseMessage(received, sent, back);
    }
};

} // namespace

const System& postgresSystem()
{
    static const Postgres system;
    return system;
}

} // namespace lightcone::real::systems::postgres
