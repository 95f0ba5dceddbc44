#include "tests/engine/protocols/raft/cluster.h"
#include "tests/engine/protocols/raft/operator.h"
#include "tests/support/linearizable.h"
#include "tests/support/seeds.h"

#include <gtest/gtest.h>

#include <set>

// Compares two judges on the same random runs of each known mistake: the invariants, which see
// every step, and the linearizability checker, which sees only the clients' answers.
namespace lightcone::protocols::raft {
namespace {

/// Records violated invariants, and lets the run continue.
class Noted final : public node::Invariant
{
public:
    Noted(std::vector<std::unique_ptr<node::Invariant>> all, std::set<std::string>* broken)
        : m_all(std::move(all))
        , m_broken(broken)
    {
    }
    [[nodiscard]] const node::InvariantCard& card() const override { return m_all.front()->card(); }
    [[nodiscard]] std::unique_ptr<node::Invariant> clone() const override
    {
        std::vector<std::unique_ptr<node::Invariant>> copies;
        for (const auto& each : m_all) {
            copies.push_back(each->clone());
        }
        return std::make_unique<Noted>(std::move(copies), m_broken);
    }
    [[nodiscard]] std::optional<std::string> observe(const node::Observation& seen) override
    {
        for (const auto& each : m_all) {
            if (each->observe(seen)) {
                m_broken->insert(each->card().name);
            }
        }
        return std::nullopt;
    }

private:
    std::vector<std::unique_ptr<node::Invariant>> m_all;
    std::set<std::string>* m_broken;
};

class NotingRaft final : public node::Hosted<Raft>
{
public:
    [[nodiscard]] std::vector<std::unique_ptr<node::Invariant>>
    invariants(const node::SetupPtr& setup) const override
    {
        std::vector<std::unique_ptr<node::Invariant>> one;
        one.push_back(std::make_unique<Noted>(node::Hosted<Raft>::invariants(setup), &m_broken));
        return one;
    }
    [[nodiscard]] std::set<std::string> takeBroken() const { return std::exchange(m_broken, {}); }

private:
    mutable std::set<std::string> m_broken;
};

node::PayloadPtr putOrGet(Dice& dice, std::uint32_t number)
{
    const std::string key(1, static_cast<char>('a' + dice.below(3)));
    return dice.chance(0.4) ? node::makePayload<Request>(kv::Put{key, std::to_string(number)})
                            : node::makePayload<Request>(kv::Get{key});
}

test::SeedPlan planWith(Mistake mistake)
{
    Parameters parameters;
    parameters.spares = 1;
    parameters.snapshotThreshold = 20;
    parameters.grouped = mistake == Mistake::CountsUnwritten;
    parameters.mistake = mistake;
    test::SeedPlan plan;
    plan.protocol = &raftProtocol();
    plan.setup = setupOf(parameters);
    plan.settings.clients = 3 + operators;
    plan.operators = operators;
    plan.settings.clientPatience = std::chrono::milliseconds(600);
    plan.request = putOrGet;
    plan.extraAct = anyOperation;
    plan.checker = test::isLinearizable;
    return plan;
}

class RaftInjectedBugSeeds : public testing::TestWithParam<std::size_t>
{
};

// An invariant detects every mistake before clients notice it.
TEST_P(RaftInjectedBugSeeds, InvariantsFindEverythingThatClientsNotice)
{
    const auto plan = planWith(*describe::enumeratorAt<Mistake>(GetParam()));
    const auto count = test::scaledSeeds(15);
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        const auto problem = test::runSeed(plan, seed).problem.value_or("");
        EXPECT_TRUE(problem.empty() || problem.starts_with("at event "))
            << "seed " << seed << ": " << problem;
    }
}

INSTANTIATE_TEST_SUITE_P(
    Each, RaftInjectedBugSeeds,
    testing::Range<std::size_t>(1, describe::shapeOf<Mistake>()->enumerators.size()));

// Both judges accept a correct answer that comes from an old state.
TEST(RaftCheckers, FreshReadsAgreesWithTheChecker)
{
    const NotingRaft noting;
    auto plan = planWith(Mistake::ReadsFromDeposedLeader);
    plan.protocol = &noting;
    plan.setup = noting.setup(plan.setup->parameters).value();
    const auto count = test::scaledSeeds(40);
    std::uint64_t both = 0;
    std::uint64_t invariantOnly = 0;
    for (std::uint64_t seed = 1; seed <= count; ++seed) {
        const auto problem = test::runSeed(plan, seed).problem.value_or("");
        const auto broken = noting.takeBroken();
        const bool stale = broken.contains("fresh reads");
        both += !problem.empty() && stale ? 1 : 0;
        invariantOnly += problem.empty() && stale ? 1 : 0;
        EXPECT_TRUE(problem.empty() || stale) << "seed " << seed << ": " << problem;
    }
    std::printf("both %lu, invariant only %lu of %lu\n", both, invariantOnly, count);
}

} // namespace
} // namespace lightcone::protocols::raft
