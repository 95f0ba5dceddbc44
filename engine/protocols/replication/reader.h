#pragma once

#include "engine/protocols/replication/role_view.h"

namespace lightcone::protocols::replication {

/// Serves reads: decides whether this node may respond, and from which state.
class Reader : public LogRole
{
public:
    using LogRole::LogRole;

    void handleRead(const Moment&, RequestId, const std::string& key, const GetAfter* session,
                    Out&);
    void onMessage(const Moment&, NodeId from, const AskTail&, Out&);
    void onMessage(const Moment&, NodeId from, const TailSays&, Out&);
    void countStaleReads(Index index, const Entry& entry, Out&);

private:
    void replyToRead(const Moment&, RequestId, const std::string& key, const GetAfter* session,
                     Out&);
    void readAtBackup(const Moment&, RequestId, const std::string& key, const GetAfter* session,
                      Out&);
    void readAtChainNode(const Moment&, RequestId, const std::string& key, Out&);
    [[nodiscard]] bool isDirty(const std::string& key) const;

    std::map<NodeId, PendingRead>& m_reads = m_node.m_reads;
    std::vector<PastRead>& m_pastReads = m_node.m_pastReads;
    std::uint64_t& m_staleReads = m_node.m_staleReads;
    Duration& m_worstStaleness = m_node.m_worstStaleness;
    std::optional<PendingRead>& m_answered = m_node.m_answered;
    const Epoch& m_epoch = m_node.m_epoch;
    const Index& m_commit = m_node.m_commit;
    const Index& m_applied = m_node.m_applied;
    const kv::Store& m_store = m_node.m_store;
    const Instant& m_freshAsOf = m_node.m_freshAsOf;
};

} // namespace lightcone::protocols::replication
