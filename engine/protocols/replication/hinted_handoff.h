#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Holds versions for a replica that did not respond, and delivers them later (Dynamo §4.6).
class HintedHandoff : public RoleView
{
public:
    using RoleView::RoleView;

    void storeHint(const HintKey& hint, const Siblings& versions, Out&);
    void deliverHints(const Moment&, Out&);
    void onMessage(const Moment&, NodeId from, const HandOff&, Out&);
    void onMessage(const Moment&, NodeId from, const HandedOff&, Out&);

private:
    void offerTo(const Moment&, NodeId owner, Out&);
    void setHint(const HintKey& hint, const Siblings& versions, Out&);
    [[nodiscard]] std::pair<Hints::const_iterator, Hints::const_iterator>
    dueHints(NodeId owner) const;

    std::uint64_t& m_lagEntries = m_node.m_lagEntries;
    Hints& m_hints = m_node.m_hints;
    std::uint64_t& m_repaired = m_node.m_repaired;
};

} // namespace lightcone::protocols::replication
