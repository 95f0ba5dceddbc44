#include "engine/protocols/two_phase_commit/two_phase_commit.h"

#include <charconv>
#include <limits>
#include <utility>

// This file executes a transaction's reads and writes, on one participant after the other. It uses
// strict two-phase locking: a participant keeps a transaction's locks until it knows the outcome.
namespace lightcone::protocols::two_phase_commit {
namespace {

std::optional<std::int64_t> numberIn(const std::string& text)
{
    std::int64_t number = 0;
    const auto* end = text.data() + text.size();
    const auto [last, error] = std::from_chars(text.data(), end, number);
    return error == std::errc{} && last == end && !text.empty() ? std::optional(number)
                                                                : std::nullopt;
}

/// Returns the end of the step that starts at `begin`: the index of the first operation on another
/// participant's data.
std::uint32_t endOfStep(const Operations& operations, std::uint32_t begin,
                        const Placement& placement)
{
    const auto owner = placement.ownerOf(keyOf(operations[begin]));
    auto end = begin;
    while (end < operations.size() && placement.ownerOf(keyOf(operations[end])) == owner) {
        ++end;
    }
    return end;
}

} // namespace

// The coordinator.

void TwoPhaseCommit::nextStep(const Moment& moment, TransactionId id, Out& out)
{
    auto& transaction = m_transactions.at(id);
    if (transaction.done == transaction.operations.size()) {
        beginVoting(moment, id, out);
        return;
    }
    ++transaction.step;
    const auto owner = m_placement->ownerOf(keyOf(transaction.operations[transaction.done]));
    transaction.parts[owner];
    out.waits(subjectOf(id), "work", owner);
    out.applies("sendsWork", id, owner);
    sendStep(id, transaction, out);
    awaitResponses(moment, id, out);
}

void TwoPhaseCommit::sendStep(TransactionId id, const Transaction& transaction, Out& out) const
{
    const auto& operations = transaction.operations;
    const auto begin = transaction.done;
    const auto owner = m_placement->ownerOf(keyOf(operations[begin]));
    Work work{
        id, transaction.age, transaction.step, transaction.parts.at(owner).boot, oldestActiveId(),
        {}};
    work.operations.assign(operations.begin() + begin,
                           operations.begin() + endOfStep(operations, begin, *m_placement));
    out.send(owner, std::move(work));
}

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId from, const Worked& message, Out& out)
{
    auto* transaction = findInPhase(message.transaction, {Phase::Working});
    if (transaction == nullptr || message.step != transaction->step) {
        out.ignoresBecause("it no longer waits for this work");
        recordLate(from);
        std::uint64_t bytes = 0;
        for (const auto& [key, value] : message.values) {
            bytes += value.size();
        }
        m_repeats.hearDuplicate(from, bytes);
        return;
    }
    const auto begin = transaction->done;
    const auto end = endOfStep(transaction->operations, begin, *m_placement);
    auto& part = transaction->parts[from];
    part.boot = message.boot;
    m_repeats.answer(message.transaction, from);
    for (auto i = begin; i < end; ++i) {
        part.writes = part.writes || isWrite(transaction->operations[i]);
    }
    for (const auto& [key, value] : message.values) {
        transaction->values[key] = value;
    }
    transaction->done = end;
    nextStep(moment, message.transaction, out);
}

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId from, const WorkFailed& message,
                               Out& out)
{
    auto* transaction = findInPhase(message.transaction, {Phase::Working, Phase::Collecting});
    if (transaction == nullptr) {
        out.ignoresBecause("transaction {} is over", message.transaction);
        return;
    }
    const auto part = transaction->parts.find(from);
    if (part == transaction->parts.end() || part->second.vote != Ballot::None) {
        // A participant that has voted does not abort on its own, so the message is older than the
        // vote.
        out.ignoresBecause("the message is older than the vote");
        return;
    }
    if (transaction->phase == Phase::Working) {
        part->second.vote = Ballot::No; // The participant has aborted, and needs no Abort.
    }
    if (message.reason == Reason::Silence) {
        // The participant aborted after a timeout. Its first response may have been lost, so mark
        // the coordinator's own wait as a cause too.
        out.givesUp(subjectOf(message.transaction));
        out.learns(subjectOf(message.transaction), "");
    } else {
        markReportedFailure(out, message.transaction);
    }
    out.applies("abortsFailedWork");
    // During voting, the sender still gets the Abort. It may have sent this WorkFailed before a
    // crash, repeated the work after its restart, and be voting yes now.
    decideAbort(moment, message.transaction, message.reason, out);
}

