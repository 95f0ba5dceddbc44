#pragma once

#include "engine/protocols/paxos/state.h"

#include <boost/describe/class.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

/// The messages between nodes, the requests of clients, and the writes to disk.
namespace lightcone::protocols::paxos {

/// Phase 1a, for the slot `from` and all later slots at once (Paxos Made Simple §2.2 and §3;
/// NextBallot in The Part-Time Parliament).
struct Prepare
{
    Ballot ballot = 0;
    Slot from = 0;
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (ballot, from))

/// A Prepare with this ballot is a pre-vote: it only asks whether the acceptor has lost its leader.
/// A Nack with this ballot means yes.
constexpr Ballot preVoteBallot = 0;

/// Phase 1b: the acceptor promises to reject lower ballots, and reports its newest votes
/// (LastVote).
struct Promise
{
    Ballot ballot = 0;
    Slot first = 0; ///< the slot of the first entry; later than requested if the earlier ones were
                    ///< discarded
    Slots entries{}; ///< the accepted proposals, with gaps
    Slot chosen = 0; ///< the sender knows the chosen values up to this slot
};
BOOST_DESCRIBE_STRUCT(Promise, (), (ballot, first, entries, chosen))

/// Phase 2a, in one or several slots (BeginBallot).
struct Accept
{
    Ballot ballot = 0;
    Slot first = 0;
    Slots entries{};
    Slot chosen = 0; ///< the sender knows the chosen values up to this slot
};
BOOST_DESCRIBE_STRUCT(Accept, (), (ballot, first, entries, chosen))

/// Phase 2b (Voted).
struct Accepted
{
    Ballot ballot = 0;
    Slot first = 0;
    Slot last = 0;
    Slots entries{}; ///< for learners that have not received the proposal; otherwise empty
};
BOOST_DESCRIBE_STRUCT(Accepted, (), (ballot, first, last, entries))

/// Rejects a ballot because a higher ballot was promised, so the proposer need not wait for this
/// acceptor (§2.2).
struct Nack
{
    Ballot ballot = 0; ///< the rejected ballot
    Ballot promised = 0;
};
BOOST_DESCRIBE_STRUCT(Nack, (), (ballot, promised))

/// Shows that the leader is alive, and up to which slot it knows the chosen values.
struct Heartbeat
{
    Ballot ballot = 0;
    Slot chosen = 0;
    std::uint64_t round = 0;
};
BOOST_DESCRIBE_STRUCT(Heartbeat, (), (ballot, chosen, round))

struct Alive
{
    Ballot ballot = 0;
    std::uint64_t round = 0;
};
BOOST_DESCRIBE_STRUCT(Alive, (), (ballot, round))

/// Asks for the chosen values from a slot on, or for the rest of a snapshot.
struct Learn
{
    Slot from = 0;
    Slot snapshot = 0; ///< the last slot of the snapshot that is being received; 0 if none
    std::uint64_t offset = 0; ///< how much of that snapshot has arrived
};
BOOST_DESCRIBE_STRUCT(Learn, (), (from, snapshot, offset))

/// Announces chosen values (Success in The Part-Time Parliament).
struct Chosen
{
    Slot first = 0;
    Slots entries{};
    Slot chosen = 0; ///< the sender knows the chosen values up to this slot
};
BOOST_DESCRIBE_STRUCT(Chosen, (), (first, entries, chosen))

/// One piece of a snapshot, for a node that needs discarded slots.
struct SnapshotPiece
{
    Slot last = 0; ///< the last slot that the snapshot covers
    std::uint64_t offset = 0;
    std::string data{};
    bool done = false;
};
BOOST_DESCRIBE_STRUCT(SnapshotPiece, (), (last, offset, data, done))

using Message = std::variant<Prepare, Promise, Accept, Accepted, Nack, Heartbeat, Alive, Learn,
                             Chosen, SnapshotPiece>;

/// Asks a proposer to have this value chosen (mode=single).
struct Propose
{
    std::string value;
};
BOOST_DESCRIBE_STRUCT(Propose, (), (value))

/// Asks for the chosen value. A node that does not know the value runs a ballot (§2.3;
/// mode=single).
struct Inquire
{
};
BOOST_DESCRIBE_STRUCT(Inquire, (), ())

/// Makes the receiver act as if its election timer had expired (mode=multi).
struct Campaign
{
};
BOOST_DESCRIBE_STRUCT(Campaign, (), ())

using Request = std::variant<kv::Put, kv::Get, kv::Delete, kv::Cas, Propose, Inquire, Campaign>;

/// The reply with the chosen value, which is nullopt if no value was chosen yet.
struct Decision
{
    std::optional<std::string> value{};
};
BOOST_DESCRIBE_STRUCT(Decision, (), (value))

struct CampaignBegun
{
    Ballot ballot = 0;
};
BOOST_DESCRIBE_STRUCT(CampaignBegun, (), (ballot))

using Reply = std::variant<kv::Result, Decision, CampaignBegun>;

/// Stores an acceptor's promise, or a proposer's newest ballot, which it must not use again (§2.5).
struct Pledge
{
    Ballot ballot = 0;
};
BOOST_DESCRIBE_STRUCT(Pledge, (), (ballot))

/// Stores accepted proposals.
struct Vote
{
    Slot first = 0;
    Slots entries{};
    Slot chosen = 0; ///< the chosen values are known up to this slot; stored here to save a write
};
BOOST_DESCRIBE_STRUCT(Vote, (), (first, entries, chosen))

/// Stores chosen values that other nodes have reported.
struct Lesson
{
    Slot first = 0;
    Slots entries{};
    Slot chosen = 0;
};
BOOST_DESCRIBE_STRUCT(Lesson, (), (first, entries, chosen))

/// Saves the node's own snapshot or a received snapshot, and discards the slots up to keepAfter.
struct SaveSnapshot
{
    SnapshotPtr snapshot{};
    Slot keepAfter = 0;
};
BOOST_DESCRIBE_STRUCT(SaveSnapshot, (), (snapshot, keepAfter))

using Write = std::variant<Pledge, Vote, Lesson, SaveSnapshot>;

using describe::Facet;
using describe::FieldFacet;
using describe::Tag;
using describe::Tone;

constexpr Tone tone(Tag<Prepare>)
{
    return Tone::Strong;
}
constexpr Tone tone(Tag<Promise>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Accept>)
{
    return Tone::Busy;
}
constexpr Tone tone(Tag<Accepted>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<Nack>)
{
    return Tone::Bad;
}
constexpr Tone tone(Tag<Heartbeat>)
{
    return Tone::Neutral;
}
constexpr Tone tone(Tag<Alive>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<Learn>)
{
    return Tone::Calm;
}
constexpr Tone tone(Tag<Chosen>)
{
    return Tone::Good;
}
constexpr Tone tone(Tag<SnapshotPiece>)
{
    return Tone::Busy;
}

constexpr auto facets(Tag<Prepare>)
{
    return std::array{FieldFacet{"ballot", Facet::Epoch}, FieldFacet{"from", Facet::Detail}};
}
constexpr auto facets(Tag<Promise>)
{
    return std::array{FieldFacet{"ballot", Facet::Epoch}, FieldFacet{"first", Facet::Detail},
                      FieldFacet{"chosen", Facet::Committed}};
}
constexpr auto facets(Tag<Accept>)
{
    return std::array{FieldFacet{"ballot", Facet::Epoch}, FieldFacet{"first", Facet::Detail},
                      FieldFacet{"chosen", Facet::Committed}};
}
constexpr auto facets(Tag<Accepted>)
{
    return std::array{FieldFacet{"ballot", Facet::Epoch}, FieldFacet{"first", Facet::Detail}};
}
constexpr auto facets(Tag<Nack>)
{
    return std::array{FieldFacet{"ballot", Facet::Epoch}};
}
constexpr auto facets(Tag<Heartbeat>)
{
    return std::array{FieldFacet{"ballot", Facet::Epoch}, FieldFacet{"chosen", Facet::Committed},
                      FieldFacet{"round", Facet::Detail}};
}
constexpr auto facets(Tag<Alive>)
{
    return std::array{FieldFacet{"ballot", Facet::Epoch}, FieldFacet{"round", Facet::Detail}};
}
constexpr auto facets(Tag<Learn>)
{
    return std::array{FieldFacet{"snapshot", Facet::Detail}, FieldFacet{"offset", Facet::Detail}};
}
constexpr auto facets(Tag<Chosen>)
{
    return std::array{FieldFacet{"first", Facet::Detail}, FieldFacet{"chosen", Facet::Committed}};
}
constexpr auto facets(Tag<SnapshotPiece>)
{
    return std::array{FieldFacet{"data", Facet::Detail}};
}
constexpr auto facets(Tag<Propose>)
{
    return std::array{FieldFacet{"value", Facet::Content}};
}
constexpr auto facets(Tag<Pledge>)
{
    return std::array{FieldFacet{"ballot", Facet::Epoch}};
}

} // namespace lightcone::protocols::paxos
