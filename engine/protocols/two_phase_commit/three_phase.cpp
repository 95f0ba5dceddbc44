#include "engine/protocols/two_phase_commit/two_phase_commit.h"

#include <algorithm>
#include <utility>

// Three-phase commit and its termination protocol: Skeen 1981; Bernstein et al., §7.5. The protocol
// assumes that the network delivers in time, so that a node which does not respond has crashed.
// Where that assumption fails, the protocol is unsafe, as a lesson shows.
namespace lightcone::protocols::two_phase_commit {

/// Sends PreCommit after all votes were yes. A participant that receives PreCommit knows that all
/// voted yes, and is no longer "uncertain" in the sense of §7.5. No node commits before all
/// operational participants have received PreCommit.
void TwoPhaseCommit::preCommit(const Moment& moment, TransactionId id, Out& out)
{
    auto& transaction = m_transactions.at(id);
    enterPhase(moment, transaction, Phase::PreCommitting);
    out.note("all voted yes: transaction {} is going to be committed", id);
    markRound(out, id, "preCommit", transaction);
    markRoundOfAll(out, rounds::preCommit(id), transaction);
    out.applies("preCommits", id);
    for (const auto& [node, part] : transaction.parts) {
        if (part.vote == Ballot::Yes) {
            out.send(node, PreCommit{id});
        }
    }
    out.arm(Timer::Votes, parameters().voteTimeout, id);
    awaitResponses(moment, id, out);
}

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId from, const PreCommit& message,
                               Out& out)
{
    const auto found = m_branches.find(message.transaction);
    if (found == m_branches.end() || found->second.participants.empty()
        || found->second.heuristic) {
        out.ignoresBecause("it is not in doubt about transaction {}", message.transaction);
        return;
    }
    auto& branch = found->second;
    if (branch.recovered) {
        out.ignoresBecause("it has crashed since its vote");
        return; // A recovered node does not count as operational. It will receive the decision.
    }
    if (branch.phase != Phase::PreCommitted) {
        branch.phase = Phase::PreCommitted; // Rule: becomesCommittable
        branch.since = moment.now;
        m_terminations.erase(message.transaction);
        out.disarm(Timer::Reports, message.transaction);
        out.note("can commit transaction {}", message.transaction);
    }
    out.applies("becomesCommittable");
    out.send(from, PreCommitted{message.transaction});
    out.arm(Timer::Inquiry, decisionTimeoutOf(branch), message.transaction);
}

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId from, const PreCommitted& message,
                               Out& out)
{
    const auto id = message.transaction;
    if (auto* transaction = findInPhase(id, {Phase::PreCommitting})) {
        out.applies("countsPreCommitted", id);
        transaction->parts[from].ready = true;
        m_repeats.answer(id, from);
        out.hears(subjectOf(id), from);
        out.countsReply(rounds::preCommit(id), from);
        const bool all =
            std::all_of(transaction->parts.begin(), transaction->parts.end(), [](const auto& each) {
                return each.second.vote != Ballot::Yes || each.second.ready;
            });
        if (all) {
            out.winsRound(rounds::preCommit(id));
            decideCommit(moment, id, Decider::Coordinator, out);
        }
        return;
    }
    const auto termination = m_terminations.find(id);
    if (termination != m_terminations.end() && termination->second.preCommits) {
        out.applies("countsPreCommitted", id);
        termination->second.reports[from] = Standing::Committable;
        applyTerminationRules(moment, id, false, out);
    } else {
        out.ignoresBecause("it no longer waits for this answer");
    }
}

/// Returns how long a participant waits for the decision. In a three-phase commit the timeouts are
/// staggered, so that one participant starts the termination protocol first.
Duration TwoPhaseCommit::decisionTimeoutOf(const Branch& branch) const
{
    const auto& parameters = this->parameters();
    if (!isVariant(Variant::ThreePhase)) {
        return parameters.inquiry;
    }
    const auto rank = branch.participants.find(self()) - branch.participants.begin();
    return parameters.inquiry + 3 * rank * parameters.voteTimeout;
}

