#pragma once

#include "engine/kv/operation.h"
#include "engine/real/systems/postgres/state.h"

#include <variant>

/// The messages between servers and the coordinator, and the clients' requests. Names are the same
/// as in Lightcone's own replication and two-phase commit wherever these have the same concept.
namespace lightcone::real::systems::postgres {

/// The start-up packet, without its fields. Passwords never become messages.
struct Login
{
};
BOOST_DESCRIBE_STRUCT(Login, (), ())

/// A statement that has no message type of its own. Its text may be secret, so only the first word
/// is kept.
struct Query
{
    std::string command{};
};
BOOST_DESCRIBE_STRUCT(Query, (), (command))

/// The end of a login or a statement.
struct Ready
{
};
BOOST_DESCRIBE_STRUCT(Ready, (), ())

/// An error.
struct Refused
{
    std::string code{}; ///< the error's SQLSTATE
};
BOOST_DESCRIBE_STRUCT(Refused, (), (code))

/// BASE_BACKUP.
struct AskSnapshot
{
};
BOOST_DESCRIBE_STRUCT(AskSnapshot, (), ())

/// The end of a base backup.
struct Snapshot
{
    std::uint64_t bytes = 0;
};
BOOST_DESCRIBE_STRUCT(Snapshot, (), (bytes))

/// START_REPLICATION.
struct AskStream
{
    std::uint64_t offset = 0;
    std::uint64_t epoch = 0;
};
BOOST_DESCRIBE_STRUCT(AskStream, (), (offset, epoch))

using Entry = std::variant<kv::Put, kv::Delete>;

/// XLogData. The counts cover the WAL records that end in this message.
struct Ship
{
    std::uint64_t offset = 0; ///< the WAL position of the message's end
    std::uint64_t bytes = 0;
    std::uint32_t records = 0;
    std::uint32_t commits = 0;
    std::vector<Entry> entries{}; ///< the first few changes to the table kv
};
BOOST_DESCRIBE_STRUCT(Ship, (), (offset, bytes, records, commits, entries))

struct Keepalive
{
    std::uint64_t offset = 0;
};
BOOST_DESCRIBE_STRUCT(Keepalive, (), (offset))

/// A standby's status update.
struct Ack
{
    std::uint64_t written = 0;
    std::uint64_t flushed = 0;
    std::uint64_t replayed = 0;
    bool news = false; ///< true if the standby has flushed a commit since its previous Ack
};
BOOST_DESCRIBE_STRUCT(Ack, (), (written, flushed, replayed, news))

/// Begins a transaction, and adds amounts to accounts.
struct Work
{
    TransactionId transaction = 0;
    std::map<std::string, std::int64_t> changes{};
};
BOOST_DESCRIBE_STRUCT(Work, (), (transaction, changes))

struct Worked
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(Worked, (), (transaction))

struct WorkFailed
{
    TransactionId transaction = 0;
    std::string reason{};
};
BOOST_DESCRIBE_STRUCT(WorkFailed, (), (transaction, reason))

/// PREPARE TRANSACTION.
struct Prepare
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (transaction))

struct VoteYes
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(VoteYes, (), (transaction))

struct VoteNo
{
    TransactionId transaction = 0;
    std::string reason{};
};
BOOST_DESCRIBE_STRUCT(VoteNo, (), (transaction, reason))

/// COMMIT PREPARED.
struct Commit
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(Commit, (), (transaction))

/// ROLLBACK, or ROLLBACK PREPARED.
struct Abort
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(Abort, (), (transaction))

/// The response to Commit or Abort.
struct Confirm
{
    TransactionId transaction = 0;
    std::optional<Outcome> outcome{}; ///< nullopt if the shard no longer has the transaction
};
BOOST_DESCRIBE_STRUCT(Confirm, (), (transaction, outcome))

/// The coordinator looks for prepared transactions that it does not know.
struct AskPrepared
{
};
BOOST_DESCRIBE_STRUCT(AskPrepared, (), ())

struct Prepared
{
    std::vector<TransactionId> transactions{};
};
BOOST_DESCRIBE_STRUCT(Prepared, (), (transactions))

