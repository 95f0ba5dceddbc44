#include "engine/sim/chaos.h"
#include "engine/trace/queues.h"
#include "tests/engine/sim/ring_run.h"

#include <gmock/gmock.h>

#include <map>
#include <utility>

namespace lightcone::sim {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

/// A ring whose token rests, so that n1 does nothing but answer clients.
struct LimitedRun : RingRun
{
    explicit LimitedRun(std::initializer_list<std::pair<std::string, std::string>> limits)
        : RingRun(settingsWith(limits), {.hold = 1h})
    {
        until(0ms);
    }

    static Settings settingsWith(std::initializer_list<std::pair<std::string, std::string>> limits)
    {
        auto settings = plainSettings();
        settings.clients = 64;
        settings.clientTimeout = settings.clientPatience = 1h;
        for (const auto& [name, text] : limits) {
            assign(settings, name, text).value();
        }
        return settings;
    }

    void ask(std::uint32_t count)
    {
        for (; count > 0; --count) {
            act(Request{clientId(++asked), test::ringRequest(test::Look{}), n1});
        }
    }

    /// When clients got their answers, in milliseconds.
    [[nodiscard]] std::vector<std::int64_t> answers()
    {
        until(10s);
        std::vector<std::int64_t> times;
        for (const auto id : all(trace::Kind::Reply)) {
            times.push_back(trace[id].at.time_since_epoch() / 1ms);
        }
        return times;
    }

    [[nodiscard]] std::vector<EventId> drops(std::uint8_t detail) const
    {
        return all([&](const auto& each) {
            return each.kind == trace::Kind::Drop && each.detail == detail;
        });
    }

