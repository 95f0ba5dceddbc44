#include "engine/analysis/requests/request_model.h"
#include "engine/lessons/controls.h"
#include "engine/lessons/offer_checks.h"
#include "tests/resources/lessons.h"
#include "tests/support/sample.h"

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace lightcone::session {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

scenario::parser::PlanPtr planOfText(const std::string& text)
{
    return preparePlan(scenario::parser::parseScenario(text).value()).value();
}

std::vector<std::string> diagnosticsIn(const scenario::parser::PlanPtr& plan)
{
    std::vector<std::string> sentences;
    for (const auto& diagnostic : lessons::diagnoseOffers(plan)) {
        sentences.push_back(fmt::format("{}: {}", diagnostic.line, diagnostic.text));
    }
    return sentences;
}

class LessonOffers : public testing::TestWithParam<std::string>
{
};

TEST_P(LessonOffers, DoWhatTheySay)
{
    const auto plan = loadPlan((scenarioFolder() / (GetParam() + ".scenario")).string()).value();
    EXPECT_THAT(diagnosticsIn(plan), IsEmpty());
}

INSTANTIATE_TEST_SUITE_P(Shipped, LessonOffers,
                         testing::ValuesIn(test::sampleOf(onlySimulated(lessonNames()))),
                         [](const auto& each) { return testName(each.param); });

constexpr std::string_view threeNodes = "cluster raft nodes=3 seed=1\n"
                                        "until count(role == leader) == 1 within 2s\n"
                                        "load loop=open rate=50/s\nrun 200ms\nsay \"Done.\"\n";

std::vector<std::string> diagnosticsWith(std::string_view opening)
{
    return diagnosticsIn(planOfText(fmt::format("# Title\n{}{}", opening, threeNodes)));
}

TEST(Offers, AnAbortIsAFailedRequest)
{
    const auto plan = planOfText(R"(# Every transaction aborts
# control: Time for votes
#   set: voteTimeout
#   switch: 1ms* | 100ms
#   figure: failed
#   better: 100ms than 1ms in failed
cluster two_phase_commit participants=2 voteTimeout=1ms data="p1: a=9999; p2: b=0"
load rate=10/s mix="{transfer a b 1}:1" keys=written
run 2s
say "Choose."
)");
    EXPECT_THAT(diagnosticsIn(plan), IsEmpty());
    const auto lesson = recordScenario(plan).value();
    for (const std::size_t choice : {0U, 1U}) {
        const auto failed =
            lessons::measureChoice(plan->scenario, {lesson.run->last(), lesson.run->now()}, {},
                                   plan->scenario.exercises.controls.at(0), choice)
                .values.at(0);
        EXPECT_GT(failed.whole.value(), 30);
        EXPECT_EQ(failed.number.value(), choice == 0 ? *failed.whole : 0);
    }
}

TEST(Offers, AreReadFromTheOpening)
{
    const auto plan = planOfText(fmt::format(R"(# Title
# The summary.
# topics: quorum; 法定人数
# try: Crash it
#   now.
#   do: crash leader; say "a; b"
#   do: run 1s
#   then: It is
#     gone.
# task: Two lead.
#   goal: count(role == leader) == 2
# control: Latency
#   set: latency
#   slider: 1ms | "exp 4ms" "Slow"* | 9ms
#   better: 1ms than 9ms in p50
{})",
                                             threeNodes));
    const auto& offers = plan->scenario.exercises;
    EXPECT_EQ(plan->scenario.summary, "The summary.");
    EXPECT_THAT(plan->scenario.toTry, ElementsAre("Crash it now."));
    EXPECT_THAT(offers.tries.at(0).lines, ElementsAre("crash leader", "say \"a; b\"", "run 1s"));
    EXPECT_EQ(offers.tries.at(0).outcomeText, "It is gone.");
    EXPECT_EQ(offers.tasks.at(0).steps.at(0).conditions.at(0).text, "count(role == leader) == 2");
    const auto& control = offers.controls.at(0);
    EXPECT_TRUE(control.isSlider);
    EXPECT_EQ(control.choices.at(control.initial).value, "exp 4ms");
    EXPECT_EQ(control.choices.at(control.initial).label, "Slow");
    EXPECT_THAT(diagnosticsIn(plan), IsEmpty());
}

TEST(Offers, ThatFailAreNamed)
{
    EXPECT_THAT(diagnosticsWith("# try: A\n#   do: crash n9\n"),
                ElementsAre(HasSubstr("the try \"A\"")));
    EXPECT_THAT(diagnosticsWith("# try: A\n#   do: expect term == 99\n"),
                ElementsAre(HasSubstr("the try \"A\"")));
    EXPECT_THAT(diagnosticsWith("# task: B\n#   goal: any(role == leader)\n"),
                ElementsAre(HasSubstr("without any action")));
    EXPECT_THAT(
        diagnosticsWith("# task: B\n#   goal: broken election safety\n#   solution: crash n1\n"),
        ElementsAre(HasSubstr("does not reach")));
    EXPECT_THAT(diagnosticsWith("# task: B\n#   goal: broken manners\n"),
                ElementsAre(HasSubstr("expected an invariant")));
    EXPECT_THAT(
        diagnosticsWith("# control: C\n#   set: latency\n#   switch: 1ms | 9ms\n#   better: 9ms "
                        "than 1ms in p50\n"),
        ElementsAre(HasSubstr("is not better")));
}

TEST(Offers, AChoiceKeepsTheArrivalsAndTheTime)
{
    // The lesson waits for no event: that would take another time with another choice.
    const auto plan = planOfText("# T\n# control: C\n#   set: latency\n#   switch: 1ms | 9ms\n"
                                 "cluster raft nodes=3 seed=1\nrun 500ms\n"
                                 "load loop=open rate=50/s\nrun 200ms\nsay \"Done.\"\n");
    const auto lesson = recordScenario(plan).value();
    const auto arrivals = [&](std::size_t choice) {
        const auto text = lessons::scenarioOf(
            plan->scenario, {lesson.run->last(), lesson.run->now()},
            lessons::withChoice({}, plan->scenario.exercises.controls.at(0), choice));
        const auto run = recordScenario(planOfText(text)).value();
        EXPECT_EQ(run.run->now(), lesson.run->now() + Duration(1));
        EXPECT_EQ(run.run->plan().scenario.exercises.controls.size(), 1U);
        std::vector<Instant> expected;
        const analysis::requests::RequestModel model(*run.trace);
        for (const auto first : model.submitted()) {
            expected.push_back((*run.trace)[first].at);
        }
        return expected;
    };
    EXPECT_GT(arrivals(0).size(), 3U);
    EXPECT_EQ(arrivals(0), arrivals(1));
}

} // namespace
} // namespace lightcone::session
