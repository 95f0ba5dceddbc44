#include "engine/protocols/two_phase_commit/two_phase_commit.h"

#include <utility>

// The coordinator's side of the second phase: it decides, writes the records that the variant
// requires, sends the decision, collects acknowledgements and forgets the transaction.
namespace lightcone::protocols::two_phase_commit {
namespace {

bool isTriedAgain(const Transaction& aborted, const Parameters& parameters)
{
    const bool inTheWay = aborted.reason == Reason::Died || aborted.reason == Reason::LockTimeout;
    return inTheWay && aborted.restarts < parameters.restarts;
}

} // namespace

/// Commits the transaction after all participants have agreed (R*, §2). The coordinator forces a
/// commit record to disk, and then sends Commit to the participants that voted yes. Without that
/// record, the coordinator could crash and then abort a transaction that a participant has
/// committed.
void TwoPhaseCommit::decideCommit(const Moment& moment, TransactionId id, Decider decider, Out& out)
{
    auto& transaction = m_transactions.at(id);
    enterPhase(moment, transaction, Phase::Committing);
    out.ends(subjectOf(id));
    if (isVariant(Variant::ThreePhase)) {
        out.abandonsRound(rounds::votes(id));
        out.abandonsRound(rounds::preCommit(id));
    }
    NodeSet hearers;
    for (auto& [node, part] : transaction.parts) {
        part.acknowledged = part.vote != Ballot::Yes;
        if (part.vote == Ballot::Yes) {
            hearers.insert(node);
        }
    }
    out.disarm(Timer::Work, id);
    out.disarm(Timer::Votes, id);
    out.note("decides: transaction {} is committed", id);
    // R*, PA: a participant that has only read needs no decision, and none has to be logged for it.
    const bool isReadOnly = hearers.empty();
    if (isReadOnly) {
        out.applies("commitsReadOnly", id);
        replyCommitted(id, transaction, out);
        forgetTransaction(id, out);
        return;
    }
    const bool waits = needsAck(Outcome::Committed);
    const auto sync = hasBug(Mistake::TellsBeforeLogging) ? node::Sync::Lazy : node::Sync::Forced;
    if (decider == Decider::Coordinator) {
        out.applies(sync == node::Sync::Forced ? "commits" : "commitsUnlogged", id);
    }
    // Rule: commits, commitsUnlogged
    out.write(DecisionRecord{id, Outcome::Committed, waits ? hearers : NodeSet{},
                             transaction.request, transaction.values},
              sync);
    sendDecision(id, transaction, out);
    replyCommitted(id, transaction, out);
    if (hasBug(Mistake::ForgetsTooEarly) && waits) {
        out.write(EndRecord{id}, node::Sync::Lazy);
        forgetTransaction(id, out);
    } else if (waits) {
        markRoundOfAll(out, rounds::decision(id, transaction), transaction);
        awaitResponses(moment, id, out);
    } else {
        out.applies("forgetsCommit", id);
        forgetTransaction(id, out); // R*, PC: an unknown transaction counts as committed.
    }
}

/// Aborts the transaction. Before the first Prepare, no acknowledgements are needed: participants
/// that do not receive the Abort may abort unilaterally.
void TwoPhaseCommit::decideAbort(const Moment& moment, TransactionId id, Reason reason, Out& out)
{
    auto& transaction = m_transactions.at(id);
    const bool asked = transaction.phase != Phase::Working;
    enterPhase(moment, transaction, Phase::Aborting);
    transaction.reason = reason;
    if (asked) {
        out.abandonsRound(rounds::votes(id));
        out.abandonsRound(rounds::preCommit(id));
    }
    NodeSet hearers;
    for (auto& [node, part] : transaction.parts) {
        part.acknowledged = part.vote == Ballot::No || part.vote == Ballot::ReadOnly;
        if (!part.acknowledged) {
            hearers.insert(node);
        }
    }
    out.disarm(Timer::Work, id);
    out.disarm(Timer::Votes, id);
    out.note("decides: transaction {} is aborted ({})", id, describe::nameOf(reason));
    const bool waits = asked && needsAck(Outcome::Aborted) && !hearers.empty();
    const bool logsAnswer = parameters().logsAborts && !isTriedAgain(transaction, parameters());
    if (waits || logsAnswer) {
        out.write(DecisionRecord{id, Outcome::Aborted, waits ? hearers : NodeSet{},
                                 transaction.request, logsAnswer ? finalAbort(reason) : Values{}});
    }
    if (!waits && asked && !isVariant(Variant::PresumedAbort)
        && !isVariant(Variant::PresumedNothing)) {
        out.write(EndRecord{id}, node::Sync::Lazy); // The end record closes the CollectingRecord.
    }
    sendDecision(id, transaction, out);
    replyAborted(moment, id, transaction, out);
    if (waits) {
        out.applies("savesAbort", id);
        markRoundOfAll(out, rounds::decision(id, transaction), transaction);
        awaitResponses(moment, id, out);
    } else {
        out.applies("forgetsAbort", id);
        forgetTransaction(id, out); // R*, PA: an unknown transaction counts as aborted.
    }
}

void TwoPhaseCommit::sendDecision(TransactionId id, const Transaction& transaction, Out& out) const
{
    for (const auto& [node, part] : transaction.parts) {
        if (part.acknowledged) {
            continue;
        }
        if (transaction.phase == Phase::Committing) {
            out.send(node, Commit{id});
        } else {
            out.send(node, Abort{id});
        }
    }
}

/// R*, §2: when all participants that got the decision have acknowledged it, the coordinator writes
/// an end record and forgets the transaction.
void TwoPhaseCommit::endIfAcknowledged(TransactionId id, Out& out)
{
    for (const auto& [node, part] : m_transactions.at(id).parts) {
        if (!part.acknowledged) {
            out.applies("countsConfirmation", id, node);
            return;
        }
    }
    out.applies("forgetsWhenConfirmed", id);
    out.winsRound(rounds::decision(id, m_transactions.at(id)));
    out.write(EndRecord{id}, node::Sync::Lazy);
    forgetTransaction(id, out);
}

void TwoPhaseCommit::forgetTransaction(TransactionId id, Out& out)
{
    out.disarm(Timer::Retry, id);
    m_transactions.erase(id);
    m_repeats.forget(id);
}

void TwoPhaseCommit::replyCommitted(TransactionId id, const Transaction& transaction, Out& out)
{
    auto& session = m_sessions[transaction.request.client];
    if (session.sequence <= transaction.request.sequence) {
        session = {transaction.request.sequence, id, Outcome::Committed, Reason::None,
                   transaction.values};
    }
    out.reply(transaction.request, Committed{id, transaction.values});
}

/// Replies with Aborted, or schedules a rerun if a lock conflict caused the abort. The rerun keeps
/// the age of the first attempt, so that it cannot starve by always being the youngest transaction
/// (Rosenkrantz, Stearns, Lewis 1978).
void TwoPhaseCommit::replyAborted(const Moment& moment, TransactionId id,
                                  const Transaction& transaction, Out& out)
{
    if (isTriedAgain(transaction, parameters())) {
        m_reruns[id] = {transaction.request, transaction.age, transaction.restarts + 1,
                        transaction.operations, transaction.reason};
        const auto pause = parameters().restartAfter;
        out.backsOff(subjectOf(id), "rerun");
        out.arm(Timer::Rerun, pause + moment.dice.between(Duration(0), pause), id);
        return;
    }
    auto& session = m_sessions[transaction.request.client];
    if (session.sequence <= transaction.request.sequence) {
        session = {transaction.request.sequence, id, Outcome::Aborted, transaction.reason, {}};
    }
    out.reply(transaction.request, Aborted{id, transaction.reason});
}

} // namespace lightcone::protocols::two_phase_commit
