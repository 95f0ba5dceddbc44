// What every shipped puzzle must fulfil.

#include "engine/lessons/offer_checks.h"
#include "engine/lessons/puzzles/puzzle_review.h"
#include "engine/lessons/puzzles/puzzle_sidebar.h"
#include "engine/scenario/parser/scenario_translation.h"
#include "engine/scenario/parser/stage_director.h"
#include "engine/session/stepping/stepper_state.h"
#include "tests/engine/lessons/shipped_puzzles.h"
#include "tests/resources/words.h"

#include <gmock/gmock.h>

namespace lightcone::lessons {
namespace {

class ShippedPuzzle : public testing::TestWithParam<std::string>
{
protected:
    const LoadedPuzzle puzzle{GetParam()};
    const std::vector<std::string>& solution = puzzle.task().solution;
};

INSTANTIATE_TEST_SUITE_P(Puzzles, ShippedPuzzle, testing::ValuesIn(shippedPuzzleNames()),
                         [](const auto& each) { return each.param; });

TEST(ShippedPuzzles, CoverEveryProtocolFromShortToLong)
{
    std::set<std::string> protocols;
    std::vector<std::size_t> lengths;
    for (const auto& entry : loadPuzzles(shippedPuzzleFolder)) {
        protocols.insert(entry.protocol);
        lengths.push_back(LoadedPuzzle(entry.file.stem().string()).task().solution.size());
    }
    EXPECT_THAT(protocols,
                testing::ElementsAre("load_balancer", "partitioning", "paxos", "raft",
                                     "replication", "saga", "two_phase_commit"));
    ASSERT_GE(lengths.size(), 12U);
    EXPECT_EQ(lengths.size(), shippedPuzzleNames().size());
    EXPECT_TRUE(std::ranges::is_sorted(lengths));
    EXPECT_LE(lengths.front(), 5U);
    EXPECT_THAT(lengths.back(), testing::AllOf(testing::Ge(18U), testing::Le(22U)));
}

TEST_P(ShippedPuzzle, PassesTheChecksOfItsOffers)
{
    for (const auto& diagnostic : diagnoseOffers(puzzle.plan, {})) {
        ADD_FAILURE() << diagnostic.line << ": " << diagnostic.text;
    }
}

TEST_P(ShippedPuzzle, IsSolvedByItsSolutionOnlyWithTheBug)
{
    const auto run = puzzle.runAfter(solution);
    EXPECT_TRUE(isSolvedRun(run));
    EXPECT_EQ(namedChoicesIn(run.trace(), run.allowed(), run.last()), solution);
    auto correct =
        PuzzleRun::start(puzzle.lesson(), puzzle.task(), PuzzleRun::Protocol::Correct).value();
    for (const auto& choice : solution) {
        correct.choose(choice);
    }
    EXPECT_FALSE(isSolvedRun(correct));
    EXPECT_FALSE(showsHarm(correct));
    EXPECT_THAT(correct.runner().failures(), testing::IsEmpty());
}

TEST_P(ShippedPuzzle, IsNotSolvedByAlwaysTakingTheFirstChoice)
{
    auto run = puzzle.runAfter({});
    for (int i = 0; i < 60; ++i) {
        const auto list = listChoices(run.point(), {run.allowed().stepping()}, {});
        if (list.entries.empty()) {
            break;
        }
        ASSERT_TRUE(run.choose(list.entries[list.proposed].choice.line));
    }
    EXPECT_GT(run.allowed().choiceActsIn(run.trace(), run.last()).size(), 1U);
    EXPECT_FALSE(isSolvedRun(run));
}

TEST_P(ShippedPuzzle, DrawsTheHarmAtItsGoal)
{
    EXPECT_FALSE(showsHarm(puzzle.runAfter({})));
    EXPECT_TRUE(showsHarm(puzzle.runAfter(solution)));
}

TEST_P(ShippedPuzzle, ListsEachChoiceOfItsSolutionWithoutAnnouncingAViolation)
{
    auto run = puzzle.runAfter({});
    for (std::size_t made = 0; made < solution.size(); ++made) {
        const auto point = run.point();
        const auto stepping = run.allowed().stepping();
        session::StepperState state(
            std::make_shared<session::SteppingMoment>(steppingMomentAt(point, {stepping}, {})));
        EXPECT_EQ(state.moment()->choicesMade, made);
        const auto line = lineOfNamedChoice(solution[made], run.trace(), run.allowed(), run.last());
        const auto& entries = state.list().entries;
        const auto entry =
            std::ranges::find(entries, std::vector{line.value()}, &session::ChoiceEntry::lines);
        ASSERT_NE(entry, entries.end()) << solution[made];
        const auto summary = summaryOf(previewOf(point, entry->lines, stepping).value(), {});
        const auto index = static_cast<std::size_t>(entry - entries.begin());
        state.setPreview(index, summary);
        EXPECT_THAT(state.previewOf(index)->violations, testing::IsEmpty());
        EXPECT_THAT(state.previewOf(index)->outcome, testing::StartsWith("Then: "));
        ASSERT_TRUE(run.choose(solution[made]));
    }
}

TEST_P(ShippedPuzzle, ShowsTheCodeOfTheBrokenRule)
{
    const auto comparison =
        compareWithCorrectProtocol(puzzle.lesson(), puzzle.task(), solution).value();
    const auto code = codeOfBrokenRule(comparison, LIGHTCONE_SOURCE_DIR "/resources");
    ASSERT_TRUE(code);
    EXPECT_THAT(code->text, testing::HasSubstr('"' + comparison.rule.value().name + '"'));
    const auto review = reviewOf(comparison, {});
    ASSERT_EQ(review.findings.size(), 2U);
    for (const auto& finding : review.findings) {
        EXPECT_NE(finding.moment.outcomes[0], finding.moment.outcomes[1]) << finding.text;
    }
}

TEST_P(ShippedPuzzle, TellsItsBugInOneSentence)
{
    const auto sentence = bugSentenceOf(puzzle.plan->about, {});
    EXPECT_THAT(sentence, testing::EndsWith("."));
    EXPECT_THAT(sentence, testing::Not(testing::HasSubstr(". ")));
}

TEST_P(ShippedPuzzle, HasItsTextsInChinese)
{
    const auto& lesson = puzzle.lesson();
    auto texts = lesson.exercises.texts();
    texts.insert(texts.end(), {lesson.title, lesson.summary, lesson.learned.at(0)});
    std::ranges::copy(stageTexts(lesson), std::back_inserter(texts));
    for (const auto& line : lesson.lines) {
        if (const auto* say = std::get_if<scenario::parser::Say>(&line.statement)) {
            texts.push_back(say->text);
        }
    }
    const auto translation =
        scenario::parser::ScenarioTranslation::loadFor(pathOfPuzzle(GetParam()), "zh_CN").value();
    for (const auto& text : texts) {
        EXPECT_TRUE(translation.hasTranslation(text)) << text;
        EXPECT_FALSE(session::hasEnglish(translation(text))) << text;
    }
}

TEST_P(ShippedPuzzle, HasItsComparisonInChinese)
{
    const auto vocabulary = render::Vocabulary::forLanguage(
        std::make_shared<language::Phrases>(session::chinese(puzzle.plan->about.card.id)));
    const auto comparison =
        compareWithCorrectProtocol(puzzle.lesson(), puzzle.task(), solution).value();
    const auto textsOf = [](const PuzzleReview& review) {
        std::vector texts{review.runNames[0], review.runNames[1], review.verdict, review.rule,
                          review.purposeOfRule};
        for (const auto& finding : review.findings) {
            texts.insert(texts.end(), {finding.heading, finding.text});
            for (const auto& lines : finding.moment.outcomes) {
                texts.insert(texts.end(), lines.begin(), lines.end());
            }
        }
        for (const auto& row : review.choices) {
            texts.insert(texts.end(), {row.name, row.remark, row.moment.outcomes[1].front()});
        }
        std::erase(texts, "");
        return texts;
    };
    const auto english = textsOf(reviewOf(comparison, {}));
    for (const auto& text : textsOf(reviewOf(comparison, vocabulary))) {
        EXPECT_THAT(english, testing::Not(testing::Contains(text)));
    }
}

} // namespace
} // namespace lightcone::lessons
