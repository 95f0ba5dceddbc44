#include "engine/render/drawing/text_pattern.h"

#include <gmock/gmock.h>

namespace lightcone::render {
namespace {

TEST(TextPattern, CopiesTheMatchedPartsInOrder)
{
    EXPECT_EQ(rewriteByPattern("2 of 3", "{} of {}", "{}/{}"), "2/3");
    EXPECT_EQ(rewriteByPattern("2 of 3", "{} of {}", "only {}"), "only 2");
    EXPECT_EQ(rewriteByPattern("{} of 3", "{} of {}", "{}/{}"), "{}/3");
    EXPECT_EQ(rewriteByPattern("2 in 3", "{} of {}", "{}/{}"), std::nullopt);
    EXPECT_EQ(rewriteByPattern("old copy", "old", "stale"), std::nullopt);
}

} // namespace
} // namespace lightcone::render
