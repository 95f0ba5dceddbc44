#pragma once

#include "engine/node/marks.h"
#include "engine/protocols/two_phase_commit/state.h"

#include <algorithm>

/// Marks record what a node waits for and why, so that delays and failures can be explained. This
/// file has their subjects, and the marks that several files make.
namespace lightcone::protocols::two_phase_commit {

constexpr node::Subject subjectOf(TransactionId id)
{
    return {"transaction", id};
}

/// Returns the subject whose reason is the crash that ended this boot. A coordinator does not count
/// its boots, and uses 0.
constexpr node::Subject crashOf(std::uint64_t boot = 0)
{
    return {"crash", boot};
}

/// The subjects of the rounds that the card describes.
namespace rounds {
constexpr node::Subject votes(TransactionId id)
{
    return {"votes", id};
}
constexpr node::Subject preCommit(TransactionId id)
{
    return {"preCommit", id};
}
constexpr node::Subject decision(TransactionId id, const Transaction& transaction)
{
    return {transaction.phase == Phase::Committing ? "commit" : "abort", id};
}
} // namespace rounds

/// Returns the first participant that has not voted. At least one vote must be missing.
inline NodeId firstWithoutVote(const Transaction& transaction)
{
    const auto isSilent = [](const auto& each) { return each.second.vote == Ballot::None; };
    return std::ranges::find_if(transaction.parts, isSilent)->first;
}

/// Marks a round that needs the reply of every participant that has not acknowledged a decision,
/// and has not left with a read-only vote.
inline void markRoundOfAll(node::Marker& out, node::Subject round, const Transaction& transaction)
{
    if (!out.isMarking()) {
        return;
    }
    std::vector<NodeId> asked;
    for (const auto& [node, part] : transaction.parts) {
        if (!part.acknowledged && part.vote != Ballot::ReadOnly) {
            asked.push_back(node);
        }
    }
    out.beginsRound(round, asked, asked.size());
}

/// Marks that the transaction fails because of `ground`, whatever it has waited for before.
inline void markFailure(node::Marker& out, TransactionId id, std::string_view what,
                        node::Subject ground = {})
{
    out.ends(subjectOf(id));
    out.infers(subjectOf(id), what, ground);
}

/// Marks that the transaction fails for the reason that the sender of this step's message has
/// marked.
inline void markReportedFailure(node::Marker& out, TransactionId id)
{
    out.ends(subjectOf(id));
    out.learns(subjectOf(id), "");
}

/// Marks that the coordinator waits for all participants that still take part. A recovering
/// coordinator needs only one of them, to report the outcome that it has lost.
inline void markRound(node::Marker& out, TransactionId id, std::string_view what,
                      const Transaction& transaction)
{
    if (!out.isMarking()) {
        return;
    }
    std::vector<NodeId> asked;
    asked.reserve(transaction.parts.size());
    for (const auto& [node, part] : transaction.parts) {
        if (part.vote != Ballot::ReadOnly) {
            asked.push_back(node);
        }
    }
    out.waits(subjectOf(id), what, asked,
              transaction.phase == Phase::Recovering ? 1 : asked.size());
}

} // namespace lightcone::protocols::two_phase_commit
