#pragma once

#include "engine/render/boards/past_events.h"

#include <optional>
#include <set>

/// What the board of transactions knows: the states, and what the nodes have forgotten since.
namespace lightcone::render {

/// A vote or a decision of one node.
struct VoteOrDecision
{
    enum class Kind : std::uint8_t { Nothing, Yes, No, ReadOnly, InDoubt, Commit, Abort };
    Kind kind = Kind::Nothing;
    EventId event{};
    WriteStatus writeStatus = WriteStatus::Unknown; ///< of its record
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
    std::string before; ///< "?" if it is unknown, empty if the key was absent
    std::string after;
};

/// One node's part in one transaction.
struct NodeTransactionState
{
    VoteOrDecision vote{}; ///< of a coordinator: only its record of whom it asks
    VoteOrDecision decision{};
    bool open = false; ///< the node has it in its state
    bool preCommitted = false;
    EventId preCommit{};
    std::optional<Instant> doubtsSince{}; ///< by the node's clock
    std::vector<TransactionLock> locks{};
    std::vector<TransactionWrite> writes{};
    bool installed = false; ///< the writes are in the store

    // Of a coordinator.
    std::set<NodeId> asked{};
    std::set<NodeId> agreed{};
    std::set<NodeId> ready{}; ///< they have answered the pre-commit
    std::vector<NodeId> unconfirmed{};
};

struct TransactionSummary
{
    std::uint64_t number = 0;
    std::map<NodeId, NodeTransactionState> parts{};
    std::set<std::uint64_t> waitsFor{}; ///< the transactions that hold what it wants
    bool open = false;
    bool isComplete = false; ///< its beginning is known, so the counts are complete
    std::uint64_t messages = 0; ///< without those of the work
    std::uint64_t forcedWrites = 0;
};

/// The transactions to show, the most important first.
std::vector<TransactionSummary> transactionsOf(const BoardContext&,
                                               const std::vector<const trace::NodeState*>&);

bool coordinatesTransactions(const BoardContext&, const trace::NodeState&);

} // namespace lightcone::render
