#include "engine/protocols/raft/quorum.h"
#include "engine/protocols/raft/raft.h"

#include <algorithm>
#include <utility>

// This file handles client requests, and redirects clients to the leader (§6).
namespace lightcone::protocols::raft {

bool Raft::requireLeader(const Moment& moment, RequestId id, Out& out) const
{
    if (isLeader()) {
        out.ends(id); // Clear the marks of an earlier attempt that this node may have redirected.
        return true;
    }
    // Redirect only to a leader that this node has heard from recently. A removed node never learns
    // of later leaders, and would otherwise send clients in circles.
    const bool recent =
        m_heardLeaderAt && moment.now <= *m_heardLeaderAt + 2 * parameters().electionTimeoutHigh;
    if (!m_leader) {
        out.infers(id, "noLeader", subjects::leader);
    } else if (!recent && configuration().contains(self())) {
        out.misses(id, "heartbeat", m_leader, 2 * parameters().electionTimeoutHigh);
    } else if (!recent) {
        out.infers(id, "noMember");
    } else {
        out.applies("redirects", m_leader);
    }
    if (!m_leader || !recent) {
        out.applies("knowsNoLeader");
    }
    out.redirect(id, recent ? m_leader : NodeId{}); // Rule: redirects
    return false;
}

void Raft::propose(const Moment& moment, RequestId id, Command&& command, Out& out)
{
    if (m_transfer) {
        out.applies("pausesCommands", m_transfer->to); // §3.10
        markBusy(id, out);
        out.redirect(id, m_transfer->to);
        return;
    }
    if (isInBacklog(moment, id.client)) {
        out.ignoresBecause("a command of this client still waits in its log");
        if (out.isMarking()) {
            markMajority(id, Awaited::Commit, out);
        }
        return;
    }
    // Outside a backlog, a retry is appended to the log again. The client's session ensures that
    // the command takes effect only once (§6.3).
    appendEntry(moment, Entry{m_term, id, std::move(command)}, out); // Rule: appendsCommand
    if (out.isMarking()) {
        out.applies("appendsCommand", lastIndex());
        markMajority(id, Awaited::Commit, out);
    }
    if (parameters().grouped) {
        scheduleBatch(out);
        return;
    }
    broadcastEntries(moment, out);
    if (m_quorum == 1) {
        advanceCommitIndex(moment, out);
    }
}

void Raft::handleRequest(const Moment& moment, RequestId id, const kv::Put& put, Out& out)
{
    if (requireLeader(moment, id, out)) {
        propose(moment, id, put, out);
    }
}

void Raft::handleRequest(const Moment& moment, RequestId id, const kv::Get& get, Out& out)
{
    if (requireLeader(moment, id, out)) {
        handleRead(moment, id, get, out);
    }
}

void Raft::handleRequest(const Moment& moment, RequestId id, const kv::Delete& removal, Out& out)
{
    if (requireLeader(moment, id, out)) {
        propose(moment, id, removal, out);
    }
}

void Raft::handleRequest(const Moment& moment, RequestId id, const kv::Cas& swap, Out& out)
{
    if (requireLeader(moment, id, out)) {
        propose(moment, id, swap, out);
    }
}

void Raft::handleRequest(const Moment& moment, RequestId id, const AddServer& add, Out& out)
{
    if (requireLeader(moment, id, out)) {
        auto voters = configuration().voters;
        voters.insert(add.server);
        changeMembers(moment, id, std::move(voters), out);
    }
}

void Raft::handleRequest(const Moment& moment, RequestId id, const RemoveServer& removal, Out& out)
{
    if (!requireLeader(moment, id, out)) {
        return;
    }
    auto voters = configuration().voters;
    voters.erase(removal.server);
    if (configuration().learners.contains(removal.server) && !m_change && !m_transfer) {
        out.applies("takesChange");
        m_change = MemberChange{id, std::move(voters), {}};
        out.learns(subjects::change, "");
        auto next = configuration();
        next.learners.erase(removal.server);
        appendConfiguration(moment, std::move(next), out);
        return;
    }
    changeMembers(moment, id, std::move(voters), out);
}

void Raft::handleRequest(const Moment& moment, RequestId id, const ChangeMembers& change, Out& out)
{
    if (requireLeader(moment, id, out)) {
        changeMembers(moment, id, change.voters, out);
    }
}

void Raft::handleRequest(const Moment& moment, RequestId id, const TransferLeadership& transfer,
                         Out& out)
{
    if (requireLeader(moment, id, out)) {
        beginTransfer(moment, id, transfer.to, out);
    }
}

void Raft::handleRequest(const Moment& moment, RequestId id, const Campaign&, Out& out)
{
    if (isLeader()) {
        out.applies("refusesCandidate", self());
        out.refuse(id, "leads already");
    } else if (!mayCampaign()) {
        out.applies("refusesCandidate", self());
        out.refuse(id, "does not vote, so it cannot be elected");
    } else if (isBoundByLease(moment)) {
        out.applies("honoursLease");
        out.refuse(id, "its leader may hold a lease that relies on it");
    } else {
        out.reply(id, CampaignBegun{m_term + 1});
        out.learns(subjects::leader, "asked");
        out.applies("campaignsOnRequest");
        startElection(moment, out);
    }
}

void Raft::redirectPending(NodeId leader, Out& out)
{
    const auto redirect = [&](RequestId id) {
        out.infers(id, "deposed", subjects::leader);
        out.redirect(id, leader);
    };
    for (const auto& waiting : m_reads) {
        redirect(waiting.request);
    }
    m_reads.clear();
    if (m_change && m_change->request) {
        redirect(m_change->request);
    }
    // The next leader may or may not commit the entries that this leader appended. Their clients
    // can safely retry at the next leader, because sessions filter out duplicates (§6.3).
    for (Index index = std::max(m_commitIndex + 1, m_logStart); index <= lastIndex(); ++index) {
        const auto& entry = *entryAt(index);
        if (entry.term == m_term && entry.request) {
            redirect(entry.request);
        }
    }
}

} // namespace lightcone::protocols::raft
