#include "tests/engine/protocols/paxos/cluster.h"
#include "tests/support/client_history.h"
#include "tests/support/narrow_links.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

// Random runs of both modes. The invariants hold after every step for any network, disk and
// operator behaviour, and the clients' histories are linearizable. After healing, clients are
// served; when they have stopped, all nodes have the same state.

namespace lightcone::protocols::paxos {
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

node::PayloadPtr anyProposal(Dice& dice, std::uint32_t number)
{
    return dice.chance(0.2) ? node::makePayload<Request>(Inquire{})
                            : node::makePayload<Request>(Propose{std::to_string(number)});
}

/// An operator's request to one node: to campaign, or a client request, which may belong to the
/// other mode.
std::optional<sim::Action> anyOwnAct(const sim::Simulation& world, Dice& dice)
{
    const auto& members = world.setup()->members;
    const auto clients = world.clients().ids();
    sim::Request ask;
    ask.client = clients[dice.below(clients.size())];
    ask.to = members[dice.below(members.size())].id;
    if (dice.chance(0.7)) {
        ask.body = node::makePayload<Request>(Campaign{});
    } else if (dice.chance(0.8)) {
        ask.body = anyCommand(dice, 5000 + static_cast<std::uint32_t>(dice.below(1'000'000)));
    } else {
        ask.body = node::makePayload<Request>(Inquire{});
    }
    return ask;
}

/// The clients stop, and a while later all nodes have executed the same commands.
std::optional<std::string> whyNotAlike(const sim::Simulation& before)
{
    auto world = before;
    if (!world.apply(sim::StopLoad{}, "load stop", nullptr)) {
        return "the load cannot be stopped";
    }
    world.advanceTo(world.instant() + 3s, nullptr);
    const auto sights = world.sights();
    const auto& first = node::machineOf<Paxos>(*sights.front().node);
    for (const auto& sight : sights) {
        const auto& machine = node::machineOf<Paxos>(*sight.node);
        if (machine.lastApplied() != first.lastApplied() || !(machine.store() == first.store())) {
            return fmt::format("{} has executed up to slot {}, {} up to {}",
                               world.nameOf(machine.self()), machine.lastApplied(),
                               world.nameOf(first.self()), first.lastApplied());
        }
    }
    return std::nullopt;
}

std::optional<std::string> checkLog(const sim::Simulation& world, const test::History& history)
{
    const auto problem = test::whyStoreIsNotLinearizable(history);
    return problem ? problem : whyNotAlike(world);
}

/// A single decree is a register that is written once: a proposer gets its value as the answer.
std::optional<std::string> checkDecree(const sim::Simulation&, const test::History& operations)
{
    const auto ask = [](const test::Operation& operation) {
        analysis::history::Operation made;
        made.key = "decree";
        const auto& request = node::payloadAs<Request>(*operation.request);
        if (const auto* proposal = std::get_if<Propose>(&request)) {
            made.action = analysis::history::Action::Cas;
            made.value = analysis::history::toDatum(proposal->value);
        }
        return std::optional(made);
    };
    const auto end = [](analysis::history::History& history, std::size_t place,
                        const test::Operation& operation) {
        const auto at = *operation.ended;
        const auto* body = node::payloadIf<Reply>(operation.reply.get());
        const auto* decision = body != nullptr ? std::get_if<Decision>(body) : nullptr;
        if (operation.answer != node::Answer::Done || decision == nullptr) {
            history.end(place, analysis::history::OperationStatus::Unknown, at);
            return;
        }
        const auto value = test::datumOf(decision->value);
        const auto& asked = history.operations()[place];
        if (asked.action == analysis::history::Action::Read) {
            history.end(place, analysis::history::OperationStatus::Ok, at, value);
        } else if (asked.value == value) {
            history.end(place, analysis::history::OperationStatus::Ok, at);
        } else {
            history.endMismatched(place, at, value);
        }
    };
    return test::whyNotLinearizable(test::historyOf(operations, ask, end));
}

SeedPlan planOf(const Parameters& parameters)
{
    SeedPlan plan;
    plan.protocol = &paxosProtocol();
    plan.setup = setupOf(parameters);
    plan.settings.clients = 3;
    plan.settings.clientPatience = 1500ms;
    plan.request = parameters.mode == Mode::Multi ? anyCommand : anyProposal;
    plan.checker = parameters.mode == Mode::Multi ? checkLog : checkDecree;
    plan.extraAct = anyOwnAct;
    return plan;
}

Parameters withNodes(std::uint32_t nodes, Mode mode = Mode::Multi)
{
    Parameters parameters;
    parameters.nodes = nodes;
    parameters.mode = mode;
    return parameters;
}

const Parameters& parametersOf(const SeedPlan& plan)
{
    return *static_cast<const Parameters*>(plan.setup->typed.get());
}

/// Quorums of any size that intersect.
void varyQuorums(Parameters& parameters, std::uint32_t acceptors, Dice& dice)
{
    if (dice.chance(0.5)) {
        parameters.q2 = 1 + static_cast<std::uint32_t>(dice.below(acceptors));
    }
}

/// Different parameters for each seed: small batches, windows and snapshots.
void varyLog(SeedPlan& plan, Dice& dice)
{
    auto parameters = parametersOf(plan);
    varyQuorums(parameters, parameters.nodes, dice);
    parameters.learning = dice.chance(0.5) ? Learning::Distinguished : Learning::Everyone;
    parameters.window = 1 + static_cast<std::uint32_t>(dice.below(8));
    parameters.maxBatch = 1 + static_cast<std::uint32_t>(dice.below(8));
    parameters.snapshotThreshold =
        dice.chance(0.5) ? 1 + static_cast<std::uint32_t>(dice.below(30)) : 0;
    parameters.snapshotChunk = 8 + static_cast<std::uint32_t>(dice.below(200));
    parameters.preVote = dice.chance(0.5);
    plan.setup = setupOf(parameters);
}

/// Some nodes only propose, some only accept, some only learn.
void varyRoles(SeedPlan& plan, Dice& dice)
{
    auto parameters = parametersOf(plan);
    if (dice.chance(0.5)) {
        parameters.proposers = "n1 n2";
        parameters.acceptors = "n3 n4 n5";
        parameters.learners = "n6 n7";
        varyQuorums(parameters, 3, dice);
    } else {
        parameters.proposers = "n1 n3 n4";
        parameters.acceptors = "n2 n3 n4 n5 n6";
        parameters.learners = "n2 n7";
        varyQuorums(parameters, 5, dice);
    }
    parameters.learning = dice.chance(0.5) ? Learning::Distinguished : Learning::Everyone;
    if (parameters.mode == Mode::Multi) {
        parameters.snapshotThreshold = static_cast<std::uint32_t>(dice.below(30));
        parameters.snapshotChunk = 8 + static_cast<std::uint32_t>(dice.below(200));
        parameters.preVote = dice.chance(0.5);
    }
    plan.setup = setupOf(parameters);
}

TEST(PaxosSeeds, ALogOfFiveNodesUnderAllFaults)
{
    test::runSeeds(planOf(withNodes(5)), 300);
}

TEST(PaxosSeeds, ALogWithAnyParameters)
{
    auto plan = planOf(withNodes(5));
    plan.vary = varyLog;
    test::runSeeds(plan, 300, 10'001);
}

TEST(PaxosSeeds, NarrowLinksAndClosingConnections)
{
    auto plan = planOf(withNodes(5));
    plan.vary = varyLog;
    test::runSeeds(test::onNarrowLinks<Paxos>(plan), 100, 70'001);
}

TEST(PaxosSeeds, ALogWithoutPreVote)
{
    test::runSeeds(planOf(multi()), 120, 80'001);
}

TEST(PaxosSeeds, ALogOnAGrid)
{
    auto parameters = withNodes(6);
    parameters.quorums = QuorumKind::Grid;
    parameters.columns = 3;
    auto plan = planOf(parameters);
    test::runSeeds(plan, 100, 20'001);
}

TEST(PaxosSeeds, ALogWhoseNodesHaveRolesOfTheirOwn)
{
    auto plan = planOf(withNodes(7));
    plan.vary = varyRoles;
    test::runSeeds(plan, 100, 30'001);
}

// A lease tolerates clocks that drift within its bound, here from 0.8 to 1.2, but not clocks that
// jump.
TEST(PaxosSeeds, LeaseReadsUnderDriftWithinTheBound)
{
    auto parameters = withNodes(5);
    parameters.reads = ReadMode::Lease;
    parameters.leaseDriftBound = 1.5;
    auto plan = planOf(parameters);
    plan.vary = varyLog;
    plan.chaos.mostSkew = Duration(0);
    test::runSeeds(plan, 200, 40'001);
}

/// A value needs only a few messages. On such a bad network with so many faults, something
/// interferes.
SeedPlan singleDecree(const Parameters& parameters)
{
    auto plan = planOf(parameters);
    plan.settings.loss = 0.3;
    plan.settings.duplicate = 0.2;
    plan.settings.reorder = 0.3;
    plan.settings.reorderBy = 30ms;
    plan.settings.latency = sim::LatencyModel::uniform(5ms, 40ms);
    plan.chaos.gap = 30ms;
    plan.chaosLasts = 2s;
    return plan;
}

TEST(PaxosSeeds, ASingleDecreeUnderAllFaults)
{
    auto plan = singleDecree(withNodes(5, Mode::Single));
    plan.vary = [](SeedPlan& each, Dice& dice) {
        auto parameters = parametersOf(each);
        varyQuorums(parameters, parameters.nodes, dice);
        parameters.learning = dice.chance(0.5) ? Learning::Distinguished : Learning::Everyone;
        each.setup = setupOf(parameters);
    };
    test::runSeeds(plan, 300, 50'001);
}

TEST(PaxosSeeds, ASingleDecreeWithRolesOfTheirOwn)
{
    auto plan = singleDecree(withNodes(7, Mode::Single));
    plan.vary = varyRoles;
    test::runSeeds(plan, 200, 60'001);
}

} // namespace
} // namespace lightcone::protocols::paxos