// The participant.

void TwoPhaseCommit::onMessage(const Moment& moment, NodeId from, const Work& message, Out& out)
{
    forgetBelow(moment, from, message.oldest, out);
    const auto id = message.transaction;
    if (id < m_below[from] || m_readOnly.contains(id)) {
        out.ignoresBecause("transaction {} is over", id);
        return; // A late duplicate: the coordinator needs no work any more.
    }
    if (const auto known = m_outcomes.find(id); known != m_outcomes.end()) {
        if (known->second == Outcome::Aborted) {
            out.refusesBecause("it has aborted transaction {}", id);
            out.applies("refusesWithoutPart", id);
            out.send(from, WorkFailed{id, Reason::Silence});
        } else {
            out.ignoresBecause("transaction {} is over", id);
        }
        return;
    }
    auto found = m_branches.find(id);
    if (found != m_branches.end() && !found->second.participants.empty()) {
        out.ignoresBecause("it has voted already");
        return; // This participant has voted yes, maybe before a crash.
    }
    if (message.boot != 0 && message.boot != m_boot) {
        // This participant began the work before its last boot. The locks are lost, and the values
        // that it read may have changed.
        out.refusesBecause("has lost its part in a crash");
        markFailure(out, id, "lostPart", crashOf(message.boot));
        out.applies("refusesLostPart", id);
        out.send(from, WorkFailed{id, Reason::Restarted});
        return;
    }
    if (found == m_branches.end()) {
        found = m_branches.emplace(id, Branch{}).first;
        found->second.age = message.age;
        found->second.since = moment.now;
    }
    auto& branch = found->second;
    if (message.step < branch.step) {
        out.ignoresBecause("it has gone on to later work");
        return; // The transaction has moved on to a later step.
    }
    out.arm(Timer::Idle, 2 * parameters().workTimeout, id);
    if (message.step == branch.step) {
        if (branch.worked) {
            out.applies("repeatsAnswer", id);
            out.send(from, Worked{id, branch.step, m_boot, branch.answer});
        } else {
            out.ignoresBecause("it still waits for a lock");
        }
        return;
    }
    branch.step = message.step;
    branch.worked = false;
    branch.pending = message.operations;
    lockAndExecute(moment, id, out);
}

/// Requests the locks of the step one after the other, and executes the step when it has them all.
void TwoPhaseCommit::lockAndExecute(const Moment& moment, TransactionId id, Out& out)
{
    auto& branch = m_branches.at(id);
    for (const auto& operation : branch.pending) {
        const LockRequest requested{id, branch.age, keyOf(operation), isWrite(operation)};
        const auto grant = lockTable().request(requested, moment.now);
        if (grant == LockResult::Granted) {
            continue;
        }
        // Wait-die (Rosenkrantz et al.): if only older transactions wait, no cycle can form.
        const bool mustDie = grant == LockResult::Dies;
        if (mustDie) {
            out.note("transaction {} dies: it would wait for {}, and a younger one does not wait "
                     "for an older one",
                     id, requested.key);
            out.refusesBecause("an older transaction has {}", requested.key);
            if (out.isMarking()) {
                out.applies("dies", id, lockTable().blockerOf(requested));
                markFailure(out, id, "lock", subjectOf(lockTable().blockerOf(requested)));
            }
            abortUnilaterally(moment, id, Reason::Died, out);
            return;
        }
        if (out.isMarking()) {
            out.applies("waitsForLock", id, lockTable().blockerOf(requested));
        }
        markBlocked(requested, out);
        if (branch.phase != Phase::Blocked) {
            branch.phase = Phase::Blocked; // Rule: waitsForLock
            branch.since = moment.now;
            std::string whom;
            for (const auto rootCause : lockTable().waitsFor(id)) {
                whom += fmt::format("{}{}", whom.empty() ? "" : ", ", rootCause);
            }
            out.note("transaction {} waits for {}, which {} has locked", id, requested.key, whom);
        }
        if (parameters().deadlocks == Deadlocks::Timeout) {
            out.arm(Timer::Lock, parameters().lockTimeout, id);
        }
        return;
    }
    if (branch.phase == Phase::Blocked) {
        out.applies("resumesWork", id);
        branch.phase = Phase::Working;
        branch.since = moment.now;
        out.disarm(Timer::Lock, id);
    } else {
        out.applies("works", id);
    }
    executeOperations(branch); // Rule: works
    out.waits(subjectOf(id), "prepare", m_placement->coordinatorOf(id));
    out.send(m_placement->coordinatorOf(id), Worked{id, branch.step, m_boot, branch.answer});
}

