#pragma once

#include "engine/protocols/saga/parameters.h"
#include "engine/protocols/saga/state.h"

#include <vector>

namespace lightcone::protocols::saga {

/// How long to wait for a step, and how often to try it.
struct RetryPolicy
{
    Duration timeout{};
    std::uint32_t retries = 0;
    Duration backOff{};
    Duration maxBackOff{};
};

/// The parsed script and the layout of the cluster: which node runs each service, starts each saga
/// and owns each number.
struct Plan
{
    Script script;
    Mode mode = Mode::Orchestrated;
    RetryPolicy policy;
    std::vector<NodeId> origins; ///< the nodes that start and number sagas

    /// The parameters must be valid.
    explicit Plan(const Parameters&);

    static constexpr NodeId orchestrator = NodeId(1);

    [[nodiscard]] bool isOrchestrated() const { return mode == Mode::Orchestrated; }
    [[nodiscard]] NodeId nodeOf(std::size_t service) const
    {
        return NodeId(static_cast<std::uint32_t>(service) + (isOrchestrated() ? 2 : 1));
    }
    [[nodiscard]] NodeId nodeOf(const StepPlan& step) const { return nodeOf(step.service); }

    /// Returns nullptr for the orchestrator.
    [[nodiscard]] const ServicePlan* serviceOf(NodeId node) const;

    /// Returns the node that owns the number `key`, or an empty id if there is none.
    [[nodiscard]] NodeId ownerOf(std::string_view key) const;

    /// Returns the node that starts sagas of this type.
    [[nodiscard]] NodeId originOf(const SagaPlan& saga) const
    {
        return isOrchestrated() ? orchestrator : nodeOf(saga.steps.front());
    }
    [[nodiscard]] std::size_t originIndex(SagaId saga) const
    {
        return static_cast<std::size_t>((saga - 1) % origins.size());
    }
    [[nodiscard]] NodeId originOf(SagaId saga) const { return origins[originIndex(saga)]; }

    /// Returns the number of the origin's next saga. `newest` is 0 if the origin has not started
    /// any saga.
    [[nodiscard]] SagaId numberAfter(SagaId newest, NodeId origin) const;

    [[nodiscard]] RetryPolicy policyOf(const StepPlan& step) const;

    [[nodiscard]] std::string nameOf(NodeId node) const;
    [[nodiscard]] std::string stepName(std::string_view saga, std::size_t step) const;
};

} // namespace lightcone::protocols::saga
