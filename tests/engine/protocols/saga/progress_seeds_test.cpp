#include "tests/engine/protocols/saga/cluster.h"
#include "tests/support/progress.h"

#include <gtest/gtest.h>

namespace lightcone::protocols::saga {
namespace {

bool isNoFailedSaga(const node::Payload& reply)
{
    const auto* ended = std::get_if<Ended>(&node::payloadAs<Reply>(reply));
    return ended == nullptr || ended->state == SagaState::Completed;
}

/// A node serves again when a saga through all services completes.
test::ProgressPlan progressPlan(const std::string& parameters)
{
    const auto start = node::makePayload<Request>(Start{"count", {}});
    return {
        .protocol = &sagaProtocol(),
        .parameters = parameters
            + R"( script="service a x=0 service b y=0 service c z=0 saga count )"
              R"(step one on a: add x 1 undo take x 1 step two on b: add y 1 pivot )"
              R"(step three on c: add z 1 retriable")",
        .requests = {start, node::makePayload<Request>(Get{"y"})},
        .succeeded = isNoFailedSaga,
        .servesAgain =
            [start](const test::Rejoin& back) {
                const auto reply = back.replyOf(NodeId(1), start);
                return reply && isNoFailedSaga(*reply);
            },
    };
}

TEST(SagaProgress, Orchestrated)
{
    test::checkProgress(progressPlan("mode=orchestrated"), 30);
}

TEST(SagaProgress, Choreographed)
{
    test::checkProgress(progressPlan("mode=choreographed"), 30);
}

} // namespace
} // namespace lightcone::protocols::saga
