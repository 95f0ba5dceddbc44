#include "engine/real/cluster/wire/request_ages.h"

#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

using namespace std::chrono_literals;

/// The connection opens at 1 s, the node is interrupted from 10 s to 20 s, and the last bytes
/// arrive at 17 s.
class AgesOfRequests : public ::testing::Test
{
protected:
    Duration ageAt(Duration now, Duration age, Duration sincePrevious)
    {
        Bytes bytes;
        const auto kind = append(RequestHeader{{clientId(1), 1}, {}, age, sincePrevious}, bytes);
        times = ages.timesOf(readRequest(bytes, kind).value().header, Instant(now),
                             now < 20s ? Interruption{} : Interruption{Instant(10s), Instant(20s)},
                             socket);
        return times.age;
    }

    struct FakeSocket
    {
        static Duration sinceLastArrival() { return 3s; }
        [[nodiscard]] std::size_t unreadBytes() const { return unread; }
        std::size_t unread = 0;
    };

    FakeSocket socket;
    RequestTimes times;
    RequestAges ages{Instant(1s)};
};

TEST_F(AgesOfRequests, IncludeTheTimeInTheSocket)
{
    EXPECT_EQ(ageAt(9s, 30ms, 7s), 30ms);
    EXPECT_EQ(ageAt(20s, 0s, 3s), 8s);
    EXPECT_EQ(ageAt(20s, 2s, 2s), 8s) << "the next try of the same request";
    EXPECT_EQ(ageAt(22s, 0s, 7s), 0s) << "it was sent afterwards";
}

TEST_F(AgesOfRequests, WithoutTimesCountFromTheLastBytes)
{
    EXPECT_EQ(ageAt(20s, {}, {}), 3s);
}

TEST_F(AgesOfRequests, AreBoundedWhateverAClientSays)
{
    EXPECT_EQ(ageAt(20s, Duration::max(), 1ns), 10s);
    EXPECT_EQ(ageAt(20s, Duration::min(), Duration::max()), 0s);
}

TEST_F(AgesOfRequests, ShowAQueueOnlyWhileTheSocketIsFull)
{
    EXPECT_EQ(ageAt(3s, 0s, 1s), 0s) << "the network has become slower";
    socket.unread = 1 << 20;
    EXPECT_EQ(ageAt(4s, 0s, 700ms), 300ms);
    EXPECT_EQ(ageAt(5s, 1s, 700ms), 1600ms);
    EXPECT_EQ(times.queueDelay, 600ms);
    EXPECT_EQ(ageAt(20s, 0s, 7600ms), 8s);
    EXPECT_EQ(times.queueDelay, 0s) << "a pause is no overload";
}

TEST(SendQueues, HaveTheDelayOfTheirOldestBytes)
{
    SendQueueDelay delay;
    delay.addBytes(100'000);
    EXPECT_EQ(delay.measure(Instant(1s), 100'000), 0s);
    delay.addBytes(100'000);
    EXPECT_EQ(delay.measure(Instant(3s), 150'000), 2s);
    EXPECT_EQ(delay.measure(Instant(4s), 90'000), 1s);
    EXPECT_EQ(delay.measure(Instant(5s), 100), 0s);
}

} // namespace
} // namespace lightcone::real::cluster
