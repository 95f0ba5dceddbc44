#pragma once

#include "engine/core/bytes.h"
#include "engine/real/systems/etcd/messages.h"

#include <optional>
#include <vector>

/// etcd's encoding of Raft's messages and of the commands in its log.
namespace lightcone::real::systems::etcd {

/// Longer keys and values are shown truncated to this length, followed by "…".
constexpr std::size_t longestShownText = 256;

/// etcd sends at most a megabyte of entries at once.
constexpr std::size_t maxEntries = 100'000;

/// A raftpb.Message. Its views point into the bytes from which it was read.
struct RaftPb
{
    enum Type : std::uint8_t {
        Prop = 2,
        App = 3,
        AppResp = 4,
        VoteReq = 5,
        VoteResp = 6,
        Snap = 7,
        Beat = 8,
        BeatResp = 9,
        TakeOver = 14,
        ReadReq = 15,
        ReadResp = 16,
        PreVoteReq = 17,
        PreVoteResp = 18,
    };

    std::uint64_t type = 0;
    std::uint64_t to = 0;
    std::uint64_t from = 0;
    Term term = 0;
    Term logTerm = 0;
    Index index = 0;
    std::vector<BytesView> entries{}; ///< each is an encoded raftpb.Entry
    Index commit = 0;
    BytesView snapshot{};
    bool reject = false;
    Index rejectHint = 0;
    BytesView context{};

    /// Returns true if the message only keeps a stream open, and is not a Raft message.
    [[nodiscard]] bool isKeepAlive() const { return type == Beat && from == 0 && to == 0; }

    /// Returns the index of the last entry, or `index` if there are no entries.
    [[nodiscard]] Index lastIndex() const;
};

/// Returns nullopt if the bytes are not a raftpb.Message.
std::optional<RaftPb> readRaftPb(BytesView);
Bytes bytesOf(const RaftPb&);

Message messageOf(const RaftPb&);

/// Decodes a raftpb.Entry. The result never has the content of a request about users, because such
/// a request can hold a password.
Entry entryOf(BytesView);

bool mayChangeKeys(const Chore&);

/// Returns the bytes as text, truncated if they are too long to show.
std::string truncatedText(BytesView);

} // namespace lightcone::real::systems::etcd
