// Real nodes cannot send a message of any size. So protocols limit their batches by bytes too.

#include "engine/kv/batch.h"
#include "engine/scenario/parser/plan.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/session/runner/runner.h"
#include "engine/trace/trace.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <string>

namespace lightcone::session {
namespace {

/// Expects that the scenario passes, and that no message is larger than one batch.
void expectSmallMessages(const std::string& text)
{
    const auto plan = preparePlan(scenario::parser::parseScenario(text).value()).value();
    const auto trace = std::make_shared<trace::Trace>(plan->about);
    ScenarioRunner run(plan);
    while (!run.isOver() && run.advance({trace.get(), trace})) { }
    for (const auto& failure : run.failures()) {
        ADD_FAILURE() << failure.text;
    }
    std::size_t largest = 0;
    Bytes bytes;
    trace::forEach(*trace, EventId(1), EventId(trace->size()), [&](EventId, const auto& event) {
        if (event.kind == trace::Kind::Send) {
            bytes.clear();
            event.payload->encode(bytes);
            largest = std::max(largest, bytes.size());
        }
    });
    EXPECT_GT(largest, kv::Batch::mostBytes / 2) << "no message has a batch";
    EXPECT_LT(largest, kv::Batch::mostBytes + 4096);
}

TEST(LargeValues, ARaftFollowerCatchesUp)
{
    expectSmallMessages(R"(
cluster raft nodes=3 clients=8 grouped=true latency=1ms
run 10ms
crash n3
until any(role == leader) within 2s
load rate=max length=300000 duration=20ms
run 1s
expect max(commitIndex) > 10
restart n3
expect eventually min(lastApplied) == max(commitIndex) within 2s
)");
}

TEST(LargeValues, APaxosNodeCatchesUpAndAnotherOneLeads)
{
    expectSmallMessages(R"(
cluster paxos nodes=3 clients=8 latency=1ms proposers="n1 n3"
run 10ms
crash n3
until any(role == leader) within 2s
rule drop Accept times 2
load rate=max length=300000 duration=120ms
run 1s
expect max(chosenIndex) > 10
crash n1
restart n3
expect eventually n3.role == leader and n3.lastApplied == max(chosenIndex) within 5s
)");
}

TEST(LargeValues, ABackupCatchesUp)
{
    expectSmallMessages(R"(
cluster replication strategy=primaryBackup nodes=3 clients=8 latency=1ms
run 100ms
crash n3
run 1s
load rate=max length=300000 duration=20ms
run 1s
expect n1.applied > 10
restart n3
expect eventually n3.applied == n1.applied and n3.role == backup within 3s
)");
}

TEST(LargeValues, ALargeSnapshotIsSentInParts)
{
    for (const std::string protocol : {"raft", "paxos", "replication"}) {
        SCOPED_TRACE(protocol);
        expectSmallMessages("cluster " + protocol
                            + R"( nodes=3 snapshotThreshold=2 snapshotChunk=700001
run 10ms
crash n3
run 1s
load rate=50/s keys=100 length=300000 duration=400ms
run 1s
expect size(n1.snapshot.store) > 7
restart n3
expect eventually size(n3.store) > 7 and n3.store == n1.store within 3s
)");
    }
}

TEST(LargeValues, ReplicasExchangeALargeLeaf)
{
    // Each node takes writes that the other one lacks.
    expectSmallMessages(R"(
cluster replication strategy=quorum nodes=2 n=2 r=1 w=1 merkleDepth=0 clients=8 latency=1ms
run 10ms
partition {n1} {n2}
load rate=max keys=30 length=300000 duration=20ms
run 1s
request put y 1 to n2
run 1s
expect size(n1.versions) > 8 and size(n2.versions) == 1
heal
expect eventually n1.versions == n2.versions within 3s
)");
}

TEST(LargeValues, AShardMovesWhileItIsWritten)
{
    expectSmallMessages(R"(
cluster partitioning strategy=range bounds="m" nodes=2 spares=0 chunk=8 clients=9 latency=1ms
run 20ms
load clients=8 rate=max keys=24 length=300000 duration=150ms
run 40ms
request move 1 s2 from c9
expect eventually s2.holdings.shards.1.standing == owned within 3s
run 1s
expect size(s2.holdings.shards.1.entries) == 24
expect history linearizable
)");
}

} // namespace
} // namespace lightcone::session
