#pragma once

#include "engine/protocols/two_phase_commit/parameters.h"
#include "engine/protocols/two_phase_commit/state.h"

#include <string>
#include <vector>

namespace lightcone::protocols::two_phase_commit {

struct LockRequest
{
    TransactionId transaction = 0;
    TransactionId age = 0;
    std::string key{};
    bool exclusive = false;
};

enum class LockResult : std::uint8_t { Granted, Waits, Dies };

/// The lock table of a participant: shared and exclusive locks on keys, and the waiting requests.
/// Under wait-die, a transaction waits only for younger transactions, so there are no cycles. With
/// timeouts, requests are served in order of arrival.
class LockTable
{
public:
    /// `list` belongs to the node, so that it is shown and saved with the rest of the state.
    LockTable(std::vector<Lock>& list, Deadlocks deadlocks)
        : m_list(&list)
        , m_deadlocks(deadlocks)
    {
    }

    /// Requests a lock. A repeated request keeps waiting, or is granted if the transaction has the
    /// lock.
    LockResult request(const LockRequest& requested, Instant now) const;

    /// Releases all locks of a transaction. Returns the transactions that got a lock as a result,
    /// in the order of the grants.
    std::vector<TransactionId> release(TransactionId transaction, Instant now) const;

    /// Returns the transactions that `transaction` waits for.
    [[nodiscard]] std::vector<TransactionId> waitsFor(TransactionId transaction) const;

    [[nodiscard]] bool isWaiting(const LockRequest& requested) const;

    /// Returns the main blocker of a request that was not granted. A holder ranks before a waiter,
    /// and then the oldest transaction comes first.
    [[nodiscard]] TransactionId blockerOf(const LockRequest& requested) const;

    /// Returns the waiting requests whose blockerOf() is `transaction`.
    [[nodiscard]] std::vector<LockRequest> blockedBy(TransactionId transaction) const;

private:
    [[nodiscard]] bool isAhead(const Lock& other, const Lock& waiter) const;
    std::vector<TransactionId> grantNext(const std::string& key, Instant now) const;

    std::vector<Lock>* m_list;
    Deadlocks m_deadlocks;
};

} // namespace lightcone::protocols::two_phase_commit
