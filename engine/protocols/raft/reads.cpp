#include "engine/protocols/raft/quorum.h"
#include "engine/protocols/raft/raft.h"

#include <algorithm>

// This file serves linearizable reads without a log entry (§6.4).
namespace lightcone::protocols::raft {

void Raft::handleRead(const Moment& moment, RequestId id, const kv::Get& get, Out& out)
{
    m_newestRead = PendingRead{id, get.key, m_lastApplied, 0};
    if (hasBug(Mistake::ReadsFromDeposedLeader)) {
        out.reply(id, m_store.get(get.key));
        return;
    }
    if (parameters().readMode == ReadMode::Log) {
        propose(moment, id, get, out);
        return;
    }
    // §6.4 step 1: until an entry of its term is committed, a leader does not know how far earlier
    // leaders have committed. Its last log index is a safe upper bound.
    const auto readIndex = hasCommittedInTerm() ? m_commitIndex : lastIndex();
    if (holdsLease(moment) && readIndex <= m_lastApplied) {
        out.applies("readsOnLease");
        out.reply(id, m_store.get(get.key), responseSendPolicy());
        return;
    }
    confirmRounds(moment, out);
    // A heartbeat round that began before this read arrived cannot confirm the read.
    const bool idle = m_confirmedRound == m_round;
    if (m_reads.empty() || m_reads.back().round <= m_round) {
        markRound(rounds::confirmation(m_round + 1), out);
    }
    m_reads.push_back({id, get.key, readIndex, m_round + 1}); // Rule: holdsRead
    if (out.isMarking()) {
        out.applies("holdsRead");
        markMajority(id, Awaited::Confirmation, out);
    }
    if (idle) {
        beginHeartbeatRound(moment);
        sendHeartbeats(moment, out);
        confirmRounds(moment, out);
    }
}

void Raft::beginHeartbeatRound(const Moment& moment)
{
    constexpr std::size_t maxRounds = 32;
    if (m_rounds.size() == maxRounds) {
        m_rounds.erase(m_rounds.begin());
    }
    m_rounds.push_back({++m_round, moment.now});
}

void Raft::confirmRounds(const Moment& moment, Out& out)
{
    const auto confirmed = quorumValue(configuration(), [this](NodeId node) {
        const auto found = m_progress.find(node);
        return node == self() ? m_round : found == m_progress.end() ? 0 : found->second.round;
    });
    if (confirmed <= m_confirmedRound) {
        return;
    }
    m_confirmedRound = confirmed;
    if (!m_reads.empty()) {
        out.winsRound(rounds::confirmation(confirmed));
    }
    auto round = m_rounds.begin();
    while (round != m_rounds.end() && round->number <= confirmed) {
        // §6.4.1: each follower's promise not to vote started when it received the heartbeat, which
        // was after the round began. So the lease safely counts from the round's start. The lease
        // is shortened because the followers' clocks may run faster.
        const auto timeout = static_cast<double>(parameters().electionTimeoutLow.count());
        const auto length = timeout / parameters().leaseDriftBound;
        m_leaseUntil = round->begun + Duration(static_cast<Duration::rep>(length));
        ++round;
    }
    m_rounds.erase(m_rounds.begin(), round);
    serveReads(out);
    if (!m_reads.empty() && m_confirmedRound == m_round) {
        beginHeartbeatRound(moment);
        sendHeartbeats(moment, out);
    }
}

void Raft::serveReads(Out& out)
{
    const auto waits = std::find_if(m_reads.begin(), m_reads.end(), [this](const auto& read) {
        return read.round > m_confirmedRound || read.readIndex > m_lastApplied;
    });
    for (auto read = m_reads.begin(); read != waits; ++read) {
        out.applies("answersRead");
        out.reply(read->request, m_store.get(read->key), responseSendPolicy());
    }
    m_reads.erase(m_reads.begin(), waits);
}

bool Raft::holdsLease(const Moment& moment) const
{
    // A node that has received TimeoutNow gets votes even from nodes that still hear a leader
    // (§4.2.3), and TimeoutNow may arrive arbitrarily late. So a leader that has sent TimeoutNow
    // has no lease for the rest of its term.
    return parameters().readMode == ReadMode::Lease && !m_handsOver && moment.now < m_leaseUntil;
}

} // namespace lightcone::protocols::raft
