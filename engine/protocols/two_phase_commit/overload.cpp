#include "engine/kv/feed.h"
#include "engine/protocols/two_phase_commit/two_phase_commit.h"

#include <algorithm>

// This file handles overload: the coordinator begins only as many transactions as a slow
// participant can vote on in time. The papers do not cover overload.
namespace lightcone::protocols::two_phase_commit {
namespace {

bool involves(const Operations& operations, NodeId participant, const Placement& placement)
{
    return std::ranges::any_of(operations, [&](const Operation& each) {
        return placement.ownerOf(keyOf(each)) == participant;
    });
}

} // namespace

std::uint64_t TwoPhaseCommit::undecidedAt(NodeId participant) const
{
    return static_cast<std::uint64_t>(std::ranges::count_if(m_transactions, [&](const auto& each) {
        const auto& transaction = each.second;
        return transaction.phase != Phase::Committing && transaction.phase != Phase::Aborting
            && involves(transaction.operations, participant, *m_placement);
    }));
}

/// Records a timeout for each participant whose work or vote the transaction waits for.
void TwoPhaseCommit::recordTimeouts(TransactionId id, bool isAbort)
{
    const auto* transaction = findInPhase(id, {Phase::Working, Phase::Collecting});
    if (transaction == nullptr) {
        return;
    }
    const bool isVoting = transaction->phase == Phase::Collecting;
    for (const auto& [node, part] : transaction->parts) {
        const bool isAwaited = !isVoting
            ? node == m_placement->ownerOf(keyOf(transaction->operations[transaction->done]))
            : part.vote == Ballot::None;
        if (!isAwaited) {
            continue;
        }
        const auto undecided = undecidedAt(node);
        // A late vote may be caused by a queue even if this is the only undecided transaction:
        // resent decisions of other transactions can be queued ahead of the Prepare. So rule out a
        // queue only if no other transaction involves the participant, and the timeout was not
        // extended. A timeout is extended if the participant has just acknowledged such a decision.
        const auto isEarlier = [&, participant = node](const auto& each) {
            return each.first != id && involves(each.second.operations, participant, *m_placement);
        };
        if (isVoting && undecided == 1 && m_limits.limitOf(node) == 1U && isAbort
            && std::ranges::none_of(m_transactions, isEarlier)) {
            // The participant has already done the work, so its queue has drained. The vote is late
            // because the participant is distant, and no concurrency limit can fix that.
            m_limits.of.erase(node);
            m_distant.insert(node);
        } else if (!isVoting || m_limits.limitOf(node) || (isAbort && !m_distant.contains(node))) {
            m_limits.recordTimeout(node, undecided);
        }
    }
}

/// Records a late response from the participant. Only several late responses in a row start a
/// concurrency limit: a queue delays all responses, whereas jitter delays single responses.
void TwoPhaseCommit::recordLate(NodeId participant)
{
    constexpr std::uint32_t inRow = 8;
    m_limits.recordLate(participant, inRow);
}

void TwoPhaseCommit::recordVote(NodeId participant, Duration took)
{
    if (took > parameters().voteTimeout) {
        recordLate(participant);
        return;
    }
    m_distant.erase(participant);
    if (m_limits.of.contains(participant)) {
        m_limits.recordResponse(participant, took, parameters().voteTimeout,
                                undecidedAt(participant));
    }
}

/// Refuses a new transaction and returns true if one of its participants has reached its limit.
bool TwoPhaseCommit::refusesForOverload(RequestId id, const Operations& operations, Out& out)
{
    for (const auto& each : m_limits.of) {
        const auto participant = each.first;
        const auto limit = m_limits.limitOf(participant);
        if (limit && involves(operations, participant, *m_placement)
            && undecidedAt(participant) >= *limit) {
            out.applies("limitsTransactions", participant, *limit);
            out.misses(id, "limit", participant, parameters().voteTimeout);
            refuseFinally(id, fmt::format("{} is overloaded", nameOf(participant)), out);
            return true;
        }
    }
    return false;
}

/// Returns the participant's load for m_repeats, normally the number of open transactions. For a
/// participant with a concurrency limit, returns a load that is high enough to throttle
/// retransmissions, because even a few duplicates would congest that participant.
std::uint64_t TwoPhaseCommit::loadOn(NodeId participant) const
{
    return m_limits.limitOf(participant) ? kv::Feed::little : m_transactions.size();
}

} // namespace lightcone::protocols::two_phase_commit
