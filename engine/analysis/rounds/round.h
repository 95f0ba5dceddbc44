#pragma once

#include "engine/trace/trace.h"

#include <cstdint>
#include <vector>

/// A *round* is one attempt of a node to get replies from several peers, including retransmissions.
/// An example is "RequestVote, term 2: 2 of 3 votes".
namespace lightcone::analysis::rounds {

enum class RoundOutcome : std::uint8_t {
    Open,
    Won,
    Refused, ///< a refusal ended the round, or too many peers had refused
    Abandoned, ///< the node gave up for another reason, or crashed
};

struct Round
{
    struct Reply
    {
        NodeId peer{};
        EventId step{}; ///< the step that received the reply
    };

    NodeId node{};
    EventId begin{}; ///< the step that began the round
    EventId end{}; ///< the event that decided the round; none while it is open
    RoundOutcome outcome = RoundOutcome::Open;

    /// The round's row on the trace's card; nullptr for a broadcast without marks. Such a round has
    /// no quorum and no outcome.
    const node::RoundCard* card = nullptr;
    std::uint64_t number = 0; ///< the term, ballot, index or transaction
    std::vector<NodeId> voters{}; ///< includes `node` if its own vote counts
    std::size_t quorum = 0; ///< 0 if no number is known
    std::vector<Reply> replies{}; ///< in order; one for each peer that has counted

    /// Returns how many voters have counted up to and including the event.
    [[nodiscard]] std::size_t countAt(EventId) const;

    /// Returns the voters that have not counted up to and including the event.
    [[nodiscard]] std::vector<NodeId> missingAt(EventId) const;

    [[nodiscard]] RoundOutcome outcomeAt(EventId event) const
    {
        return end && end <= event ? outcome : RoundOutcome::Open;
    }
};

/// Returns the marked rounds that are open at some event of [first, last], ordered by their first
/// steps. Replies and outcomes after `last` are left out. Thread-safe; each mark of a trace is read
/// only once.
std::vector<Round> markedRoundsBetween(const trace::Trace&, EventId first, EventId last);

/// Returns the rows of the card that apply with the run's parameters.
std::vector<const node::RoundCard*> roundCardsOf(const trace::RunInfo&);

} // namespace lightcone::analysis::rounds
