#pragma once

#include "engine/protocols/partitioning/planner.h"
#include "engine/protocols/partitioning/role_view.h"

namespace lightcone::protocols::partitioning {

/// On the map service: the requests of operators. The answer contains the decision; the moves
/// follow.
class Operators : public RoleView
{
public:
    using RoleView::RoleView;

    void operate(const Moment&, RequestId, const Add&, Out&);
    void operate(const Moment&, RequestId, const Drain&, Out&);
    void operate(const Moment&, RequestId, const Lose&, Out&);
    void operate(const Moment&, RequestId, const Move&, Out&);
    void operate(const Moment&, RequestId, const Split&, Out&);
    void operate(const Moment&, RequestId, const Merge&, Out&);
    void operate(const Moment&, RequestId, const Rebalance&, Out&);
    [[nodiscard]] bool repeatAnswer(RequestId, Out&) const;

private:
    void answer(RequestId, const Planned&, Out&);
    void resize(RequestId, NodeId, Store, Out&);
    void recordWishes(const std::vector<Wish>&, Out&);
    void plan(RequestId, const std::vector<Wish>&, Out&);
    [[nodiscard]] bool isStore(RequestId, NodeId, Out&) const;
    [[nodiscard]] std::size_t activeStores(NodeId without = {}) const;
    [[nodiscard]] Planner planner() const { return Planner(m_node); }

    const Directory& m_directory = m_node.m_directory;
    PerNode<Instant>& m_leases = m_node.m_leases;
};

} // namespace lightcone::protocols::partitioning
