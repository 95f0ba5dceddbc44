#include "engine/sim/chaos.h"
#include "tests/engine/sim/ring_run.h"

#include <gmock/gmock.h>

#include <set>

namespace lightcone::sim {
namespace {

/// Links of 1kB/s, and a client that sends a request of about 100 bytes.
struct NarrowRun : RingRun
{
    NarrowRun()
        : RingRun(narrowSettings())
    {
        until(1us);
    }

    static Settings narrowSettings()
    {
        auto settings = plainSettings();
        settings.bandwidth = 1000;
        settings.clientTimeout = 10ms; // Each retry joins the queue.
        return settings;
    }

    /// Returns the size of the request.
    std::int64_t askWithRetries()
    {
        const auto body = test::ringRequest(test::Look{std::string(100, 'x')});
        act(Request{c1, body, n1});
        Bytes bytes;
        body->encode(bytes);
        return static_cast<std::int64_t>(bytes.size());
    }

    [[nodiscard]] std::vector<Instant> arrivals() const
    {
        std::vector<Instant> times;
        for (const auto id : all(trace::Kind::Deliver, n1)) {
            if (trace[id].peer == c1) {
                times.push_back(trace[id].at);
            }
        }
        return times;
    }
};

TEST(Bandwidth, aMessageTakesItsSizeAndWaitsForThoseBeforeIt)
{
    NarrowRun run;
    const auto takes = run.askWithRetries() * 1ms;
    run.until(250ms);
    EXPECT_THAT(run.arrivals(),
                testing::ElementsAre(at(1us + takes + 1ms), at(1us + 2 * takes + 1ms)));
}

TEST(Bandwidth, aQueueLeavesAtTheNewRate)
{
    NarrowRun run;
    const auto takes = run.askWithRetries() * 1ms;
    run.until(1us + 2ms);
    run.act(ChangeLink{c1, n1, trace::Direction::OneWay, {.bandwidth = 500}});
    run.until(250ms);
    ASSERT_EQ(run.arrivals().size(), 1U);
    EXPECT_EQ(run.arrivals().front(), at(1us + 2ms + 2 * (takes - 2ms) + 1ms));
    run.act(
        ChangeLink{c1, n1, trace::Direction::OneWay, {.bandwidth = faults::network::unlimited}});
    run.until(252ms);
    EXPECT_GT(run.arrivals().size(), 1U);
}

TEST(Bandwidth, isShownOnlyWhereALinkHasOne)
{
    RingRun run;
    run.act(ChangeLink{n1, n2, trace::Direction::OneWay, {.loss = 0.5}});
    EXPECT_EQ(run.trace[run.world.last()].payload->describe().find("bandwidth"), nullptr);
    run.act(ChangeLink{n1, n2, trace::Direction::OneWay, {.bandwidth = 1'500'000}});
    EXPECT_EQ(run.trace[run.world.last()].payload->describe().find("bandwidth")->asText(),
              "1500kB/s");
    EXPECT_EQ(run.world.state().links.at(0).model, "bandwidth 1500kB/s, loss 50%");
}

TEST(Bandwidth, isReadInBytesOrBits)
{
    EXPECT_EQ(parseBandwidth("1.5MB/s").value(), 1'500'000U);
    EXPECT_EQ(parseBandwidth("8Mbit/s").value(), 1'000'000U);
    EXPECT_EQ(parseBandwidth("unlimited").value(), faults::network::unlimited);
    for (const auto* text : {"", "5", "0B/s", "-1kB/s", "kB/s", "nanB/s", "1e30B/s", "1kB"}) {
        EXPECT_FALSE(parseBandwidth(text)) << text;
    }
}

TEST(Close, losesWhatIsUnderWay)
{
    NarrowRun run;
    run.askWithRetries();
    run.until(5ms);
    const auto act = run.act(CloseConnection{c1, n1, trace::Direction::OneWay});
    EXPECT_EQ(run.all(trace::Kind::Drop, act).size(), 1U);
}

TEST(Close, losesWhatIsSentUntilItOpensAgain)
{
    NarrowRun run;
    const auto act = run.act(CloseConnection{c1, n1, trace::Direction::OneWay});
    const auto takes = run.askWithRetries() * 1ms;
    run.until(400ms);
    EXPECT_FALSE(run.all(trace::Kind::Drop, c1, act).empty());
    ASSERT_FALSE(run.arrivals().empty());
    EXPECT_GE(run.arrivals().front(), at(faults::network::Network::reconnectDelay + takes));
}

TEST(Close, isNoticedByEachSender)
{
    RingRun run;
    run.until(1ms);
    const auto noticing = [&](const CloseConnection& close) {
        std::multiset<NodeId> nodes;
        for (const auto note : run.all(trace::Kind::Note, run.act(close))) {
            nodes.insert(run.trace[note].node);
        }
        return nodes;
    };
    EXPECT_THAT(noticing({n1, n2, trace::Direction::OneWay}), testing::ElementsAre(n1));
    EXPECT_THAT(noticing({n1, n2}), testing::ElementsAre(n1, n2));
    run.act(Crash{n1});
    EXPECT_THAT(noticing({n1}), testing::ElementsAre(n2, n3));
    EXPECT_EQ(run.world.whyNot(CloseConnection{n2, n2}), "expected two different ends of a link");
}

TEST(Chaos, narrowsLinksAndClosesConnectionsOnlyIfAsked)
{
    const RingRun run;
    for (const bool asked : {false, true}) {
        FaultGenerator chaos({.bandwidths = asked, .closes = asked}, Dice(1), Instant());
        std::string lines;
        for (int i = 0; i < 200; ++i) {
            lines += toLine(chaos.nextFault(run.world), describe::plainNames(), {});
        }
        EXPECT_EQ(lines.find("bandwidth=") != std::string::npos, asked);
        EXPECT_EQ(lines.find("close n") != std::string::npos, asked);
    }
}

} // namespace
} // namespace lightcone::sim
