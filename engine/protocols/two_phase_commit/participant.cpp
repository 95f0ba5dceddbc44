#include "engine/protocols/two_phase_commit/two_phase_commit.h"

#include <iterator>
#include <utility>

// This file implements the participant, which votes and then applies the decision.
namespace lightcone::protocols::two_phase_commit {

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId from, const Prepare& message, Out& out)
{
    forgetBelow(moment, from, message.oldest, out);
    const auto id = message.transaction;
    const auto found = m_branches.find(id);
    if (found == m_branches.end()) {
        voteWithoutPart(moment, from, message, out);
        return;
    }
    auto& branch = found->second;
    const bool hasVotedYes = !branch.participants.empty(); // A vote never changes.
    if (hasVotedYes && branch.heuristic) {
        out.ignoresBecause("an operator has decided here");
        return;
    }
    if (hasVotedYes) {
        out.applies("repeatsAnswer", id);
        out.send(from, VoteYes{id});
        return;
    }
    // R*, §2: a yes vote promises that this part can commit, whatever happens next. A crash since
    // the work has released the locks, so the values that were read may have changed.
    const bool hasKeptLocks = message.boot == m_boot;
    auto objection = reasonToVoteNo(branch);
    // R*, PA: the outcome makes no difference to a participant that has written nothing.
    const bool isReadOnly = branch.writes.empty() && parameters().readOnlyVotes;
    if (!hasKeptLocks) {
        markFailure(out, id, "lostPart", crashOf(message.boot));
        out.applies("refusesLostPart", id);
        voteNo(moment, from, id, "has lost its part in a crash", out);
    } else if (!branch.worked) {
        out.givesUp(subjectOf(id));
        out.applies("refusesWithoutPart", id);
        voteNo(moment, from, id, "has not done its part", out);
    } else if (!objection.empty()) {
        markFailure(out, id, "objection");
        voteNo(moment, from, id, std::move(objection), out);
    } else if (isReadOnly) {
        out.disarm(Timer::Idle, id);
        out.note("votes read-only on transaction {}", id);
        out.applies("votesReadOnly", id);
        out.send(from, VoteReadOnly{id});
        m_branches.erase(found);
        m_readOnly.insert(id);
        out.ends(subjectOf(id));
        releaseLocks(moment, id, out);
    } else {
        voteYes(moment, from, message, branch, out);
    }
}

/// Responds to a Prepare for a transaction of which this participant holds no part.
void TwoPhaseCommit::voteWithoutPart(const Moment& moment, NodeId from, const Prepare& message,
                                     Out& out)
{
    const auto id = message.transaction;
    if (m_readOnly.contains(id)) {
        out.applies("repeatsAnswer", id);
        out.send(from, VoteReadOnly{id});
        return;
    }
    // A late duplicate must not get a no vote after the transaction has committed.
    const auto known = m_outcomes.find(id);
    const bool isOver =
        id < m_below[from] || (known != m_outcomes.end() && known->second == Outcome::Committed);
    if (isOver) {
        out.ignoresBecause("transaction {} is over", id);
        return;
    }
    if (message.boot != m_boot) {
        out.applies("refusesLostPart", id);
        markFailure(out, id, "lostPart", crashOf(message.boot));
    } else {
        out.applies("refusesWithoutPart", id);
    }
    voteNo(moment, from, id, "knows nothing of it", out);
}

/// R*, §2: the participant forces a prepare record to disk before it sends its yes vote. Otherwise
/// a crash could lose writes that the coordinator has decided to commit.
void TwoPhaseCommit::voteYes(const Moment& moment, NodeId from, const Prepare& message,
                             Branch& branch, Out& out)
{
    const auto id = message.transaction;
    out.disarm(Timer::Idle, id);
    const auto sync = hasBug(Mistake::VotesBeforeForced) ? node::Sync::Lazy : node::Sync::Forced;
    const bool isSafe = sync == node::Sync::Forced && !hasBug(Mistake::ReleasesAtPrepare);
    out.applies(isSafe ? "votesYes" : "votesYesUnsafely", id);
    out.write(PrepareRecord{id, message.participants, branch.writes}, sync);
    branch.participants = message.participants;
    branch.phase = Phase::InDoubt;
    branch.since = moment.now;
    out.note("votes yes on transaction {}, and may no longer abort it alone", id);
    out.waits(subjectOf(id), "decision", from);
    out.send(from, VoteYes{id});
    out.arm(Timer::Inquiry, decisionTimeoutOf(branch), id);
    if (hasBug(Mistake::ReleasesAtPrepare)) {
        releaseLocks(moment, id, out);
    }
}

