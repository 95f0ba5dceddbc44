#include "tests/engine/protocols/paxos/cluster.h"
#include "tests/support/client_history.h"
#include "tests/support/noting_protocol.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

// Compares two judges on the same random runs of each known mistake: the invariants, which see
// every step, and the linearizability checker, which sees only the clients' answers.
namespace lightcone::protocols::paxos {
namespace {

using namespace std::chrono_literals;

node::PayloadPtr readOrWrite(Dice& dice, std::uint32_t number)
{
    const std::string key(1, static_cast<char>('a' + dice.below(3)));
    return dice.chance(0.4) ? node::makePayload<Request>(kv::Put{key, std::to_string(number)})
                            : node::makePayload<Request>(kv::Get{key});
}

/// A client asks a node that believes it is the leader, but may not be any more.
std::optional<sim::Action> askALeader(const sim::Simulation& world, Dice& dice)
{
    std::vector<NodeId> leaders;
    for (const auto& sight : world.sights()) {
        if (sight.up && node::machineOf<Paxos>(*sight.node).role() == Role::Leader) {
            leaders.push_back(sight.id);
        }
    }
    if (leaders.empty()) {
        return std::nullopt;
    }
    const auto leader = leaders[dice.below(leaders.size())];
    if (dice.chance(0.05)) {
        return sim::Isolate{leader};
    }
    const auto clients = world.clients().ids();
    const auto number = 5000 + static_cast<std::uint32_t>(dice.below(1'000'000));
    return sim::Request{clients[dice.below(clients.size())], readOrWrite(dice, number), leader};
}

struct Comparison
{
    std::uint64_t both = 0; ///< runs in which both find a violation
    std::uint64_t onlyInvariants = 0;
    std::string onlyChecker{}; ///< the checker's message for the first such run
};

/// Counts a violation only if that invariant failed; any of them if the name is empty.
Comparison compare(Mistake mistake, const std::string& invariant, std::uint64_t count)
{
    const test::NotingProtocol<Paxos> noting;
    auto parameters = multi();
    parameters.mistake = mistake;
    parameters.snapshotThreshold = 20;
    test::SeedPlan plan;
    plan.protocol = &noting;
    plan.setup = noting.setup(describe::toValue(parameters)).value();
    plan.settings.clients = 4;
    plan.settings.clientPatience = 600ms;
    plan.request = readOrWrite;
    plan.extraAct = askALeader;
    plan.extraGap = 20ms;
    plan.chaosLasts = 3s;
    plan.calm = 1s;
    std::string wrong;
    plan.checker = [&](const sim::Simulation&, const test::History& history) {
        wrong = test::whyStoreIsNotLinearizable(history).value_or("");
        return std::nullopt;
    };
    Comparison comparison;
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        wrong.clear();
        test::runSeed(plan, seed);
        const auto broken = noting.takeBroken();
        const bool noted = invariant.empty() ? !broken.empty() : broken.contains(invariant);
        comparison.both += !wrong.empty() && noted ? 1 : 0;
        comparison.onlyInvariants += wrong.empty() && noted ? 1 : 0;
        if (!wrong.empty() && !noted && comparison.onlyChecker.empty()) {
            comparison.onlyChecker = fmt::format("seed {}: {}", seed, wrong);
        }
    }
    return comparison;
}

class PaxosInjectedBugSeeds : public testing::TestWithParam<std::size_t>
{
};

TEST_P(PaxosInjectedBugSeeds, InvariantsFindEverythingThatClientsNotice)
{
    const auto mistake = *describe::enumeratorAt<Mistake>(GetParam());
    const auto comparison = compare(mistake, "", test::scaledSeeds(10));
    EXPECT_EQ(comparison.onlyChecker, "");
}

INSTANTIATE_TEST_SUITE_P(
    EachBug, PaxosInjectedBugSeeds,
    testing::Range<std::size_t>(1, describe::shapeOf<Mistake>()->enumerators.size()));

// The invariant sees nodes, not clients. So it also rejects an old answer that is lost, or whose
// request was concurrent with the newer one.
TEST(PaxosFreshReadSeeds, FreshReadsFailsWheneverAClientReadsAnOldValue)
{
    const auto count = test::scaledSeeds(240);
    const auto comparison = compare(Mistake::StaleReads, "fresh reads", count);
    EXPECT_EQ(comparison.onlyChecker, "");
    EXPECT_TRUE(comparison.both > 0 || count < 240) << "no run shows the mistake";
    RecordProperty("both", std::to_string(comparison.both));
    RecordProperty("onlyInvariants", std::to_string(comparison.onlyInvariants));
}

} // namespace
} // namespace lightcone::protocols::paxos
