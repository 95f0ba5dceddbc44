#pragma once

#include "engine/real/logs/input/systemd.h"
#include "engine/real/logs/members/member_log.h"

#include <optional>
#include <string_view>

namespace lightcone::real::logs {

/// A parsed log message of etcd's Raft library. Nodes are still the ids as written in the log.
struct EtcdRaftLine
{
    std::string_view subject;
    std::string_view peer{};
    std::optional<std::string_view> vote{}; ///< "0" means no vote
    std::optional<std::string_view> leader{};
    std::string_view lostLeader{};
    std::string_view voters{}; ///< the voters of a new configuration, as decimal numbers
    RaftLineMeaning meaning{};
    bool boots = false; ///< true for "newRaft", the last line of a start
};

/// Returns nullopt if the text is not a log message of etcd's Raft library.
std::optional<EtcdRaftLine> parseEtcdRaftLine(std::string_view text);

/// What a line of the etcd server reveals about an election, with the id of the peer that it names.
struct EtcdClue
{
    ElectionClue clue = ElectionClue::None;
    std::string_view peer{};
};

/// Finds an election clue in `text`, which is the log message followed by zap's fields.
EtcdClue readEtcdClue(std::string_view text);

/// Finds an election clue in a line that another program wrote to the journal of the member's host.
/// `ownProgram` is the program that embeds the member, if it is known.
ElectionClue readHostJournalClue(const TextLine&, std::string_view ownProgram);

/// Returns Lightcone's Raft name for an etcd message type: "AppendEntries" for "MsgApp".
std::string_view canonicalEtcdMessageName(std::string_view type);

} // namespace lightcone::real::logs
