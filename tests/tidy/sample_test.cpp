#include "tests/support/sample.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <numeric>

namespace lightcone::test {
namespace {

TEST(Sample, TakesEachItemOnceInConsecutiveTurns)
{
    for (std::size_t size = 1; size <= 10; ++size) {
        std::vector<int> items(size);
        std::iota(items.begin(), items.end(), 0);
        std::vector<int> taken;
        for (std::size_t turn = 7; turn < 7 + std::min<std::size_t>(size, 4); ++turn) {
            const auto sample = sampleOf(items, 4, turn);
            EXPECT_THAT(sample.size(),
                        testing::AllOf(testing::Ge(1U), testing::Le((size + 3) / 4)));
            taken.insert(taken.end(), sample.begin(), sample.end());
        }
        EXPECT_THAT(taken, testing::UnorderedElementsAreArray(items));
        EXPECT_EQ(sampleOf(items, 1, 7), items);
    }
}

} // namespace
} // namespace lightcone::test