void TwoPhaseCommit::voteNo(const Moment& moment, NodeId from, TransactionId id, std::string why,
                            Out& out)
{
    out.applies("votesNo", id);
    out.note("votes no on transaction {}: {}", id, why);
    out.refusesBecause("{}", why);
    out.send(from, VoteNo{id, std::move(why)});
    m_branches.erase(id);
    m_outcomes[id] = Outcome::Aborted;
    out.disarm(Timer::Idle, id);
    out.disarm(Timer::Lock, id);
    releaseLocks(moment, id, out);
}

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId, const Commit& message, Out& out)
{
    const auto id = message.transaction;
    if (isCoordinator()) {
        adoptDecision(moment, id, Outcome::Committed, out);
        return;
    }
    const auto found = m_branches.find(id);
    if (found == m_branches.end()) {
        out.applies("acceptsLateDecision", id, true);
        acknowledge(id, Outcome::Committed, out); // The first acknowledgement was lost.
    } else if (!found->second.participants.empty()) {
        if (!found->second.heuristic) {
            out.applies("followsCommit", id);
        }
        applyDecision(moment, id, Outcome::Committed, out);
    } else {
        out.ignoresBecause("it has not voted yes");
    }
}

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId, const Abort& message, Out& out)
{
    const auto id = message.transaction;
    if (isCoordinator()) {
        adoptDecision(moment, id, Outcome::Aborted, out);
        return;
    }
    const auto found = m_branches.find(id);
    if (found != m_branches.end() && !found->second.heuristic) {
        out.applies("followsAbort", id);
    }
    if (found != m_branches.end() && !found->second.participants.empty()) {
        applyDecision(moment, id, Outcome::Aborted, out);
        return;
    }
    if (found != m_branches.end()) {
        out.ends(subjectOf(id));
        m_branches.erase(found);
        out.disarm(Timer::Idle, id);
        out.disarm(Timer::Lock, id);
    } else {
        out.applies("acceptsLateDecision", id, false);
    }
    if (id >= m_below[m_placement->coordinatorOf(id)]) {
        // Remember the abort, so that a late Work message does not start the transaction again.
        m_outcomes.emplace(id, Outcome::Aborted);
    }
    acknowledge(id, Outcome::Aborted, out);
    releaseLocks(moment, id, out);
}

/// Commits or aborts a transaction for which this participant has voted yes.
void TwoPhaseCommit::applyDecision(const Moment& moment, TransactionId id, Outcome outcome,
                                   Out& out)
{
    const auto found = m_branches.find(id);
    const auto& branch = found->second;
    // R*, §2: the record is forced if the decision needs an acknowledgement, because the
    // coordinator then forgets the transaction. Aborts under PA and commits under PC need no
    // acknowledgement, so their records are not forced.
    const auto sync = needsAck(outcome) ? node::Sync::Forced : node::Sync::Lazy;
    if (outcome == Outcome::Committed) {
        out.write(CommitRecord{id}, sync);
    } else {
        out.write(AbortRecord{id}, sync);
    }
    out.note("transaction {} is {}", id, describe::nameOf(outcome));
    // Other transactions may have used the guessed data, so a wrong guess cannot be undone.
    const bool wasGuessedWrong = branch.heuristic && *branch.heuristic != outcome;
    if (wasGuessedWrong) {
        out.applies("recordsDamage", id, outcome == Outcome::Committed);
        m_damages[id] = *branch.heuristic;
        out.infers({"damage", 0}, "", {"guess", id});
        out.note("heuristic damage: an operator had decided that transaction {} was {} here", id,
                 describe::nameOf(*branch.heuristic));
    } else if (!branch.heuristic && outcome == Outcome::Committed) {
        install(branch.writes, m_store);
    } else if (branch.heuristic) {
        out.applies("confirmsGuess", id, outcome == Outcome::Committed);
    }
    m_outcomes[id] = outcome;
    m_branches.erase(found);
    m_terminations.erase(id);
    out.ends(subjectOf(id));
    out.disarm(Timer::Inquiry, id);
    out.disarm(Timer::Reports, id);
    acknowledge(id, outcome, out);
    releaseLocks(moment, id, out);
}

void TwoPhaseCommit::acknowledge(TransactionId id, Outcome outcome, Out& out) const
{
    if (needsAck(outcome)) {
        const auto damage = m_damages.find(id);
        out.send(m_placement->coordinatorOf(id), Ack{id, damage != m_damages.end()});
    }
}

/// Drops the outcomes of the coordinator's transactions with numbers below `below`, which the
/// coordinator has forgotten. replyAsPeer() handles later inquiries about these transactions. Also
/// aborts each of these transactions on which this participant has not voted yet.
void TwoPhaseCommit::forgetBelow(const Moment& moment, NodeId coordinator, TransactionId below,
                                 Out& out)
{
    constexpr std::uint32_t worthARecord = 64;
    auto& known = m_below[coordinator];
    if (below <= known) {
        return;
    }
    out.applies("dropsForgotten", below, coordinator);
    known = below;
    const auto mine = [&](TransactionId id) {
        return id < below && m_placement->coordinatorOf(id) == coordinator;
    };
    std::erase_if(m_readOnly, mine);
    for (auto each = m_outcomes.begin(); each != m_outcomes.end() && each->first < below;) {
        const bool gone = mine(each->first);
        m_forgettable += gone ? 1 : 0;
        each = gone ? m_outcomes.erase(each) : std::next(each);
    }
    std::vector<TransactionId> orphans;
    for (const auto& [id, branch] : m_branches) {
        if (mine(id) && branch.participants.empty()) {
            orphans.push_back(id);
        }
    }
    for (const auto id : orphans) {
        out.applies("abortsOrphan", id);
        out.note("aborts transaction {}: its coordinator has forgotten it", id);
        out.ends(subjectOf(id));
        m_branches.erase(id);
        out.disarm(Timer::Idle, id);
        out.disarm(Timer::Lock, id);
        releaseLocks(moment, id, out);
    }
    if (m_forgettable >= worthARecord) {
        m_forgettable = 0;
        for (const auto& [node, oldest] : m_below) {
            out.write(ForgetRecord{node, oldest, parameters().coordinators}, node::Sync::Lazy);
        }
    }
}

} // namespace lightcone::protocols::two_phase_commit
