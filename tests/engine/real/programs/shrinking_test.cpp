#include "engine/real/programs/host.h"
#include "engine/real/programs/search/run_schedule.h"
#include "tests/engine/real/programs/faulty.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <unistd.h>

namespace lightcone::real::programs {

namespace {

SearchOptions fewRuns(unsigned threads)
{
    SearchOptions options;
    options.seeds = 2;
    options.repeats = 4;
    options.threads = threads;
    return options;
}

TEST(ShrinkingPrograms, ALostBroadcastNeedsTwoNodesOneRequestAndOneFault)
{
    const auto settings =
        faultySettings("once",
                       "workload=broadcast nodes=4 rate=30 time=600ms settle=1500ms\n"
                       "at 100ms pause n1\nat 150ms resume n1\nat 200ms partition {n1 n2} {n3 n4}\n"
                       "request broadcast 777 to n2\nuntil kind == drop");
    const auto shrunk =
        shrinkFailure(settings, *runToTheEnd(settings).trace, fewRuns(4), {}).value();
    EXPECT_EQ(shrunk.rule, "no value is lost");
    EXPECT_EQ(shrunk.before.nodes, 4U);
    EXPECT_EQ(shrunk.before.faults, 2U);
    EXPECT_EQ(shrunk.after.text(), "2 nodes, 1 request, 1 fault");
    EXPECT_EQ(shrunk.failureRateText(), "It failed in 4 of 4 runs.");
    const auto small = settingsOf(scenario::parser::parseScenario(shrunk.scenario).value()).value();
    EXPECT_EQ(small.settle, settings.settle) << "a mended program gets the whole wait";
    EXPECT_TRUE(hasViolation(*runToTheEnd(small).trace));
}

TEST(ShrinkingPrograms, SaysHowOftenAnUnsteadyProgramFails)
{
    const auto folder =
        std::filesystem::temp_directory_path() / ("lightcone_unsteady_" + std::to_string(getpid()));
    std::filesystem::create_directories(folder);
    const auto settings = faultySettings("alternating",
                                         "folder=\"" + folder.string()
                                             + "\" workload=echo nodes=1 rate=0 time=1ms\n"
                                               "request echo a to n1\nrequest echo b to n1");
    const auto seeds = searchSeeds(settings, fewRuns(1), {}).value();
    const auto shrunk = seeds.found.value_or(ShrinkResult{});
    EXPECT_EQ(shrunk.failureRateText(), "It failed in 2 of 4 runs.");
    ASSERT_TRUE(shrunk.failing);
    EXPECT_TRUE(hasViolation(*shrunk.failing->result.trace));

    // The next run passes, and the one after it fails.
    const auto small = std::make_shared<const ProgramSettings>(
        settingsOf(scenario::parser::parseScenario(shrunk.scenario).value()).value());
    std::filesystem::resize_file(folder / "runs", 1);
    const auto repeated = repeatRun(small, {});
    std::filesystem::remove_all(folder);
    EXPECT_EQ(repeated.passed, 1U);
    EXPECT_EQ(repeated.failed, 1U);
    EXPECT_TRUE(hasViolation(*repeated.worst->result.trace));
}

TEST(RepeatingARun, CountsOnlyTheRunsThatWereMadeAndProveSomething)
{
    const auto repeat = [](const std::string& text, bool cancelled) {
        Progress progress;
        progress.cancelled = [cancelled] { return cancelled; };
        const auto repeated =
            repeatRun(std::make_shared<const ProgramSettings>(faultySettings(
                          "once", "nodes=1 rate=0 time=1ms settle=1ms repeats=3 atOnce=2 " + text)),
                      progress);
        return std::vector{repeated.runs, repeated.passed, repeated.failed};
    };
    using testing::ElementsAre;
    EXPECT_THAT(repeat("workload=echo\nrequest echo a", false), ElementsAre(3, 3, 0));
    EXPECT_THAT(repeat("workload=echo\nrequest echo a", true), ElementsAre(0, 0, 0));
    EXPECT_THAT(repeat("workload=broadcast", false), ElementsAre(3, 0, 0));
    EXPECT_THAT(repeat("workload=unique-ids\nrequest generate", false), ElementsAre(2, 0, 2))
        << "it ends by itself";
}

TEST(ShrinkingPrograms, FindsNothingInAProgramThatIsRight)
{
    const auto settings =
        faultySettings("once", "workload=echo nodes=1 rate=0 time=1ms\nrequest echo a to n1");
    const auto seeds = searchSeeds(settings, fewRuns(2), {}).value();
    EXPECT_EQ(seeds.tried, 2U);
    EXPECT_FALSE(seeds.found);
    EXPECT_FALSE(shrinkFailure(settings, *runToTheEnd(settings).trace, {}, {}));
}

TEST(ShrinkingPrograms, StoppingGivesTheRunSoFarAndClaimsNothing)
{
    const auto settings =
        faultySettings("once",
                       "workload=broadcast nodes=2 rate=0 time=1ms settle=1ms\n"
                       "cut n1 n2\nrequest broadcast 7 to n1\nuntil kind == drop");
    Progress stopped;
    stopped.cancelled = [] { return true; };
    const auto shrunk = shrinkFailure(settings, *runToTheEnd(settings).trace, {}, stopped).value();
    EXPECT_FALSE(shrunk.smallest);
    EXPECT_EQ(shrunk.failureRateText(), "The failure rate was not measured.");
    EXPECT_THAT(shrunk.scenario, testing::HasSubstr("request broadcast 7 to n1"));
}

TEST(ShrinkingPrograms, FewerNodesKeepThoseOfTheFailureUnderNewNames)
{
    RunSchedule whole{
        5, {{{}, "partition {n1 n2} {n3 n4 n5}"}, {{}, "crash n1"}, {{}, "read", NodeId(5)}}};
    FailureSignature failure;
    failure.nodes = {NodeId(5), NodeId(2)};
    const auto two = withFewerNodes(whole, failure, {}).at(1);
    ASSERT_EQ(two.lines.size(), 2U);
    EXPECT_EQ(two.lines[0].text, "partition {n1} {n2}");
    EXPECT_EQ(two.lines[1].to, NodeId(2));
}

} // namespace

} // namespace lightcone::real::programs
