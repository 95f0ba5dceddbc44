#include "tests/engine/protocols/two_phase_commit/business.h"
#include "tests/support/noting_protocol.h"

#include <gtest/gtest.h>

// Compares two judges on the same random runs of each known mistake: the invariants, which see
// every step, and the clients' answers.
namespace lightcone::protocols::two_phase_commit {
namespace {

using namespace std::chrono_literals;

std::optional<std::string> whatClientsMiss(const test::History& history)
{
    auto problem = whyNotAllTheMoney(history);
    for (const auto& key : registers) {
        problem = problem ? problem : whyNotARegister(key, history);
    }
    return problem;
}

class TwoPhaseCommitInjectedBugSeeds : public testing::TestWithParam<std::size_t>
{
};

TEST_P(TwoPhaseCommitInjectedBugSeeds, InvariantsFindEverythingThatClientsNotice)
{
    const test::NotingProtocol<TwoPhaseCommit> noting;
    Parameters parameters;
    parameters.mistake = *describe::enumeratorAt<Mistake>(GetParam());
    test::SeedPlan plan;
    plan.protocol = &noting;
    plan.setup = noting.setup(describe::toValue(rich(parameters))).value();
    plan.settings.clients = 4;
    plan.settings.clientPatience = 1500ms;
    plan.request = anyBusiness;
    plan.chaosLasts = 3s;
    plan.calm = 2s;
    std::string wrong;
    plan.checker = [&](const sim::Simulation&, const test::History& history) {
        wrong = whatClientsMiss(history).value_or("");
        return std::nullopt;
    };
    int both = 0;
    int only = 0;
    for (std::uint64_t seed = 1; seed <= test::scaledSeeds(15); ++seed) {
        wrong.clear();
        test::runSeed(plan, seed);
        const auto broken = noting.takeBroken();
        EXPECT_TRUE(wrong.empty() || !broken.empty()) << "seed " << seed << ": " << wrong;
        both += !wrong.empty();
        only += wrong.empty() && !broken.empty();
    }
    fmt::print("{} both {} only {}\n", describe::nameOf(parameters.mistake), both, only);
}

INSTANTIATE_TEST_SUITE_P(
    EachBug, TwoPhaseCommitInjectedBugSeeds,
    testing::Range<std::size_t>(0, describe::shapeOf<Mistake>()->enumerators.size()));

} // namespace
} // namespace lightcone::protocols::two_phase_commit
