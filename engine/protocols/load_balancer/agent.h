#pragma once

#include "engine/protocols/load_balancer/role_view.h"

namespace lightcone::protocols::load_balancer {

/// The client library: sends requests, retries within a budget, hedges, and reports results.
class Agent : public RoleView
{
public:
    using RoleView::RoleView;

    void start(Out&);
    void handleRequest(const Moment&, RequestId, const Fetch&, Out&);
    void onMessage(const Moment&, NodeId, const Relay&, Out&);
    void onAttemptTimeout(const Moment&, std::uint64_t about, Out&);
    void retry(const Moment&, std::uint64_t serial, Out&);
    void onDeadline(std::uint64_t serial, Out&);
    void hedge(const Moment&, std::uint64_t serial, Out&);

private:
    bool redirectToHomeAgent(RequestId, Out&);
    bool redirectIfFailing(RequestId, Out&);
    bool shedIfOverloaded(RequestId, Out&);
    void lowerLimit();
    void raiseLimit(Duration latency);
    void rememberResult(const Ended&);
    bool repeatResponse(RequestId, Out&);
    void startAttempt(const Moment&, std::uint64_t serial, Out&);
    [[nodiscard]] NodeId pickBalancer(const Moment&, const Open&);
    void onAttemptFailed(const Moment&, std::uint64_t serial, std::string_view why, Out&);
    void finishRequest(std::uint64_t serial, NodeId backend, Out&);
    void failRequest(std::uint64_t serial, std::string_view why, Out&);
    [[nodiscard]] Duration backOffDelay(std::uint32_t failures, Dice&) const;
    bool takeRetryToken();
    void markFailure(const Open&, Out&) const;

    Role& m_role = m_node.m_role;
    std::uint64_t& m_served = m_node.m_served;
    std::uint64_t& m_failed = m_node.m_failed;
    std::uint64_t& m_retries = m_node.m_retries;
    std::uint64_t& m_hedges = m_node.m_hedges;
    std::uint64_t& m_serial = m_node.m_serial;
    LoadBalancer::OpenRequests& m_open = m_node.m_open;
    std::deque<Ended>& m_ended = m_node.m_ended;
    std::uint64_t& m_tokens = m_node.m_tokens;
    NodeSet& m_strays = m_node.m_strays;
    PerNode<Instant>& m_silent = m_node.m_silent;
    NodeId& m_lastBalancer = m_node.m_lastBalancer;
    std::uint64_t& m_openLimit = m_node.m_openLimit;
};

} // namespace lightcone::protocols::load_balancer
