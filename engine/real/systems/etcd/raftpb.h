#pragma once

#include "engine/core/bytes.h"
#include "engine/real/systems/etcd/messages.h"

#include <optional>
#include <vector>

/// etcd's encoding of Raft's messages and of the commands in its log.
namespace lightcone::real::systems::etcd {

/// Keys and values are shown up to this length, and then end in "…".
constexpr std::size_t longestShownText = 256;

/// etcd sends at most a megabyte of entries at once.
constexpr std::size_t maxEntries = 100'000;

/// A raftpb.Message. It refers to the bytes from which it was read.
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
    std::vector<BytesView> entries{}; ///< each a raftpb.Entry
    Index commit = 0;
    BytesView snapshot{};
    bool reject = false;
    Index rejectHint = 0;
    BytesView context{};

    /// It only keeps a stream open, and is no message of Raft.
    [[nodiscard]] bool isKeepAlive() const { return type == Beat && from == 0 && to == 0; }

    /// The index of its last entry, or else `index`.
    [[nodiscard]] Index lastIndex() const;
};

/// Nothing if the bytes are none.
std::optional<RaftPb> readRaftPb(BytesView);
Bytes bytesOf(const RaftPb&);

Message messageOf(const RaftPb&);

/// What a raftpb.Entry does. It never has the content of a request about users, which can hold a
/// password.
Entry entryOf(BytesView);

bool mayChangeKeys(const Chore&);

/// The bytes, shortened if they are too long to show.
std::string truncatedText(BytesView);

} // namespace lightcone::real::systems::etcd
