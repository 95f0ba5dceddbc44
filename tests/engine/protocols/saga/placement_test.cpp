#include "engine/scenario/parser/plan.h"
#include "engine/session/runner/recording.h"

#include <gtest/gtest.h>

#include <fstream>
#include <sstream>
#include <string>
#include <vector>

// A script in its scenario: the manual's example runs, and errors point to the wrong word in any
// line of the scenario.
namespace lightcone::protocols::saga {
namespace {

using scenario::parser::Setting;

std::string errorOf(const std::string& text, const std::vector<Setting>& overrides = {})
{
    auto scenario = scenario::parser::parseScenario(text, "trip.scenario");
    if (!scenario) {
        return scenario.error().text();
    }
    const auto plan = scenario::parser::preparePlan(std::move(*scenario), overrides);
    return plan ? std::string() : plan.error().text();
}

TEST(SagaManual, ItsExampleRuns)
{
    std::ifstream in(LIGHTCONE_SOURCE_DIR "/resources/manual/reference/protocols/saga.md");
    std::ostringstream whole;
    whole << in.rdbuf();
    const auto text = whole.str();
    const auto begin = text.find("```\n") + 4;
    const auto plan = scenario::parser::preparePlan(*scenario::parser::parseScenario(
        text.substr(begin, text.find("```", begin) - begin), "saga.md"));
    ASSERT_TRUE(plan) << plan.error().text();
    const auto recording = session::recordScenario(*plan);
    ASSERT_TRUE(recording) << recording.error().text();
    for (const auto& failure : recording->run->failures()) {
        ADD_FAILURE() << failure.text;
    }
    EXPECT_GT(recording->trace->size(), 50U);
}

TEST(SagaPlacement, AnErrorInAScriptOfSeveralLinesIsShownInItsLine)
{
    EXPECT_EQ(errorOf("# A trip\n"
                      "cluster saga seed=1\n"
                      "  script=\"\n"
                      "    service cards balance=100\n"
                      "    saga trip\n"
                      "      step pay on card: take balance 1 pivot\"\n"),
              "trip.scenario:6:19: script: expected one of the services: cards, found 'card'");
}

TEST(SagaPlacement, EscapesAndLettersOfSeveralBytesDoNotShiftIt)
{
    EXPECT_EQ(errorOf("cluster saga script=\"service a x=1 saga s\\x20step\\tt on b: nothing\"\n"),
              "trip.scenario:1:57: script: expected one of the services: a, found 'b'");
    EXPECT_EQ(errorOf("cluster saga script=\"service é €\"\n"),
              "trip.scenario:1:32: script: expected a word, a number or one of : , ; = + - ( ) < "
              ">, found '€'");
}

TEST(SagaPlacement, NamesBlanksAndPunctuationOfAnyLanguageAreNoErrors)
{
    const auto wrong = [](const std::string& script) {
        const auto parsed =
            scenario::parser::parseScenario("cluster saga script=\"" + script + "\"");
        const auto plan = preparePlan(parsed.value());
        return plan ? "" : plan.error().message;
    };
    EXPECT_EQ(wrong("service склад\u00A0ящики=2 saga заказ step ş on склад: take ящики 1 pivot"),
              "");
    EXPECT_EQ(wrong("service 仓库\u3000库存＝−2 saga 订单（数量＝1，乙） step 扣 on 仓库：add 库存 "
                    "数量 pivot"),
              "");
}

TEST(SagaPlacement, AnErrorAboutAnotherParameterIsShownAtItsValue)
{
    EXPECT_EQ(errorOf("cluster saga seed=1\n  timeout=50ms retries=999\n"),
              "trip.scenario:2:24: retries: expected a number from 0 to 100, found 999");
}

TEST(SagaPlacement, AnErrorInAnOverrideSaysTheColumn)
{
    EXPECT_EQ(errorOf("cluster saga\n", {{"script", "service a saga s stp", {0, 0}, {0, 0}, {}}}),
              "script: expected a step, such as: step pay on cards: take balance 10, found 'stp' "
              "(column 18)");
}

} // namespace
} // namespace lightcone::protocols::saga