    std::uint32_t asked = 0;
};

/// A bandwidth at which an answer takes 100 ms.
std::string tenAnswersASecond()
{
    LimitedRun run({{"cpuTime", "0s"}});
    run.ask(1);
    Bytes bytes;
    run.trace[run.untilNext(trace::Kind::Send, n1)].payload->encode(bytes);
    return std::to_string(10 * bytes.size()) + "B/s";
}

TEST(Limits, aProcessorServesInTurnAndDropsWhatItsQueueCannotHold)
{
    LimitedRun run({{"cpuTime", "10ms"}, {"cpuQueue", "2"}});
    run.ask(5);
    EXPECT_THAT(run.answers(), ElementsAre(12, 22, 32));
    EXPECT_THAT(run.drops(trace::droppedByOverflow), SizeIs(2));
    const auto waits = queueWaitsOf(run.trace, run.all(trace::Kind::Deliver, n1).back());
    ASSERT_THAT(waits, SizeIs(1));
    EXPECT_EQ(waits[0].from, at(1ms));
    EXPECT_EQ(waits[0].to, at(21ms));
}

TEST(Limits, aBurstMayQueueLongerThanALastingOverload)
{
    LimitedRun run({{"cpuTime", "10ms"}, {"clientTimeout", "640ms"}, {"clientPatience", "640ms"}});
    const auto admittedOfTwentyAt = [&](Duration time) {
        run.until(time);
        const auto before = run.drops(trace::droppedByAdmission).size();
        run.ask(20);
        run.until(time + 5ms);
        return 20 - (run.drops(trace::droppedByAdmission).size() - before);
    };
    // The last one finds one step in progress, and 160 or 20 ms of steps that wait.
    EXPECT_EQ(admittedOfTwentyAt(0ms), 18U);
    EXPECT_EQ(admittedOfTwentyAt(250ms), 4U);
    EXPECT_EQ(admittedOfTwentyAt(1s), 18U);
}

// Pollaczek and Khinchine: the mean wait is ρ / (2 (1 − ρ)) service times.
TEST(Limits, aSingleQueueAgreesWithMD1)
{
    struct Latencies final : trace::EventSink
    {
        void record(EventId, trace::Event event) override
        {
            if (event.kind == trace::Kind::Request) {
                sum -= event.at.time_since_epoch();
            } else if (event.kind == trace::Kind::Reply) {
                sum += event.at.time_since_epoch();
                ++count;
            }
        }
        Duration sum{};
        double count = 0;
    };
    for (const auto interval : {4000us, 2000us, 1250us}) {
        LimitedRun run({{"cpuTime", "1ms"}});
        run.act(Load{.clients = run.world.clients().ids(),
                     .bodies = {test::ringRequest(test::Look{})},
                     .interval = interval,
                     .duration = 200s,
                     .loop = Loop::Poisson});
        Latencies seen;
        run.world.advanceTo(at(201s), &seen);
        const double load = 1.0ms / interval;
        const double expected = load / (2 * (1 - load));
        const double travelAndService = 3;
        EXPECT_NEAR(static_cast<double>(seen.sum.count()) / 1e6 / seen.count - travelAndService,
                    expected, 0.05 * expected)
            << load;
    }
}

TEST(Limits, aCrashEmptiesTheQueueAndAPauseKeepsIt)
{
    for (const bool crashes : {true, false}) {
        LimitedRun run({{"cpuTime", "10ms"}});
        run.ask(3);
        run.until(15ms);
        run.act(crashes ? Action(Crash{n1}) : Pause{n1});
        run.until(crashes ? 15ms : 100ms);
        run.act(crashes ? Action(Restart{n1}) : Resume{n1});
        using Times = std::vector<std::int64_t>;
        EXPECT_EQ(run.answers(), (crashes ? Times{12} : Times{12, 111, 121}));
    }
}

TEST(Limits, aCutLosesOnlyWhatHasNotArrived)
{
    for (const auto cutAt : {500us, 1500us}) {
        LimitedRun run({{"cpuTime", "10ms"}});
        run.ask(1);
        run.until(cutAt);
        run.act(Cut{c1, n1, trace::Direction::OneWay});
        EXPECT_THAT(run.answers(), SizeIs(cutAt < 1ms ? 0 : 1));
    }
}

TEST(Limits, aNodeIsSlowedByHand)
{
    LimitedRun run({{"cpuTime", "0s"}});
    EXPECT_THAT(run.world.whyNot(SetCpu{n1, {.factor = 3}}).value(), testing::HasSubstr("cpuTime"));
    run.act(SetCpu{n1, {.time = 20ms}});
    run.ask(3);
    run.until(30ms);
    run.act(SetCpu{n1});
    EXPECT_THAT(run.answers(), ElementsAre(22, 31, 31));

    LimitedRun planned({{"cpuTime", "10ms"}});
    planned.act(SetCpu{n1, {.factor = 3}});
    planned.ask(2);
    EXPECT_THAT(planned.answers(), ElementsAre(32, 62));
}

TEST(Limits, allLinksShareOneBandwidthAndUnsentBytesDieWithTheNode)
{
    LimitedRun run({{"nodeBandwidth", tenAnswersASecond()}});
    run.ask(9);
    run.until(201500us); // The second answer has left, and has not arrived.
    run.act(Crash{n1});
    run.act(Restart{n1});
    run.ask(1);
    EXPECT_THAT(run.answers(), ElementsAre(102, 202, 303));
    EXPECT_THAT(run.drops(trace::droppedUnsent), SizeIs(7));
}

TEST(Limits, theQueueOfANarrowLinkOutlivesOnlyANodeWithoutLimits)
{
    for (const std::string cpuTime : {"0s", "1us"}) {
        LimitedRun run({{"cpuTime", cpuTime}});
        run.act(ChangeLink{n1, c1, trace::Direction::OneWay, {.bandwidth = 1}});
        run.ask(1);
        run.until(50ms);
        run.act(Crash{n1});
        EXPECT_THAT(run.answers(), SizeIs(cpuTime == "0s" ? 1 : 0));
    }
}

TEST(Limits, utilisationIsTheShareOfThePeriodBefore)
{
    LimitedRun run({{"cpuTime", "10ms"}});
    const auto reportAfter = [&](std::uint32_t requests, Duration end) {
        run.ask(requests);
        run.until(end);
        return utilisationAt(run.trace, run.act(HealAll{}));
    };
    const auto is = [](std::uint32_t percent) {
        return ElementsAre(testing::Field(&trace::Utilisation::percent, percent));
    };
    EXPECT_THAT(reportAfter(17, 100ms), is(99));
    EXPECT_THAT(reportAfter(0, 200ms), is(71));
    EXPECT_THAT(reportAfter(4, 300ms), IsEmpty());
}

TEST(Limits, holdUnderRandomFaultsWhetherOrNotTheRunIsRecorded)
{
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        SCOPED_TRACE(seed);
        auto settings = LimitedRun::settingsWith({{"cpuTime", "2ms"},
                                                  {"cpuQueue", "3"},
                                                  {"nodeBandwidth", "1kB/s"},
                                                  {"clients", "6"},
                                                  {"clientTimeout", "30ms"}});
        settings.seed = seed;
        RingRun run(settings);
        run.act(Load{run.world.clients().ids(), {test::ringRequest(test::Add{})}});
        auto unrecorded = run.world;
        FaultGenerator chaos({.gap = 30ms, .bandwidths = true, .closes = true}, Dice(seed), {});
        while (chaos.due() < at(3s)) {
            while (run.world.nextDue().value() <= chaos.due()) {
                const auto before = run.world.last();
                run.world.step(&run.trace);
                ASSERT_GT(run.world.last(), before);
            }
            run.world.waitUntil(chaos.due());
            unrecorded.advanceTo(chaos.due(), nullptr);
            const auto fault = chaos.nextFault(run.world);
            run.act(fault);
            ASSERT_TRUE(unrecorded.apply(fault, {}, nullptr));
            ASSERT_EQ(unrecorded.last(), run.world.last());
        }
        std::map<NodeId, Instant> lastSteps;
        for (const auto id : run.all(trace::isStep)) {
            const auto& step = run.trace[id];
            const bool boots = step.kind == trace::Kind::Start || step.kind == trace::Kind::Restart;
            ASSERT_GE(step.at - std::exchange(lastSteps[step.node], step.at), boots ? 0ms : 2ms);
        }
        for (const auto& repair : FaultGenerator::repairActions(run.world)) {
            run.act(repair);
        }
        run.act(StopLoad{});
        run.until(10s);
        for (const auto& packet : run.world.packets()) {
            EXPECT_GT(packet.sent, at(3s)) << "a message is stuck in a queue";
        }
    }
}

} // namespace
} // namespace lightcone::sim
