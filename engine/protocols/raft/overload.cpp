#include "engine/protocols/raft/raft.h"

// This file handles overload. When the leader's link is saturated, the leader must not lose its
// followers to election timeouts, and should send each command only once.
namespace lightcone::protocols::raft {

/// Sends a batch of entries, split into several messages if necessary. The whole batch takes only
/// one place in each follower's window of unacknowledged messages.
void Raft::sendBatch(const Moment& moment, std::span<const NodeId> followers, Index next,
                     std::size_t count, Out& out)
{
    const auto sendPart = [&](std::size_t offset, std::size_t length) {
        out.broadcast(followers, makeAppendEntries(next + offset, length), entrySendPolicy());
    };
    if (parameters().catchUpWindow == 0) {
        sendPart(0, count);
        return;
    }
    const auto bytes = m_pace.split(m_log, next - m_logStart, count, sendPart);
    if (next > m_commitIndex) {
        m_pace.send(moment.now, next + count, bytes);
    }
}

/// Returns true if the uncommitted entries form a backlog that already contains a command of this
/// client from this term. The caller then ignores the client's request. If the request is a retry,
/// the client gets its reply when the existing entry is applied. If the request is new, it would
/// only lengthen the backlog, so the client has to retry it later.
bool Raft::isInBacklog(const Moment& moment, NodeId client) const
{
    // The search below is too slow to run for every request, so it runs only when replication lags.
    const bool isLate = !m_feeds.to.empty()
        || (!m_rounds.empty() && moment.now - m_rounds.front().begun > parameters().heartbeat);
    if (!isLate) {
        return false;
    }
    const auto first = m_commitIndex + 1 - m_logStart;
    for (auto at = first; at < m_log.size(); ++at) {
        if (m_log[at].request.client == client && m_log[at].term == m_term) {
            return kv::contentBytes(m_log, first, m_log.size() - first) > kv::Feed::little;
        }
    }
    return false;
}

} // namespace lightcone::protocols::raft
