#pragma once

#include "engine/core/ids.h"
#include "engine/describe/facet.h"
#include "engine/kv/operation.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

/// The messages between Redis servers and Sentinels. A *history* is a replication id, and an
/// *offset* counts the bytes of that history's stream.
namespace lightcone::real::systems::redis {

/// A command that has no message type of its own. Its arguments may be secret, so only its name is
/// kept.
struct Command
{
    std::string name{};
    friend bool operator==(const Command&, const Command&) = default;
};
BOOST_DESCRIBE_STRUCT(Command, (), (name))

/// An error, reduced to its first word: "LOADING".
struct Refused
{
    std::string code{};
};
BOOST_DESCRIBE_STRUCT(Refused, (), (code))

struct Ping
{
};
BOOST_DESCRIBE_STRUCT(Ping, (), ())

struct Pong
{
};
BOOST_DESCRIBE_STRUCT(Pong, (), ())

/// AUTH, without the user and the password.
struct Login
{
};
BOOST_DESCRIBE_STRUCT(Login, (), ())

/// REPLCONF before a sync: a replica reports its port, its address or its capabilities.
struct Handshake
{
    std::string option{};
};
BOOST_DESCRIBE_STRUCT(Handshake, (), (option))

/// PSYNC: a replica asks for a sync, and states the history and offset that it has.
struct AskSync
{
    std::string history{}; ///< empty if the replica has no history
    std::uint64_t offset = 0;
};
BOOST_DESCRIBE_STRUCT(AskSync, (), (history, offset))

/// +CONTINUE: the stream continues after the replica's offset.
struct PartialSync
{
    std::string history{};
    std::uint64_t offset = 0;
};
BOOST_DESCRIBE_STRUCT(PartialSync, (), (history, offset))

/// +FULLRESYNC: a snapshot as of this offset will replace the replica's data.
struct FullSync
{
    std::string history{};
    std::uint64_t offset = 0;
};
BOOST_DESCRIBE_STRUCT(FullSync, (), (history, offset))

/// The end of the snapshot that FullSync has announced.
struct Snapshot
{
    std::uint64_t offset = 0;
    std::uint64_t bytes = 0;
};
BOOST_DESCRIBE_STRUCT(Snapshot, (), (offset, bytes))

using Entry = std::variant<kv::Put, kv::Delete, Command>;

/// A part of the replication stream. Without entries, the message is a heartbeat.
struct Ship
{
    std::vector<Entry> entries{};
    std::uint64_t after = 0; ///< the offset before the first byte
    std::uint64_t offset = 0; ///< the offset of the last byte
};
BOOST_DESCRIBE_STRUCT(Ship, (), (entries, after, offset))

/// REPLCONF ACK, which a replica sends every second. The primary responds to its clients without
/// waiting for an Ack.
struct Ack
{
    std::uint64_t offset = 0;
    bool news = false; ///< true if this Ack covers a write that the previous Ack did not
};
BOOST_DESCRIBE_STRUCT(Ack, (), (offset, news))

/// A Sentinel's INFO.
struct AskInfo
{
};
BOOST_DESCRIBE_STRUCT(AskInfo, (), ())

struct Info
{
    bool isPrimary = false;
    NodeId primary{}; ///< the member that a replica follows
    std::uint64_t offset = 0;
};
BOOST_DESCRIBE_STRUCT(Info, (), (isPrimary, primary, offset))

/// A Sentinel's view of the current primary. The Sentinel sends it to all members, and servers
/// forward it to the other Sentinels.
struct Hello
{
    NodeId sentinel{};
    std::uint64_t epoch = 0;
    NodeId primary{};
    std::uint64_t primaryEpoch = 0; ///< the epoch in which `primary` was promoted
    bool news = false; ///< true for the first Hello between two Sentinels that names this primary
};
BOOST_DESCRIBE_STRUCT(Hello, (), (sentinel, epoch, primary, primaryEpoch, news))

/// SENTINEL is-master-down-by-addr, without a candidate.
struct AskDown
{
    NodeId primary{};
    std::uint64_t epoch = 0;
};
BOOST_DESCRIBE_STRUCT(AskDown, (), (primary, epoch))

struct Opinion
{
    NodeId primary{};
    bool down = false;
};
BOOST_DESCRIBE_STRUCT(Opinion, (), (primary, down))

/// SENTINEL is-master-down-by-addr with a candidate: the sender wants to lead the failover.
struct RequestVote
{
    NodeId primary{};
    std::uint64_t epoch = 0;
};
BOOST_DESCRIBE_STRUCT(RequestVote, (), (primary, epoch))

struct Vote
{
    std::uint64_t epoch = 0;
    bool granted = false;
    NodeId votedFor{};
    bool down = false;
};
BOOST_DESCRIBE_STRUCT(Vote, (), (epoch, granted, votedFor, down))

/// A Sentinel's transaction with REPLICAOF NO ONE.
struct Promote
{
};
BOOST_DESCRIBE_STRUCT(Promote, (), ())

/// A Sentinel's transaction with REPLICAOF and an address.
struct Follow
{
    NodeId primary{};
};
BOOST_DESCRIBE_STRUCT(Follow, (), (primary))

/// The response to Promote or Follow.
struct Obeyed
{
    bool isPrimary = false;
};
BOOST_DESCRIBE_STRUCT(Obeyed, (), (isPrimary))

using Message = std::variant<Ship, Ack, Ping, Pong, Login, Handshake, AskSync, PartialSync,
                             FullSync, Snapshot, AskInfo, Info, Hello, AskDown, Opinion,
                             RequestVote, Vote, Promote, Follow, Obeyed, Command, Refused>;

using Request = kv::Operation;
using Reply = std::variant<kv::Result>;

/// Truncates a key or a value to the length that messages and states keep.
inline std::string clipped(std::string_view text)
{
    constexpr std::size_t longest = 256;
    std::string kept(text.substr(0, longest));
    if (text.size() > longest) {
        kept += "…";
    }
    return kept;
}

/// Returns the entry that the replication stream carries if the request succeeds, or nullopt for a
/// read.
inline std::optional<Entry> entryOf(const Request& request)
{
    if (const auto* put = std::get_if<kv::Put>(&request)) {
        return kv::Put{clipped(put->key), clipped(put->value)};
    }
    if (const auto* cas = std::get_if<kv::Cas>(&request)) {
        return kv::Put{clipped(cas->key), clipped(cas->desired)};
    }
    const auto* removal = std::get_if<kv::Delete>(&request);
    return removal != nullptr ? std::optional<Entry>(kv::Delete{clipped(removal->key)})
                              : std::nullopt;
}

template <class... Types>
bool isAnyOf(const Message& message)
{
    return (std::holds_alternative<Types>(message) || ...);
}

/// Returns the first eight of a replication id's 40 digits. The result is empty for "?" and for
/// Redis' all-zero id.
inline std::string shortReplicationId(std::string_view id)
{
    const bool isId = id.size() == 40 && id.find_first_not_of('0') != std::string_view::npos
        && id.find_first_not_of("0123456789abcdef") == std::string_view::npos;
    return isId ? std::string(id.substr(0, 8)) : std::string();
}

template <class T, class... Types>
concept OneOf = (std::is_same_v<T, Types> || ...);

template <OneOf<Ship, FullSync, PartialSync, Snapshot, AskSync> T>
constexpr describe::Tone tone(describe::Tag<T>)
{
    return describe::Tone::Busy;
}
template <OneOf<Ack, Vote, Obeyed> T>
constexpr describe::Tone tone(describe::Tag<T>)
{
    return describe::Tone::Good;
}
template <OneOf<RequestVote, Promote, Follow> T>
constexpr describe::Tone tone(describe::Tag<T>)
{
    return describe::Tone::Strong;
}
template <OneOf<Hello, AskDown, Opinion> T>
constexpr describe::Tone tone(describe::Tag<T>)
{
    return describe::Tone::Calm;
}
constexpr describe::Tone tone(describe::Tag<Refused>)
{
    return describe::Tone::Bad;
}

template <OneOf<Hello, AskDown, RequestVote, Vote> T>
constexpr auto facets(describe::Tag<T>)
{
    return std::array{describe::FieldFacet{"epoch", describe::Facet::Epoch}};
}
constexpr auto facets(describe::Tag<Ack>)
{
    return std::array{describe::FieldFacet{"news", describe::Facet::Detail}};
}

} // namespace lightcone::real::systems::redis
