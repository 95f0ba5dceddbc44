#pragma once

#include "engine/protocols/partitioning/role_view.h"

namespace lightcone::protocols::partitioning {

/// Clients ask it, and it asks the owners of the keys according to its copy of the map.
class Router : public RoleView
{
public:
    using RoleView::RoleView;

    void start(Out&);
    void onMessage(const Moment&, NodeId, const NewMap&, Out&);
    void onMessage(const Moment&, NodeId, const Done&, Out&);
    void onMessage(const Moment&, NodeId, const Gathered&, Out&);
    void onMessage(const Moment&, NodeId, const Moved&, Out&);
    void route(const Moment&, RequestId, kv::Operation, Out&);
    void gather(const Moment&, RequestId, Query, Spans, Out&);
    void tryAgain(std::uint64_t number, Out&);

private:
    Ask& newAsk(const Moment&, RequestId);
    void dispatch(RequestId, Ask&, Out&);
    void sendGathers(RequestId, Ask&, Out&);
    void askMap(Out&);
    void count(const Moment&, NodeId last, const Ask&);

    Epoch& m_version = m_node.m_version;
    std::uint64_t& m_load = m_node.m_load;
    Places& m_places = m_node.m_places;
    std::map<RequestId, Ask>& m_asks = m_node.m_asks;
    std::uint64_t& m_asksBegun = m_node.m_asksBegun;
    Touching& m_touching = m_node.m_touching;
};

} // namespace lightcone::protocols::partitioning
