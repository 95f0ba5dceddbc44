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
    const auto limitWithServiceTime = [&](Duration each) {
        for (int i = 0; i < 200; ++i) {
            const auto inFlight = std::min<std::uint64_t>(limits.limitOf(peer).value_or(50), 50);
            limits.recordResponse(peer, each * static_cast<int>(inFlight), 100ms, inFlight);
        }
        return limits.limitOf(peer);
    };
    EXPECT_EQ(limitWithServiceTime(5ms), 6U);
    EXPECT_EQ(limitWithServiceTime(15ms), 3U);
    EXPECT_FALSE(limitWithServiceTime(100us));
}

} // namespace
} // namespace lightcone::kv
