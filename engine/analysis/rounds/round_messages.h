#pragma once

#include "engine/analysis/rounds/round.h"

#include <functional>
#include <map>
#include <span>

namespace lightcone::analysis::rounds {

/// Returns the Send of the message to which a message replies: the sender's step received that
/// message from the new message's receiver. Returns none for all other messages.
EventId requestOfReply(const trace::Trace&, EventId send);

/// The rounds of some events, and the messages that serve each round.
class RoundMessages
{
public:
    /// `events` are sorted. A step that sends one type of message to several nodes, outside of any
    /// marked round, gets a round without marks if `mayFormRound` accepts the messages.
    RoundMessages(const trace::Trace&, std::span<const EventId> events, EventId last,
                  const std::function<bool(EventId send)>& mayFormRound);

    /// Returns the rounds whose first step or one of whose messages is among the events, ordered by
    /// their first steps.
    [[nodiscard]] const std::vector<Round>& rounds() const { return m_rounds; }

    /// Returns the indices of the rounds for which a message asks or replies.
    [[nodiscard]] std::span<const std::size_t> servedBy(EventId send) const;

    /// Returns the first message that asks for the round with that index; none if the node has not
    /// sent one yet.
    [[nodiscard]] EventId firstRequestOf(std::size_t round) const { return m_firstRequests[round]; }

    /// Returns true if the message is a reply, and all its rounds were decided before `arrival`.
    [[nodiscard]] bool isLateReply(EventId send, EventId arrival) const;

private:
    void assignRequest(EventId send);
    void assignReply(EventId send);
    void formRound(std::span<const EventId> events, EventId send);
    void joinUnmarkedRound(EventId send);
    void countUnmarkedReply(EventId arrival);
    void keepRelevantRounds(std::span<const EventId> events);
    void readBeyondEvents(std::size_t round, EventId last);

    const trace::Trace& m_trace;
    std::vector<Round> m_rounds;
    std::vector<EventId> m_firstRequests; ///< by round
    std::map<EventId, std::vector<std::size_t>> m_served;
};

/// Returns the entry that a round is about, within a described request; nullptr if the request has
/// no entries, or does not serve the round.
const describe::Value* entryOfRound(const trace::RunInfo&, const Round&,
                                    const describe::Value& request);

} // namespace lightcone::analysis::rounds
