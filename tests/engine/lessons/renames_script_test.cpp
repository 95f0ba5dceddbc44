#include "engine/lessons/rename_checks.h"
#include "engine/session/library/real_lesson.h"
#include "tests/resources/lessons.h"

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace lightcone::session {
namespace {

std::vector<std::size_t> unmatchedLinesOf(const scenario::parser::Scenario& lesson,
                                          const Recording& run, const Progress& work = {})
{
    std::vector<std::size_t> lines;
    for (const auto& each : lessons::unmatchedRenames(lesson, run, scenarioFolder(), work)) {
        lines.push_back(each.line);
    }
    return lines;
}

std::vector<std::size_t> unmatchedLinesOfText(const std::string& text, const Progress& work = {})
{
    const auto plan = preparePlan(scenario::parser::parseScenario(text).value()).value();
    return unmatchedLinesOf(plan->scenario, recordScenario(plan).value(), work);
}

/// Returns true if `rename word PATTERN` matches in a lesson that writes x=1, and has these offers.
bool renameMatches(std::string_view pattern, std::string_view offers = {},
                   std::string_view lines = {})
{
    return unmatchedLinesOfText(fmt::format(R"(# Title
{}
cluster replication nodes=2 seed=1
rename word "{}" "other"
request put x 1
run 30ms
{}
say "Done."
)",
                                            offers, pattern, lines))
        .empty();
}

TEST(Renames, EachOfAShippedScenarioMatches)
{
    std::size_t staged = 0;
    for (const auto& name : scenarioNames()) {
        const auto file = scenarioFolder() / (name + ".scenario");
        if (!scenarioTextOf(file.string()).value().contains("rename word")) {
            continue;
        }
        ++staged;
        if (const auto real = realLessonAt(file)) {
            const auto run = openRecording(real->recording.string()).value();
            EXPECT_THAT(unmatchedLinesOf(real->scenario, run), testing::IsEmpty()) << name;
        } else {
            const auto plan = loadPlan(file.string()).value();
            EXPECT_THAT(unmatchedLinesOf(plan->scenario, recordScenario(plan).value()),
                        testing::IsEmpty())
                << name;
        }
    }
    EXPECT_GT(staged, 0U);
}

TEST(Renames, OnlyTheLinesThatMatchNothingAreNamed)
{
    const std::string lesson = R"(cluster raft nodes=1
rename word "crashed" "off"
rename word "{} gives no answer" "{} is away"
rename word "crashd" "off"
say "Done."
)";
    EXPECT_THAT(unmatchedLinesOfText(lesson), testing::ElementsAre(3, 4));
    EXPECT_THAT(unmatchedLinesOfText(lesson, {.cancelled = [] { return true; }}),
                testing::IsEmpty());
}

TEST(Renames, MatchATextThatOnlyAStudentsActionWouldShow)
{
    EXPECT_TRUE(renameMatches("paused"));
    EXPECT_TRUE(renameMatches("{} is unresponsive"));
    EXPECT_TRUE(renameMatches("n2 is unresponsive"));
}

TEST(Renames, MatchAStepOfASagaThatTheLessonNeverStarts)
{
    EXPECT_THAT(unmatchedLinesOfText(
                    R"(cluster saga
  script="service zoo guests=0 saga visit step gate on zoo: add guests 1 retriable"
stage nodes
rename word "gate" "door"
rename word "gat" "door"
say "Done."
)"),
                testing::ElementsAre(5));
}

TEST(Renames, MatchALabelThatIsNotTranslated)
{
    EXPECT_FALSE(renameMatches("mismatch {}"));
    EXPECT_TRUE(renameMatches("mismatch {}", {}, "request cas x 7 8\nrun 30ms"));
}

TEST(Renames, MatchDataThatIsShownOnlyBetweenTwoTexts)
{
    EXPECT_FALSE(renameMatches("pear"));
    EXPECT_TRUE(
        renameMatches("pear", {}, "request put x pear\nrun 30ms\nrequest put x 2\nrun 30ms"));
}

TEST(Renames, MatchDataThatOnlyAnOfferShows)
{
    for (const auto* offer :
         {"# try: Write.\n#   do: request put x pear; run 30ms\n",
          "# task: Write.\n#   goal: any(store.x == pear)\n#   solution: request put x pear; run "
          "30ms\n",
          "# control: Value\n#   do: request put x {}\n#   switch: apple | pear\n#   span: "
          "30ms\n"}) {
        EXPECT_TRUE(renameMatches("pear", offer)) << offer;
        EXPECT_FALSE(renameMatches("plum", offer)) << offer;
    }
}

} // namespace
} // namespace lightcone::session
