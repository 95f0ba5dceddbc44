#include "engine/real/cluster/round_trip.h"
#include "tests/engine/real/cluster/loopback.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::Not;

describe::Value parametersWith(const node::Card& card,
                               const std::vector<std::pair<std::string, std::string>>& settings)
{
    node::Parameters parameters(card);
    for (const auto& [name, value] : settings) {
        parameters.set(name, value).value();
    }
    return parameters.value();
}

TEST(RoundTrip, EachProtocolGetsTimeoutsThatAreValidAndFit)
{
    for (const auto* protocol : node::catalog()) {
        const auto& card = protocol->card();
        SCOPED_TRACE(card.id);
        EXPECT_THAT(timeoutsFor(card, 10ms), IsEmpty());
        EXPECT_EQ(longerTimeouts(card, parametersWith(card, {}), 50ms), "");
        EXPECT_NE(longerTimeouts(card, parametersWith(card, {}), 60ms), "");
        for (const auto roundTrip : {33ms, 150ms, 1000ms}) {
            const auto parameters = parametersWith(card, timeoutsFor(card, roundTrip));
            EXPECT_TRUE(protocol->setup(parameters));
            EXPECT_EQ(roundTripOf(card, parameters), roundTrip);
            EXPECT_EQ(longerTimeouts(card, parameters, 2 * roundTrip), "");
        }
    }
}

TEST(RoundTrip, AnyCardIsEnough)
{
    const auto shape =
        parametersWith(node::findProtocol("raft")->card(), {}).find("heartbeat")->shape();
    const auto of = [&](Duration time) { return describe::Value::integer(shape, time.count()); };
    node::Card card;
    card.parameters = {{.name = "resend", .byDefault = of(30ms)},
                       {.name = "pause", .byDefault = of(10ms), .range = {{}, Duration(50ms)}},
                       {.name = "off", .byDefault = of(0ms)},
                       {.name = "work", .byDefault = of(1s), .live = "1s"}};
    EXPECT_THAT(timeoutsFor(card, 250ms),
                ElementsAre(::testing::Pair("resend", "300ms"), ::testing::Pair("pause", "50ms")));
    EXPECT_EQ(longerTimeouts(card, parametersWith(card, {}), 253ms),
              R"(resend = "300ms", pause = "50ms")");
}

TEST(RoundTrip, AShortHeartbeatFitsAndAShortWaitDoesNot)
{
    const auto& raft = node::findProtocol("raft")->card();
    const auto tuned = parametersWith(
        raft, {{"heartbeat", "20ms"}, {"electionTimeoutLow", "1s"}, {"electionTimeoutHigh", "2s"}});
    EXPECT_EQ(longerTimeouts(raft, tuned, 250ms), "");

    const auto& commit = node::findProtocol("two_phase_commit")->card();
    auto settings = timeoutsFor(commit, 250ms);
    settings.emplace_back("voteTimeout", "100ms");
    EXPECT_EQ(longerTimeouts(commit, parametersWith(commit, settings), 250ms),
              R"(voteTimeout = "1s")");
    EXPECT_EQ(roundTripOf(commit, parametersWith(commit, settings)), 250ms);
    EXPECT_THAT(timeoutsFor(node::findProtocol("load_balancer")->card(), 250ms),
                Not(::testing::Contains(::testing::Key("serviceTime"))));
}

TEST(RoundTrip, ClientsFollowTheClusterAndTheirOwnDistance)
{
    EXPECT_EQ(clientSettingsFor({}, {}).timeout, 500ms);
    EXPECT_EQ(clientSettingsFor({}, {}).patience, 5s);
    EXPECT_EQ(clientSettingsFor(250ms, {}).timeout, 5s);
    EXPECT_EQ(clientSettingsFor(250ms, {}).patience, 50s);
    EXPECT_EQ(clientSettingsFor({}, 250ms).timeout, 1500ms);
    // The first number comes from another machine.
    EXPECT_EQ(clientSettingsFor(Duration::max(), {}).timeout, 20s);
    EXPECT_EQ(clientSettingsFor(Duration::min(), {}).timeout, 500ms);
}

} // namespace
} // namespace lightcone::real::cluster
