#include "engine/protocols/two_phase_commit/two_phase_commit.h"

#include <utility>

// This file implements a node's first actions after a boot: the recovery process of R*, §2.2.
namespace lightcone::protocols::two_phase_commit {

/// Restores the coordinator's transactions from disk, and resends the decisions that not all
/// participants have acknowledged. Under presumed commit, a transaction that was still collecting
/// votes is aborted. Under three-phase commit, the participants may have decided such a transaction
/// in the meantime, so the coordinator asks them.
void TwoPhaseCommit::recoverCoordinator(const Moment& moment, const Durable& disk, Out& out)
{
    constexpr TransactionId block = 100;
    m_newest = disk.numbers;
    m_numbers = disk.numbers + block * parameters().coordinators;
    out.applies("startsCoordinator", disk.pacts.size());
    out.write(NumbersRecord{m_numbers});
    m_sessions = disk.sessions;
    out.learns(crashOf(), "");
    for (const auto& [id, pact] : disk.pacts) {
        auto& transaction = m_transactions[id];
        transaction.request = pact.request;
        transaction.age = id;
        // Prevent a rerun, because the transaction's operations are not on disk.
        transaction.restarts = parameters().restarts;
        transaction.values = pact.values;
        for (const auto node : pact.participants) {
            auto& part = transaction.parts[node];
            part.writes = true;
            part.vote = pact.outcome == Outcome::Committed ? Ballot::Yes : Ballot::None;
        }
        const auto phase = !pact.outcome          ? Phase::Recovering
            : *pact.outcome == Outcome::Committed ? Phase::Committing
                                                  : Phase::Aborting;
        enterPhase(moment, transaction, phase);
        if (!pact.outcome) {
            out.continuesAs(pact.request, subjectOf(id));
            markFailure(out, id, "undecided", crashOf());
        }
    }
    for (const auto& [id, pact] : disk.pacts) {
        // R*, PC: the votes are lost, and without a logged decision no participant has committed.
        const bool mustAbort = !pact.outcome && isVariant(Variant::PresumedCommit);
        if (mustAbort) {
            out.applies("abortsUndecided", id);
            decideAbort(moment, id, Reason::Recovered, out);
            continue;
        }
        if (pact.outcome) { // R*, §2.2: a logged decision is final.
            out.applies("recoversDecision", id, *pact.outcome == Outcome::Committed);
            out.note("has decided on transaction {}, and tells it again", id);
            const auto& transaction = m_transactions.at(id);
            markRoundOfAll(out, rounds::decision(id, transaction), transaction);
        } else {
            out.note("does not know how transaction {} ended, and asks", id);
            markRound(out, id, "outcome", m_transactions.at(id));
        }
        resendRequests(moment, id, out);
    }
}

/// Restores the participant's state from disk (R*, §2.2). For each prepared transaction, the
/// participant takes the write locks again and keeps asking the coordinator for the decision. Read
/// locks are not needed, because a prepared transaction acquires no more locks on any node.
void TwoPhaseCommit::recoverParticipant(const Moment& moment, const Durable& disk, Out& out)
{
    constexpr std::uint64_t roundsInALife = 1'000'000;
    m_boot = disk.boot + 1;
    // Each boot has its own range of round numbers for the termination protocol, so that responses
    // to rounds from before the crash do not count.
    m_round = disk.boot * roundsInALife;
    m_store = disk.store;
    m_outcomes = disk.outcomes;
    m_damages = disk.damages;
    m_below = disk.below;
    StartRecord start{m_boot, {}};
    if (disk.boot == 0) {
        start.values = m_placement->initialData(self());
        install(start.values, m_store);
    }
    out.write(std::move(start));
    out.learns(crashOf(disk.boot), "");
    out.applies("startsParticipant", disk.prepared.size());
    for (const auto& [id, part] : disk.prepared) {
        auto& branch = m_branches[id];
        branch.phase = Phase::InDoubt;
        branch.since = moment.now;
        branch.age = id;
        branch.worked = true;
        branch.recovered = true;
        branch.writes = part.writes;
        branch.participants = part.participants;
        out.learns(subjectOf(id), "");
        out.waits(subjectOf(id), "decision", m_placement->coordinatorOf(id));
        for (const auto& [key, value] : part.writes) {
            lockTable().request({id, id, key, true}, moment.now);
        }
    }
    for (const auto& [id, guess] : disk.heuristics) {
        auto& branch = m_branches[id];
        branch.phase = Phase::Idle;
        branch.since = moment.now;
        branch.recovered = true;
        branch.participants = {self()};
        branch.heuristic = guess;
    }
    for (const auto& [id, branch] : PerTransaction<Branch>(m_branches)) {
        if (!hasBug(Mistake::AbortsAloneAfterYes)) {
            requestDecision(moment, id, out);
        } else {
            out.arm(Timer::Inquiry, decisionTimeoutOf(branch), id);
        }
    }
}

} // namespace lightcone::protocols::two_phase_commit
