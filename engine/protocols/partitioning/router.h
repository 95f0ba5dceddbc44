#pragma once

#include "engine/protocols/partitioning/role_view.h"

namespace lightcone::protocols::partitioning {

/// Receives clients' requests, and sends them to the keys' owners according to its copy of the map.
class Router : public RoleView
{
public:
    using RoleView::RoleView;

    void start(const Moment&, Out&);
    void onMessage(const Moment&, NodeId, const NewMap&, Out&);
    void onMessage(const Moment&, NodeId, const Done&, Out&);
    void onMessage(const Moment&, NodeId, const Gathered&, Out&);
    void onMessage(const Moment&, NodeId, const Moved&, Out&);
    void route(const Moment&, RequestId, kv::Operation, Out&);
    void startQuery(const Moment&, RequestId, Query, Spans, Out&);
    void retryRequest(const Moment&, std::uint64_t number, Out&);

private:
    Ask& addPendingRequest(const Moment&, RequestId);
    void dispatch(const Moment&, RequestId, Ask&, Out&);
    void sendGathers(const Moment&, RequestId, Ask&, Out&);
    void send(const Moment&, const Ask&, NodeId owner, Message&&, Out&);
    void armRetry(const Ask&, Out&) const;
    bool admitRetry(const Moment&, const Ask&);
    void requestMap(const Moment&, Out&);
    void remove(std::map<RequestId, Ask>::iterator);
    [[nodiscard]] node::Deadline deadlineOf(const Ask&) const;
    [[nodiscard]] bool isOverloaded() const;
    void ignoreLate(NodeId from, std::size_t bytes, Out&);
    void recordFanOut(const Moment&, NodeId last, const Ask&);

    Epoch& m_version = m_node.m_version;
    std::uint64_t& m_load = m_node.m_load;
    Places& m_shardMap = m_node.m_places;
    std::map<RequestId, Ask>& m_asks = m_node.m_asks;
    std::uint64_t& m_asksBegun = m_node.m_asksBegun;
    Touching& m_touching = m_node.m_touching;
    Deadlines& m_deadlines = m_node.m_deadlines;
    kv::Repeats& m_repeats = m_node.m_repeats;
    Instant& m_mapAskedAt = m_node.m_mapAskedAt;
};

} // namespace lightcone::protocols::partitioning
