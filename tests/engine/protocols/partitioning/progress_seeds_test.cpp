#include "tests/engine/protocols/partitioning/cluster.h"
#include "tests/support/progress.h"

#include <gtest/gtest.h>

namespace lightcone::protocols::partitioning {
namespace {

/// A router serves again when it answers a scan of all rows, a storage node when it has a part in
/// one, and the map service when it answers an operator.
bool takesPartAgain(const test::Rejoin& back)
{
    const auto role = back.machine<Partitioning>(back.node).role();
    if (role == Role::MapService) {
        return back.replyOf(back.node, node::makePayload<Request>(Rebalance{})) != nullptr;
    }
    const auto reply = back.replyOf(role == Role::Router ? back.node : routerId(1),
                                    node::makePayload<Request>(Scan{}));
    return reply
        && (role == Role::Router
            || std::get<Found>(node::payloadAs<Reply>(*reply)).nodes.contains(back.node));
}

test::ProgressPlan progressPlan(std::string parameters)
{
    return {
        .protocol = &partitioningProtocol(),
        .parameters = std::move(parameters),
        .requests = {node::makePayload<Request>(kv::Put{"a", "1"}),
                     node::makePayload<Request>(kv::Get{"x"})},
        .servesAgain = takesPartAgain,
    };
}

TEST(PartitioningProgress, ConsistentHashing)
{
    test::checkProgress(progressPlan(""), 30);
}

TEST(PartitioningProgress, RangesWithLeases)
{
    test::checkProgress(
        progressPlan(R"(strategy=range bounds="h p" routers=3 lease=300ms leaseDriftBound=1.5)"),
        30);
}

} // namespace
} // namespace lightcone::protocols::partitioning