Standing TwoPhaseCommit::reportedStateOf(TransactionId id) const
{
    const auto found = m_branches.find(id);
    if (found == m_branches.end()) {
        return Standing::Unknown;
    }
    const auto& branch = found->second;
    return branch.recovered || branch.heuristic ? Standing::Recovered
        : branch.phase == Phase::PreCommitted   ? Standing::Committable
                                                : Standing::Uncertain;
}

/// Starts the termination protocol (Bernstein et al., §7.5): the operational processes elect a new
/// coordinator, which asks all processes for their states. A process that has crashed since it
/// voted may ask too, but decides only if all processes respond.
void TwoPhaseCommit::startTermination(const Moment& moment, TransactionId id, Out& out)
{
    auto& branch = m_branches.at(id);
    out.arm(Timer::Inquiry, decisionTimeoutOf(branch), id);
    const auto coordinator = m_placement->coordinatorOf(id);
    markTermination(id, branch, out);
    if (branch.recovered && *branch.participants.begin() != self()) {
        out.note("is in doubt about transaction {}, and asks", id);
        out.applies("asksAfterCrash", id);
        out.send(coordinator, AskDecision{id});
        for (const auto peer : branch.participants) {
            if (peer != self()) {
                out.send(peer, AskDecision{id});
            }
        }
        return;
    }
    auto& termination = m_terminations[id];
    termination = {++m_round, {}, false};
    out.applies("asksForStates", id, coordinator);
    out.note("hears nothing of transaction {}, and asks all for their states", id);
    for (const auto peer : branch.participants) {
        if (peer != self()) {
            out.send(peer, AskState{id, termination.round, branch.recovered});
        }
    }
    if (branch.recovered) {
        out.send(coordinator, AskState{id, termination.round, branch.recovered});
    }
    out.arm(Timer::Reports, parameters().voteTimeout, id);
    applyTerminationRules(moment, id, false, out);
}

void TwoPhaseCommit::markTermination(TransactionId id, const Branch& branch, Out& out) const
{
    if (!out.isMarking()) {
        return;
    }
    auto asked = branch.participants;
    asked.erase(self());
    if (branch.recovered) {
        asked.insert(m_placement->coordinatorOf(id));
    } else {
        out.givesUp(subjectOf(id));
    }
    out.waits(subjectOf(id), "states", asked, asked.size(), {"state", id});
}

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId from, const AskState& message, Out& out)
{
    const auto id = message.transaction;
    if (isCoordinator()) {
        const auto found = m_transactions.find(id);
        if (found != m_transactions.end() && found->second.phase == Phase::Recovering) {
            out.applies("reportsState", id);
            out.send(from, StateReport{id, message.round, Standing::Recovered});
        } else {
            replyAsCoordinator(from, id, out);
        }
        return;
    }
    const auto found = m_branches.find(id);
    if (found == m_branches.end() || found->second.participants.empty()) {
        replyAsPeer(moment, from, id, out);
        return;
    }
    out.applies("reportsState", id);
    out.send(from, StateReport{id, message.round, reportedStateOf(id)});
    if (from < self() && !message.recovered) {
        // A participant with a lower id is running the termination protocol, so postpone this
        // node's own attempt.
        out.arm(Timer::Inquiry, decisionTimeoutOf(found->second), id);
    }
}

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId from, const StateReport& message,
                               Out& out)
{
    const auto termination = m_terminations.find(message.transaction);
    if (termination == m_terminations.end() || termination->second.round != message.round
        || termination->second.preCommits) {
        out.ignoresBecause("it no longer waits for this answer");
        return;
    }
    out.applies("countsReport");
    termination->second.reports[from] = message.standing;
    out.hears(subjectOf(message.transaction), from);
    applyTerminationRules(moment, message.transaction, false, out);
}

