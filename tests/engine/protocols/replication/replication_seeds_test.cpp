#include "tests/engine/protocols/replication/cluster.h"
#include "tests/engine/protocols/replication/histories.h"
#include "tests/support/narrow_links.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace lightcone::protocols::replication {
namespace {

using namespace std::chrono_literals;
using test::SeedPlan;

node::PayloadPtr anyCommand(Dice& dice, std::uint32_t number)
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

node::PayloadPtr anyReadOrWrite(Dice& dice, std::uint32_t number)
{
    const std::string key(1, static_cast<char>('a' + dice.below(4)));
    switch (dice.below(6)) {
    case 0:
    case 1:
        return node::makePayload<Request>(kv::Put{key, std::to_string(number)});
    case 2:
        return node::makePayload<Request>(kv::Delete{key});
    default:
        return node::makePayload<Request>(kv::Get{key});
    }
}

/// The clients stop, and a while later all nodes have the same data.
sim::Simulation quiet(const sim::Simulation& world)
{
    auto copy = world;
    EXPECT_TRUE(copy.apply(sim::StopLoad{}, "load stop", nullptr));
    copy.advanceTo(copy.instant() + 3s, nullptr);
    return copy;
}

Problem haveOneLog(const sim::Simulation& before, const test::History&)
{
    const auto world = quiet(before);
    const auto sights = world.sights();
    const auto& monitor = node::machineOf<Replication>(*sights.back().node);
    const auto& first = node::machineOf<Replication>(*sights.front().node);
    if (monitor.view().members.size() + 1 != sights.size()) {
        return "not all nodes have come back into the view";
    }
    for (const auto& sight : sights.first(sights.size() - 1)) {
        const auto& machine = node::machineOf<Replication>(*sight.node);
        if (machine.lastIndex() != first.lastIndex() || machine.appliedIndex() != first.lastIndex()
            || !(machine.store().entries() == first.store().entries())) {
            return fmt::format("n{} and n{} do not hold the same: writes up to {} and {}, applied "
                               "up to {} and {}",
                               sights.front().id.value, sight.id.value, first.lastIndex(),
                               machine.lastIndex(), first.appliedIndex(), machine.appliedIndex());
        }
    }
    return std::nullopt;
}

Problem haveTheSameVersions(const sim::Simulation& before, const test::History&)
{
    const auto world = quiet(before);
    std::map<std::string, std::pair<NodeId, Siblings>> known;
    for (const auto& sight : world.sights()) {
        const auto& machine = node::machineOf<Replication>(*sight.node);
        if (!machine.hints().empty()) {
            return fmt::format("n{} still holds hints", sight.id.value);
        }
        for (const auto& [key, siblings] : machine.versions()) {
            if (!machine.ring().isReplica(sight.id, machine.ring().rangeOf(key))) {
                continue;
            }
            const auto [place, isNew] = known.emplace(key, std::pair(sight.id, siblings));
            if (!isNew && !(place->second.second == siblings)) {
                return fmt::format("n{} and n{} hold other versions of {}",
                                   place->second.first.value, sight.id.value, key);
            }
        }
    }
    for (const auto& sight : world.sights()) {
        const auto& machine = node::machineOf<Replication>(*sight.node);
        for (const auto& [key, held] : known) {
            if (machine.ring().isReplica(sight.id, machine.ring().rangeOf(key))
                && !machine.versions().contains(key)) {
                return fmt::format("n{} has no version of {}", sight.id.value, key);
            }
        }
    }
    return std::nullopt;
}

Problem linearizableAndAlike(const sim::Simulation& world, const test::History& history)
{
    if (auto problem = whyNotLinearizable(history)) {
        return problem;
    }
    return haveOneLog(world, history);
}

Problem oneLogAndSessions(const sim::Simulation& world, const test::History& history)
{
    if (auto problem = keepsSessions(world, history)) {
        return problem;
    }
    return haveOneLog(world, history);
}

Problem alikeAndNothingIsLost(const sim::Simulation& world, const test::History& history)
{
    if (auto problem = acknowledgedWritesStay(world, history)) {
        return problem;
    }
    return haveTheSameVersions(world, history);
}

SeedPlan planOf(const Parameters& parameters)
{
    SeedPlan plan;
    plan.protocol = &replicationProtocol();
    plan.setup = setupOf(parameters);
    plan.settings.clients = 3;
    plan.settings.clientTimeout = 200ms;
    plan.settings.clientPatience = 1500ms;
    plan.request = parameters.strategy == Strategy::Quorum ? anyReadOrWrite : anyCommand;
    plan.interval = 40ms;
    plan.chaosLasts = 3s;
    plan.calm = 4s;
    // Leases tolerate clocks that drift within their bound, here from 0.8 to 1.2, but not clocks
    // that jump.
    plan.chaos.mostSkew = parameters.strategy == Strategy::Quorum ? plan.chaos.mostSkew : 0s;
    return plan;
}

const Parameters& parametersOf(const SeedPlan& plan)
{
    return *static_cast<const Parameters*>(plan.setup->typed.get());
}

/// Rare and frequent faults, on fast and slow networks.
void varyFaults(SeedPlan& plan, Dice& dice)
{
    plan.chaos.gap = dice.between(50ms, 300ms);
    plan.chaos.mostLatency = dice.chance(0.3) ? 150ms : 40ms;
    plan.chaos.mostDelay = dice.chance(0.5) ? 2s : 300ms;
}

/// Different parameters for each seed: small batches, windows and snapshots, and times that cause
/// many view changes.
void varyLog(SeedPlan& plan, Dice& dice)
{
    varyFaults(plan, dice);
    auto parameters = parametersOf(plan);
    parameters.nodes += static_cast<std::uint32_t>(dice.below(3)) - 1;
    parameters.heartbeat = dice.between(15ms, 60ms);
    parameters.lease = parameters.heartbeat + dice.between(20ms, 200ms);
    parameters.suspectAfter = parameters.heartbeat + dice.between(20ms, 250ms);
    parameters.leaseDriftBound = 1.5;
    parameters.window = 1 + static_cast<std::uint32_t>(dice.below(12));
    parameters.maxBatch = 1 + static_cast<std::uint32_t>(dice.below(8));
    parameters.snapshotThreshold =
        dice.chance(0.5) ? 1 + static_cast<std::uint32_t>(dice.below(30)) : 0;
    parameters.snapshotChunk = 8 + static_cast<std::uint32_t>(dice.below(300));
    parameters.k = 1 + static_cast<std::uint32_t>(dice.below(parameters.nodes));
    parameters.fallBack = parameters.k == parameters.nodes || dice.chance(0.3);
    parameters.dropAfter = dice.chance(0.7) ? 1ms : 600ms;
    parameters.minCopies = static_cast<std::uint32_t>(dice.below(parameters.nodes + 1));
    plan.setup = setupOf(parameters);
}

void varyReads(SeedPlan& plan, Dice& dice)
{
    varyLog(plan, dice);
    auto parameters = parametersOf(plan);
    parameters.guarantees = *describe::enumeratorAt<Guarantees>(dice.below(4));
    parameters.maxStaleness = dice.chance(0.5) ? Duration{} : Duration(dice.below(300) * 1'000'000);
    plan.setup = setupOf(parameters);
}

const Replication& anyMachine(const sim::Simulation& world, Dice& dice)
{
    const auto sights = world.sights();
    return node::machineOf<Replication>(*sights[dice.below(sights.size() - 1)].node);
}

sim::Request from(const sim::Simulation& world, Dice& dice, Request request)
{
    sim::Request ask;
    const auto clients = world.clients().ids();
    ask.client = clients[dice.below(clients.size())];
    ask.body = node::makePayload<Request>(std::move(request));
    return ask;
}

/// A session that has seen the state of some node.
std::optional<sim::Action> anySession(const sim::Simulation& world, Dice& dice)
{
    const auto& machine = anyMachine(world, dice);
    const Token token{machine.epochAt(machine.commitIndex()), machine.commitIndex()};
    const std::string key(1, static_cast<char>('a' + dice.below(4)));
    return from(world, dice, GetAfter{key, dice.chance(0.7) ? token : Token{}, token});
}

/// Any request, also to the wrong node or for another strategy.
std::optional<sim::Action> anyRequest(const sim::Simulation& world, Dice& dice)
{
    const std::string key(1, static_cast<char>('a' + dice.below(4)));
    const auto value = "extra" + std::to_string(dice.below(1'000'000));
    auto ask = from(world, dice, kv::Get{key});
    switch (dice.below(12)) {
    case 0:
        ask = from(world, dice, kv::Put{key, value});
        break;
    case 1:
        ask = from(world, dice, kv::Delete{key});
        break;
    case 2:
        ask = from(world, dice, PutOver{key, value, {}});
        break;
    case 3:
        ask = from(world, dice, DeleteOver{key, {}});
        break;
    case 4:
        ask = from(world, dice, GetAfter{key, {1, 1}, {1, 1}});
        break;
    default:
        break;
    }
    if (dice.chance(0.7)) {
        ask.to = NodeId(static_cast<std::uint32_t>(1 + dice.below(world.sights().size() - 1)));
    }
    return ask;
}

/// A client that has read the versions of some node, and replaces them.
std::optional<sim::Action> anyReplacement(const sim::Simulation& world, Dice& dice)
{
    const auto& machine = anyMachine(world, dice);
    const std::string key(1, static_cast<char>('a' + dice.below(4)));
    const auto held = machine.versions().find(key);
    const auto context = held == machine.versions().end() ? Clock{} : contextOf(held->second);
    const auto value = "over" + std::to_string(dice.below(1'000'000));
    return dice.chance(0.8) ? from(world, dice, PutOver{key, value, context})
                            : from(world, dice, DeleteOver{key, context});
}

SeedPlan logPlan(const Parameters& parameters)
{
    auto plan = planOf(parameters);
    plan.vary = varyLog;
    plan.extraAct = anyRequest;
    plan.extraGap = 80ms;
    return plan;
}

TEST(ReplicationSeeds, SynchronousBackups)
{
    auto plan = logPlan(primaryBackup(Acknowledge::Sync, 3));
    plan.checker = linearizableAndAlike;
    test::runSeeds(plan, 200);
}

TEST(ReplicationSeeds, SemiSynchronousBackups)
{
    auto plan = logPlan(primaryBackup(Acknowledge::SemiSync, 4));
    plan.checker = haveOneLog;
    test::runSeeds(plan, 150, 10'001);
}

TEST(ReplicationSeeds, AsynchronousBackups)
{
    auto plan = logPlan(primaryBackup(Acknowledge::Async, 3));
    plan.checker = haveOneLog;
    test::runSeeds(plan, 200, 20'001);
}

TEST(ReplicationSeeds, BackupsAnswerReads)
{
    auto parameters = primaryBackup(Acknowledge::Async, 3);
    parameters.reads = Reads::Any;
    auto plan = planOf(parameters);
    plan.vary = varyReads;
    plan.checker = oneLogAndSessions;
    plan.extraAct = anySession;
    plan.extraGap = 60ms;
    test::runSeeds(plan, 150, 30'001);
}

TEST(ReplicationSeeds, AChain)
{
    auto plan = logPlan(chainOf(4));
    plan.checker = linearizableAndAlike;
    test::runSeeds(plan, 200, 40'001);
}

TEST(ReplicationSeeds, NarrowLinksAndClosingConnections)
{
    for (const auto& parameters : {primaryBackup(Acknowledge::Sync, 3), chainOf(4)}) {
        auto plan = logPlan(parameters);
        plan.checker = linearizableAndAlike;
        test::runSeeds(test::onNarrowLinks<Replication>(plan), 50, 80'001);
    }
    auto plan = logPlan(primaryBackup(Acknowledge::Async, 3));
    plan.checker = haveOneLog;
    test::runSeeds(test::onNarrowLinks<Replication>(plan), 50, 90'001);
}

TEST(ReplicationSeeds, AChainWhereAnyLinkAnswersReads)
{
    auto parameters = chainOf(3);
    parameters.reads = Reads::Any;
    auto plan = logPlan(parameters);
    plan.checker = linearizableAndAlike;
    test::runSeeds(plan, 150, 50'001);
}

/// Any N, R and W with intersecting quorums.
void varyQuorum(SeedPlan& plan, Dice& dice)
{
    varyFaults(plan, dice);
    auto parameters = parametersOf(plan);
    parameters.n = 2 + static_cast<std::uint32_t>(dice.below(4));
    parameters.w = 1 + static_cast<std::uint32_t>(dice.below(parameters.n));
    parameters.r = parameters.n + 1 - parameters.w;
    parameters.versions = dice.chance(0.5) ? Versioning::VectorClock : Versioning::LastWriterWins;
    parameters.readRepair = dice.chance(0.7);
    parameters.merkleDepth = static_cast<std::uint32_t>(dice.below(5));
    plan.setup = setupOf(parameters);
}

SeedPlan quorumPlan(bool sloppy)
{
    auto parameters = quorumOf(5);
    parameters.sloppy = sloppy;
    parameters.antiEntropy = 60ms;
    auto plan = planOf(parameters);
    plan.vary = varyQuorum;
    plan.checker = sloppy ? haveTheSameVersions : alikeAndNothingIsLost;
    plan.extraAct = anyReplacement;
    plan.extraGap = 80ms;
    return plan;
}

TEST(ReplicationSeeds, QuorumsThatMeet)
{
    test::runSeeds(quorumPlan(false), 200, 60'001);
}

TEST(ReplicationSeeds, SloppyQuorums)
{
    test::runSeeds(quorumPlan(true), 150, 70'001);
}

} // namespace
} // namespace lightcone::protocols::replication
