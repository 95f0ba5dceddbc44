#include "engine/protocols/two_phase_commit/two_phase_commit.h"

// A participant in doubt asks for the decision. The cooperative termination protocol follows
// Bernstein et al., §7.4. The coordinator's response about an unknown transaction follows R* (§2.2,
// PA and PC).
namespace lightcone::protocols::two_phase_commit {

void TwoPhaseCommit::requestDecision(const Moment& moment, TransactionId id, Out& out)
{
    const auto found = m_branches.find(id);
    if (found == m_branches.end() || found->second.participants.empty()) {
        return;
    }
    const auto& branch = found->second;
    if (hasBug(Mistake::AbortsAloneAfterYes) && !branch.heuristic) {
        out.applies("abortsInDoubt", id);
        out.note("has waited long enough, and aborts transaction {} alone", id);
        applyDecision(moment, id, Outcome::Aborted, out);
        return;
    }
    if (isVariant(Variant::ThreePhase) && !branch.heuristic) {
        startTermination(moment, id, out);
        return;
    }
    if (!branch.heuristic) {
        out.applies("asksInDoubt", id, m_placement->coordinatorOf(id));
        out.note("is in doubt about transaction {}, and asks", id);
    } else {
        out.applies("asksAfterGuess", id);
    }
    out.send(m_placement->coordinatorOf(id), AskDecision{id});
    if (parameters().cooperative) {
        for (const auto peer : branch.participants) {
            if (peer != self()) {
                out.applies("asksPeers", id, peer);
                out.send(peer, AskDecision{id});
            }
        }
    }
    out.arm(Timer::Inquiry, decisionTimeoutOf(branch), id);
}

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId from, const AskDecision& message,
                               Out& out)
{
    if (isCoordinator()) {
        replyAsCoordinator(from, message.transaction, out);
    } else {
        replyAsPeer(moment, from, message.transaction, out);
    }
}

void TwoPhaseCommit::replyAsCoordinator(NodeId from, TransactionId id, Out& out) const
{
    if (m_placement->coordinatorOf(id) != self()) {
        out.ignoresBecause("transaction {} has another coordinator", id);
        return;
    }
    const auto found = m_transactions.find(id);
    auto outcome = presumedOutcome();
    if (found != m_transactions.end()) {
        switch (found->second.phase) { // Rule: tellsDecision
        case Phase::Committing:
            outcome = Outcome::Committed;
            break;
        case Phase::Aborting:
            outcome = Outcome::Aborted;
            break;
        case Phase::Recovering:
            out.applies("cannotHelp", id);
            out.send(from, Uncertain{id});
            return;
        default:
            out.ignoresBecause("it has not decided yet");
            return; // The coordinator will send the decision once it has decided.
        }
        out.applies("tellsDecision", id, outcome == Outcome::Committed);
    } else { // Rule: presumesAbort, presumesCommit
        out.applies(outcome == Outcome::Committed ? "presumesCommit" : "presumesAbort", id);
        out.note("knows nothing of transaction {}, and presumes that it was {}", id,
                 describe::nameOf(outcome));
    }
    if (outcome == Outcome::Committed) {
        out.send(from, Commit{id});
    } else {
        out.send(from, Abort{id});
    }
}

/// Returns the outcome that a coordinator reports for an unknown transaction (R*, PA and PC). Under
/// presumed nothing, reporting an abort is safe: either the coordinator crashed before it decided,
/// or all participants already know the outcome. The same holds for three-phase commit, whose
/// collecting record is forced.
Outcome TwoPhaseCommit::presumedOutcome() const
{
    return isVariant(Variant::PresumedCommit) ? Outcome::Committed : Outcome::Aborted;
}

/// Responds to another node's inquiry (Bernstein et al., §7.4). If this participant knows the
/// decision, it sends the decision. If it has not voted yet, it aborts the transaction and sends
/// Abort. If it is in doubt too, it sends Uncertain.
void TwoPhaseCommit::replyAsPeer(const Moment& moment, NodeId from, TransactionId id, Out& out)
{
    if (const auto known = m_outcomes.find(id); known != m_outcomes.end()) {
        out.applies("tellsDecision", id, known->second == Outcome::Committed);
        if (known->second == Outcome::Committed) {
            out.send(from, Commit{id});
        } else {
            out.send(from, Abort{id});
        }
        return;
    }
    if (mayAbortAlone(id)) {
        out.applies("abortsWhenAsked", id);
        abortUnilaterally(moment, id, Reason::Silence, out);
        out.send(from, Abort{id});
        return;
    }
    const bool isInDoubtToo = m_branches.contains(id);
    if (isInDoubtToo) {
        out.applies("cannotHelp", id);
        out.send(from, Uncertain{id});
        return;
    }
    if (const auto coordinator = m_placement->coordinatorOf(id); id < m_below[coordinator]) {
        // The transaction is over, and this participant has forgotten the outcome. If the asker is
        // the coordinator itself, the coordinator has lost its end record in a crash. In that case
        // the transaction was aborted, because the coordinator would have found a commit on its
        // disk.
        if (from == coordinator) {
            out.applies("tellsDecision", id, false);
            out.send(from, Abort{id});
        } else {
            out.applies("cannotHelp", id);
            out.send(from, Uncertain{id});
        }
        return;
    }
    // This participant has not voted yes, because a yes vote would be on its disk. It has no work
    // for the transaction, for example after a crash, so it will vote no.
    out.note("has not voted on transaction {}, and aborts it", id);
    out.applies("abortsWhenAsked", id);
    m_outcomes[id] = Outcome::Aborted;
    out.send(from, Abort{id});
}

void TwoPhaseCommit::onMessage(const Moment&, NodeId from, const Uncertain& message, Out& out)
{
    if (m_branches.contains(message.transaction)) {
        out.note("{} cannot help either with transaction {}", nameOf(from), message.transaction);
    }
}

} // namespace lightcone::protocols::two_phase_commit
