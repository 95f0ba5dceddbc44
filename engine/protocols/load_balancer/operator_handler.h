#pragma once

#include "engine/protocols/load_balancer/role_view.h"

namespace lightcone::protocols::load_balancer {

/// Responds to operators on a balancer or backend, and ensures that a repeated request changes
/// nothing.
class OperatorHandler : public RoleView
{
public:
    using RoleView::RoleView;

    [[nodiscard]] bool admitChange(Tier, RequestId, Out&) const;
    void confirmChange(RequestId, Out&);

private:
    [[nodiscard]] bool handleDuplicate(RequestId, Out&) const;
    void replyToOperator(RequestId, std::uint64_t version, Out&) const;

    const Configuration& m_configuration = m_node.m_configuration;
    const double& m_slow = m_node.m_slow;
    const double& m_failing = m_node.m_failing;
    std::deque<Operated>& m_operated = m_node.m_operated;
};

} // namespace lightcone::protocols::load_balancer
