#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/describe/facet.h"

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// The settings of a cluster, and the state that a member reports. A position in the WAL is a
/// number of bytes, as `lsn - '0/0'` gives it.
namespace lightcone::real::systems::postgres {

enum class SynchronousCommit : std::uint8_t { Off, Local, RemoteWrite, On, RemoteApply };
BOOST_DESCRIBE_ENUM(SynchronousCommit, Off, Local, RemoteWrite, On, RemoteApply)

struct Parameters
{
    std::uint32_t standbys = 2;
    std::uint32_t synchronous = 0;
    SynchronousCommit synchronousCommit = SynchronousCommit::On;
    bool rejoin = true;
    Duration linkTimeout = std::chrono::seconds(5);
    Duration lockTimeout = std::chrono::seconds(1);
    bool fsync = false;
    std::uint32_t shards = 1;
    std::uint32_t balance = 100;
    Duration voteTimeout = std::chrono::seconds(2);
    Duration retry = std::chrono::milliseconds(500);
};
BOOST_DESCRIBE_STRUCT(Parameters, (),
                      (standbys, synchronous, synchronousCommit, rejoin, linkTimeout, lockTimeout,
                       fsync, shards, balance, voteTimeout, retry))

enum class Role : std::uint8_t {
    Backup, ///< a standby
    Primary,
    Coordinator,
    Participant, ///< a shard
    Subscriber, ///< a watched server with subscriptions, and without standbys
};
BOOST_DESCRIBE_ENUM(Role, Backup, Primary, Coordinator, Participant, Subscriber)

constexpr auto tones(describe::Tag<Role>)
{
    using describe::EnumeratorTone;
    using describe::Tone;
    return std::array{EnumeratorTone{"Backup", Tone::Calm}, EnumeratorTone{"Primary", Tone::Strong},
                      EnumeratorTone{"Coordinator", Tone::Neutral},
                      EnumeratorTone{"Participant", Tone::Calm}};
}

/// Whether a standby streams WAL.
enum class Link : std::uint8_t { Up, Down };
BOOST_DESCRIBE_ENUM(Link, Up, Down)

/// A row of pg_stat_replication.
struct Standby
{
    std::string state{}; ///< "streaming", "catchup", "backup"
    std::string sync{}; ///< "async", "potential", "sync", "quorum"
    std::uint64_t flushed = 0;
    std::uint64_t lagBytes = 0; ///< the bytes that the standby has not replayed
    Duration lagTime{}; ///< the replay lag, in whole milliseconds
};
BOOST_DESCRIBE_STRUCT(Standby, (), (state, sync, flushed, lagBytes, lagTime))

/// A row of pg_replication_slots.
struct Slot
{
    bool active = false;
    std::uint64_t retainedBytes = 0;
    std::string walStatus{}; ///< "reserved", "extended", "unreserved", "lost"
    bool logical = false;
};
BOOST_DESCRIBE_STRUCT(Slot, (), (active, retainedBytes, walStatus, logical))

/// A row of pg_prepared_xacts.
struct PreparedTransaction
{
    std::string owner{};
    std::string database{};
    std::string since{}; ///< in UTC, by the server's clock
};
BOOST_DESCRIBE_STRUCT(PreparedTransaction, (), (owner, database, since))

using TransactionId = std::uint64_t;

enum class Outcome : std::uint8_t { Committed, Aborted };
BOOST_DESCRIBE_ENUM(Outcome, Committed, Aborted)

/// A shard's part of one of the coordinator's transactions.
struct Branch
{
    bool prepared = false;
    Instant since{}; ///< the time of the shard's vote or, without a vote, of the poll
};
BOOST_DESCRIBE_STRUCT(Branch, (), (prepared, since))

/// The lock on an account's row.
struct RowLock
{
    TransactionId transaction = 0;
    std::string key{};
    bool waits = false;
};
BOOST_DESCRIBE_STRUCT(RowLock, (), (transaction, key, waits))

enum class Phase : std::uint8_t { Working, Collecting, Committing, Aborting };
BOOST_DESCRIBE_ENUM(Phase, Working, Collecting, Committing, Aborting)

/// What the coordinator knows about one shard's part of a transaction.
struct Part
{
    bool agreed = false;
    bool confirmed = false;
};
BOOST_DESCRIBE_STRUCT(Part, (), (agreed, confirmed))

struct Coordinated
{
    Phase phase = Phase::Working;
    std::map<NodeId, Part> parts{};
};
BOOST_DESCRIBE_STRUCT(Coordinated, (), (phase, parts))

using Store = std::map<std::string, std::string>;

struct State
{
    Role role = Role::Backup;
    std::uint64_t epoch = 0; ///< the timeline; 0 for shards and the coordinator
    NodeId primary{}; ///< the member that a standby follows
    std::optional<Link> link{};
    std::vector<std::string> alarms{};

