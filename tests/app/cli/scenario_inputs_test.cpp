#include "tests/app/cli/program.h"

namespace lightcone::cli {
namespace {

TEST_F(CliTest, RefusesNegativeCounts)
{
    const auto file = " " + at("election.scenario");
    for (const auto& words :
         {"show" + file + " --limit -1", "operations" + file + " --limit=-1",
          "find" + file + " --broken --steps -1", "find" + file + " --broken --crashes -2",
          "find" + file + " --broken --threads -1", "experiment" + file + " --threads -1"}) {
        const auto outcome = cli(words);
        EXPECT_EQ(outcome.status, 2) << words;
        EXPECT_THAT(outcome.err, testing::HasSubstr(": expected a count, found the negative"));
    }
    EXPECT_EQ(cli("show" + file + " --limit 1 --seed -1").status, 0) << "a seed is not a count";
}

TEST_F(CliTest, WarnsOfALineAfterStopAndPasses)
{
    put("late.scenario", "cluster raft\nat 500ms stop\nat 100ms crash n3\n");
    const auto outcome = cli("run " + at("late.scenario"));
    EXPECT_EQ(outcome.status, 0);
    EXPECT_THAT(outcome.out, testing::HasSubstr("late.scenario:3: 'crash n3' never runs"));
}

// The first line fails at once, so a missing refusal cannot fill the memory.
TEST_F(CliTest, RefusesALoadThatCannotFitIntoMemory)
{
    put("huge.scenario", "cluster raft\nresume n1\nload loop=open rate=100000000/s\nrun 1000s\n");
    const auto outcome = cli("run " + at("huge.scenario"));
    EXPECT_EQ(outcome.status, 2);
    EXPECT_THAT(outcome.err, testing::HasSubstr("huge.scenario:3:21: the run would have about"));
}

} // namespace
} // namespace lightcone::cli
