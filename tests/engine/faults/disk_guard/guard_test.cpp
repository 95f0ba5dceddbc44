#include "engine/core/dice.h"
#include "engine/faults/disk_guard/guard.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace lightcone::faults::disk_guard {
namespace {

using testing::HasSubstr;

const NodeId n1(1);
const NodeId n2(2);
const NodeId n3(3);

/// Three nodes that know each other. n2 has 10 records, and `copy` is its disk at that moment.
class GuardOfThree : public testing::Test
{
protected:
    GuardOfThree()
    {
        for (auto* each : {&first, &second, &third}) {
            boot(*each, 0);
        }
        write(second, 10);
        for (const auto* from : {&second, &third, &first}) {
            for (auto* to : {&first, &second, &third}) {
                to->merge(from->knowledge());
            }
        }
        copy = second;
    }

    void boot(AncestryGuard& guard, std::uint64_t records, std::int64_t disk = 0)
    {
        guard.boot(disk, {++m_boots, records});
    }
    static void write(AncestryGuard& guard, std::uint64_t records)
    {
        guard.updateRecordCount(n2, guard.ownAncestry().boots.back().id, records);
    }

    /// Only n1 hears of further records. Then the copy starts, and n3 works with it.
    void fork()
    {
        write(second, 20);
        first.merge(second.knowledge());
        boot(copy, 10);
        ASSERT_TRUE(third.merge(copy.knowledge()).hasNewBoots);
    }

