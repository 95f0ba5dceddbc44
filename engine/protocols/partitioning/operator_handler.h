#pragma once

#include "engine/protocols/partitioning/planner.h"
#include "engine/protocols/partitioning/role_view.h"

namespace lightcone::protocols::partitioning {

/// Handles operators' requests on the map service. The response contains the decision; the moves
/// happen afterwards.
class OperatorHandler : public RoleView
{
public:
    using RoleView::RoleView;

    void handleRequest(const Moment&, RequestId, const Add&, Out&);
    void handleRequest(const Moment&, RequestId, const Drain&, Out&);
    void handleRequest(const Moment&, RequestId, const Lose&, Out&);
    void handleRequest(const Moment&, RequestId, const Move&, Out&);
    void handleRequest(const Moment&, RequestId, const Split&, Out&);
    void handleRequest(const Moment&, RequestId, const Merge&, Out&);
    void handleRequest(const Moment&, RequestId, const Rebalance&, Out&);
    [[nodiscard]] bool repeatResponse(RequestId, Out&) const;

private:
    void commitAndReply(RequestId, const Planned&, Out&);
    void commitAndRefuse(RequestId, std::string why, Out&);
    void changeMembership(RequestId, NodeId, Store, Out&);
    void recordPlannedMoves(const std::vector<Wish>&, Out&);
    void planMoves(RequestId, const std::vector<Wish>&, Out&);
    [[nodiscard]] bool requireStore(RequestId, NodeId, Out&);
    [[nodiscard]] std::size_t activeStores(NodeId without = {}) const;
    [[nodiscard]] Planner planner() const { return Planner(m_node); }

    const Directory& m_directory = m_node.m_directory;
    PerNode<Instant>& m_leases = m_node.m_leases;
};

} // namespace lightcone::protocols::partitioning
