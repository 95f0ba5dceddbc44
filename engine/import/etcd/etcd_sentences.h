#pragma once

#include "engine/import/members/member_log.h"

#include <optional>
#include <string_view>

namespace lightcone::importing {

/// A sentence of etcd's Raft library. Its nodes are still the ids as they are written.
struct EtcdSentence
{
    std::string_view subject;
    std::string_view peer{};
    std::optional<std::string_view> vote{}; ///< "0" is nobody
    std::optional<std::string_view> leader{};
    RaftSentence meaning{};
    bool boots = false; ///< "newRaft", the last line of a start
};

/// Nothing unless the text is such a sentence.
std::optional<EtcdSentence> readEtcdSentence(std::string_view text);

/// The name that our own Raft has for a type of message: "MsgApp" is "AppendEntries".
std::string_view ourNameOfEtcdMessage(std::string_view type);

} // namespace lightcone::importing
