#include "engine/protocols/two_phase_commit/two_phase_commit.h"

#include <algorithm>
#include <utility>

// This file handles the requests of clients and operators.
namespace lightcone::protocols::two_phase_commit {

namespace {

/// Ignores a request that arrives after a newer request of the same client. A refusal would claim
/// that the request had no effect, although an earlier copy of it may have committed, or may still
/// commit.
void dropOvertaken(TwoPhaseCommit::Out& out)
{
    out.ignoresBecause("the client has gone on to another request since");
}

} // namespace

void TwoPhaseCommit::handleRequest(const Moment& moment, RequestId id, const Transact& transact,
                                   Out& out)
{
    this->transact(moment, id, transact.operations, out);
}

void TwoPhaseCommit::handleRequest(const Moment& moment, RequestId id, const Transfer& transfer,
                                   Out& out)
{
    if (transfer.from == transfer.to) {
        out.applies("refusesMalformed");
        out.refuse(id, "a transfer needs two different keys");
        return;
    }
    if (!std::in_range<std::int64_t>(transfer.amount)) {
        out.applies("refusesMalformed");
        out.refuse(id, "a transfer of more than 2^63 - 1 does not fit into a number");
        return;
    }
    const auto amount = static_cast<std::int64_t>(transfer.amount);
    transact(moment, id, {Take{transfer.from, transfer.amount}, Add{transfer.to, amount}}, out);
}

void TwoPhaseCommit::handleRequest(const Moment& moment, RequestId id,
                                   const two_phase_commit::Read& read, Out& out)
{
    transact(moment, id, {read}, out);
}

void TwoPhaseCommit::handleRequest(const Moment& moment, RequestId id,
                                   const two_phase_commit::Write& write, Out& out)
{
    transact(moment, id, {write}, out);
}

void TwoPhaseCommit::transact(const Moment& moment, RequestId id, Operations operations, Out& out)
{
    constexpr std::size_t maxOperations = 1000;
    const auto home = m_placement->homeCoordinatorOf(id.client);
    if (home != self()) {
        out.applies("redirects", home);
        out.redirect(id, home);
        return;
    }
    if (operations.empty() || operations.size() > maxOperations) {
        out.applies("refusesMalformed");
        out.refuse(id,
                   fmt::format("a transaction has from 1 to {} operations, as in "
                               "[read a, write b 5, add c 10, take d 3]; this one has {}",
                               maxOperations, operations.size()));
        return;
    }
    if (std::any_of(operations.begin(), operations.end(),
                    [](const Operation& each) { return keyOf(each).empty(); })) {
        out.applies("refusesMalformed");
        out.refuse(id, "an operation needs a key");
        return;
    }
    if (!handleDuplicate(id, out) && !refusesForOverload(id, operations, out)) {
        beginTransaction(moment, {id, 0, 0, std::move(operations), Reason::None}, out);
    }
}

/// Returns true if the request is a retry or is outdated. A retry gets the first attempt's reply,
/// or waits for that reply.
bool TwoPhaseCommit::handleDuplicate(RequestId id, Out& out)
{
    const auto known = m_sessions.find(id.client);
    if (known != m_sessions.end() && known->second.sequence > id.sequence) {
        out.applies("refusesOvertaken");
        dropOvertaken(out);
        return true;
    }
    if (known != m_sessions.end() && known->second.sequence == id.sequence
        && known->second.outcome) {
        const auto& session = known->second;
        out.applies("repeatsOutcome", session.transaction);
        if (*session.outcome == Outcome::Committed) {
            out.reply(id, Committed{session.transaction, session.values});
        } else if (session.reason == Reason::None) {
            out.refuse(id, "it was refused already");
        } else {
            out.reply(id, Aborted{session.transaction, session.reason});
        }
        return true;
    }
    const auto underWay = [&](const auto& each) { return each.second.request == id; };
    if (std::any_of(m_transactions.begin(), m_transactions.end(), underWay)
        || std::any_of(m_reruns.begin(), m_reruns.end(), underWay)) {
        out.ignoresBecause("its transaction is still under way");
        return true;
    }
    return false;
}

/// Refuses a valid transaction, and logs the refusal. The cause, such as overload, can be
/// temporary, so without the record a late duplicate of the request could still commit. The refusal
/// is logged as the abort of an empty transaction, with Reason::None.
void TwoPhaseCommit::refuseFinally(RequestId request, std::string why, Out& out)
{
    const auto id = takeTransactionId(out);
    out.write(DecisionRecord{id, Outcome::Aborted, {}, request, finalAbort(Reason::None)});
    m_sessions[request.client] = {request.sequence, id, Outcome::Aborted, Reason::None, {}};
    out.refuse(request, std::move(why));
}

TransactionId TwoPhaseCommit::takeTransactionId(Out& out)
{
    constexpr TransactionId block = 100;
    const auto id = m_placement->nextId(self(), m_newest);
    if (id > m_numbers) {
        m_numbers = id + block * parameters().coordinators;
        out.write(NumbersRecord{m_numbers});
    }
    m_newest = id;
    return id;
}

void TwoPhaseCommit::beginTransaction(const Moment& moment, Rerun requested, Out& out)
{
    const auto id = takeTransactionId(out);
    // The rerun of an abandoned request must not erase the outcome of the client's newer request.
    auto& session = m_sessions[requested.request.client];
    if (session.sequence <= requested.request.sequence) {
        session = {requested.request.sequence, id, {}, Reason::None, {}};
    }
    Transaction transaction;
    transaction.request = requested.request;
    transaction.age = requested.age == 0 ? id : requested.age;
    transaction.restarts = requested.restarts;
    transaction.operations = std::move(requested.operations);
    transaction.since = moment.now;
    m_transactions.emplace(id, std::move(transaction));
    if (requested.restarts == 0) {
        out.applies("begins", id);
        out.note("begins transaction {}", id);
    } else {
        out.applies("reruns", requested.age, id, requested.restarts);
        out.note("begins again: transaction {} is as old as {} was", id, requested.age);
    }
    out.continuesAs(requested.request, subjectOf(id));
    out.arm(Timer::Work, parameters().workTimeout, id);
    nextStep(moment, id, out);
}

/// Executes an operator's heuristic decision, which guesses the outcome and frees the locks. The
/// guess may be wrong, but releasing the locks of a participant in doubt may matter more than
/// atomicity.
void TwoPhaseCommit::handleRequest(const Moment& moment, RequestId id, const Heuristic& heuristic,
                                   Out& out)
{
    if (isCoordinator()) {
        out.applies("refusesGuess");
        out.refuse(id, "a coordinator is never in doubt: expected a participant (to p1)");
        return;
    }
    const auto known = m_sessions.find(id.client);
    if (known != m_sessions.end() && known->second.sequence >= id.sequence) {
        // The request is a duplicate or outdated. Executing it could decide a different
        // transaction, which has become in doubt since.
        if (known->second.sequence == id.sequence) {
            out.applies("repeatsOutcome", known->second.transaction);
            out.reply(id, Resolved{known->second.transaction, *known->second.outcome});
        } else {
            out.applies("refusesOvertaken");
            dropOvertaken(out);
        }
        return;
    }
    const auto inDoubt = [](const Branch& branch) {
        return !branch.participants.empty() && !branch.heuristic;
    };
    auto found = heuristic.transaction != 0
        ? m_branches.find(heuristic.transaction)
        : std::find_if(m_branches.begin(), m_branches.end(),
                       [&](const auto& each) { return inDoubt(each.second); });
    if (found != m_branches.end() && found->second.heuristic == heuristic.outcome) {
        out.applies("repeatsOutcome", found->first);
        out.reply(id, Resolved{found->first, heuristic.outcome}); // The first reply was lost.
        return;
    }
    if (found == m_branches.end() || !inDoubt(found->second)) {
        out.applies("refusesGuess");
        out.refuse(id,
                   heuristic.transaction != 0
                       ? fmt::format("{} is not in doubt about transaction {}", nameOf(self()),
                                     heuristic.transaction)
                       : fmt::format("{} is not in doubt", nameOf(self())));
        return;
    }
    // Sessions do not survive a participant's crash. So a request without a transaction number may
    // be the retry of a heuristic decision from before the crash, and must not decide a second
    // transaction.
    const auto earlier = std::ranges::find_if(m_branches, [&](const auto& each) {
        return each.second.recovered && !each.second.worked
            && each.second.heuristic == heuristic.outcome;
    });
    if (heuristic.transaction == 0 && earlier != m_branches.end()) {
        out.applies("refusesGuess");
        out.refuse(id,
                   fmt::format("an operator decided transaction {} before {} restarted: expected "
                               "the number {} to decide that one too",
                               earlier->first, nameOf(self()), found->first));
        return;
    }
    auto& [transaction, branch] = *found;
    out.applies("followsGuess", transaction, heuristic.outcome == Outcome::Committed);
    out.write(HeuristicRecord{transaction, heuristic.outcome});
    out.ends(subjectOf(transaction));
    out.learns({"guess", transaction}, "");
    out.note("an operator decides that transaction {} is {}", transaction,
             describe::nameOf(heuristic.outcome));
    if (heuristic.outcome == Outcome::Committed) {
        install(branch.writes, m_store);
    }
    branch.heuristic = heuristic.outcome;
    branch.phase = Phase::Idle;
    branch.since = moment.now;
    m_terminations.erase(transaction);
    m_sessions[id.client] = {id.sequence, transaction, heuristic.outcome, Reason::None, {}};
    out.reply(id, Resolved{transaction, heuristic.outcome});
    releaseLocks(moment, transaction, out);
}

} // namespace lightcone::protocols::two_phase_commit