/// Applies the termination rules of Bernstein et al., §7.5. TR1 and TR2 (a process has decided)
/// need no code here, because such a process responds with its decision.
void TwoPhaseCommit::applyTerminationRules(const Moment& moment, TransactionId id,
                                           bool waitedLongEnough, Out& out)
{
    const auto place = m_terminations.find(id);
    const auto found = m_branches.find(id);
    if (place == m_terminations.end() || found == m_branches.end()) {
        return;
    }
    auto& termination = place->second;
    auto& branch = found->second;
    const auto& reports = termination.reports;
    const auto status = [&](Standing requested) {
        return std::any_of(reports.begin(), reports.end(),
                           [&](const auto& each) { return each.second == requested; });
    };
    const auto asked = branch.participants.size() - 1 + (branch.recovered ? 1 : 0);
    if (reports.size() < asked && !waitedLongEnough) {
        return;
    }
    if (termination.preCommits) {
        // TR4: every operational process has pre-committed. A silent process counts as crashed.
        const bool mayCommit = waitedLongEnough || !status(Standing::Uncertain);
        if (mayCommit) {
            out.applies("commitsInstead", id);
            decideAsCoordinator(moment, id, Outcome::Committed, out);
        }
        return;
    }
    // A process that has pre-committed proves that all have voted yes.
    const bool committable = branch.phase == Phase::PreCommitted || status(Standing::Committable);
    if (branch.recovered) {
        // After a total failure, any process that is still down may have decided. So a recovered
        // process decides only if all processes have reported their states.
        const bool hasAllReports = reports.size() == asked;
        if (hasAllReports) {
            out.applies("decidesWithAll", id, committable);
            decideAsCoordinator(moment, id, committable ? Outcome::Committed : Outcome::Aborted,
                                out);
        } else {
            out.note("somebody is missing: transaction {} may be decided already", id);
            out.applies("waitsForAll", id, reports.size(), asked);
            m_terminations.erase(place);
        }
        return;
    }
    if (!committable) { // TR3: abort if all operational processes are uncertain.
        out.note("nobody here could commit transaction {}: it is aborted", id);
        out.applies("abortsUncertain", id);
        decideAsCoordinator(moment, id, Outcome::Aborted, out);
        return;
    }
    // TR4: no process commits while an operational process is uncertain.
    out.note("somebody can commit transaction {}: so shall all", id);
    out.applies("spreadsPreCommit", id);
    termination.preCommits = true;
    branch.phase = Phase::PreCommitted;
    branch.since = moment.now;
    for (const auto& [node, reported] : reports) {
        if (reported == Standing::Uncertain) {
            out.send(node, PreCommit{id});
        }
    }
    out.arm(Timer::Reports, parameters().voteTimeout, id);
    applyTerminationRules(moment, id, false, out);
}

/// Applies the outcome of the termination protocol, and sends it to the other participants and the
/// original coordinator.
void TwoPhaseCommit::decideAsCoordinator(const Moment& moment, TransactionId id, Outcome outcome,
                                         Out& out)
{
    auto hearers = m_branches.at(id).participants;
    hearers.erase(self());
    hearers.insert(m_placement->coordinatorOf(id));
    applyDecision(moment, id, outcome, out);
    if (outcome == Outcome::Committed) {
        out.broadcast(hearers, Commit{id});
    } else {
        out.broadcast(hearers, Abort{id});
    }
}

/// Makes the coordinator adopt a decision that a participant reports. Either the participants have
/// decided without the coordinator, or a participant is responding to the coordinator's
/// AskDecision.
void TwoPhaseCommit::adoptDecision(const Moment& moment, TransactionId id, Outcome outcome,
                                   Out& out)
{
    auto* transaction =
        findInPhase(id, {Phase::Recovering, Phase::Collecting, Phase::PreCommitting});
    if (transaction == nullptr) {
        out.ignoresBecause("it does not wait for a decision");
        return;
    }
    out.applies("adoptsDecision", id, outcome == Outcome::Committed);
    if (outcome == Outcome::Aborted) { // Rule: adoptsDecision
        if (transaction->phase == Phase::Recovering) {
            markFailure(out, id, "undecided", crashOf());
        } else {
            markReportedFailure(out, id);
        }
        decideAbort(moment, id, Reason::Recovered, out);
        return;
    }
    for (auto& [node, part] : transaction->parts) {
        part.vote = part.vote == Ballot::None ? Ballot::Yes : part.vote;
    }
    decideCommit(moment, id, Decider::Participants, out);
}

} // namespace lightcone::protocols::two_phase_commit
