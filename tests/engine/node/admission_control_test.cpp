#include "engine/core/dice.h"
#include "engine/node/admission_control.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <optional>

namespace lightcone::node {
namespace {

using namespace std::chrono_literals;
using Decision = AdmissionControl::Decision;

/// A service behind an AdmissionControl: one queue, and then a delay that has no queue. Clients
/// arrive at random, have a deadline of 5 s, and do not retry.
class AdmittingService : public ::testing::Test
{
protected:
    struct Counts
    {
        int succeeded = 0;
        int shed = 0;
    };

    [[nodiscard]] AdmissionControl::Arrival arrivalOf(std::uint32_t client) const
    {
        return {request.get(), {clientId(client), 1}, timeLimit, timeLimit, 500ms};
    }

    Decision offer(const AdmissionControl::Arrival& arrival)
    {
        const auto decision = control.decide(now, arrival);
        control.record(now, arrival, decision);
        return decision;
    }

    Counts run(Duration length, double perSecond)
    {
        Counts counts;
        for (const auto end = now + length; now < end; now += 500us) {
            for (; !replies.empty() && replies.begin()->first <= now;
                 replies.erase(replies.begin())) {
                control.recordReply(now, replies.begin()->second, Answer::Done);
            }
            const bool isDue =
                now.time_since_epoch() % (Duration(1s) / static_cast<int>(perSecond)) == 0s;
            if (areArrivalsEven ? !isDue : !dice.chance(perSecond / 2000)) {
                continue;
            }
            const auto arrival = arrivalOf(++clients);
            if (offer(arrival) != Decision::Admit) {
                ++counts.shed;
                continue;
            }
            freeAt = std::max(freeAt, now) + serviceTime;
            if (const auto transit = delay()) {
                replies.emplace(freeAt + *transit, arrival.id);
                counts.succeeded += freeAt + *transit <= now + timeLimit ? 1 : 0;
            }
        }
        return counts;
    }

    void setDelay(Duration from, Duration to)
    {
        delay = [this, from, to] { return dice.between(from, to); };
    }

    bool areArrivalsEven = false;
    Duration serviceTime{};
    Duration timeLimit = 5s;
    /// Returns nullopt for a request that gets no reply.
    std::function<std::optional<Duration>()> delay = [] { return 1ms; };

