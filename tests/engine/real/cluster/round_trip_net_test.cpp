#include "engine/real/cluster/admin/admin.h"
#include "engine/real/cluster/admin/control_client.h"
#include "engine/real/cluster/client/waiting_client.h"
#include "engine/real/cluster/round_trip.h"
#include "engine/scenario/parser/binding.h"
#include "tests/engine/real/cluster/source/real_nodes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::cluster {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

/// Nodes with time-outs for `madeFor`, whose messages take 125 ms each way.
struct FarNodes : session::Nodes
{
    FarNodes(const std::string& protocol, Duration madeFor)
        : Nodes({protocol, settingsFor(protocol, madeFor)})
    {
        run([&] {
            for (const auto& each : cluster.daemons) {
                each.second->host().injectFault(AdjustLink{.latency = 125ms}, "", "").value();
            }
        });
    }

    static std::map<std::string, std::string> settingsFor(const std::string& id, Duration madeFor)
    {
        const auto timeouts = timeoutsFor(node::findProtocol(id)->card(), madeFor);
        return {timeouts.begin(), timeouts.end()};
    }

    /// As soon as the first node has measured its round trip.
    ClusterHealth health()
    {
        AdminClient admin({{cluster.members.front().control}, {}, explorersHello("test", {}, {})});
        Result<ClusterHealth> health = fail("");
        EXPECT_TRUE(testing::eventually([&] {
            health = admin.health();
            return health && health->members.front().status.roundTripMicroseconds >= 250'000;
        }));
        return health.value();
    }
};

TEST(FarApart, StatusWarnsOfTimeoutsThatDoNotFit)
{
    const auto hasty = FarNodes("two_phase_commit", {}).health();
    const auto injected = HasSubstr(" was injected");
    const auto tooShort = ::testing::AllOf(HasSubstr("too short for its round trip of "),
                                           HasSubstr("voteTimeout = "));
    EXPECT_THAT(hasty.warnings, ::testing::UnorderedElementsAre(tooShort, injected));
    EXPECT_THAT(FarNodes("two_phase_commit", 500ms).health().warnings,
                ::testing::ElementsAre(injected));
}

struct FarRequest
{
    const char* protocol;
    const char* request;
    const char* answer;
};

class FarApartProtocols : public ::testing::TestWithParam<FarRequest>
{
};

TEST_P(FarApartProtocols, ServeAClientThatFitsItsTimes)
{
    FarNodes nodes(GetParam().protocol, 500ms);
    ClientPlan plan;
    plan.addresses = {parseAddress(nodes.cluster.members.front().peer).value()};
    plan.findProtocol = [](std::string_view id) { return node::findProtocol(id); };
    plan.settings.timeout = 1ms;
    plan.adaptsTimeout = plan.adaptsDeadline = true;
    boost::asio::io_context io;
    const auto client = openCluster(io, plan).value();
    EXPECT_EQ(client->welcome().roundTrip, 500ms);
    const auto request =
        scenario::parser::requestOf(scenario::parser::SourceText{GetParam().request},
                                    client->protocol(), namesOf(client->welcome()));
    const auto answered = submitAndWait(io, *client, request.value());
    ASSERT_EQ(answered.answer, node::Answer::Done);
    EXPECT_THAT(describe::toText(answered.body->describe()), HasSubstr(GetParam().answer));
    EXPECT_EQ(client->timedOutAttempts(), 0U);
}

INSTANTIATE_TEST_SUITE_P(All, FarApartProtocols,
                         ::testing::Values(FarRequest{"raft", "get x", "notFound"},
                                           FarRequest{"paxos", "get x", "notFound"},
                                           FarRequest{"replication", "get x", "notFound"},
                                           FarRequest{"partitioning", "get x", "notFound"},
                                           FarRequest{"two_phase_commit",
                                                      "transact [add a 1, add b 1]", "ommitted"},
                                           FarRequest{"saga", "start trip", "ompleted"},
                                           FarRequest{"load_balancer", "fetch x", "etched"}),
                         [](const auto& each) { return std::string(each.param.protocol); });

} // namespace
} // namespace lightcone::real::cluster
