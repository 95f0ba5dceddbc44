#include "engine/kv/concurrency_limits.h"

#include <gtest/gtest.h>

namespace lightcone::kv {
namespace {

using namespace std::chrono_literals;

TEST(ConcurrencyLimits, StartOnlyWithAResponseAfterATimeout)
{
    const NodeId peer(2);
    ConcurrencyLimits limits;
    limits.recordLate(peer);
    EXPECT_FALSE(limits.limitOf(peer)) << "a duplicate";
    limits.recordTimeout(peer, 1);
    limits.recordLate(peer);
    EXPECT_FALSE(limits.limitOf(peer)) << "no queue";
    limits.recordTimeout(peer, 9);
    EXPECT_FALSE(limits.limitOf(peer)) << "a crash";
    limits.recordResponse(peer, 5ms, 100ms, 9);
    limits.recordLate(peer);
    EXPECT_FALSE(limits.limitOf(peer)) << "a lost message";
    limits.recordTimeout(peer, 9);
    limits.recordLate(peer);
    EXPECT_EQ(limits.limitOf(peer), 1U);
}

TEST(ConcurrencyLimits, KeepAQueueWithinTheTimeoutAndEndAfterARepair)
{
    const NodeId peer(2);
    ConcurrencyLimits limits;
    limits.recordTimeout(peer, 50);
    limits.recordResponse(peer, 1s, 100ms, 50);
    const auto timeoutsWithServiceTime = [&](Duration each) {
        int timeouts = 0;
        for (int i = 0; i < 1000; ++i) {
            const auto inFlight = std::min<std::uint64_t>(limits.limitOf(peer).value_or(50), 50);
            const auto took = each * static_cast<int>(inFlight);
            if (took > 100ms) {
                ++timeouts;
                limits.recordTimeout(peer, inFlight);
            }
            limits.recordResponse(peer, took, 100ms, inFlight);
        }
        return timeouts;
    };
    EXPECT_LT(timeoutsWithServiceTime(5ms), 10);
    EXPECT_GE(limits.limitOf(peer), 10U);
    EXPECT_LT(timeoutsWithServiceTime(15ms), 20);
    EXPECT_EQ(timeoutsWithServiceTime(100us), 0);
    EXPECT_FALSE(limits.limitOf(peer));
}

} // namespace
} // namespace lightcone::kv
