#include "engine/protocols/partitioning/rescue.h"

#include "engine/node/reconciling.h"
#include "engine/protocols/partitioning/partitioning.h"
#include "engine/protocols/partitioning/reconcile.h"

// Nothing is replicated: each shard and the map have only one copy.
namespace lightcone::protocols::partitioning {
namespace {

class PartitioningRescue final : public node::Rescue
{
public:
    [[nodiscard]] node::Replacement replacement(const node::Setup& setup,
                                                NodeId self) const override
    {
        using Kind = node::Replacement::Kind;
        const auto& role = setup.member(self)->role;
        if (role == "router") {
            return {Kind::Works, "stores no data, and gets the map from the other nodes"};
        }
        return {Kind::Breaks,
                role == "storage"
                    ? "had the only copy of its shards, and would answer notFound for their keys"
                    : "had the only record of the moves of shards, and of the nodes that were "
                      "added, drained or lost"};
    }

    [[nodiscard]] node::Position positionOf(const node::Node& node, bool withDetail) const override
    {
        return {.detail = withDetail
                    ? describe::toBytes(ownershipKnownTo(node::machineOf<Partitioning>(node)))
                    : Bytes()};
    }

    [[nodiscard]] std::unique_ptr<node::Rejoin> rejoin(const node::Arrival& arrival) const override
    {
        return node::Reconciling::ifRestored(arrival, reconcileShards);
    }

    /// Returns the parameters that must not change once data is stored. The initial number and
    /// bounds of the shards may change, because the map stores the actual shards.
    [[nodiscard]] std::vector<node::FixedParameter>
    fixedParameters(const node::Setup& setup) const override
    {
        const auto& parameters = *static_cast<const Parameters*>(setup.typed.get());
        const auto strategy = parameters.strategy;
        std::vector<node::FixedParameter> fixed{
            {"strategy", isHashed(strategy) ? "hashed" : describe::nameOf(strategy),
             "the kind of shards"}};
        if (strategy == Strategy::Column) {
            const auto groups = parseGroups(parameters).value();
            fixed.push_back({"groups", groups.front().front(), "the first column"});
            for (const auto& group : groups) {
                for (const auto& column : group) {
                    fixed.push_back({"groups", group.front(), "the group of " + column});
                }
            }
        }
        // A lease is safe only if its holder assumes the same length as the map service.
        fixed.push_back({"lease", toScenarioText(parameters.lease)});
        return fixed;
    }

    [[nodiscard]] node::Reconfiguration reconfiguration(const node::FixedParameter& before,
                                                        const node::FixedParameter*,
                                                        const node::Disk&) const override
    {
        using Kind = node::Reconfiguration::Kind;
        if (before.name == "lease") {
            return {}; // Members must agree on the lease, but stored data does not depend on it.
        }
        return {before.name == "strategy" ? Kind::Breaks : Kind::Loses,
                "stored keys would be looked up in the wrong shards"};
    }

    /// Returns the keys of the shards that the node owns, or has begun to hand over.
    [[nodiscard]] std::optional<Contents> contents(const node::Disk& disk) const override
    {
        Contents all;
        for (const auto& [id, shard] : node::durableOf<Partitioning>(disk).holdings.shards) {
            if (shard.standing == Standing::Owned || shard.standing == Standing::Frozen) {
                all.insert(shard.entries.begin(), shard.entries.end());
            }
        }
        return all;
    }
};

} // namespace

const node::Rescue& rescue()
{
    static const PartitioningRescue rules;
    return rules;
}

} // namespace lightcone::protocols::partitioning
