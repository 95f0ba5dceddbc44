#include "tests/resources/lessons.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace lightcone::session {
namespace {

class AnyScenario : public testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(Library, AnyScenario, testing::ValuesIn(onlySimulated(scenarioNames())),
                         [](const auto& each) { return testName(each.param); });

TEST_P(AnyScenario, PassesAndReachesItsLastLine)
{
    const auto recording = performScenario(GetParam());
    for (const auto& failure : recording.run->failures()) {
        ADD_FAILURE() << GetParam() << ".scenario:" << failure.line << ": " << failure.text;
    }
    const auto& lines = recording.run->lines();
    EXPECT_FALSE(lines.empty());
    for (std::size_t i = 0; i < lines.size(); ++i) {
        EXPECT_NE(lines[i].status, scenario::interpreter::LineState::Status::NotReached)
            << "never reached: " << recording.run->plan().lines[i].text;
    }
}

class Lesson : public testing::TestWithParam<std::string>
{
};

INSTANTIATE_TEST_SUITE_P(Shipped, Lesson, testing::ValuesIn(lessonNames()),
                         [](const auto& each) { return testName(each.param); });

TEST_P(Lesson, ExplainsAndChecksSomething)
{
    const auto recording = performScenario(GetParam());
    const auto written = scenarioNamed(GetParam());
    EXPECT_FALSE(written.title.empty());
    EXPECT_FALSE(written.summary.empty());
    const auto count = [&](auto is) { return std::ranges::count_if(written.lines, is); };
    const auto says = count([](const scenario::parser::Line& line) {
        return std::holds_alternative<scenario::parser::Say>(line.statement);
    });
    const auto checks = count([](const scenario::parser::Line& line) {
        const auto* until = std::get_if<scenario::parser::Until>(&line.statement);
        return std::holds_alternative<scenario::parser::Expect>(line.statement)
            || (until != nullptr && until->within);
    });
    EXPECT_GE(says, 3);
    EXPECT_GE(checks, 3);
    EXPECT_LE(recording.trace->size(), 20'000U) << "too long to follow";
}

/// The scenarios of one folder.
class ScenarioFolder : public testing::TestWithParam<std::string>
{
protected:
    ScenarioFolder()
    {
        for (auto& entry : loadLibrary(scenarioFolder())) {
            if (entry.folder == GetParam()) {
                entries.push_back(std::move(entry));
            }
        }
    }

    std::vector<LibraryEntry> entries;
};

INSTANTIATE_TEST_SUITE_P(Library, ScenarioFolder, testing::ValuesIn(folderNames()),
                         [](const auto& each) { return testName(each.param); });

// Readers try what a text suggests: `--set mistake=NAME` must violate the invariant on the
// mistake's card.
TEST_P(ScenarioFolder, ShowsTheMistakesThatItsTextsSuggest)
{
    for (const auto& entry : entries) {
        const auto name = scenarioName(entry);
        for (const auto& mistake : entry.injectedBugs) {
            const auto run = performScenario(name, mistake).run;
            const auto& cards = run->plan().protocol->card().mistakes;
            const auto card = std::ranges::find(cards, mistake, &node::MistakeCard::name);
            ASSERT_NE(card, cards.end()) << name << ": '" << mistake << "' has no card";
            const auto failures = run->failures();
            EXPECT_TRUE(std::ranges::any_of(failures,
                                            [&](const analysis::checkers::Verdict& each) {
                                                return each.text.starts_with("'" + card->caughtBy
                                                                             + "' was violated: ");
                                            }))
                << name << " does not break '" << card->caughtBy << "' with mistake=" << mistake;
        }
    }
}

TEST_P(ScenarioFolder, HasALessonForEachKnownMistake)
{
    const auto* protocol = node::findProtocol(GetParam());
    if (protocol == nullptr || std::ranges::none_of(entries, isLesson)) {
        GTEST_SKIP() << "no lessons";
    }
    for (const auto& mistake : protocol->card().mistakes) {
        EXPECT_TRUE(std::ranges::any_of(entries,
                                        [&](const LibraryEntry& entry) {
                                            return std::ranges::find(entry.injectedBugs,
                                                                     mistake.name)
                                                != entry.injectedBugs.end();
                                        }))
            << "no text suggests mistake=" << mistake.name;
    }
}

} // namespace
} // namespace lightcone::session
