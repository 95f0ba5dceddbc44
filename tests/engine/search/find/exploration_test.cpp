#include "engine/search/find/move_replayer.h"
#include "engine/search/find/systematic/exploration.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/search/find/plans.h"
#include "tests/support/abstract_commit.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::find {

namespace {

using namespace std::chrono_literals;
namespace model = testing_support::abstract_commit;

constexpr std::array shippedProtocols{"load_balancer", "partitioning", "paxos",           "raft",
                                      "replication",   "saga",         "two_phase_commit"};

SearchGoal wholeSpace(std::string question = {})
{
    return {.question = std::move(question),
            .budget = noBudget,
            .from = model::begin,
            .strategy = Strategy::All};
}

TEST(Exploration, CountsTheStatesOfThePublishedModel)
{
    auto goal = wholeSpace();
    goal.anyNetwork = true;
    for (const auto& [participants, states] : {std::pair(3, 288U), {5, 8832U}}) {
        const auto found =
            search(model::planWith(fmt::format("participants={}", participants)), goal).value();
        EXPECT_TRUE(found.coverage.whole);
        EXPECT_EQ(found.states, states);
    }
}

TEST(Exploration, IsCompleteOnlyAfterSeeingAndComparingAllStates)
{
    auto goal = wholeSpace();
    const auto opaque = search(model::planWith("opaque=true"), goal).value().coverage;
    EXPECT_FALSE(opaque.whole);
    EXPECT_EQ(opaque.uncompared, "consistent");
    goal.steps = 10;
    EXPECT_FALSE(search(model::planWith(""), goal).value().coverage.whole);
}

TEST(Exploration, TheMemoryOfInvariantsIsPartOfAState)
{
    for (const std::string protocol : shippedProtocols) {
        const auto goal = wholeSpace();
        const auto context = contextOf(planOf("cluster " + protocol), goal).value();
        const auto space = spaceOf(context, goal).value();
        for (const auto& invariant : space.start.monitor.invariants()) {
            EXPECT_TRUE(invariant->fingerprint())
                << invariant->card().name << " needs remembered()";
        }
        Stepper stepper(space, 0);
        auto state = stepper.start();
        const auto before = state.fingerprint();
        state.memories.at(0) = stepper.parts.intern(*state.memories.at(0)->invariant, 7);
        EXPECT_NE(state.fingerprint(), before);
    }
}

/// The nodes' states in which nothing more can happen.
std::set<std::uint64_t> endsOf(const StateSpace& space, bool reduced)
{
    Stepper stepper(space, 0);
    std::set<std::uint64_t> seen;
    std::set<std::uint64_t> ends;
    std::vector<Move> moves;
    for (std::vector waiting{stepper.start()}; !waiting.empty();) {
        const auto state = std::move(waiting.back());
        waiting.pop_back();
        listMoves(space, state, moves);
        if (moves.empty()) {
            ends.insert(SearchState{.sites = state.sites}.fingerprint());
        } else if (reduced) {
            reduceMoves(space, state, moves);
        }
        for (auto move : moves) {
            move.deviates = false;
            if (SearchState next;
                stepper.applyMove(state, move, next) && seen.insert(next.fingerprint()).second) {
                waiting.push_back(next);
            }
        }
    }
    return ends;
}

TEST(Exploration, TakingTurnsKeepsAllFinalStates)
{
    auto goal = wholeSpace();
    goal.budget.lost = 1;
    const auto context = contextOf(model::planWith("participants=4"), goal).value();
    const auto space = spaceOf(context, goal).value();
    const auto all = endsOf(space, false);
    EXPECT_GT(all.size(), 16U);
    EXPECT_EQ(endsOf(space, true), all);
}

TEST(Exploration, SkipsStepsThatCommuteAndKeepsAllStates)
{
    auto goal = wholeSpace();
    goal.budget.lost = goal.budget.doubled = goal.budget.crashes = 1;
    const auto all = search(model::planWith(""), goal).value();
    goal.reduced = true;
    const auto reduced = search(model::planWith(""), goal).value();
    EXPECT_EQ(reduced.states, all.states);
    EXPECT_LT(reduced.steps, all.steps);
    EXPECT_FALSE(reduced.coverage.whole);
}

void expectSameAsWorld(const StateSpace& space, Stepper& stepper, Dice& dice)
{
    MoveReplayer script(space);
    auto state = stepper.start();
    std::vector<Move> moves;
    for (int step = 0; step < 250; ++step) {
        listMoves(space, state, moves);
        const bool calm = dice.chance(0.85);
        std::erase_if(moves,
                      [&](const Move& move) { return calm && move.kind == Move::Kind::Offered; });
        if (moves.empty()) {
            continue;
        }
        const auto move = moves[dice.below(moves.size())];
        if (SearchState next; stepper.applyMove(state, move, next)) {
            script.add(std::exchange(state, next), move);
        }
        ASSERT_FALSE(stepper.violation) << stepper.violation->details;
        ASSERT_EQ(state.flights.size(), script.world().packets().size());
        for (sim::Slot place = 0; place < state.sites.size(); ++place) {
            ASSERT_EQ(state.sites[place]->hash,
                      stepper.parts.intern(sim::DetachedNode(script.world(), place))->hash)
                << script.acts().back().text;
        }
    }
}

TEST(Exploration, MovesAsTheSimulatorDoes)
{
    const SearchGoal goal{.from = 400ms, .delay = 3ms};
    Dice dice(1);
    for (const std::string protocol : shippedProtocols) {
        SCOPED_TRACE(protocol);
        const auto context = contextOf(planOf("cluster " + protocol), goal).value();
        const auto space = spaceOf(context, goal).value();
        Stepper stepper(space, 0);
        for (int run = 0; run < 5; ++run) {
            expectSameAsWorld(space, stepper, dice);
        }
    }
}

TEST(Exploration, FindsAViolationThatNeedsOneFaultAndNoneWithoutIt)
{
    const std::string text =
        "cluster raft nodes=2 mistake=forgetsClients\nat 400ms request put x 1\n";
    auto goal = wholeSpace();
    goal.settle = 700ms;
    EXPECT_TRUE(search(planOf(text), goal).value().coverage.whole);
    goal.budget.lost = 1;
    for (const auto strategy : {Strategy::All, Strategy::Orders}) {
        goal.strategy = strategy;
        const auto found = search(planOf(text), goal).value();
        ASSERT_EQ(found.list.size(), 1U);
        EXPECT_FALSE(found.coverage.whole);
        const auto& finding = found.list.front();
        EXPECT_TRUE(shows(finding.scenario, finding.violation));
        EXPECT_EQ(needlessLine(finding.scenario, finding.violation), "") << finding.scenario;
    }
}

TEST(Exploration, TimersOvertakeOnlyMessagesThatMayTakeSoLong)
{
    const auto plan = planOf("cluster raft nodes=2 preVote=false checkQuorum=false\n");
    auto goal = wholeSpace("max(term) > 1");
    goal.settle = 700ms;
    goal.shrinks = false;
    EXPECT_TRUE(search(plan, goal).value().coverage.whole);
    goal.delay = 400ms;
    EXPECT_EQ(search(plan, goal).value().list.size(), 1U);
    goal.delay = {};
    goal.budget.late = 2;
    EXPECT_EQ(search(plan, goal).value().list.size(), 1U);
}

TEST(Exploration, FindsTheSameWithAnyNumberOfThreads)
{
    const auto plan = planOf("cluster raft nodes=3\n");
    auto goal = wholeSpace("count(role == leader) == 2");
    goal.budget.crashes = goal.budget.lost = 1;
    goal.shrinks = false;
    goal.threads = 1;
    const auto alone = search(plan, goal).value();
    goal.threads = 3;
    const auto together = search(plan, goal).value();
    EXPECT_GT(alone.states, 2000U);
    EXPECT_EQ(alone.states, together.states);
    EXPECT_EQ(alone.list.at(0).scenario, together.list.at(0).scenario);
}

TEST(Exploration, SaysWhatOnlyTheRandomSearchCanDo)
{
    const auto refusal = [](const std::string& line, const std::string& question = {}) {
        return search(planOf("cluster raft\n" + line), wholeSpace(question)).error().message;
    };
    EXPECT_THAT(refusal("load rate=10/s"), testing::HasSubstr("a running load"));
    EXPECT_THAT(refusal("at 1s rule drop any"), testing::HasSubstr("'rule drop any' at 1"));
    EXPECT_THAT(refusal("", "kind == crash"), testing::HasSubstr("a query about events"));
}

TEST(RunUntilViolation, AHistoryThatCannotBeCheckedIsNotAViolation)
{
    const auto plan = planOf("cluster replication strategy=quorum nodes=5 n=5 r=3 w=3 clients=2\n"
                             "request put y 1 from c1 to n1\nrequest put y 2 from c2 to n2\n"
                             "until replied\nrequest get y\nuntil replied\n"
                             "expect history linearizable");
    // The read returns siblings, so the expectation does not hold, but nothing is violated.
    EXPECT_EQ(session::recordScenario(plan).value().run->failures().size(), 1U);
    EXPECT_FALSE(runUntilViolation(plan).violation);
}

TEST(Shrink, KeepsAHistoryThatIsNotLinearizable)
{
    const auto lesson =
        shrink(planOf(R"(cluster replication acknowledge=async reads=any guarantees=monotonicReads
at 100ms request put y 5
at 200ms request get x
at 500ms rule delay 90ms any from n1 to n2
at 500ms request put x 1
at 540ms request get x to n2
run 100ms)"))
            .value();
    EXPECT_EQ(lesson.violation.what, "expect history linearizable");
    EXPECT_TRUE(shows(lesson.scenario, lesson.violation));
    EXPECT_THAT(lesson.scenario, testing::Not(testing::HasSubstr("put y")));
    EXPECT_FALSE(shrink(planOf("cluster saga\nrun 10ms"))) << "it has no history to judge";
}

} // namespace

} // namespace lightcone::search::find
