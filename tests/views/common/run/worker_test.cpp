#include "tests/support/waiting.h"
#include "views/common/run/worker.h"

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <future>
#include <vector>

namespace lightcone::common::run {
namespace {

TEST(Worker, ExecutesOnlyTheNewestOrder)
{
    std::promise<void> begun;
    std::promise<void> go;
    std::vector<int> done;
    Worker<int> worker([&, wait = go.get_future().share()](int& order) {
        if (order == 1) {
            begun.set_value();
            wait.wait();
        }
        done.push_back(order);
        return false;
    });
    EXPECT_TRUE(worker.idle());
    worker.submit(1);
    begun.get_future().wait();
    EXPECT_FALSE(worker.isSuperseded());
    worker.submit(2);
    worker.submit(3);
    EXPECT_TRUE(worker.isSuperseded());
    EXPECT_FALSE(worker.idle());
    go.set_value();
    ASSERT_TRUE(test::comesTrue([&] { return worker.idle(); }));
    EXPECT_EQ(done, (std::vector<int>{1, 3}));
}

TEST(Worker, ContinuesUntilANewerOrderArrives)
{
    std::atomic<int> rounds = 0;
    std::atomic<bool> second = false;
    Worker<int> worker([&](int& order) {
        if (order < 0) {
            second = true;
            return false;
        }
        ++order; // the same order keeps its progress
        rounds = order;
        return true;
    });
    worker.submit(0);
    ASSERT_TRUE(test::comesTrue([&] { return rounds > 3; }));
    EXPECT_FALSE(worker.idle());
    worker.submit(-1);
    ASSERT_TRUE(test::comesTrue([&] { return worker.idle(); }));
    EXPECT_TRUE(second);
}

TEST(Worker, CanEndWithWorkRemaining)
{
    std::atomic<int> rounds = 0;
    Worker<int> worker([&](int& /*order*/) {
        ++rounds;
        return true;
    });
    worker.submit(1);
    ASSERT_TRUE(test::comesTrue([&] { return rounds > 0; }));
    // The worker's destructor must not block for ever.
}

} // namespace
} // namespace lightcone::common::run