    Card card;
    PayloadPtr request = makePayload(Text{});
    AdmissionControl control{card};
    Dice dice{1};
    Instant now{};
    Instant freeAt{};
    std::uint32_t clients = 0;
    std::multimap<Instant, RequestId> replies;
};

TEST_F(AdmittingService, StaysUsefulUnderAnyOverloadAndRecovers)
{
    serviceTime = 20ms;
    for (const double rate : {60, 100, 500}) {
        EXPECT_GT(run(40s, rate).succeeded, 1900) << rate;
        run(10s, 25);
        EXPECT_EQ(run(10s, 25).shed, 0) << rate;
    }
}

TEST_F(AdmittingService, WastesNoWorkOnASuddenBurst)
{
    serviceTime = 10ms;
    timeLimit = 1s;
    EXPECT_GT(run(2s, 1000).succeeded, 210);
}

TEST_F(AdmittingService, KeepsADistantServiceUsefulUnderOverload)
{
    serviceTime = 20ms;
    setDelay(3s, 3s);
    run(40s, 100);
    EXPECT_GT(run(20s, 100).succeeded, 800);
}

TEST_F(AdmittingService, RecoversFromAnOutageUnderOverload)
{
    serviceTime = 30ms;
    for (const auto outage : {3s, 10s}) {
        freeAt = now + outage;
        run(80s, 100);
        EXPECT_GT(run(30s, 100).succeeded, 950) << outage.count();
    }
}

TEST_F(AdmittingService, ShedsNothingWhenTheLatencyRises)
{
    for (const double rate : {2, 20, 400}) {
        for (const Duration latency : {5ms, 300ms, 3000ms, 40ms, 4400ms, 1000ms, 2000ms}) {
            setDelay(latency, latency + latency / 10);
            EXPECT_EQ(run(10s, rate).shed, 0) << rate << " " << toText(latency);
        }
    }
}

TEST_F(AdmittingService, ShedsNothingWhenTheLoadOfASlowServiceRises)
{
    setDelay(1s, 4s);
    for (const double rate : {1, 10, 30}) {
        EXPECT_EQ(run(20s, rate).shed, 0) << rate;
    }
    EXPECT_LT(run(2s, 1000).shed, 300) << "a burst pauses for at most a quarter of the latency";
    EXPECT_EQ(run(10s, 1000).shed, 0);
}

TEST_F(AdmittingService, ShedsNothingDuringOrAfterAnOutage)
{
    serviceTime = 1ms;
    run(5s, 100);
    freeAt = now + 20s;
    EXPECT_EQ(run(20s, 100).shed, 0);
    EXPECT_EQ(run(10s, 100).shed, 0);
}

TEST_F(AdmittingService, ShedsNothingWhileMostRequestsWaitForADeadPeer)
{
    for (const auto hopeless : {std::optional<Duration>(), std::optional<Duration>(8s)}) {
        delay = [&] { return dice.chance(0.95) ? hopeless : 5ms; };
        EXPECT_EQ(run(30s, 500).shed, 0);
    }
}

TEST_F(AdmittingService, TellsALatencyThatRisesInManyStepsFromAQueue)
{
    for (const double rate : {20, 100, 400}) {
        for (const Duration step : {1000ms, 250ms, 1ms}) {
            for (const int perMille : {100, 300, 600, 2000}) {
                setDelay(1ms, 1ms);
                run(10s, rate);
                delay = [&, begun = now] {
                    return std::min<Duration>((now - begun) / step * step * perMille / 1000, 4s);
                };
                // The steepest rise can look like a queue, until the replies show its end.
                EXPECT_LE(run(50s, rate).shed, perMille < 1000 ? 0 : 3 * rate)
                    << rate << " " << toText(step) << " " << perMille;
            }
        }
    }
}

TEST_F(AdmittingService, EndsATrialWhenTheLatencyStopsGrowing)
{
    // With even arrivals, nothing tells this latency from that of a queue at three times its load.
    areArrivalsEven = true;
    run(5s, 100);
    delay = [&, begun = now] { return std::min<Duration>(2 * (now - begun), 3s); };
    const auto shed = run(20s, 100).shed;
    EXPECT_GT(shed, 0);
    EXPECT_LT(shed, 150);
}

TEST_F(AdmittingService, EndsATrialThatMakesNoRequestFaster)
{
    areArrivalsEven = true;
    run(5s, 100);
    // The latency grows as in a queue, but whatever the load is.
    const auto begun = now;
    delay = [&] { return std::min<Duration>(2 * (now - begun), 4s); };
    EXPECT_GT(run(20s, 100).shed, 0);
    EXPECT_EQ(run(30s, 100).shed, 0);
}

TEST_F(AdmittingService, StaysUsefulUnderAnOverloadOfEvenArrivals)
{
    areArrivalsEven = true;
    serviceTime = 20ms;
    for (const double rate : {80, 100, 500}) {
        run(20s, 25);
        EXPECT_GT(run(60s, rate).succeeded, 2700) << rate;
    }
}

TEST_F(AdmittingService, RecoversIfTheProtocolHasDroppedItsRequests)
{
    serviceTime = 20ms;
    run(10s, 500);
    replies.clear();
    freeAt = now;
    run(2s, 20);
    EXPECT_EQ(run(2s, 20).shed, 0);
}

TEST_F(AdmittingService, LimitsOnlyNewRequests)
{
    serviceTime = 20ms;
    run(10s, 500);
    while (offer(arrivalOf(++clients)) == Decision::Admit) { }
    const auto started = replies.rbegin()->second;
    auto retry = arrivalOf(0);
    retry.id = started;
    EXPECT_EQ(offer(retry), Decision::Admit);
    control.recordReply(now, started, Answer::Done);
    EXPECT_EQ(offer(retry), Decision::Admit) << "its reply may have been lost";
}

TEST_F(AdmittingService, KeepsItsOwnQueuesShort)
{
    const auto offerAfter = [&](Duration queueDelay) {
        auto arrival = arrivalOf(++clients);
        arrival.queueDelay = queueDelay;
        return offer(arrival);
    };
    EXPECT_EQ(offerAfter(100ms), Decision::Admit);
    EXPECT_EQ(offerAfter(200ms), Decision::ShedForQueue);
    EXPECT_EQ(offerAfter(100ms), Decision::ShedForQueue);
    now += 1s;
    EXPECT_EQ(offerAfter(100ms), Decision::Admit);
}

TEST_F(AdmittingService, ForgetsRequestsThatAreNeverAnswered)
{
    delay = [] { return std::nullopt; };
    run(60s, 100);
    EXPECT_NEAR(static_cast<double>(control.pendingCount(now)), 500, 75);
    int remembered = 0;
    for (std::uint32_t client = 1; client <= clients; ++client) {
        remembered += control.hasStarted({clientId(client), 1}) ? 1 : 0;
    }
    EXPECT_LT(remembered, 900);
}

} // namespace
} // namespace lightcone::node
