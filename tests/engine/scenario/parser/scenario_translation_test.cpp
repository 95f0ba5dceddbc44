#include "engine/scenario/parser/scenario_translation.h"

#include <gtest/gtest.h>

namespace lightcone::scenario::parser {
namespace {

TEST(ScenarioTranslation, TranslatesOnlyKnownTexts)
{
    const auto narration = ScenarioTranslation::parse(
        "# by hand\nNobody leads.\n= 没有领导者。\n\nWho leads?\n= 谁领导？\n");
    ASSERT_TRUE(narration) << narration.error().text();
    EXPECT_EQ((*narration)("Nobody leads."), "没有领导者。");
    EXPECT_EQ((*narration)("Who leads?"), "谁领导？");
    EXPECT_EQ((*narration)("Another."), "Another.");
    EXPECT_TRUE(narration->hasTranslation("Who leads?"));
    EXPECT_FALSE(narration->hasTranslation("Another."));
}

TEST(ScenarioTranslation, SaysWhichLineIsWrong)
{
    EXPECT_EQ(ScenarioTranslation::parse("one\ntwo\n", "a.txt").error().text(),
              "a.txt:2:1: expected '= ' and the translation of line 1");
    EXPECT_EQ(ScenarioTranslation::parse("= eins\n", "a.txt").error().text(),
              "a.txt:1:1: expected a text before its translation");
    EXPECT_EQ(ScenarioTranslation::parse("one\n= eins\none\n= uno\n", "a.txt").error().text(),
              "a.txt:3:1: this text already has a translation above");
    EXPECT_EQ(ScenarioTranslation::parse("one\n", "a.txt").error().text(),
              "a.txt:1:1: expected '= ' and a translation after the last line");
}

TEST(ScenarioTranslation, IsEmptyWithoutAFile)
{
    const auto narration = ScenarioTranslation::loadFor("/nowhere/at_all.scenario", "zh_CN");
    ASSERT_TRUE(narration);
    EXPECT_EQ((*narration)("Text."), "Text.");
}

} // namespace
} // namespace lightcone::scenario::parser
