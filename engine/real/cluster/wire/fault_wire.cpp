#include "engine/real/cluster/wire/fault_wire.h"

#include <optional>

namespace lightcone::real::cluster::wire {

namespace {

struct ToWire
{
    template <class Same>
    Fault operator()(const Same& same) const
    {
        return same;
    }
    Fault operator()(const faults::network::HealAll&) const { return faults::network::Rejoin{}; }
    Fault operator()(const cluster::ResetLinks& links) const
    {
        return ResetLinks{links.from, links.to, links.oneWay};
    }
    Fault operator()(const faults::network::AddRule& add) const
    {
        const auto& rule = add.rule;
        return AddRule{add.name,
                       rule.action,
                       rule.message,
                       rule.from.value_or(NodeId{}),
                       rule.to.value_or(NodeId{}),
                       rule.chance,
                       rule.delay,
                       rule.limit};
    }
    Fault operator()(const faults::network::RemoveRule& remove) const
    {
        return RemoveRule{remove.rule};
    }
    Fault operator()(const faults::network::ClearRules&) const { return RemoveRule{}; }
    Fault operator()(const faults::network::SetDisk& set) const
    {
        const auto& condition = set.condition;
        SetDisk disk{set.node};
        disk.full = condition.kind == faults::network::DiskKind::Full;
        if (condition.kind == faults::network::DiskKind::Slow) {
            disk.latency = condition.latency;
            disk.factor = condition.latency > Duration::zero() ? 1 : condition.factor;
        }
        return disk;
    }
};

std::optional<NodeId> optionalNode(NodeId node)
{
    return node ? std::optional(node) : std::nullopt;
}

struct FromWire
{
    template <class Same>
    cluster::Fault operator()(const Same& same) const
    {
        return same;
    }
    cluster::Fault operator()(const faults::network::Rejoin& rejoin) const
    {
        return rejoin.node ? cluster::Fault(rejoin) : cluster::Fault(faults::network::HealAll{});
    }
    cluster::Fault operator()(const ResetLinks& links) const
    {
        return cluster::ResetLinks{links.from, links.to, links.oneWay};
    }
    cluster::Fault operator()(const AddRule& add) const
    {
        const faults::network::Rule rule{
            add.action, add.message, optionalNode(add.from), optionalNode(add.to), add.chance,
            add.delay,  add.limit};
        return faults::network::AddRule{rule, add.name};
    }
    cluster::Fault operator()(const RemoveRule& remove) const
    {
        return remove.rule.empty() ? cluster::Fault(faults::network::ClearRules{})
                                   : cluster::Fault(faults::network::RemoveRule{remove.rule});
    }
    cluster::Fault operator()(const SetDisk& set) const
    {
        faults::network::DiskCondition condition;
        if (set.full) {
            condition.kind = faults::network::DiskKind::Full;
        } else if (set.factor != 1 || set.latency != Duration::zero()) {
            condition.kind = faults::network::DiskKind::Slow;
            condition.factor = set.factor;
            condition.latency = set.latency;
        }
        return faults::network::SetDisk{set.node, condition};
    }
};

} // namespace

Fault toWire(const cluster::Fault& fault)
{
    return std::visit(ToWire{}, fault);
}

cluster::Fault fromWire(const Fault& fault)
{
    return std::visit(FromWire{}, fault);
}

} // namespace lightcone::real::cluster::wire
