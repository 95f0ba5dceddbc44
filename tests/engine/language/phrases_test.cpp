#include "engine/language/phrases.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace lightcone::language {
namespace {

Phrases phrasesIn(std::string_view text)
{
    Phrases phrases;
    const auto added = phrases.add(text, "words.txt");
    EXPECT_TRUE(added) << added.error().text();
    return phrases;
}

std::string mistakeIn(std::string_view text)
{
    const auto added = Phrases().add(text, "words.txt");
    return added ? "none" : added.error().text();
}

TEST(Phrases, TranslateATextByItsTemplate)
{
    const auto phrases = phrasesIn("becomes leader of term {}\n= 成为任期 {} 的领导者\n");
    EXPECT_EQ(phrases("becomes leader of term 3"), "成为任期 3 的领导者");
    EXPECT_EQ(phrases("becomes leader of term "), "成为任期  的领导者");
    EXPECT_EQ(phrases("becomes leader"), "becomes leader");
    EXPECT_EQ(phrases.find("n1 becomes leader of term 3"), std::nullopt);
}

TEST(Phrases, PutPlacesInAnotherOrder)
{
    const auto phrases = phrasesIn("votes for {} in term {}\n= 在任期 {2} 中投票给 {1}\n"
                                   "{} and {}, then {}\n= {2}、{}、{1}\n");
    EXPECT_EQ(phrases("votes for n2 in term 7"), "在任期 7 中投票给 n2");
    EXPECT_EQ(phrases("a and b, then c"), "b、c、a") << "{} is the place after the last one";
}

TEST(Phrases, PreferTheLongestFixedText)
{
    const auto phrases = phrasesIn("saga {} is {}\n= saga {} {}\n"
                                   "saga {} is past its point of no return\n= saga {} 不可回头\n"
                                   "{} is past its point\n= {} 已过\n"
                                   "saga 1 is done\n= 第一个 saga 完成\n");
    EXPECT_EQ(phrases("saga 4 is past its point of no return"), "saga 4 不可回头");
    EXPECT_EQ(phrases("saga 4 is parked"), "saga 4 parked");
    EXPECT_EQ(phrases("saga 1 is done"), "第一个 saga 完成") << "a whole text beats a template";
    EXPECT_EQ(phrases("this is past its point"), "this 已过");
}

TEST(Phrases, TranslateWhatStandsInAPlaceOnlyIfTheySaySo)
{
    const auto phrases = phrasesIn("ignores {}: {}\n= 忽略 {}：{=}\n"
                                   "it leads itself\n= 自己就是领导者\n"
                                   "leader\n= 领导者\n"
                                   "because {}\n= 因为{=}\n");
    EXPECT_EQ(phrases("ignores leader: it leads itself"), "忽略 leader：自己就是领导者")
        << "a person may call a node leader";
    EXPECT_EQ(phrases("ignores n1: no reason"), "忽略 n1：no reason");
    EXPECT_EQ(phrases("because because it leads itself"), "因为因为自己就是领导者");
}

TEST(Phrases, CanDemandASingleWord)
{
    const auto phrases = phrasesIn("{_} would be {_}\n= {} 会变成 {}\n");
    EXPECT_EQ(phrases("x would be -4"), "x 会变成 -4");
    EXPECT_EQ(phrases("nobody there would be right"), "nobody there would be right");
}

TEST(Phrases, KeepTheFirstTranslation)
{
    auto phrases = phrasesIn("leader\n= 领导者\nterm {}\n= 任期 {}\n");
    ASSERT_TRUE(phrases.add("leader\n= 头儿\nterm {}\n= 学期 {}\nvote\n= 票\n"));
    EXPECT_EQ(phrases("leader"), "领导者");
    EXPECT_EQ(phrases("term 1"), "任期 1");
    EXPECT_EQ(phrases("vote"), "票");
}

TEST(Phrases, SayWhichLineIsWrong)
{
    EXPECT_EQ(mistakeIn("a {}{}\n= {}{}\n"),
              "words.txt:1:1: expected text between two placeholders");
    EXPECT_EQ(mistakeIn("{}\n= {}\n"), "words.txt:1:1: expected text besides the placeholder");
    EXPECT_EQ(mistakeIn("a {}\n= {} {}\n"),
              "words.txt:2:6: the translation uses placeholder 2, but the source text has only 1");
    EXPECT_EQ(mistakeIn("a {} b {}\n= {2}\n"),
              "words.txt:2:1: the translation is missing placeholder 1 of the source text");
    EXPECT_EQ(mistakeIn("a\nb\n"), "words.txt:2:1: expected '= ' and the translation of line 1");
    EXPECT_EQ(mistakeIn("changeMembers {n1, n2}\n= {n1, n2}\n"), "none")
        << "only empty braces are a place";
}

TEST(Phrases, OfAProtocolStandInItsFolder)
{
    const auto scenarios = std::filesystem::path(testing::TempDir()) / "phrases_of_a_protocol";
    std::filesystem::remove_all(scenarios);
    std::filesystem::create_directories(scenarios / "ring");
    const auto write = [&](const char* name, std::string_view text) {
        std::ofstream(scenarios / name, std::ios::binary) << text;
    };
    write("words.zh_CN.txt", "full\n= 已满\nidle\n= 空闲\n");
    write("ring/words.zh_CN.txt", "full\n= 满员\n");
    write("ring/round.zh_CN.txt", "The token goes round.\n= 令牌在转。\n");
    write("ring/broken.zh_CN.txt", "The token is lost.\n");
    std::vector<Error> errors;
    const auto phrases = phrasesOf(scenarios, "ring", "zh_CN", errors);
    EXPECT_EQ(phrases("full"), "满员");
    EXPECT_EQ(phrases("idle"), "空闲");
    EXPECT_EQ(phrases("The token goes round."), "令牌在转。");
    ASSERT_EQ(errors.size(), 1U);
    EXPECT_TRUE(errors[0].file.ends_with("broken.zh_CN.txt")) << errors[0].file;
    errors.clear();
    EXPECT_EQ(phrasesOf(scenarios, "newcomer", "zh_CN", errors)("idle"), "空闲");
    EXPECT_TRUE(phrasesOf(scenarios, "ring", "fr", errors).empty());
    EXPECT_TRUE(errors.empty());
}

} // namespace
} // namespace lightcone::language
