#include "engine/session/runner/recording.h"
#include "tests/engine/protocols/partitioning/cluster.h"
#include "tests/support/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::partitioning {
namespace {

using namespace std::chrono_literals;

struct SentTraffic
{
    std::size_t events = 0;
    std::size_t cellBytes = 0; ///< in pieces of shards
    std::size_t mapFetches = 0;
};

/// The run must pass its expectations.
SentTraffic trafficOf(const std::string& text, Duration from = 0s, Duration to = 1h)
{
    const auto plan =
        scenario::parser::preparePlan(scenario::parser::parseScenario(text).value(), {}).value();
    const auto recording = session::recordScenario(plan).value();
    EXPECT_TRUE(recording.run->failures().empty()) << text;
    SentTraffic traffic;
    for (std::uint64_t i = 1; i <= recording.trace->size(); ++i) {
        const auto& event = (*recording.trace)[EventId(i)];
        if (event.at < Instant(from) || event.at >= Instant(to)) {
            continue;
        }
        ++traffic.events;
        const auto* message = node::payloadIf<Message>(event.payload.get());
        if (event.kind == trace::Kind::Send && message != nullptr) {
            const auto* piece = std::get_if<Copy>(message);
            traffic.cellBytes += piece != nullptr ? bytesOf(piece->cells) : 0;
            traffic.mapFetches += std::holds_alternative<AskMap>(*message) ? 1 : 0;
        }
    }
    return traffic;
}

std::size_t bytesOfMove(const std::string& link, const std::string& within)
{
    constexpr auto text = R"(cluster partitioning strategy=range nodes=2 spares=0 clients=4
load rate=400/s mix="put:1" keys=100 length=2000 duration=1s
run 1.2s
link s1 s2 {}
request move 1 s2
run {}
expect size(map.directory.changes) == 0
)";
    return trafficOf(fmt::format(text, link, within)).cellBytes;
}

TEST(NarrowMoves, SendEachKeyOnce)
{
    const auto shard = bytesOfMove("latency=1ms", "1s");
    EXPECT_GT(shard, 150'000U);
    EXPECT_EQ(bytesOfMove("bandwidth=100kB/s", "2.5s"), shard);
}

TEST(NarrowMoves, RepeatWhatIsLost)
{
    EXPECT_LT(bytesOfMove("bandwidth=100kB/s loss=20%", "8s"), 500'000U);
}

/// s1 has just sent a large piece to s2.
Process sendingLargePiece()
{
    Process store(first, twoRanges());
    store.receive(1, Do{{clientId(1), 1}, NodeId(1), 1, 1, kv::Put{"a", std::string(2000, 'v')}});
    store.receive(mapService, Migrate{2, 1, NodeId(second)});
    return store;
}

TEST(NarrowMoves, ManyAnsweredProbesRepeatAPieceOnce)
{
    auto source = sendingLargePiece();
    Process target(second, twoRanges());
    std::vector<Copied> answers;
    for (int i = 0; i < 3; ++i) {
        source.fire(Timer::Resend, 1);
        target.receive(first, source.sentTo<Copy>(second).value());
        answers.push_back(target.sentTo<Copied>(first).value());
    }
    EXPECT_TRUE(target.disk().holdings.incoming.empty());
    std::size_t pieces = 0;
    for (const auto& answer : answers) {
        source.receive(second, answer);
        pieces += source.sent<Copy>().size();
    }
    EXPECT_EQ(pieces, 1U);
}

TEST(NarrowMoves, ATargetGetsThePieceAgainOnlyAfterItHasResponded)
{
    auto source = sendingLargePiece();
    Process target(second, twoRanges());
    for (int i = 1; i <= 130; ++i) { // The target's responses are lost.
        source.fire(Timer::Resend, 1);
        target.receive(first, source.sentTo<Copy>(second).value());
    }
    EXPECT_TRUE(target.disk().holdings.incoming.empty());
    source.receive(second, target.sentTo<Copied>(first).value());
    target.receive(first, source.sentTo<Copy>(second).value());
    EXPECT_EQ(target.disk().holdings.incoming.at(1).entries.size(), 1U);
}

TEST(BusyRouters, MakeNoStormOfACrash)
{
    const auto* text = R"(cluster partitioning tokens=6 clientTimeout=200ms clientPatience=500ms
  clients=42
load loop=open rate=80/s arrivals=even keys=64 mix="put:1 get:1"
at 3.5s crash s1
at 6s stop
)";
    const auto during = trafficOf(text, 5s, 6s);
    EXPECT_LT(during.events, 2 * trafficOf(text, 2s, 3s).events);
    EXPECT_LE(during.mapFetches, 2U * 17) << "once in `retry` for each router";
}

TEST(BusyRouters, DropARequestWhoseClientHasLeft)
{
    const auto* text = R"(cluster partitioning strategy=range clientPatience=500ms
crash s1
request get a
run 400ms
expect r1.load == 1
run 200ms
expect r1.load == 0 and size(r1.deadlines) == 0
)";
    EXPECT_THAT(test::usefulRepliesOf(text).failures, testing::IsEmpty());
}

TEST(BusyRouters, ShareOneFetchOfTheMap)
{
    Process router(1, twoRanges());
    for (std::uint32_t client = 1; client <= 20; ++client) {
        router.ask(kv::Get{"a"}, client);
    }
    router.wait(60ms);
    std::size_t fetches = 0;
    for (std::uint64_t number = 1; number <= 20; ++number) {
        router.fire(Timer::Again, number);
        fetches += router.sent<AskMap>().size();
        EXPECT_EQ(router.armed(Timer::Again), 120ms);
    }
    EXPECT_EQ(fetches, 1U);
}

TEST(BusyRouters, RepeatWhatWasOvertakenOrHasANewOwner)
{
    Process router(1, twoRanges());
    NewMap map{1, Placement(twoRanges()).initialShardMap()};
    router.receive(mapService, map);
    const kv::Put large{"a", std::string(2000, 'v')};
    router.ask(large, 1);
    const auto middle = router.ask(large, 2);
    router.ask(large, 3);
    router.wait(60ms);
    router.receive(first, Done{middle, 1, 1, {kv::Outcome::Done, {}}});
    router.fire(Timer::Again, 1);
    EXPECT_TRUE(router.sentTo<Do>(first));
    router.fire(Timer::Again, 3);
    EXPECT_TRUE(router.sent<Do>().empty());
    map.version = map.places[0].epoch = 2;
    map.places[0].owner = NodeId(second);
    router.receive(mapService, map);
    router.fire(Timer::Again, 3);
    EXPECT_TRUE(router.sentTo<Do>(second));
}

} // namespace
} // namespace lightcone::protocols::partitioning
