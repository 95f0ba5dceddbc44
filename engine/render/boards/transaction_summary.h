#pragma once

#include "engine/render/boards/past_events.h"

#include <optional>
#include <set>

/// The data of the transaction board: the nodes' states, and past events that the nodes no longer
/// remember.
namespace lightcone::render {

/// A vote or a decision of one node.
struct VoteOrDecision
{
    enum class Kind : std::uint8_t { Nothing, Yes, No, ReadOnly, InDoubt, Commit, Abort };
    Kind kind = Kind::Nothing;
    EventId event{};
    WriteStatus writeStatus = WriteStatus::Unknown; ///< of the record on disk
    bool forced = false;
    bool isManual = false;
};

struct TransactionLock
{
    std::string key;
    bool shared = false;
    bool waits = false;
    std::optional<Instant> since{}; ///< by the node's clock
};

struct TransactionWrite
{
    std::string key;
    std::string before; ///< "?" if the old value is unknown, empty if the key was absent
    std::string after;
};

/// One node's part in one transaction.
struct NodeTransactionState
{
    VoteOrDecision vote{}; ///< for a coordinator, only its record of the participants
    VoteOrDecision decision{};
    bool open = false; ///< true if the node's state still has the transaction
    bool preCommitted = false;
    EventId preCommit{};
    std::optional<Instant> doubtsSince{}; ///< by the node's clock
    std::vector<TransactionLock> locks{};
    std::vector<TransactionWrite> writes{};
    bool installed = false; ///< true if the writes are in the store

    // Only for a coordinator.
    std::set<NodeId> asked{};
    std::set<NodeId> agreed{};
    std::set<NodeId> ready{}; ///< the nodes that have responded to the pre-commit
    std::vector<NodeId> unconfirmed{};
};

struct TransactionSummary
{
    std::uint64_t number = 0;
    std::map<NodeId, NodeTransactionState> parts{};
    std::set<std::uint64_t> waitsFor{}; ///< the transactions that hold locks which this one wants
    bool open = false;
    bool isComplete = false; ///< true if the beginning is known, so the counts are complete
    /// Only those of the commit protocol, not of the transaction's work.
    std::uint64_t messages = 0;
    std::uint64_t forcedWrites = 0;
};

/// Returns the transactions to show, the most important first.
std::vector<TransactionSummary> transactionsOf(const BoardContext&,
                                               const std::vector<const trace::NodeState*>&);

bool coordinatesTransactions(const BoardContext&, const trace::NodeState&);

} // namespace lightcone::render
