#include "engine/protocols/two_phase_commit/lock_table.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace lightcone::protocols::two_phase_commit {
namespace {

LockRequest requestOf(const Lock& lock)
{
    return {lock.transaction, lock.age, lock.key, lock.exclusive};
}

/// Returns a sort key in which the older transaction comes first. The transaction number
/// distinguishes the attempts of a restarted transaction, which share an age.
std::pair<TransactionId, TransactionId> seniority(TransactionId age, TransactionId transaction)
{
    return {age, transaction};
}

bool conflicts(const Lock& other, const LockRequest& requested)
{
    return other.key == requested.key && other.transaction != requested.transaction
        && (other.exclusive || requested.exclusive);
}

} // namespace

/// Returns true if `other` gets a released lock before `waiter`. Under wait-die the youngest
/// request goes first, because the remaining waiters are then older than the new holder and may
/// keep waiting. With timeouts, the earliest request goes first.
bool LockTable::isAhead(const Lock& other, const Lock& waiter) const
{
    return m_deadlocks == Deadlocks::Timeout
        ? &other < &waiter
        : seniority(other.age, other.transaction) > seniority(waiter.age, waiter.transaction);
}

LockResult LockTable::request(const LockRequest& requested, Instant now) const
{
    auto& list = *m_list;
    const auto own = [&](const Lock& lock) {
        return lock.transaction == requested.transaction && lock.key == requested.key;
    };
    const auto held = std::find_if(list.begin(), list.end(),
                                   [&](const Lock& lock) { return own(lock) && !lock.waits; });
    if (held != list.end() && (held->exclusive || !requested.exclusive)) {
        return LockResult::Granted;
    }
    if (isWaiting(requested)) {
        return LockResult::Waits;
    }
    const bool upgrade = held != list.end();
    bool free = true;
    bool mayWait = true;
    for (const auto& other : list) {
        // A transaction that upgrades its shared lock goes before all waiting requests.
        if (!conflicts(other, requested) || (upgrade && other.waits)) {
            continue;
        }
        free = false;
        mayWait = mayWait
            && (m_deadlocks == Deadlocks::Timeout
                || seniority(requested.age, requested.transaction)
                    < seniority(other.age, other.transaction));
    }
    if (!free && !mayWait) {
        return LockResult::Dies;
    }
    if (free && upgrade) {
        held->exclusive = true;
        held->since = now;
        return LockResult::Granted;
    }
    list.push_back(
        {requested.transaction, requested.key, requested.exclusive, !free, requested.age, now});
    return free ? LockResult::Granted : LockResult::Waits;
}

std::vector<TransactionId> LockTable::release(TransactionId transaction, Instant now) const
{
    auto& list = *m_list;
    std::vector<std::string> keys;
    for (const auto& lock : list) {
        if (lock.transaction == transaction
            && std::find(keys.begin(), keys.end(), lock.key) == keys.end()) {
            keys.push_back(lock.key);
        }
    }
    std::erase_if(list, [&](const Lock& lock) { return lock.transaction == transaction; });
    std::vector<TransactionId> granted;
    for (const auto& key : keys) {
        for (const auto next : grantNext(key, now)) {
            if (std::find(granted.begin(), granted.end(), next) == granted.end()) {
                granted.push_back(next);
            }
        }
    }
    return granted;
}

std::vector<TransactionId> LockTable::grantNext(const std::string& key, Instant now) const
{
    auto& list = *m_list;
    std::vector<TransactionId> granted;
    while (true) {
        auto next = list.end();
        for (auto lock = list.begin(); lock != list.end(); ++lock) {
            if (lock->key != key || !lock->waits) {
                continue;
            }
            const bool upgrades = std::any_of(list.begin(), list.end(), [&](const Lock& other) {
                return !other.waits && other.key == key && other.transaction == lock->transaction;
            });
            if (upgrades) {
                next = lock;
                break;
            }
            next = next == list.end() || isAhead(*lock, *next) ? lock : next;
        }
        if (next == list.end() || std::any_of(list.begin(), list.end(), [&](const Lock& other) {
                return !other.waits && conflicts(other, requestOf(*next));
            })) {
            return granted;
        }
        granted.push_back(next->transaction);
        const auto transaction = next->transaction;
        std::erase_if(list, [&](const Lock& other) {
            // An upgrade replaces the transaction's shared lock, so remove that lock.
            return !other.waits && other.key == key && other.transaction == transaction;
        });
        const auto winner = std::find_if(list.begin(), list.end(), [&](const Lock& other) {
            return other.waits && other.key == key && other.transaction == transaction;
        });
        winner->waits = false;
        winner->since = now;
    }
}

std::vector<TransactionId> LockTable::waitsFor(TransactionId transaction) const
{
    std::vector<TransactionId> found;
    for (const auto& lock : *m_list) {
        if (lock.transaction != transaction || !lock.waits) {
            continue;
        }
        for (const auto& other : *m_list) {
            if (conflicts(other, requestOf(lock)) && (!other.waits || isAhead(other, lock))
                && std::find(found.begin(), found.end(), other.transaction) == found.end()) {
                found.push_back(other.transaction);
            }
        }
    }
    return found;
}

bool LockTable::isWaiting(const LockRequest& requested) const
{
    return std::ranges::any_of(*m_list, [&](const Lock& lock) {
        return lock.waits && lock.transaction == requested.transaction && lock.key == requested.key;
    });
}

TransactionId LockTable::blockerOf(const LockRequest& requested) const
{
    const auto rank = [&](const Lock& lock) {
        return std::tuple(!conflicts(lock, requested), lock.waits, lock.age);
    };
    return std::ranges::min_element(*m_list, {}, rank)->transaction;
}

std::vector<LockRequest> LockTable::blockedBy(TransactionId transaction) const
{
    std::vector<LockRequest> found;
    for (const auto& own : *m_list) {
        if (own.transaction != transaction) {
            continue;
        }
        for (const auto& lock : *m_list) {
            if (lock.waits && lock.key == own.key && blockerOf(requestOf(lock)) == transaction) {
                found.push_back(requestOf(lock));
            }
        }
    }
    return found;
}

} // namespace lightcone::protocols::two_phase_commit
