#pragma once

#include "engine/core/time.h"
#include "engine/kv/batch.h"
#include "engine/kv/feed.h"
#include "engine/kv/store.h"
#include "engine/node/deadline.h"
#include "engine/protocols/paxos/command.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <cstdint>
#include <memory>
#include <string>

/// The types that make up a node's state.
namespace lightcone::protocols::paxos {

/// What a node is doing. A proposer is a Follower while it does not lead.
enum class Role : std::uint8_t {
    Follower, ///< can lead, but does not lead now
    Acceptor, ///< promises and accepts, and never proposes
    Learner, ///< only learns what was chosen
    Preparing, ///< phase 1: collects promises
    Proposing, ///< phase 2 of a single decree: collects acceptances
    Proposer, ///< of a single decree: can propose, but does not propose now
    Leader, ///< has completed phase 1 for all slots, and runs phase 2 for one slot after the other
};
BOOST_DESCRIBE_ENUM(Role, Follower, Acceptor, Learner, Preparing, Proposing, Proposer, Leader)

constexpr auto tones(describe::Tag<Role>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{
        EnumeratorTone{"Follower", Tone::Calm},    EnumeratorTone{"Acceptor", Tone::Calm},
        EnumeratorTone{"Learner", Tone::Neutral},  EnumeratorTone{"Preparing", Tone::Busy},
        EnumeratorTone{"Proposing", Tone::Strong}, EnumeratorTone{"Proposer", Tone::Calm},
        EnumeratorTone{"Leader", Tone::Strong}};
}

/// The state machine after the commands of all slots up to `last`.
struct Snapshot
{
    Slot last = 0;
    kv::Store store{};
};
BOOST_DESCRIBE_STRUCT(Snapshot, (), (last, store))
using SnapshotPtr = std::shared_ptr<const Snapshot>;

/// The received part of another node's snapshot.
struct PartialSnapshot
{
    Slot last = 0;
    std::string data{};
};
BOOST_DESCRIBE_STRUCT(PartialSnapshot, (), (last, data))
constexpr auto facets(describe::Tag<PartialSnapshot>)
{
    return std::array{describe::FieldFacet{"data", describe::Facet::Detail}};
}

/// A snapshot in encoded form, kept while nodes ask for it.
struct SnapshotImage
{
    Slot last = 0;
    std::string data{}; ///< see kv::smallImageOf
    kv::Store store{}; ///< set only if the store is too large for `data`
};
BOOST_DESCRIBE_STRUCT(SnapshotImage, (), (last, data, store))
using SnapshotImagePtr = std::shared_ptr<const SnapshotImage>;

/// A pending client request: this proposer has not replied to it yet.
struct Want
{
    RequestId request{};
    Command command{}; ///< a Gap if the client only asks for the chosen value
    Slot slot = 0; ///< the slot of the proposal; 0 if not proposed yet
};
BOOST_DESCRIBE_STRUCT(Want, (), (request, command, slot))

/// A request that waits for room in the window, with its deadline.
struct WaitingWant
{
    RequestId request{};
    node::Deadline deadline{};
};
BOOST_DESCRIBE_STRUCT(WaitingWant, (), (request, deadline))

/// The proposals below the slot `before`, which an acceptor has not accepted in time.
struct Overdue
{
    Slot before = 0;
    std::uint64_t round = 0; ///< the first heartbeat round that was sent after the proposals
};
BOOST_DESCRIBE_STRUCT(Overdue, (), (before, round))

/// Returns the length of the entry's key and values, or of its decree.
inline std::uint64_t bytesIn(const Entry& entry)
{
    const auto* decree = std::get_if<Decree>(&entry.command);
    return decree != nullptr ? decree->value.size() : kv::bytesOf(entry.command);
}

inline std::uint64_t bytesIn(const Slots& entries)
{
    std::uint64_t bytes = 0;
    for (const auto& entry : entries) {
        bytes += bytesIn(entry);
    }
    return bytes;
}

/// The acceptors that are known to have accepted one proposal.
struct Tally
{
    Ballot ballot = 0;
    NodeSet acceptors{};
    /// The value that the acceptors reported; a Gap if the proposal is in this node's log.
    Entry value{};
};
BOOST_DESCRIBE_STRUCT(Tally, (), (ballot, acceptors, value))

/// What a leader knows about an acceptor.
struct Peer
{
    Instant heardAt{}; ///< when the acceptor last responded in this ballot
    std::uint64_t round = 0; ///< the newest heartbeat round that the acceptor has acknowledged
};
BOOST_DESCRIBE_STRUCT(Peer, (), (heardAt, round))

/// The flow of proposals to an acceptor that responds late.
struct BusyAcceptor
{
    kv::Feed feed{};
    Slot next = 0; ///< the first slot that was not sent
    Instant heldAt{}; ///< when a proposal last had to wait, or the acceptor last lagged
    Instant laggedAt{};
};
BOOST_DESCRIBE_STRUCT(BusyAcceptor, (), (feed, next, heldAt, laggedAt))

/// A heartbeat round that no quorum has acknowledged yet.
struct Round
{
    std::uint64_t number = 0;
    Instant begun{};
};
BOOST_DESCRIBE_STRUCT(Round, (), (number, begun))

} // namespace lightcone::protocols::paxos
