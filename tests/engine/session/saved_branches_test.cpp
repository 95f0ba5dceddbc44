#include "engine/core/dice.h"
#include "engine/session/native/open.h"
#include "engine/session/saving/saved_branches.h"
#include "engine/trace/hash.h"
#include "tests/engine/session/watched.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace lightcone::session {
namespace {

using namespace std::chrono_literals;
using testing::HasSubstr;

Watched openedText(const std::string& text)
{
    return Watched(openScenario(text).value());
}

/// All that people see of the branches.
std::vector<std::string> branchesOf(const Snapshot& snapshot)
{
    std::vector<std::string> lines;
    for (const auto& each : snapshot.branches) {
        const auto branch = withEvents(each, {}).value();
        const auto parent = std::ranges::find(snapshot.branches, branch.parent, &Branch::id);
        trace::TraceHasher hasher;
        forEach(*branch.trace, EventId(1), EventId(branch.events),
                [&](EventId, const trace::Event& event) { hasher.add(event); });
        auto& line = lines.emplace_back(fmt::format(
            "{} of {} at {}: {} events, {:x}, current {}", branch.name,
            parent - snapshot.branches.begin(), std::min(branch.forkedAt.value, branch.events),
            branch.events, hasher.value(), branch.id == snapshot.current));
        for (const auto& note : branch.trace->annotations().upTo(EventId(branch.events))) {
            line += fmt::format(", #{} {}", note.event.value, note.text);
        }
    }
    return lines;
}

void clickAtRandom(Watched& watched, Dice& dice)
{
    const auto snapshot = watched.rest();
    const auto& branch = snapshot.branch();
    const EventId somewhere(dice.below(branch.events + 1));
    const auto other = snapshot.branches[dice.below(snapshot.branches.size())].id;
    const std::array acts{"crash n2", "restart n2", "request put x 1", "cut n1 n3", "heal"};
    switch (dice.below(9)) {
    case 0:
        return watched.session->fork(somewhere, "#: what | if");
    case 1:
        return (void)watched.session->act(acts[dice.below(acts.size())], somewhere);
    case 2:
    case 3:
        return (void)watched.act(acts[dice.below(acts.size())]);
    case 4:
        return watched.session->undo();
    case 5:
        return dice.chance(0.2) ? watched.session->remove(other) : watched.session->switchTo(other);
    case 6:
        return (void)(somewhere && branch.trace->annotations().put({somewhere, {}, "look"}));
    default:
        return watched.session->runFor(200ms);
    }
}

TEST(SavedBranches, RandomSessionsOpenAsTheyWereLeft)
{
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        Dice dice(seed);
        auto watched = openedText("cluster raft nodes=3\nrun 300ms\nsay \"Hello.\"\n");
        for (int click = 0; click < 30; ++click) {
            clickAtRandom(watched, dice);
        }
        const auto left = watched.rest();
        const auto text = watched.session->toSessionText({}).value();
        const auto again = openedText(text);
        const auto opened = again.session->snapshot();
        EXPECT_EQ(branchesOf(opened), branchesOf(left)) << text;
        EXPECT_EQ(opened.problem, "");
        EXPECT_EQ(userChangesIn(again.session->toSessionText({}).value()), userChangesIn(text));
    }
}

TEST(SavedBranches, ShareTheirPastAndGoOnWithTheScenario)
{
    auto watched = openedText("cluster raft nodes=3\nrun 30s\nsay \"Late.\"\n");
    watched.session->runFor(25s);
    const auto events = watched.rest().branch().events;
    ASSERT_GT(events, trace::Trace::chunkSize);
    watched.session->fork(EventId(events), "side");
    watched.rest();
    ASSERT_TRUE(watched.act("crash n1"));
    watched.rest();
    auto again = openedText(watched.session->toSessionText(EventId(7)).value());
    EXPECT_EQ(again.session->snapshot().opensAt, EventId(7));
    again.session->switchTo(BranchId(1));
    again.session->switchTo(BranchId(2));
    const auto opened = again.rest();
    EXPECT_EQ(&(*opened.branches[0].trace)[EventId(1)], &(*opened.branches[1].trace)[EventId(1)]);
    again.session->undo();
    EXPECT_EQ(again.rest().branch().events, events);
    again.session->runFor(6s);
    EXPECT_EQ(again.rest().lineResults.at(0).state, LineResult::State::Narrated);
}

