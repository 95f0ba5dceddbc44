#pragma once

#include "engine/real/logs/members/member_log.h"

#include <optional>
#include <string_view>

namespace lightcone::real::logs {

/// A sentence of etcd's Raft library. Its nodes are still the ids as they are written.
struct EtcdRaftLine
{
    std::string_view subject;
    std::string_view peer{};
    std::optional<std::string_view> vote{}; ///< "0" is nobody
    std::optional<std::string_view> leader{};
    std::string_view lostLeader{};
    std::string_view voters{}; ///< of a new configuration, as decimal numbers
    RaftLineMeaning meaning{};
    bool boots = false; ///< "newRaft", the last line of a start
};

/// Nothing unless the text is such a sentence.
std::optional<EtcdRaftLine> parseEtcdRaftLine(std::string_view text);

/// What a line of the server says of an election, with the id of its peer.
struct EtcdClue
{
    ElectionClue clue = ElectionClue::None;
    std::string_view peer{};
};

/// text: the message, and behind it the fields of zap.
EtcdClue readEtcdClue(std::string_view text);

/// The same for a line of another program in the journal of the member's host.
ElectionClue readHostJournalClue(std::string_view program, std::string_view text);

/// The name that our own Raft has for a type of message: "MsgApp" is "AppendEntries".
std::string_view canonicalEtcdMessageName(std::string_view type);

} // namespace lightcone::real::logs
