#include "engine/faults/disk_guard/ancestry.h"
#include "engine/real/cluster/host/advice/advice.h"
#include "engine/scenario/parser/binding.h"

#include <gmock/gmock.h>

namespace lightcone::real::cluster {
namespace {

/// Returns the subcommands that any advice for the member names.
std::string advisedCommands(const std::string& cluster, const std::string& member)
{
    const auto plan =
        preparePlan(scenario::parser::parseScenario("cluster " + cluster + "\n").value()).value();
    const auto id = std::ranges::find(plan->setup->members, member, &node::Member::name)->id;
    std::string advice;
    for (const auto each :
         {Diagnosis::Refused, Diagnosis::OlderCopy, Diagnosis::Diverged, Diagnosis::TwoHistories,
          Diagnosis::PeersAreSilent, Diagnosis::PeersLackData}) {
        advice += adviceFor(each, repairAbilitiesOf(*plan->protocol, *plan->setup, id));
    }
    std::string commands;
    for (const std::string each : {"snapshot", "replace", "recover", "remove", "restore"}) {
        commands += advice.find(each + "'") != advice.npos ? " " + each : "";
    }
    return commands;
}

TEST(Advice, NamesOnlyCommandsThatWorkForTheProtocolAndRole)
{
    EXPECT_EQ(advisedCommands("raft nodes=3", "n1"), " snapshot replace recover remove");
    EXPECT_EQ(advisedCommands("paxos nodes=3", "n1"), " snapshot replace recover");
    EXPECT_EQ(advisedCommands("paxos nodes=3 q1=3 q2=1", "n1"), " snapshot restore");
    EXPECT_EQ(advisedCommands("replication", "n1"), " snapshot replace recover");
    EXPECT_EQ(advisedCommands("replication strategy=quorum nodes=5 n=3", "n1"),
              " snapshot replace");
    EXPECT_EQ(advisedCommands("load_balancer", "lb1"), " replace");
    EXPECT_EQ(advisedCommands("partitioning", "r1"), " replace");
    EXPECT_EQ(advisedCommands("partitioning", "s1"), "");
    EXPECT_EQ(advisedCommands("two_phase_commit", "p1"), "");
}

TEST(Advice, DoesNotSendAnAcceptorToRecover)
{
    const auto plan =
        preparePlan(scenario::parser::parseScenario("cluster paxos nodes=3 proposers=n1\n").value())
            .value();
    const auto can = repairAbilitiesOf(*plan->protocol, *plan->setup, plan->setup->members[0].id);
    EXPECT_THAT(adviceFor(Diagnosis::PeersLackData, can),
                ::testing::EndsWith("'lightcone-node inspect', and follow its advice there"));
}

TEST(Advice, IsNotPartOfARefusal)
{
    using faults::disk_guard::Ancestry;
    const Ancestry known{.disk = 1, .boots = {{7, 0}}, .records = 9};
    for (const auto& copy : {Ancestry{.boots = {{7, 0}}}, Ancestry{.disk = 1, .boots = {{8, 0}}},
                             Ancestry{.disk = 1, .boots = {{7, 0}, {8, 5}}, .records = 5}}) {
        EXPECT_THAT(refusalFacts(whyOutdated("n2", known, copy)),
                    ::testing::AllOf(::testing::StartsWith("n2 "),
                                     ::testing::Not(::testing::HasSubstr("replace"))));
    }
}

} // namespace
} // namespace lightcone::real::cluster
