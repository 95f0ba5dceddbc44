#include "engine/describe/text.h"
#include "engine/real/cluster/admin/health.h"
#include "engine/real/cluster/host/alarms/needs.h"
#include "engine/session/runner/recording.h"

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace lightcone::real::cluster {
namespace {

/// The same faults, as lines for the simulator and as the statuses of real nodes.
struct HarmedCluster
{
    explicit HarmedCluster(const std::string& cluster)
        : lines("cluster " + cluster + "\nrun 1s\n")
    {
        const auto plan =
            scenario::parser::preparePlan(scenario::parser::parseScenario(lines).value()).value();
        needs = quorumRequirementsJson(plan->protocol->card(), *plan->setup);
        for (const auto& member : plan->setup->members) {
            health.members.push_back({.name = member.name, .status = {.upSeconds = 9}});
            if (cluster.starts_with("raft")) {
                health.members.front().status.voters.push_back(member.name);
            }
        }
    }

    void pause(std::size_t place)
    {
        health.members[place].status.conditions = {{.name = pausedCondition}};
        lines += "pause " + health.members[place].name + "\n";
    }

    void cut(std::size_t one, std::size_t other)
    {
        health.members[one].status.cutFrom.push_back(health.members[other].name);
        lines += fmt::format("cut {} {}\n", health.members[one].name, health.members[other].name);
    }

    [[nodiscard]] std::string alarm() const
    {
        auto all = health;
        evaluateHealth(all, needs);
        const auto found = std::ranges::find(all.symptoms, "tooFewLeft", &trace::Symptom::name);
        return found != all.symptoms.end() ? found->text : "";
    }

    /// Whether the simulated cluster gives such a reply.
    [[nodiscard]] bool serves(const std::string& request, const std::string& reply) const
    {
        const auto text = lines + "run 2s\nrequest " + request + "\nrun 4s\n";
        const auto plan =
            scenario::parser::preparePlan(scenario::parser::parseScenario(text).value()).value();
        const auto run = session::recordScenario(plan).value();
        bool found = false;
        trace::forEach(*run.trace, EventId(1), EventId(run.trace->size()),
                       [&](EventId, const trace::Event& event) {
                           found = found
                               || (event.kind == trace::Kind::Reply && event.payload
                                   && describe::toText(event.payload->describe()).find(reply)
                                       != std::string::npos);
                       });
        return found;
    }

    std::string lines;
    boost::json::array needs;
    ClusterHealth health;
};

TEST(Needs, TheAlarmAgreesWithASimulatedCluster)
{
    const std::vector<std::array<std::string, 3>> cases{
        {"raft nodes=3", "put x 1", "Result"},
        {"paxos nodes=3", "put x 1", "Result"},
        {"paxos nodes=4 proposers=n1 q2=2", "put x 1", "Result"},
        {"paxos nodes=4 proposers=n1 acceptors=\"n2 n3\"", "put x 1", "Result"},
        {"replication nodes=3", "put x 1", "Result"},
        {"replication nodes=2", "put x 1", "Result"},
        {"replication nodes=3 minCopies=1", "put x 1", "Result"},
        {"replication nodes=3 minCopies=3", "put x 1", "Result"},
        {"replication nodes=3 strategy=chain", "put x 1", "Result"},
        {"replication nodes=3 acknowledge=semiSync fallBack=false", "put x 1", "Result"},
        {"replication nodes=3 strategy=quorum r=1 w=1", "put x 1", "Found"},
        {"replication nodes=3 strategy=quorum r=1 w=3", "put x 1", "Found"},
        {"partitioning nodes=1 spares=0", "put x 1", "Result"},
        {"paxos nodes=3 mode=single q1=3", "propose red", "Decision"},
        {"paxos nodes=3 mode=single q1=1", "propose red", "Decision"},
        {"paxos nodes=3 mode=single q2=1", "propose red", "Decision"},
        {"paxos nodes=3 q1=2", "put x 1", "Result"},
        {"two_phase_commit participants=1", "transact [add a 1]", "Committed"},
        {"saga script=\"service bank cash=9 saga buy step pay on bank: take cash 5 pivot\"",
         "start buy", "completed"},
        {"load_balancer backends=2", "fetch x", "Fetched"},
    };
    for (const auto& [cluster, request, reply] : cases) {
        const HarmedCluster whole(cluster);
        const auto size = whole.health.members.size();
        for (unsigned chosen = 0; chosen < 1U << size; ++chosen) {
            auto paused = whole;
            auto split = whole;
            const auto isChosen = [&](std::size_t place) { return (chosen >> place & 1U) != 0; };
            for (std::size_t one = 0; one < size; ++one) {
                if (isChosen(one)) {
                    paused.pause(one);
                }
                for (std::size_t other = 0; other < size; ++other) {
                    if (isChosen(one) && !isChosen(other)) {
                        split.cut(one, other);
                    }
                }
            }
            EXPECT_EQ(paused.alarm().empty(), paused.serves(request, reply)) << paused.lines;
            // The client may stay on the wrong side, so only the alarm is certain.
            EXPECT_TRUE(split.alarm().empty() || !split.serves(request, reply)) << split.lines;
        }
    }
}

TEST(Needs, AMajorityMayBeAnywhereButMustRun)
{
    HarmedCluster split("raft nodes=3");
    split.health.members[0].status.leads = true;
    split.cut(0, 1);
    split.cut(0, 2);
    EXPECT_EQ(split.alarm(), "");
    auto killed = split;
    killed.health.members[2].whyDown = "refused";
    split.cut(1, 2);
    EXPECT_THAT(split.alarm(), ::testing::EndsWith("has 1 within reach"));
    EXPECT_EQ(killed.alarm(), split.alarm());
}

TEST(Needs, AGridIsNotCounted)
{
    HarmedCluster grid("paxos nodes=4 quorums=grid columns=2");
    grid.pause(0);
    evaluateHealth(grid.health, grid.needs);
    EXPECT_THAT(grid.health.symptoms,
                ::testing::ElementsAre(::testing::Field(&trace::Symptom::name, "unknownNeeds")));
}

TEST(Needs, TheAlarmNamesWhatIsMissing)
{
    HarmedCluster flexible("paxos nodes=4 q2=2");
    flexible.pause(0);
    flexible.pause(1);
    EXPECT_EQ(flexible.alarm(), "");
    flexible.cut(2, 3);
    EXPECT_EQ(flexible.alarm(), "the cluster needs 2 of n1, n2, n3, n4, but has 1 within reach");
    HarmedCluster balancer("load_balancer");
    balancer.cut(0, 1);
    EXPECT_EQ(balancer.alarm(), "the cluster needs a1, which is out of reach");
}

} // namespace
} // namespace lightcone::real::cluster