TEST(SavedBranches, KeepAnswersAndRunsOfOtherScenarios)
{
    auto watched = openedText("cluster raft\nask \"Who?\" choices \"n1\" | \"n 2\"\nrun 1s\n");
    watched.session->runFor(1s);
    ASSERT_TRUE(watched.rest().question);
    EXPECT_TRUE(
        openedText(watched.session->toSessionText({}).value()).session->snapshot().question);
    watched.session->answer("n 2");
    ASSERT_TRUE(watched.session->addBranch("# Found\n\ncluster raft nodes=1\nrun 1s\n", "found"));
    watched.session->runFor(1s);
    const auto left = watched.rest();
    auto again = openedText(watched.session->toSessionText({}).value());
    EXPECT_EQ(branchesOf(again.rest()), branchesOf(left));
    EXPECT_NE(again.rest().branches[0].scenarioRoot, again.rest().branches[1].scenarioRoot);
    again.session->switchTo(BranchId(1));
    EXPECT_FALSE(again.rest().question);
    EXPECT_EQ(again.rest().lineResults.at(0).userAnswer, "n 2");
}

TEST(SavedBranches, AnEditMovesTheActsOfEachBranch)
{
    auto watched = openedText("cluster raft nodes=3 seed=1\n");
    watched.session->runFor(1s);
    watched.rest();
    ASSERT_TRUE(watched.session->act("crash n1", EventId(100)));
    watched.rest();
    watched.session->switchTo(BranchId(1));
    watched.rest();
    auto text = watched.session->toSessionText({}).value();
    text.replace(text.find("seed=1"), 6, "seed=2");
    const auto opened = openedText(text).session->snapshot();
    EXPECT_THAT(opened.problem, HasSubstr("diverges from the saved run"));
    const auto side = withEvents(opened.branches.at(1), {}).value();
    EXPECT_EQ(side.trace->about().seed, 2U);
    int crashes = 0;
    forEach(*side.trace, EventId(1), EventId(side.events), [&](EventId, const trace::Event& event) {
        crashes += event.kind == trace::Kind::Crash ? 1 : 0;
    });
    EXPECT_EQ(crashes, 1);
}

TEST(SavedBranches, AFileWithoutBranchesOpensAtItsEnd)
{
    auto watched = openedText("cluster raft nodes=3\n");
    watched.session->runFor(1s);
    const auto events = watched.rest().branch().events;
    const auto path = std::filesystem::path(testing::TempDir()) / "one_branch.scenario";
    std::ofstream(path) << watched.session->toScenarioText().value();
    const auto opened = openFile(path).value()->snapshot();
    std::filesystem::remove(path);
    EXPECT_EQ(opened.branch().events, events);
    EXPECT_EQ(opened.opensAt, EventId(events));
}

TEST(SavedBranches, WrongLinesAreNamed)
{
    const auto errorOf = [](const std::string& marks) {
        return openScenario("cluster raft\n" + marks, "s").error().text();
    };
    const std::string first = "#: branch 1 from 0 #0 current main\n";
    EXPECT_THAT(errorOf(first + "#: branch 2 from 2 #0 acts x\n"), HasSubstr("s:3:1: expected a"));
    EXPECT_THAT(errorOf("#: branch 1 from 0 #0 acts main\n"), HasSubstr("'current'"));
    EXPECT_THAT(errorOf(first + "#: branch 2 from 1 #0 acts x\n#: | at #3 crash n9\n"),
                HasSubstr("in the branch 'x'"));
}

} // namespace
} // namespace lightcone::session