/// Executes the branch's pending operations. Its writes stay private until the commit.
void TwoPhaseCommit::executeOperations(Branch& branch) const
{
    branch.answer.clear();
    const auto current = [&](const std::string& key) -> std::optional<std::string> {
        if (const auto own = branch.writes.find(key); own != branch.writes.end()) {
            return own->second;
        }
        branch.reads.insert(key);
        const auto* value = m_store.find(key);
        return value != nullptr ? std::optional(*value) : std::nullopt;
    };
    const auto add = [&](const std::string& key, std::int64_t amount) {
        const auto value = current(key);
        const auto number = value ? numberIn(*value) : std::optional<std::int64_t>(0);
        std::int64_t sum = 0;
        if (!number || __builtin_add_overflow(*number, amount, &sum)) {
            branch.objection = number ? fmt::format("{} would be too large", key)
                                      : fmt::format("{} is '{}' and no number", key, *value);
            return;
        }
        branch.writes[key] = std::to_string(sum);
    };
    for (const auto& operation : branch.pending) {
        const auto& key = keyOf(operation);
        if (const auto* write = std::get_if<two_phase_commit::Write>(&operation)) {
            branch.writes[key] = write->value;
        } else if (const auto* more = std::get_if<Add>(&operation)) {
            add(key, more->amount);
        } else if (const auto* less = std::get_if<Take>(&operation)) {
            branch.taken.insert(key);
            if (std::in_range<std::int64_t>(less->amount)) {
                add(key, -static_cast<std::int64_t>(less->amount));
            } else {
                branch.objection = fmt::format("{} cannot be that large", key);
            }
        } else if (const auto value = current(key)) {
            branch.answer[key] = *value;
        }
    }
    branch.pending.clear();
    branch.worked = true;
}

/// Returns the reason why the branch's changes cannot be committed, or an empty string if they can.
std::string TwoPhaseCommit::reasonToVoteNo(const Branch& branch) const
{
    if (!branch.objection.empty()) {
        return branch.objection;
    }
    for (const auto& key : branch.taken) {
        const auto write = branch.writes.find(key);
        const auto number = write != branch.writes.end() ? numberIn(write->second) : std::nullopt;
        if (number && *number < 0) {
            return fmt::format("{} would be {}", key, *number);
        }
    }
    return {};
}

/// Bernstein et al., §7.4: no commit is possible without this participant's yes vote. So until that
/// vote, the participant may abort its part without the coordinator.
bool TwoPhaseCommit::mayAbortAlone(TransactionId id) const
{
    const auto found = m_branches.find(id);
    return found != m_branches.end() && found->second.participants.empty();
}

void TwoPhaseCommit::abortUnilaterally(const Moment& moment, TransactionId id, Reason reason,
                                       Out& out)
{
    if (!mayAbortAlone(id)) {
        return;
    }
    if (reason == Reason::LockTimeout) {
        out.applies("endsLockWait", id);
        out.note("transaction {} has waited too long for a lock", id);
        out.refusesBecause("it has waited too long for a lock");
    } else if (reason == Reason::Silence) {
        out.note("aborts transaction {}: nothing was heard of it for too long", id);
        out.refusesBecause("it has aborted transaction {}", id);
    }
    if (reason != Reason::Died) {
        out.givesUp(subjectOf(id));
    }
    m_branches.erase(id);
    m_outcomes[id] = Outcome::Aborted;
    out.disarm(Timer::Idle, id);
    out.disarm(Timer::Lock, id);
    out.send(m_placement->coordinatorOf(id), WorkFailed{id, reason});
    releaseLocks(moment, id, out);
}

void TwoPhaseCommit::releaseLocks(const Moment& moment, TransactionId id, Out& out)
{
    const auto behind = out.isMarking() ? lockTable().blockedBy(id) : std::vector<LockRequest>();
    for (const auto next : lockTable().release(id, moment.now)) {
        if (const auto branch = m_branches.find(next);
            branch != m_branches.end() && branch->second.phase == Phase::Blocked) {
            lockAndExecute(moment, next, out);
        }
    }
    for (const auto& requested : behind) {
        markBlocked(requested, out);
    }
}

void TwoPhaseCommit::markBlocked(const LockRequest& requested, Out& out)
{
    if (out.isMarking() && lockTable().isWaiting(requested)) {
        out.waitsBehind(subjectOf(requested.transaction), "lock",
                        subjectOf(lockTable().blockerOf(requested)));
    }
}

} // namespace lightcone::protocols::two_phase_commit
