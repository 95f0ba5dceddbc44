#include "tests/engine/protocols/two_phase_commit/business.h"
#include "tests/support/noting_protocol.h"
#include "tests/support/watched_protocol.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

// Random runs of every variant. The clients' answers must be serializable in real-time order. After
// healing, every transaction must end with one outcome everywhere, no lock may stay, and no money
// may be lost.
namespace lightcone::protocols::two_phase_commit {
namespace {

using namespace std::chrono_literals;
using test::SeedPlan;

const TwoPhaseCommit& machineAt(const sim::Simulation& world, std::size_t place)
{
    return node::machineOf<TwoPhaseCommit>(*world.sights()[place].node);
}

/// Waits until the nodes are idle, and returns the data of all of them.
Result<Values> rest(const sim::Simulation& run)
{
    auto world = run;
    if (!world.apply(sim::StopLoad{}, "load stop", nullptr)) {
        return fail("the load cannot be stopped");
    }
    world.advanceTo(world.instant() + 4s, nullptr);
    Values held;
    for (std::size_t place = 0; place < world.sights().size(); ++place) {
        const auto& machine = machineAt(world, place);
        const auto name = world.nameOf(machine.self());
        if (!machine.transactions().empty() || !machine.reruns().empty()) {
            return fail(fmt::format("{} has not ended transaction {}", name,
                                    machine.transactions().empty()
                                        ? machine.reruns().begin()->first
                                        : machine.transactions().begin()->first));
        }
        if (!machine.branches().empty()) {
            return fail(fmt::format("{} does not know how transaction {} ended", name,
                                    machine.branches().begin()->first));
        }
        if (!machine.locks().empty()) {
            return fail(fmt::format("{} still has locks", name));
        }
        for (const auto& [key, value] : machine.store()) {
            held[key] = value;
        }
    }
    return held;
}

std::optional<std::string> check(const sim::Simulation& world, const test::History& history)
{
    const auto held = rest(world);
    if (!held) {
        return held.error().message;
    }
    auto problem = whyNotAllTheMoney(history);
    for (const auto& key : registers) {
        problem = problem ? problem : whyNotARegister(key, history);
    }
    const auto numberIn = [&](const std::string& key) {
        const auto found = held->find(key);
        return found != held->end() ? std::stoll(found->second) : 0;
    };
    for (const auto& key : counters) {
        problem = problem ? problem : whyNotCounted(key, numberIn(key), history);
    }
    if (problem) {
        return problem;
    }
    std::int64_t money = 0;
    for (const auto& account : accounts) {
        money += numberIn(account);
    }
    const auto whole = eachHolds * static_cast<std::int64_t>(accounts.size());
    if (money != whole) {
        return fmt::format("there were {} at first, and now there are {}", whole, money);
    }
    const auto commits = std::count_if(history.begin(), history.end(),
                                       [](const auto& each) { return committed(each) != nullptr; });
    return commits >= 5
        ? std::nullopt
        : std::optional(fmt::format("only {} transactions were committed", commits));
}

/// The outcome of a transaction that its coordinator has on disk or has forgotten; nothing while it
/// is open.
std::optional<Outcome> decisionOn(const sim::Simulation& world, TransactionId id)
{
    const auto& any = machineAt(world, 0);
    const auto& sight = world.sights()[any.placement().coordinatorOf(id).value - 1];
    const auto& disk = node::durableOf<TwoPhaseCommit>(*sight.disk);
    if (const auto pact = disk.pacts.find(id); pact != disk.pacts.end()) {
        return pact->second.outcome;
    }
    const auto& coordinator = node::machineOf<TwoPhaseCommit>(*sight.node);
    if (!sight.up || coordinator.transactions().contains(id)) {
        return std::nullopt;
    }
    return any.parameters().variant == Variant::PresumedCommit ? Outcome::Committed
                                                               : Outcome::Aborted;
}

/// An operator decides for a participant in doubt, with the real decision, or sends an impossible
/// request.
std::optional<sim::Action> anyOwnAct(const sim::Simulation& world, Dice& dice)
{
    const auto place = dice.below(world.sights().size());
    const auto& machine = machineAt(world, place);
    sim::Request ask;
    const auto clients = world.clients().ids();
    ask.client = clients[dice.below(clients.size())];
    ask.to = machine.self();
    for (const auto& [id, branch] : machine.branches()) {
        const auto decision = decisionOn(world, id);
        if (!branch.participants.empty() && decision) {
            ask.body = node::makePayload<Request>(Heuristic{id, *decision});
            return ask;
        }
    }
    ask.body = dice.chance(0.5)
        ? node::makePayload<Request>(Heuristic{1'000'000, Outcome::Aborted})
        : anyBusiness(dice, 5000 + static_cast<std::uint32_t>(dice.below(1'000'000)));
    return ask;
}

const Parameters& parametersOf(const SeedPlan& plan)
{
    return *static_cast<const Parameters*>(plan.setup->typed.get());
}

/// Without logsAborts, a late copy of an aborted request may commit.
const node::Protocol& withoutFinalAborts()
{
    static const test::WatchedProtocol watched(theProtocol(), [](const node::SetupPtr& setup) {
        auto all = theProtocol().invariants(setup);
        std::erase_if(all,
                      [](const auto& each) { return each->card().name == "an abort is final"; });
        return all;
    });
    return watched;
}

void vary(SeedPlan& plan, Dice& dice)
{
    auto parameters = parametersOf(plan);
    parameters.coordinators = 1 + static_cast<std::uint32_t>(dice.below(2));
    parameters.participants = 2 + static_cast<std::uint32_t>(dice.below(3));
    parameters.readOnlyVotes = dice.chance(0.7);
    parameters.cooperative = dice.chance(0.5);
    parameters.deadlocks = dice.chance(0.5) ? Deadlocks::WaitDie : Deadlocks::Timeout;
    parameters.restarts = static_cast<std::uint32_t>(dice.below(4));
    parameters.logsAborts = parameters.restarts != 1 || plan.protocol != &theProtocol();
    if (!parameters.logsAborts) {
        plan.protocol = &withoutFinalAborts();
    }
    plan.setup = setupOf(rich(parameters));
}

SeedPlan planOf(Variant variant)
{
    Parameters parameters;
    parameters.variant = variant;
    SeedPlan plan;
    plan.protocol = &theProtocol();
    plan.setup = setupOf(rich(parameters));
    plan.settings.clients = 3;
    plan.settings.clientPatience = 1500ms;
    plan.request = anyBusiness;
    plan.vary = vary;
    plan.extraAct = anyOwnAct;
    plan.extraGap = 100ms;
    plan.checker = check;
    return plan;
}

TEST(TwoPhaseCommitSeeds, PresumedAbortUnderAllFaults)
{
    test::runSeeds(planOf(Variant::PresumedAbort), 400);
}

TEST(TwoPhaseCommitSeeds, PresumedNothingUnderAllFaults)
{
    test::runSeeds(planOf(Variant::PresumedNothing), 300, 10'001);
}

TEST(TwoPhaseCommitSeeds, PresumedCommitUnderAllFaults)
{
    test::runSeeds(planOf(Variant::PresumedCommit), 300, 20'001);
}

/// An operator who decides transactions in doubt by guessing.
std::optional<sim::Action> anyGuess(const sim::Simulation& world, Dice& dice)
{
    for (std::size_t place = 0; place < world.sights().size(); ++place) {
        const auto& machine = machineAt(world, place);
        if (world.sights()[place].up && !machine.isCoordinator()
            && machine.phase() == Phase::InDoubt) {
            sim::Request ask;
            ask.client = world.clients().ids().back();
            ask.body = node::makePayload<Request>(
                Heuristic{0, dice.chance(0.5) ? Outcome::Committed : Outcome::Aborted});
            ask.to = machine.self();
            return ask;
        }
    }
    return std::nullopt;
}

// Wrong guesses violate the atomicity of their transactions and no other invariant. All
// transactions end.
TEST(TwoPhaseCommitSeeds, OperatorsWhoGuessViolateAtomicity)
{
    const test::NotingProtocol<TwoPhaseCommit> noting;
    std::set<std::string> broken;
    for (const auto variant :
         {Variant::PresumedAbort, Variant::PresumedNothing, Variant::PresumedCommit}) {
        auto plan = planOf(variant);
        plan.protocol = &noting;
        plan.extraAct = anyGuess;
        plan.checker = [](const sim::Simulation& world, const test::History&) {
            const auto held = rest(world);
            return held ? std::nullopt : std::optional(held.error().message);
        };
        test::runSeeds(plan, 50, 40'001);
        broken.merge(noting.takeBroken());
    }
    for (const auto* name : {"AC1: one decision", "acknowledged commits survive"}) {
        EXPECT_EQ(broken.erase(name), 1U) << name;
    }
    // A guess releases locks before the decision, so others can see the transaction half done.
    broken.erase("conflict serializability");
    EXPECT_THAT(broken, testing::IsEmpty());
}

// Three-phase commit assumes crashes and a network that delivers in time. Messages may be reordered
// and duplicated.
TEST(TwoPhaseCommitSeeds, ThreePhasesUnderCrashes)
{
    auto plan = planOf(Variant::ThreePhase);
    plan.chaos.gap = 80ms;
    plan.chaos.pauses = plan.chaos.cuts = plan.chaos.partitions = plan.chaos.losses = false;
    plan.chaos.slowDisks = false;
    plan.chaos.mostDelay = 60ms;
    plan.vary = [](SeedPlan& each, Dice& dice) {
        vary(each, dice);
        auto parameters = parametersOf(each);
        parameters.voteTimeout = 200ms;
        parameters.inquiry = 500ms;
        each.setup = setupOf(parameters);
    };
    test::runSeeds(plan, 500, 30'001);
}

} // namespace
} // namespace lightcone::protocols::two_phase_commit
