#include "tests/engine/protocols/two_phase_commit/cluster.h"
#include "tests/support/progress.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::protocols::two_phase_commit {
namespace {

using namespace std::chrono_literals;

bool isCommit(const node::Payload& reply)
{
    return std::holds_alternative<Committed>(node::payloadAs<Reply>(reply));
}

/// A node serves again when a transaction of all participants commits.
test::ProgressPlan progressPlan(std::string parameters)
{
    const auto everywhere =
        node::makePayload<Request>(Transact{{Write{"d", "1"}, Write{"e", "1"}, Write{"f", "1"}}});
    return {
        .protocol = &theProtocol(),
        .parameters = std::move(parameters),
        .requests = {node::makePayload<Request>(Transact{{Read{"a"}, Add{"b", 1}}}),
                     node::makePayload<Request>(Read{"c"})},
        .succeeded = isCommit,
        .servesAgain =
            [everywhere](const test::Rejoin& back) {
                const auto reply = back.replyOf(NodeId(1), everywhere);
                return reply && isCommit(*reply);
            },
    };
}

TEST(TwoPhaseCommitProgress, PresumedAbort)
{
    test::checkProgress(progressPlan(""), 30);
}

TEST(TwoPhaseCommitProgress, PresumedCommitWithCooperation)
{
    test::checkProgress(progressPlan("variant=presumedCommit cooperative=true"), 30);
}

TEST(TwoPhaseCommitProgress, PresumedNothingWithLockTimeouts)
{
    test::checkProgress(progressPlan("variant=presumedNothing deadlocks=timeout"), 30);
}

// Three-phase commit assumes crashes and a network that delivers in time.
TEST(TwoPhaseCommitProgress, ThreePhasesUnderCrashes)
{
    auto plan = progressPlan("variant=threePhase voteTimeout=200ms inquiry=500ms");
    plan.chaos.pauses = plan.chaos.cuts = plan.chaos.partitions = plan.chaos.losses = false;
    plan.chaos.slowDisks = false;
    plan.chaos.mostDelay = 60ms;
    test::checkProgress(plan, 30);
}

// Only a client's own coordinator knows its retries, so no other one may stand in. The manual says
// so, and the check sees it.
TEST(TwoPhaseCommitProgress, AClientWaitsForItsOwnCoordinator)
{
    auto plan = progressPlan("coordinators=2");
    plan.servesAgain = [](const test::Rejoin&) { return true; };
    EXPECT_THAT(test::findStall(plan, 60).value_or(""),
                testing::HasSubstr("which serves a fresh client"));
}

} // namespace
} // namespace lightcone::protocols::two_phase_commit