using Message = std::variant<Login, Query, Ready, Refused, AskSnapshot, Snapshot, AskStream, Ship,
                             Keepalive, Ack, Work, Worked, WorkFailed, Prepare, VoteYes, VoteNo,
                             Commit, Abort, Confirm, AskPrepared, Prepared>;

/// The coordinator's log record of a decision to commit. Aborts are not logged.
struct CommitRecord
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(CommitRecord, (), (transaction))

/// The coordinator's log record that all shards have confirmed the decision.
struct EndRecord
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(EndRecord, (), (transaction))

using Record = std::variant<CommitRecord, EndRecord>;

struct Transfer
{
    std::string from{};
    std::string to{};
    std::uint32_t amount = 1;
};
BOOST_DESCRIBE_STRUCT(Transfer, (), (from, to, amount))

struct Promote
{
};
BOOST_DESCRIBE_STRUCT(Promote, (), ())

struct Follow
{
    NodeId primary{};
};
BOOST_DESCRIBE_STRUCT(Follow, (), (primary))

struct Cancel
{
};
BOOST_DESCRIBE_STRUCT(Cancel, (), ())

struct Heuristic
{
    TransactionId transaction = 0;
    Outcome outcome = Outcome::Aborted;
};
BOOST_DESCRIBE_STRUCT(Heuristic, (), (transaction, outcome))

using Request = std::variant<kv::Put, kv::Get, kv::Delete, kv::Cas, Transfer, Promote, Follow,
                             Cancel, Heuristic>;

struct Committed
{
    TransactionId transaction = 0;
};
BOOST_DESCRIBE_STRUCT(Committed, (), (transaction))

struct Aborted
{
    TransactionId transaction = 0;
    std::string reason{};
};
BOOST_DESCRIBE_STRUCT(Aborted, (), (transaction, reason))

/// Success with a warning, for example for a cancelled commit that may have reached no standby.
struct Unconfirmed
{
    std::string warning{};
};
BOOST_DESCRIBE_STRUCT(Unconfirmed, (), (warning))

using Reply = std::variant<kv::Result, Committed, Aborted, Unconfirmed>;

constexpr auto help(describe::Tag<Transfer>)
{
    return describe::CommandHelp{
        "With shards: takes an amount from one account and adds it to another.", "transfer a b 10"};
}

constexpr auto help(describe::Tag<Promote>)
{
    return describe::CommandHelp{"Promotes the target standby to primary (pg_promote).", "promote"};
}

constexpr auto help(describe::Tag<Follow>)
{
    return describe::CommandHelp{
        "Makes the target standby stream from another member (primary_conninfo).", "follow n2"};
}

constexpr auto help(describe::Tag<Cancel>)
{
    return describe::CommandHelp{"Cancels the commits that wait for a standby (pg_cancel_backend).",
                                 "cancel"};
}

constexpr auto help(describe::Tag<Heuristic>)
{
    return describe::CommandHelp{"Manually commits or aborts a prepared transaction on the target "
                                 "shard. Transaction 0 means the oldest.",
                                 "heuristic 0 aborted"};
}

constexpr auto facets(describe::Tag<Transfer>)
{
    using describe::Facet;
    return std::array{describe::FieldFacet{"from", Facet::Key},
                      describe::FieldFacet{"to", Facet::Key}};
}

constexpr auto tone(describe::Tag<Refused>)
{
    return describe::Tone::Bad;
}
constexpr auto tone(describe::Tag<Ship>)
{
    return describe::Tone::Strong;
}
constexpr auto tone(describe::Tag<Ack>)
{
    return describe::Tone::Good;
}
constexpr auto tone(describe::Tag<Work>)
{
    return describe::Tone::Busy;
}
constexpr auto tone(describe::Tag<WorkFailed>)
{
    return describe::Tone::Bad;
}
constexpr auto tone(describe::Tag<Prepare>)
{
    return describe::Tone::Strong;
}
constexpr auto tone(describe::Tag<VoteYes>)
{
    return describe::Tone::Good;
}
constexpr auto tone(describe::Tag<VoteNo>)
{
    return describe::Tone::Bad;
}
constexpr auto tone(describe::Tag<Commit>)
{
    return describe::Tone::Good;
}
constexpr auto tone(describe::Tag<Abort>)
{
    return describe::Tone::Bad;
}

} // namespace lightcone::real::systems::postgres
