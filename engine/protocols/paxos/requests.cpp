#include "engine/protocols/paxos/paxos.h"

#include <algorithm>
#include <utility>

// This file handles client requests.
namespace lightcone::protocols::paxos {

bool Paxos::requireMode(Mode mode, RequestId id, Out& out) const
{
    if (parameters().mode == mode) {
        return true;
    }
    out.applies("refusesOtherMode");
    out.refuse(id,
               mode == Mode::Single
                   ? "this cluster keeps a log of commands (mode=multi): expected put, get, "
                     "delete, cas or campaign"
                   : "this cluster agrees on a single value (mode=single): expected propose or "
                     "inquire");
    return false;
}

bool Paxos::requireLeader(const Moment& moment, RequestId id, Out& out) const
{
    if (!requireMode(Mode::Multi, id, out)) {
        return false;
    }
    if (m_role == Role::Leader) {
        return true;
    }
    const bool recent = m_heardLeaderAt && m_leader != self()
        && moment.now <= *m_heardLeaderAt + 2 * parameters().electionTimeoutHigh;
    if (!m_leader) {
        out.applies("knowsNoLeader");
        out.infers(id, "noLeader", subjects::leader);
    } else if (!recent) {
        out.applies("knowsNoLeader");
        out.misses(id, "heartbeat", m_leader, 2 * parameters().electionTimeoutHigh);
    } else {
        out.applies("redirects", m_leader);
    }
    out.redirect(id, recent ? m_leader : NodeId{}); // Rule: redirects
    return false;
}

void Paxos::submitCommand(const Moment& moment, RequestId id, Command command, Out& out)
{
    const bool known = std::any_of(m_wants.begin(), m_wants.end(),
                                   [&](const Want& want) { return want.request == id; });
    if (!known) { // A retry of a pending request waits for the same reply.
        m_wants.push_back({id, std::move(command), 0});
        out.ends(id); // Clear the marks of an earlier attempt that this node may have redirected.
        proposePending(moment, out);
        if (!m_wants.empty() && m_wants.back().slot == 0) {
            m_waiting.push_back({id, moment.deadline});
            out.applies("waitsForWindow", m_chosenIndex + 1);
            out.waitsBehind(id, "window", subjectOf(m_nextSlot - 1));
        }
    } else {
        out.ignoresBecause("it works on this request already");
    }
}

void Paxos::handleRequest(const Moment& moment, RequestId id, const kv::Put& put, Out& out)
{
    if (requireLeader(moment, id, out)) {
        submitCommand(moment, id, put, out);
    }
}

void Paxos::handleRequest(const Moment& moment, RequestId id, const kv::Get& get, Out& out)
{
    if (!requireLeader(moment, id, out)) {
        return;
    }
    if (hasBug(Mistake::StaleReads) || holdsLease(moment)) {
        if (!hasBug(Mistake::StaleReads)) {
            out.applies("readsOnLease");
        }
        m_readKey = get.key;
        out.reply(id, m_store.get(get.key));
    } else {
        submitCommand(moment, id, get, out);
    }
}

void Paxos::handleRequest(const Moment& moment, RequestId id, const kv::Delete& removal, Out& out)
{
    if (requireLeader(moment, id, out)) {
        submitCommand(moment, id, removal, out);
    }
}

void Paxos::handleRequest(const Moment& moment, RequestId id, const kv::Cas& swap, Out& out)
{
    if (requireLeader(moment, id, out)) {
        submitCommand(moment, id, swap, out);
    }
}

void Paxos::handleRequest(const Moment& moment, RequestId id, const Propose& proposal, Out& out)
{
    submitDecree(moment, id, Decree{proposal.value}, out);
}

void Paxos::handleRequest(const Moment& moment, RequestId id, const Inquire&, Out& out)
{
    submitDecree(moment, id, Gap{}, out);
}

void Paxos::submitDecree(const Moment& moment, RequestId id, Command command, Out& out)
{
    if (!requireMode(Mode::Single, id, out)) {
        return;
    }
    if (!m_topology->isProposer(self())) {
        out.infers(id, "noProposer");
        out.applies("knowsNoLeader");
        out.redirect(id, NodeId{});
        return;
    }
    const bool known = std::any_of(m_wants.begin(), m_wants.end(),
                                   [&](const Want& want) { return want.request == id; });
    out.continuesAs(id, subjects::decree);
    const bool first = m_wants.empty();
    if (!known) {
        m_wants.push_back({id, std::move(command), 0});
    }
    if (m_chosenIndex == 0) {
        out.applies("awaitsDecree");
    }
    if (m_chosenIndex > 0) {
        replyWithDecision(out);
    } else if (first && !isProposing()) {
        beginBallot(moment, out);
    }
}

void Paxos::handleRequest(const Moment& moment, RequestId id, const Campaign&, Out& out)
{
    if (!requireMode(Mode::Multi, id, out)) {
        return;
    }
    if (m_role == Role::Leader) {
        out.applies("refusesCampaign");
        out.refuse(id, "leads already");
    } else if (!m_topology->isProposer(self())) {
        out.applies("refusesCampaign");
        out.refuse(id, "is no proposer, so it cannot lead");
    } else if (isBoundByLease(moment, self())) {
        out.applies("honoursLease");
        out.refuse(id, "its leader may hold a lease that relies on it");
    } else {
        out.reply(id, CampaignBegun{nextBallot(m_ballot)});
        out.learns(subjects::leader, "asked");
        out.applies("campaignsOnRequest");
        beginBallot(moment, out);
    }
}

void Paxos::redirectPending(NodeId leader, Out& out)
{
    for (const auto& want : m_wants) {
        out.infers(want.request, "deposed", subjects::leader);
        out.redirect(want.request, leader);
    }
    m_wants.clear();
}

} // namespace lightcone::protocols::paxos
