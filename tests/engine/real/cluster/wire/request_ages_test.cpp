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
        return ages.ageOf(readRequest(bytes, kind).value().header, Instant(now),
                          now < 20s ? Interruption{} : Interruption{Instant(10s), Instant(20s)},
                          [] { return Instant(17s); });
    }

    RequestAges ages{Instant(1s)};
};

TEST_F(AgesOfRequests, IncludeTheTimeInTheSocket)
{
    EXPECT_EQ(ageAt(9s, 30ms, 7s), 30ms);
    EXPECT_EQ(ageAt(20s, 0s, 3s), 8s);
    EXPECT_EQ(ageAt(20s, 2s, 2s), 8s) << "the next try of the same request";
    EXPECT_EQ(ageAt(22s, 0s, 7s), 0s) << "it was sent afterwards";
}

TEST_F(AgesOfRequests, OfOlderClientsCountFromTheLastBytes)
{
    EXPECT_EQ(ageAt(20s, {}, {}), 3s);
}

TEST_F(AgesOfRequests, AreBoundedWhateverAClientSays)
{
    EXPECT_EQ(ageAt(20s, Duration::max(), 1ns), 10s);
    EXPECT_EQ(ageAt(20s, Duration::min(), Duration::max()), 0s);
}

} // namespace
} // namespace lightcone::real::cluster
