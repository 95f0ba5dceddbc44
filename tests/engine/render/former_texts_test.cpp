#include "engine/render/drawing/former_texts.h"
#include "engine/render/drawing/text_pattern.h"

#include <gmock/gmock.h>

namespace lightcone::render {
namespace {

/// Replaces each {} by a value of its own: "v1", "v2", …
std::string withSampleValues(std::string_view pattern)
{
    std::string text(pattern);
    int count = 0;
    for (auto at = text.find("{}"); at != std::string::npos; at = text.find("{}")) {
        text.replace(at, 2, "v" + std::to_string(++count));
    }
    return text;
}

std::string drawnAfterRename(std::string_view text, std::string_view pattern,
                             std::string_view replacement)
{
    auto staging = std::make_shared<Staging>();
    staging->phrases = renamesForCurrentTexts(pattern, replacement);
    return Vocabulary().withStaging(std::move(staging)).translate(text);
}

TEST(TextPattern, CopiesTheMatchedPartsInOrder)
{
    EXPECT_EQ(rewriteByPattern("2 of 3", "{} of {}", "{}/{}"), "2/3");
    EXPECT_EQ(rewriteByPattern("2 of 3", "{} of {}", "only {}"), "only 2");
    EXPECT_EQ(rewriteByPattern("{} of 3", "{} of {}", "{}/{}"), "{}/3");
    EXPECT_EQ(rewriteByPattern("2 in 3", "{} of {}", "{}/{}"), std::nullopt);
    EXPECT_EQ(rewriteByPattern("old copy", "old", "stale"), std::nullopt);
}

TEST(FormerTexts, EachStillMatchesAndKeepsItsValues)
{
    ASSERT_GT(rewordedTexts().size(), 1000U);
    for (const auto& [former, current] : rewordedTexts()) {
        const auto drawn = withSampleValues(current);
        const auto replacement = "was: " + std::string(former);
        EXPECT_EQ(drawnAfterRename(drawn, former, replacement), withSampleValues(replacement));
        EXPECT_EQ(drawnAfterRename(drawn, withSampleValues(former), "renamed"), "renamed")
            << former;
    }
}

TEST(FormerTexts, MatchWithSomeValuesFilledIn)
{
    const auto* pattern = "n1 has {} of 3 answers";
    EXPECT_EQ(drawnAfterRename("n1 has 2 of 3 responses", pattern, "got {}"), "got 2");
    EXPECT_EQ(drawnAfterRename("n2 has 2 of 3 responses", pattern, "got {}"),
              "n2 has 2 of 3 responses");
}

TEST(FormerTexts, MatchAPatternThatCoversSomeOfTheirWords)
{
    EXPECT_EQ(drawnAfterRename("n1 is unresponsive", "{} no answer", "{} nothing"),
              "n1 gives nothing");
}

TEST(FormerTexts, LeaveOtherRenamesAlone)
{
    EXPECT_THAT(renamesForCurrentTexts("seat", "place"), testing::IsEmpty());
    EXPECT_THAT(renamesForCurrentTexts("{}", "“{}”"), testing::IsEmpty());
}

} // namespace
} // namespace lightcone::render
