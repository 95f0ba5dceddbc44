// The nodes that the clients of a simulation ask first.

#include "engine/session/runner/simulation_states.h"

#include <gtest/gtest.h>

#include <map>

namespace lightcone::session {
namespace {

/// Returns the node that each of four clients asks first, such as "n1 n2 n3 n1".
std::string firstContactsIn(const std::string& cluster)
{
    const auto scenario =
        scenario::parser::parseScenario("cluster " + cluster + " clients=4\nload\nrun 1s\n");
    TracedSimulation simulation(preparePlan(scenario.value()).value());
    while (simulation.run().last() < EventId(2000) && simulation.advance()) { }

    const auto trace = simulation.trace();
    std::map<NodeId, std::string> contacts;
    for (EventId id(1); id <= simulation.run().last(); ++id.value) {
        const auto& event = (*trace)[id];
        if (event.kind == trace::Kind::Request) {
            contacts.try_emplace(event.node, trace->about().nameOf(event.peer));
        }
    }
    std::string names;
    for (const auto& [client, contact] : contacts) {
        names += (names.empty() ? "" : " ") + contact;
    }
    return names;
}

TEST(SpreadClients, AskOnlyNodesThatAcceptTheirRequests)
{
    const std::string spread = " spreadClients=true";
    EXPECT_EQ(firstContactsIn("replication"), "n1 n1 n1 n1");
    EXPECT_EQ(firstContactsIn("replication" + spread), "n1 n2 n3 n1");
    EXPECT_EQ(firstContactsIn("raft nodes=3 spares=1" + spread), "n1 n2 n3 n1");
    EXPECT_EQ(firstContactsIn("paxos proposers=\"n2 n4\"" + spread), "n2 n4 n2 n4");
    EXPECT_EQ(firstContactsIn("partitioning routers=2" + spread), "r1 r2 r1 r2");
    EXPECT_EQ(firstContactsIn("two_phase_commit coordinators=2" + spread), "tm1 tm2 tm1 tm2");
    EXPECT_EQ(firstContactsIn("load_balancer agents=3" + spread), "a1 a2 a3 a1");
    EXPECT_EQ(firstContactsIn("saga" + spread),
              "orchestrator orchestrator orchestrator orchestrator");
}

} // namespace
} // namespace lightcone::session
