#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace lightcone::real::logs {

/// The meanings that a mapping knows, in the order of meanings().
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
    Other, ///< a field of the state, or with `messageField` before its name, of the message
};
constexpr std::size_t slotCount = static_cast<std::size_t>(MeaningSlot::Other);
constexpr std::string_view messageField = "msg_";

/// A field of the state, which assignWordMeaning() and the inference also make Mapping::groups.
constexpr std::string_view groupMeaning = "group";

/// It also knows ShiViz' names: host, event, date and timestamp.
MeaningSlot slotOf(std::string_view meaning);

std::string_view nameOf(MeaningSlot);

/// Whether only its presence counts, not its value.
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

/// Whether it can name a group: letters, digits and "_", at most 32, and no digit first.
bool isMeaningName(std::string_view);

} // namespace lightcone::real::logs
