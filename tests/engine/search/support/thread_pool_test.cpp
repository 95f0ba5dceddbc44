#include "engine/search/support/thread_pool.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <latch>
#include <stdexcept>

namespace lightcone::search::support {
namespace {

TEST(ThreadPool, DoesEachJobOfEachBatchOnce)
{
    ThreadPool pool(4);
    for (std::size_t batch = 0; batch < 500; ++batch) {
        std::vector<int> done(batch % 9);
        pool.run(done.size(), [&](std::size_t job, unsigned) { ++done[job]; });
        ASSERT_THAT(done, testing::Each(1)) << batch;
    }
}

TEST(ThreadPool, KeepsItsThreadsAfterAnException)
{
    thread_local int batches = 0;
    ThreadPool pool(2);
    int ofTheOther = 0;
    for (int batch = 0; batch < 3; ++batch) {
        std::latch both(2);
        const auto work = [&](std::size_t, unsigned thread) {
            both.arrive_and_wait();
            if (thread == 0) {
                throw std::runtime_error("a job fails");
            }
            ofTheOther = ++batches;
        };
        EXPECT_THROW(pool.run(2, work), std::runtime_error);
    }
    EXPECT_EQ(ofTheOther, 3);
}

} // namespace
} // namespace lightcone::search::support
