#include "engine/real/cluster/host/requests/admission_queue.h"

#include <gtest/gtest.h>

#include <deque>

namespace lightcone::real::cluster {
namespace {

using namespace std::chrono_literals;

/// A server that answers its requests in order, in simulated time.
class AdmissionControl : public ::testing::Test
{
protected:
    [[nodiscard]] IncomingRequest requestOf(std::uint32_t client, Duration delay = {}) const
    {
        return {{clientId(client), 1}, body, {}, now, {now + 1s}, delay};
    }

    bool perform(std::optional<AdmissionQueue::Decision> decision)
    {
        if (decision && decision->isAdmitted) {
            admitted.push_back(decision->request);
        }
        shed += decision && !decision->isAdmitted ? 1 : 0;
        return decision.has_value();
    }

    /// Returns the number of replies that met their deadline.
    int serve(Duration time, Duration serviceTime, Duration betweenRequests)
    {
        int inTime = 0;
        for (const auto end = now + time; now < end; now += 1ms) {
            if (now.time_since_epoch() % serviceTime == 0s && !admitted.empty()) {
                inTime += admitted.front().deadline.hasPassed(now) ? 0 : 1;
                queue.recordAnswer(now, admitted.front().id, node::Answer::Done);
                admitted.pop_front();
            }
            while (perform(queue.poll(now))) { }
            if (now.time_since_epoch() % betweenRequests == 0s) {
                perform(queue.offer(now, requestOf(++clients)));
            }
        }
        return inTime;
    }

    void burst(int count)
    {
        for (; count > 0; --count) {
            perform(queue.offer(now, requestOf(++clients)));
        }
    }

    node::PayloadPtr body = node::makePayload(node::Text{});
    AdmissionQueue queue{500ms};
    Instant now{1s};
    std::deque<IncomingRequest> admitted;
    std::uint32_t clients = 0;
    int shed = 0;
};

TEST_F(AdmissionControl, KeepsServingUnderTenTimesTheCapacityAndRecovers)
{
    for (const auto serviceTime : {10ms, 50ms}) {
        EXPECT_GT(serve(20s, serviceTime, serviceTime / 10), 0.8 * (20s / serviceTime));
        serve(2s, serviceTime, 2 * serviceTime);
        shed = 0;
        EXPECT_EQ(serve(2s, serviceTime, 2 * serviceTime), 1s / serviceTime);
        EXPECT_EQ(shed, 0);
    }
}

TEST_F(AdmissionControl, BoundsABurstEvenIfTheFirstReplyIsInstant)
{
    burst(8000);
    serve(1s, 10ms, 1h);
    EXPECT_EQ(queue.pendingCount(), 0U);
}

TEST_F(AdmissionControl, NeverShedsTheRetryOfStartedWork)
{
    burst(100);
    auto retry = requestOf(1, 10s);
    now += 2s;
    EXPECT_TRUE(queue.offer(now, retry).value().isAdmitted);
    retry.id.sequence = 2;
    EXPECT_FALSE(queue.offer(now, retry).value().isAdmitted);
}

TEST_F(AdmissionControl, NeverShedsTheRetryOfCompletedWork)
{
    burst(100);
    queue.recordAnswer(now, admitted.front().id, node::Answer::Done);
    EXPECT_TRUE(queue.offer(now, requestOf(1, 900ms)).value().isAdmitted);
    EXPECT_FALSE(queue.offer(now, requestOf(200, 900ms)).value().isAdmitted);
}

TEST_F(AdmissionControl, RecoversIfTheProtocolHasDroppedItsRequests)
{
    burst(100);
    admitted.clear();
    serve(2s, 10ms, 20ms);
    EXPECT_EQ(serve(1s, 10ms, 20ms), 50);
}

} // namespace
} // namespace lightcone::real::cluster