    std::vector<NodeId> members{}; ///< a primary, then the members that stream from it
    /// The WAL position that a primary has written, or a standby has replayed.
    std::uint64_t offset = 0;
    std::uint64_t received = 0; ///< the WAL position that a standby has received
    std::uint64_t lagBytes = 0; ///< only for a standby
    /// True if the member has or writes WAL that the newest primary will never have.
    bool strays = false;
    std::uint32_t waiting = 0; ///< commits that have waited for a standby for 200 ms
    std::map<std::string, Standby> standbys{};
    std::map<std::string, Slot> slots{};
    std::uint64_t standbyLag = 0; ///< the max lag of the `standbys`, in bytes
    std::uint64_t slotBytes = 0; ///< the max WAL that any slot retains
    std::string database{}; ///< the system identifier, which a primary shares with its standbys
    /// The WAL position at which each earlier timeline ended.
    std::map<std::uint64_t, std::uint64_t> forks{};
    /// Only in clusters that Lightcone started, while there are few keys.
    std::optional<Store> store{};

    std::uint32_t inDoubt = 0; ///< the number of prepared transactions
    Duration doubtTime{}; ///< the age of the oldest prepared transaction, in whole seconds
    /// The oldest prepared transactions, by name.
    std::map<std::string, PreparedTransaction> prepared{};
    std::map<TransactionId, Branch> branches{};
    std::vector<RowLock> locks{};
    std::map<TransactionId, Outcome> outcomes{}; ///< only the newest outcomes
    std::optional<std::int64_t> money{}; ///< the sum of a shard's balances

    std::map<TransactionId, Coordinated> transactions{}; ///< only for the coordinator

    /// The slots from which the member's subscriptions stream.
    std::vector<std::string> subscribed{};
    std::vector<NodeId> sources{}; ///< the members from which this member streams
};
BOOST_DESCRIBE_STRUCT(State, (),
                      (role, epoch, primary, link, alarms, members, offset, received, lagBytes,
                       strays, waiting, standbys, slots, standbyLag, slotBytes, database, forks,
                       store, inDoubt, doubtTime, prepared, branches, locks, outcomes, money,
                       transactions, subscribed, sources))

constexpr auto facets(describe::Tag<State>)
{
    using describe::Facet;
    using describe::FieldFacet;
    return std::array{
        FieldFacet{"role", Facet::Role},        FieldFacet{"epoch", Facet::Epoch},
        FieldFacet{"primary", Facet::Peer},     FieldFacet{"alarms", Facet::Badge},
        FieldFacet{"members", Facet::Order},    FieldFacet{"offset", Facet::Applied},
        FieldFacet{"received", Facet::Detail},  FieldFacet{"lagBytes", Facet::Level},
        FieldFacet{"standbys", Facet::Detail},  FieldFacet{"slots", Facet::Detail},
        FieldFacet{"standbyLag", Facet::Level}, FieldFacet{"slotBytes", Facet::Level},
        FieldFacet{"database", Facet::Detail},  FieldFacet{"forks", Facet::Detail},
        FieldFacet{"store", Facet::Store},      FieldFacet{"doubtTime", Facet::Level},
        FieldFacet{"branches", Facet::Detail},  FieldFacet{"subscribed", Facet::Detail},
        FieldFacet{"sources", Facet::Detail}};
}

} // namespace lightcone::real::systems::postgres
