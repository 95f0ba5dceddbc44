#include "tests/engine/protocols/paxos/cluster.h"
#include "tests/support/progress.h"

#include <gtest/gtest.h>

namespace lightcone::protocols::paxos {
namespace {

using namespace std::chrono_literals;

/// A node serves again when it executes commands that came after its restart.
test::ProgressPlan progressPlan(std::string parameters)
{
    return {
        .protocol = &paxosProtocol(),
        .parameters = std::move(parameters),
        .requests = {node::makePayload<Request>(kv::Put{"x", "1"}),
                     node::makePayload<Request>(kv::Get{"x"})},
        .servesAgain = [](const test::Rejoin& back) { return back.hasPassedAll("lastApplied"); },
        .answeredWithin = 5s,
    };
}

TEST(PaxosProgress, ALog)
{
    test::checkProgress(progressPlan("snapshotThreshold=50"), 30);
}

TEST(PaxosProgress, WithoutPreVote)
{
    test::checkProgress(progressPlan("preVote=false snapshotThreshold=50"), 30);
}

TEST(PaxosProgress, WithALease)
{
    test::checkProgress(progressPlan("reads=lease leaseDriftBound=1.5"), 30);
}

TEST(PaxosProgress, NodesWithRolesOfTheirOwn)
{
    test::checkProgress(progressPlan(R"(nodes=6 proposers="n1 n2 n3" acceptors="n3 n4 n5")"), 30);
}

TEST(PaxosProgress, ASingleDecree)
{
    auto plan = progressPlan("mode=single");
    const auto proposal = node::makePayload<Request>(Propose{"blue"});
    plan.requests = {proposal};
    plan.servesAgain = [&](const test::Rejoin& back) {
        return back.replyOf(back.node, proposal) != nullptr;
    };
    test::checkProgress(plan, 30);
}

} // namespace
} // namespace lightcone::protocols::paxos