    AncestryGuard first{n1};
    AncestryGuard second{n2};
    AncestryGuard third{n3};
    AncestryGuard copy{n2};

private:
    std::uint64_t m_boots = 0;
};

TEST_F(GuardOfThree, ACopyThatLacksRecordsStaysRefusedWhenItHasMore)
{
    fork();
    EXPECT_THAT(first.whyRefused("n2", n2, copy.ownAncestry()),
                HasSubstr("it had 20, and it has 10"));
    boot(copy, 500);
    EXPECT_THAT(first.whyRefused("n2", n2, copy.ownAncestry()),
                HasSubstr("it had 20, and it has 10"));
    EXPECT_EQ(whyOutdated("n2", DiskCounters{"d", 0, 1, 2, 20}, DiskCounters{"d", 0, 3, 5, 500}),
              "");
    boot(second, 20);
    EXPECT_EQ(first.whyRefused("n2", n2, second.ownAncestry()), "");
}

TEST_F(GuardOfThree, ACopyThatLacksABootStaysRefusedWhenItHasMore)
{
    boot(second, 10);
    first.merge(second.knowledge());
    for (std::size_t i = 0; i < maxBoots; ++i) {
        boot(copy, 10 + i);
        ASSERT_THAT(first.whyRefused("n2", n2, copy.ownAncestry()), HasSubstr("lacks boot 2")) << i;
    }
}

TEST_F(GuardOfThree, ANodeIsNotRefusedForBootsThatItHasDropped)
{
    for (std::size_t i = 0; i < 2 * maxBoots; ++i) {
        boot(second, 10);
    }
    EXPECT_EQ(second.ownAncestry().boots.size(), maxBoots);
    EXPECT_EQ(first.whyRefused("n2", n2, second.ownAncestry()), "");
    EXPECT_FALSE(second.merge(first.knowledge()).forked);
    EXPECT_TRUE(first.merge(second.knowledge()).hasNewBoots);
}

TEST_F(GuardOfThree, NodesThatKnowTwoCopiesIgnoreEachOtherAndLearnNothing)
{
    fork();
    boot(third, 0);
    const auto before = first.knowledge();
    EXPECT_EQ(first.merge(third.knowledge()).forked, n2);
    EXPECT_EQ(first.knowledge(), before);
    EXPECT_EQ(third.merge(first.knowledge()).forked, n2);
    EXPECT_EQ(first.whyRefused("n3", n3, third.ownAncestry()), "");
    EXPECT_EQ(copy.merge(first.knowledge()).forked, n2);
}

TEST_F(GuardOfThree, ANodeThatWasAwayLearnsFromAPeerWhomToRefuse)
{
    write(second, 20);
    first.merge(second.knowledge());
    boot(copy, 10);
    EXPECT_EQ(third.whyRefused("n2", n2, copy.ownAncestry()), "");
    EXPECT_FALSE(third.merge(first.knowledge()).hasNewBoots);
    EXPECT_NE(third.whyRefused("n2", n2, copy.ownAncestry()), "");
}

TEST_F(GuardOfThree, ALateReportOfTheOtherBranchIsNoticed)
{
    fork();
    const auto boot = second.ownAncestry().boots.back().id;
    EXPECT_TRUE(third.updateRecordCount(n2, boot, 10));
    EXPECT_FALSE(third.updateRecordCount(n2, boot, 11));
}

TEST_F(GuardOfThree, ReplacingTheDiskLeavesTwoHistoriesApart)
{
    fork();
    AncestryGuard blank(n2);
    boot(blank, 0, 7);
    first.merge(blank.knowledge());
    third.merge(blank.knowledge());
    EXPECT_EQ(first.merge(third.knowledge()).forked, n2);
    EXPECT_FALSE(blank.merge(first.knowledge()).forked);
    EXPECT_EQ(blank.merge(third.knowledge()).forked, n2);
    EXPECT_THAT(third.whyRefused("n2", n2, copy.ownAncestry()),
                HasSubstr("another data directory"));
}

TEST_F(GuardOfThree, ReadmittingACopyJoinsThem)
{
    fork();
    boot(copy, 10, 7);
    EXPECT_EQ(first.whyRefused("n2", n2, copy.ownAncestry()), "");
    EXPECT_TRUE(first.merge(copy.knowledge()).hasNewBoots);
    const auto heard = first.merge(third.knowledge());
    EXPECT_FALSE(heard.forked);
    EXPECT_FALSE(heard.hasNewBoots) << "or two nodes would tell each other for ever";
    EXPECT_FALSE(third.merge(first.knowledge()).forked);
}

TEST(Knowledge, IsCheckedBeforeUse)
{
    const Ancestry good{0, false, 0, {{1, 5}}, 5};
    EXPECT_TRUE(isValid({{n1, {good}}}));
    EXPECT_FALSE(isValid({{NodeId{}, {good}}}));
    EXPECT_FALSE(isValid({{n1, std::vector<Ancestry>()}}));
    EXPECT_FALSE(isValid({{n1, {good, good}}}));
    for (const auto& bad : {Ancestry{}, Ancestry{0, false, 0, {{1, 5}}, 4},
                            Ancestry{0, false, ~std::uint64_t{0}, {{1, 5}}, 5},
                            Ancestry{0, false, 0, std::vector<Boot>(maxBoots + 1), 5}}) {
        EXPECT_FALSE(isValid({{n1, {bad}}}));
    }
}

/// The model names each boot and each record, and knows which of them a disk has.
TEST(Ancestry, DescendsExactlyFromWhatItContains)
{
    struct Disk
    {
        AncestryGuard guard{n1};
        std::set<std::uint64_t> has{};
    };
    Dice dice(1);
    std::uint64_t names = 0;
    std::vector<Disk> moments(1);
    for (int boots = 0; boots < 60; ++boots) {
        auto disk = moments[dice.below(moments.size())];
        auto records = disk.has.empty() ? 0 : disk.guard.ownAncestry().records;
        const auto boot = ++names;
        disk.guard.boot(0, {boot, records});
        disk.has.insert(boot);
        moments.push_back(disk);
        while (dice.chance(0.6)) {
            disk.guard.updateRecordCount(n1, boot, ++records);
            disk.has.insert(++names);
            moments.push_back(disk);
        }
    }
    moments.erase(moments.begin());
    for (const auto& known : moments) {
        for (const auto& now : moments) {
            // One process keeps its records, so its reports may arrive in any order.
            const bool isSameBoot =
                now.guard.ownAncestry().boots == known.guard.ownAncestry().boots;
            ASSERT_EQ(now.guard.ownAncestry().descendsFrom(known.guard.ownAncestry()),
                      isSameBoot || std::ranges::includes(now.has, known.has));
        }
    }
}

} // namespace
} // namespace lightcone::faults::disk_guard
