#include "engine/core/free_pacer.h"
#include "engine/real/cluster/storage/background_deleter.h"

#include <gtest/gtest.h>

#include <future>

namespace lightcone::real::cluster {
namespace {

void countFrees(std::uint32_t frees)
{
    for (std::uint32_t i = 0; i < frees; ++i) {
        FreePacer::countFree();
    }
}

TEST(FreePacer, PausesOnlyItsOwnThreadAfterEachPortion)
{
    int pauses = 0;
    {
        const FreePacer pacer([&] { ++pauses; });
        countFrees(3 * FreePacer::portion - 1);
        EXPECT_EQ(pauses, 2);
        std::thread(countFrees, FreePacer::portion).join();
    }
    countFrees(FreePacer::portion);
    EXPECT_EQ(pauses, 2);
}

TEST(BackgroundDeleter, FreesOnAnotherThreadWhileTheCallerGoesOn)
{
    std::promise<void> wentOn;
    const auto going = wentOn.get_future();
    std::promise<std::thread::id> freedBy;
    auto freed = freedBy.get_future();
    BackgroundDeleter discarder;
    discarder.discard(std::shared_ptr<const void>(nullptr, [&](const void*) {
        going.wait();
        countFrees(2 * FreePacer::portion);
        freedBy.set_value(std::this_thread::get_id());
    }));
    wentOn.set_value();
    EXPECT_NE(freed.get(), std::this_thread::get_id());
}

TEST(BackgroundDeleter, FreesEverythingBeforeItEnds)
{
    int freed = 0;
    {
        BackgroundDeleter discarder;
        for (int i = 0; i < 5; ++i) {
            discarder.discard(std::shared_ptr<const void>(nullptr, [&](const void*) {
                countFrees(100 * FreePacer::portion);
                ++freed;
            }));
        }
    }
    EXPECT_EQ(freed, 5);
}

} // namespace
} // namespace lightcone::real::cluster
