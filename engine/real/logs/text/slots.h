#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace lightcone::real::logs {

/// The predefined meanings of a mapping, in the order of meanings().
enum class MeaningSlot : std::uint8_t {
    Time,
    Node,
    Topic,
    Text,
    To,
    From,
    Peer,
    Sent,
    Received,
    Message,
    Id,
    Clock,
    Started,
    Crashed,
    Role,
    Term,
    Vote,
    Leader,
    Commit,
    LastIndex,
    LastTerm,
    CandidateIndex,
    CandidateTerm,
    Refused,
    TimedOut,
    SeenLeader, ///< this and the next three are only for LeaderEvidence
    SeenWinner,
    SeenCandidate,
    SeenTerm,
    Other, ///< a state field, or a message field if its name starts with `messageField`
};
constexpr std::size_t slotCount = static_cast<std::size_t>(MeaningSlot::Other);
constexpr std::string_view messageField = "msg_";

/// The state field that holds the Raft group. assignWordMeaning() and the inference also set
/// Mapping::groups to this name.
constexpr std::string_view groupMeaning = "group";

/// Returns the slot of a meaning. Also accepts ShiViz's names: host, event, date and timestamp.
MeaningSlot slotOf(std::string_view meaning);

std::string_view nameOf(MeaningSlot);

/// Returns true if only the slot's presence matters, not its value.
constexpr bool isFlag(MeaningSlot slot)
{
    return slot == MeaningSlot::Sent || slot == MeaningSlot::Received
        || slot == MeaningSlot::Started || slot == MeaningSlot::Crashed
        || slot == MeaningSlot::TimedOut;
}

constexpr bool isIndirect(MeaningSlot slot)
{
    return slot >= MeaningSlot::SeenLeader && slot <= MeaningSlot::SeenTerm;
}

constexpr bool isCount(MeaningSlot slot)
{
    return slot == MeaningSlot::Term
        || (slot >= MeaningSlot::Commit && slot <= MeaningSlot::CandidateTerm);
}

/// Returns true if the text is a valid group name: at most 32 letters, digits and "_", not starting
/// with a digit.
bool isMeaningName(std::string_view);

} // namespace lightcone::real::logs
