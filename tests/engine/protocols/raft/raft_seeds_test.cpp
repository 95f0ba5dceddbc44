#include "tests/engine/protocols/raft/cluster.h"
#include "tests/engine/protocols/raft/operator.h"
#include "tests/support/linearizable.h"
#include "tests/support/narrow_links.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

// Random runs in all modes of Raft. Messages are lost, duplicated, reordered and held back across
// elections; nodes crash, clocks drift, disks are slow, and operators send every possible request.
// Afterwards every client must make progress, and the clients' histories must be linearizable.
namespace lightcone::protocols::raft {
namespace {

using namespace std::chrono_literals;
using test::SeedPlan;

node::PayloadPtr anyRequest(Dice& dice, std::uint32_t number)
{
    const std::string key(1, static_cast<char>('a' + dice.below(4)));
    const auto value = std::to_string(number);
    switch (dice.below(8)) {
    case 0:
    case 1:
    case 2:
        return node::makePayload<Request>(kv::Put{key, value});
    case 3:
        return node::makePayload<Request>(kv::Delete{key});
    case 4:
        return node::makePayload<Request>(kv::Cas{key, std::nullopt, value});
    default:
        return node::makePayload<Request>(kv::Get{key});
    }
}

/// Different parameters for each seed: small batches, windows and snapshots.
void varyParameters(SeedPlan& plan, Dice& dice)
{
    auto parameters = *static_cast<const Parameters*>(plan.setup->typed.get());
    parameters.nodes = 3 + 2 * static_cast<std::uint32_t>(dice.below(3));
    parameters.maxBatch = dice.chance(0.5) ? 1 + static_cast<std::uint32_t>(dice.below(4)) : 64;
    parameters.window = 1 + static_cast<std::uint32_t>(dice.below(8));
    parameters.snapshotThreshold =
        dice.chance(0.7) ? 1 + static_cast<std::uint32_t>(dice.below(30)) : 0;
    parameters.snapshotChunk = 8 + static_cast<std::uint32_t>(dice.below(200));
    if (parameters.readMode == ReadMode::Lease) {
        parameters.preVote = dice.chance(0.7);
        // Long leases, so that more can happen during one.
        parameters.electionTimeoutLow = dice.between(150ms, 900ms);
        parameters.electionTimeoutHigh = 3 * parameters.electionTimeoutLow / 2;
        parameters.heartbeat = parameters.electionTimeoutLow / (2 + dice.below(4));
    } else {
        parameters.checkQuorum = dice.chance(0.7);
        parameters.readMode = dice.chance(0.8) ? ReadMode::ReadIndex : ReadMode::Log;
    }
    plan.setup = setupOf(parameters);
    plan.extraGap = dice.chance(0.7) ? dice.between(5ms, 60ms) : dice.between(60ms, 700ms);
    plan.chaos.gap = dice.between(30ms, 250ms);
}

SeedPlan planOf(const Parameters& parameters)
{
    SeedPlan plan;
    plan.protocol = &raftProtocol();
    plan.setup = setupOf(parameters);
    plan.settings.clients = 3 + operators;
    plan.operators = operators;
    plan.settings.clientTimeout = 200ms;
    plan.settings.clientPatience = 800ms;
    plan.request = anyRequest;
    plan.vary = varyParameters;
    plan.extraAct = Rebellion();
    plan.checker = test::isLinearizable;
    return plan;
}

Parameters withSpares(std::uint32_t spares)
{
    Parameters parameters;
    parameters.spares = spares;
    return parameters;
}

TEST(RaftSeeds, WithoutPreVote)
{
    auto parameters = withSpares(1);
    parameters.preVote = false;
    test::runSeeds(planOf(parameters), 300);
}

TEST(RaftSeeds, WithPreVote)
{
    test::runSeeds(planOf(withSpares(1)), 300, 10'001);
}

TEST(RaftSeeds, AGroupingLeader)
{
    auto parameters = withSpares(1);
    parameters.grouped = true;
    test::runSeeds(planOf(parameters), 300, 20'001);
}

TEST(RaftSeeds, AThriftyLeader)
{
    auto parameters = withSpares(1);
    parameters.grouped = true;
    parameters.thriftyDelay = 20ms;
    test::runSeeds(planOf(parameters), 300, 50'001);
}

TEST(RaftSeeds, NarrowLinksAndClosingConnections)
{
    auto parameters = withSpares(1);
    test::runSeeds(test::onNarrowLinks<Raft>(planOf(parameters)), 60, 60'001);
    parameters.grouped = true;
    parameters.thriftyDelay = 20ms;
    test::runSeeds(test::onNarrowLinks<Raft>(planOf(parameters)), 60, 70'001);
}

TEST(RaftSeeds, MembersComeAndGo)
{
    auto plan = planOf(withSpares(3));
    plan.extraAct = anyChangeOfMembers;
    test::runSeeds(plan, 300, 30'001);
}

// A lease tolerates clocks that drift within its bound, here from 0.8 to 1.2, but not clocks that
// are set.
TEST(RaftSeeds, LeaseReadsUnderDriftWithinTheBound)
{
    auto parameters = withSpares(1);
    parameters.readMode = ReadMode::Lease;
    parameters.leaseDriftBound = 1.5;
    auto plan = planOf(parameters);
    plan.chaos.mostSkew = Duration(0);
    test::runSeeds(plan, 300, 40'001);
}

} // namespace
} // namespace lightcone::protocols::raft
