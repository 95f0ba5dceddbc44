#pragma once

#include "engine/protocols/partitioning/partitioning.h"
#include "tests/support/driven_node.h"
#include "tests/support/simulated_cluster.h"

#include <string>
#include <utility>

namespace lightcone::protocols::partitioning {

// The numbers of the nodes in a cluster with two routers: the map service and the first stores.
constexpr std::uint32_t mapService = 3;
constexpr std::uint32_t first = 4;
constexpr std::uint32_t second = 5;

inline const node::Protocol& partitioningProtocol()
{
    return *node::findProtocol("partitioning");
}

inline node::SetupPtr setupOf(const Parameters& parameters)
{
    return partitioningProtocol().setup(describe::toValue(parameters)).value();
}

inline Parameters with(Strategy strategy)
{
    Parameters parameters;
    parameters.strategy = strategy;
    return parameters;
}

/// Two ranges: the first belongs to s1, the second to s2.
inline Parameters twoRanges()
{
    auto parameters = with(Strategy::Range);
    parameters.bounds = "m";
    return parameters;
}

/// A simulated cluster that checks every invariant after every step.
class Cluster final : public test::SimulatedCluster<Partitioning>
{
public:
    explicit Cluster(const Parameters& parameters, const sim::Settings& settings = steady())
        : SimulatedCluster(partitioningProtocol(), setupOf(parameters), settings)
        , m_parameters(parameters)
    {
    }

    [[nodiscard]] const Partitioning& router(std::uint32_t number = 1) const { return at(number); }
    [[nodiscard]] std::uint32_t mapNumber() const { return mapId(m_parameters).value; }
    [[nodiscard]] std::uint32_t storeNumber(std::uint32_t store) const
    {
        return storeId(m_parameters, store).value;
    }
    [[nodiscard]] NodeId storeNode(std::uint32_t store) const
    {
        return storeId(m_parameters, store);
    }
    [[nodiscard]] const Partitioning& map() const { return at(mapNumber()); }
    [[nodiscard]] const Partitioning& store(std::uint32_t number) const
    {
        return at(storeNumber(number));
    }

    void startStore(std::uint32_t number) { act(sim::StartNode{storeNode(number)}); }

    /// Whether no move, split or merge of a shard is in progress or planned.
    [[nodiscard]] bool settled() const
    {
        const auto& directory = map().directory();
        return directory.changes.empty() && directory.wishes.empty() && directory.joins.empty();
    }
    bool settle(Duration within = std::chrono::seconds(5))
    {
        return until([&] { return settled(); }, within);
    }

    /// The owner of the shard according to the map.
    [[nodiscard]] NodeId ownerOf(ShardId shard) const
    {
        const auto* place = map().directory().findShard(shard);
        return place == nullptr ? NodeId{} : place->owner;
    }

    /// Sends a request and waits for the response. Returns true if the request was executed.
    bool done(Request request, std::uint32_t client = 1)
    {
        ask(std::move(request), 0, client);
        return answered(client).answer == node::Answer::Done;
    }

    /// Reads a key. Returns "none" if the key has no value.
    std::string valueOf(const std::string& key, std::uint32_t client = 1)
    {
        ask(kv::Get{key}, 0, client);
        const auto result = answeredWith<kv::Result>(client);
        return result ? result->value.value_or("none") : "no answer";
    }

    void put(const std::string& key, const std::string& value, std::uint32_t client = 1)
    {
        if (!done(kv::Put{key, value}, client)) {
            throw std::runtime_error("put " + key + " was not done: " + problem());
        }
    }

    /// Waits for a client's newest request to end, and returns why it was refused.
    [[nodiscard]] std::string refusal(std::uint32_t client = 1)
    {
        const auto ended = answered(client);
        const auto* body = node::payloadIf<node::Refusal>(ended.body.get());
        return body != nullptr ? body->reason : std::string();
    }

private:
    Parameters m_parameters;
};

/// Drives one node manually. The numbers 1 and 2 are routers, 3 is the map service, and 4 is s1.
class Process final : public test::DrivenNode<Partitioning>
{
public:
    Process(std::uint32_t number, const Parameters& parameters)
        : DrivenNode(number, parameters)
    {
    }
};

} // namespace lightcone::protocols::partitioning
