#include "engine/node/releases.h"
#include "engine/protocols/raft/raft.h"

// Overload handling: a leader on a saturated link keeps its followers, and sends each command only
// once.
namespace lightcone::protocols::raft {

/// Sends a batch of entries, in several parts if necessary. The batch counts as one message of the
/// window.
void Raft::sendBatch(const Moment& moment, std::span<const NodeId> followers, Index next,
                     std::size_t count, Out& out)
{
    const auto sendPart = [&](std::size_t offset, std::size_t length) {
        out.broadcast(followers, makeAppendEntries(next + offset, length), entrySendPolicy());
    };
    if (!node::recoversFromOverload(parameters().release) || parameters().catchUpWindow == 0) {
        sendPart(0, count);
        return;
    }
    const auto bytes = m_pace.split(m_log, next - m_logStart, count, sendPart);
    if (next > m_commitIndex) {
        m_pace.send(moment.now, next + count, bytes);
    }
}

/// Returns true if the client already has a command in a backlog of uncommitted entries of this
/// term. A retry then gets the reply to that entry. A client that has abandoned the command must
/// not lengthen the backlog with its next request, and has to retry that request later.
bool Raft::isInBacklog(const Moment& moment, NodeId client) const
{
    // The search below is too slow to run for every request, so it runs only when replication lags.
    const bool isLate = !m_feeds.to.empty()
        || (!m_rounds.empty() && moment.now - m_rounds.front().begun > parameters().heartbeat);
    if (!isLate || !node::recoversFromOverload(parameters().release)) {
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
