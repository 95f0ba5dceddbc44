#pragma once

#include "engine/protocols/partitioning/role_view.h"

namespace lightcone::protocols::partitioning {

/// Both ends of a move, on storage nodes. The source copies a shard, catches up with new writes,
/// and hands the shard over. The target receives and adopts the shard.
class Migration : public RoleView
{
public:
    using RoleView::RoleView;

    void onMessage(const Moment&, NodeId, const Migrate&, Out&);
    void onMessage(const Moment&, NodeId, const Copy&, Out&);
    void onMessage(const Moment&, NodeId, const Copied&, Out&);
    void onMessage(const Moment&, NodeId, const Adopted&, Out&);
    void onMessage(const Moment&, NodeId, const Release&, Out&);
    void onMessage(const Moment&, NodeId, const Grant&, Out&);
    void beginAttempt(ShardId, Epoch number, NodeId to, Out&);
    void resendPiece(ShardId, Out&);
    void discardShard(ShardId, Out&);
    void recordDirtyKey(ShardId, const std::string& key);
    void cancelMove(const Released&, Out&);
    void discardCancelled(const NewMap&, Out&);
    void checkIdleMoves(Out&);

private:
    void nextPiece(ShardId, Out&);
    void sendPiece(ShardId, Out&);
    void onProbeResponse(const Copied&, Out&);
    void stopSending(ShardId, Out&);
    void retireShard(ShardId, Epoch number, NodeId to, Out&);
    void adoptShard(const Moment&, NodeId from, const Copy&, Out&);
    void sendAdopted(NodeId from, ShardId, Epoch number, Out&);

    const Holdings& m_holdings = m_node.m_holdings;
    std::map<ShardId, Outgoing>& m_outgoing = m_node.m_outgoing;
    std::map<ShardId, Asked>& m_asked = m_node.m_asked;
    std::map<ShardId, Probes>& m_probes = m_node.m_probes;
    std::uint32_t& m_idleReports = m_node.m_idleReports;
};

} // namespace lightcone::protocols::partitioning
