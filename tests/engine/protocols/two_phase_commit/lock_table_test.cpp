#include "engine/protocols/two_phase_commit/lock_table.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::two_phase_commit {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

/// A transaction's number is its age.
class Table
{
public:
    explicit Table(Deadlocks deadlocks)
        : m_locks(m_list, deadlocks)
    {
    }
    LockResult shared(TransactionId id, const std::string& key = "a")
    {
        return m_locks.request({id, id, key, false}, {});
    }
    LockResult exclusive(TransactionId id, const std::string& key = "a")
    {
        return m_locks.request({id, id, key, true}, {});
    }
    std::vector<TransactionId> release(TransactionId id) { return m_locks.release(id, {}); }
    [[nodiscard]] std::vector<TransactionId> rootCauses(TransactionId id) const
    {
        return m_locks.waitsFor(id);
    }
    [[nodiscard]] const std::vector<Lock>& list() const { return m_list; }

private:
    std::vector<Lock> m_list;
    LockTable m_locks;
};

TEST(LockTable, SharedLocksAreCompatibleExclusiveOnesAreNot)
{
    Table table(Deadlocks::Timeout);
    EXPECT_EQ(table.shared(1), LockResult::Granted);
    EXPECT_EQ(table.shared(2), LockResult::Granted);
    EXPECT_EQ(table.exclusive(3), LockResult::Waits);
    EXPECT_EQ(table.exclusive(3, "b"), LockResult::Granted) << "another key";
    EXPECT_THAT(table.rootCauses(3), ElementsAre(1, 2));
    EXPECT_THAT(table.release(1), IsEmpty());
    EXPECT_THAT(table.release(2), ElementsAre(3));
    EXPECT_EQ(table.shared(4), LockResult::Waits);
    EXPECT_THAT(table.release(3), ElementsAre(4));
}

TEST(LockTable, RepeatedLockRequestChangesNothing)
{
    Table table(Deadlocks::Timeout);
    EXPECT_EQ(table.exclusive(1), LockResult::Granted);
    EXPECT_EQ(table.exclusive(1), LockResult::Granted);
    EXPECT_EQ(table.shared(1), LockResult::Granted) << "an exclusive lock is a shared one too";
    EXPECT_EQ(table.exclusive(2), LockResult::Waits);
    EXPECT_EQ(table.exclusive(2), LockResult::Waits);
    EXPECT_EQ(table.list().size(), 2U);
}

TEST(LockTable, SharedRequestDoesNotOvertakeWaiters)
{
    Table table(Deadlocks::Timeout);
    EXPECT_EQ(table.shared(1), LockResult::Granted);
    EXPECT_EQ(table.exclusive(2), LockResult::Waits);
    EXPECT_EQ(table.shared(3), LockResult::Waits);
    EXPECT_THAT(table.rootCauses(3), ElementsAre(2));
    EXPECT_THAT(table.release(1), ElementsAre(2));
    EXPECT_THAT(table.release(2), ElementsAre(3));
}

TEST(LockTable, UpgradeGoesBeforeWaiters)
{
    Table table(Deadlocks::Timeout);
    EXPECT_EQ(table.shared(1), LockResult::Granted);
    EXPECT_EQ(table.exclusive(1), LockResult::Granted) << "alone, at once";
    table.release(1);
    table.shared(1);
    table.shared(2);
    EXPECT_EQ(table.exclusive(3), LockResult::Waits);
    EXPECT_EQ(table.exclusive(1), LockResult::Waits);
    EXPECT_THAT(table.release(2), ElementsAre(1));
    ASSERT_EQ(table.list().size(), 2U) << "the shared lock has become the exclusive one";
    EXPECT_THAT(table.release(1), ElementsAre(3));
}

// Rosenkrantz, Stearns, Lewis 1978, WAIT-DIE: the older one waits, the younger one dies.
TEST(LockTable, OnlyOlderTransactionsWait)
{
    Table table(Deadlocks::WaitDie);
    EXPECT_EQ(table.exclusive(5), LockResult::Granted);
    EXPECT_EQ(table.exclusive(7), LockResult::Dies);
    EXPECT_EQ(table.exclusive(3), LockResult::Waits);
    EXPECT_EQ(table.list().size(), 2U) << "who dies leaves nothing";
}

TEST(LockTable, WaitDieConsidersAllConflictingLocks)
{
    Table table(Deadlocks::WaitDie);
    EXPECT_EQ(table.shared(2), LockResult::Granted);
    EXPECT_EQ(table.shared(6), LockResult::Granted);
    EXPECT_EQ(table.exclusive(4), LockResult::Dies) << "older than one of the two only";
    EXPECT_EQ(table.exclusive(1), LockResult::Waits);
    EXPECT_EQ(table.shared(3), LockResult::Dies)
        << "it would overtake who waits, or wait for an older one";
}

// Transactions only wait for younger ones, also among those that wait.
TEST(LockTable, YoungestWaiterGoesFirst)
{
    Table table(Deadlocks::WaitDie);
    table.exclusive(9);
    EXPECT_EQ(table.exclusive(5), LockResult::Waits);
    EXPECT_EQ(table.exclusive(3), LockResult::Waits);
    EXPECT_THAT(table.rootCauses(3), ElementsAre(9, 5));
    EXPECT_THAT(table.rootCauses(5), ElementsAre(9));
    EXPECT_THAT(table.release(9), ElementsAre(5));
    EXPECT_THAT(table.release(5), ElementsAre(3));
}

TEST(LockTable, ReleaseGrantsAllCompatibleRequests)
{
    Table table(Deadlocks::WaitDie);
    table.exclusive(9);
    table.exclusive(9, "b");
    table.shared(4);
    table.shared(5);
    table.exclusive(3, "b");
    EXPECT_THAT(table.release(9), ElementsAre(5, 4, 3));
    EXPECT_TRUE(std::none_of(table.list().begin(), table.list().end(),
                             [](const Lock& lock) { return lock.waits; }));
}

} // namespace
} // namespace lightcone::protocols::two_phase_commit
