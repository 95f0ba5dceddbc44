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
                to->hear(from->knowledge());
            }
        }
        copy = second;
    }

    void boot(Guard& guard, std::uint64_t records, std::int64_t disk = 0)
    {
        guard.boot(disk, {++m_boots, records});
    }
    static void write(Guard& guard, std::uint64_t records)
    {
        guard.advance(n2, guard.own().boots.back().id, records);
    }

    /// Only n1 hears of further records. Then the copy starts, and n3 works with it.
    void fork()
    {
        write(second, 20);
        first.hear(second.knowledge());
        boot(copy, 10);
        ASSERT_TRUE(third.hear(copy.knowledge()).hasNewBoots);
    }

    Guard first{n1};
    Guard second{n2};
    Guard third{n3};
    Guard copy{n2};

private:
    std::uint64_t m_boots = 0;
};

TEST_F(GuardOfThree, ACopyThatLacksRecordsStaysRefusedWhenItHasMore)
{
    fork();
    EXPECT_THAT(first.whyRefused("n2", n2, copy.own()), HasSubstr("it had 20, and it has 10"));
    boot(copy, 500);
    EXPECT_THAT(first.whyRefused("n2", n2, copy.own()), HasSubstr("it had 20, and it has 10"));
    EXPECT_EQ(whyOutdated("n2", Counts{"d", 0, 1, 2, 20}, Counts{"d", 0, 3, 5, 500}), "");
    boot(second, 20);
    EXPECT_EQ(first.whyRefused("n2", n2, second.own()), "");
}

TEST_F(GuardOfThree, ACopyThatLacksABootStaysRefusedWhenItHasMore)
{
    boot(second, 10);
    first.hear(second.knowledge());
    for (std::size_t i = 0; i < maxBoots; ++i) {
        boot(copy, 10 + i);
        ASSERT_THAT(first.whyRefused("n2", n2, copy.own()), HasSubstr("lacks boot 2")) << i;
    }
}

TEST_F(GuardOfThree, ANodeIsNotRefusedForBootsThatItHasDropped)
{
    for (std::size_t i = 0; i < 2 * maxBoots; ++i) {
        boot(second, 10);
    }
    EXPECT_EQ(second.own().boots.size(), maxBoots);
    EXPECT_EQ(first.whyRefused("n2", n2, second.own()), "");
    EXPECT_FALSE(second.hear(first.knowledge()).forked);
    EXPECT_TRUE(first.hear(second.knowledge()).hasNewBoots);
}

TEST_F(GuardOfThree, NodesThatKnowTwoCopiesIgnoreEachOtherAndLearnNothing)
{
    fork();
    boot(third, 0);
    const auto before = first.knowledge();
    EXPECT_EQ(first.hear(third.knowledge()).forked, n2);
    EXPECT_EQ(first.knowledge(), before);
    EXPECT_EQ(third.hear(first.knowledge()).forked, n2);
    EXPECT_EQ(first.whyRefused("n3", n3, third.own()), "");
    EXPECT_EQ(copy.hear(first.knowledge()).forked, n2);
}

TEST_F(GuardOfThree, ANodeThatWasAwayLearnsFromAPeerWhomToRefuse)
{
    write(second, 20);
    first.hear(second.knowledge());
    boot(copy, 10);
    EXPECT_EQ(third.whyRefused("n2", n2, copy.own()), "");
    EXPECT_FALSE(third.hear(first.knowledge()).hasNewBoots);
    EXPECT_NE(third.whyRefused("n2", n2, copy.own()), "");
}

TEST_F(GuardOfThree, ALateReportOfTheOtherBranchIsNoticed)
{
    fork();
    const auto boot = second.own().boots.back().id;
    EXPECT_TRUE(third.advance(n2, boot, 10));
    EXPECT_FALSE(third.advance(n2, boot, 11));
}

TEST_F(GuardOfThree, ReplacingTheDiskLeavesTwoHistoriesApart)
{
    fork();
    Guard blank(n2);
    boot(blank, 0, 7);
    first.hear(blank.knowledge());
    third.hear(blank.knowledge());
    EXPECT_EQ(first.hear(third.knowledge()).forked, n2);
    EXPECT_FALSE(blank.hear(first.knowledge()).forked);
    EXPECT_EQ(blank.hear(third.knowledge()).forked, n2);
    EXPECT_THAT(third.whyRefused("n2", n2, copy.own()), HasSubstr("another data directory"));
}

TEST_F(GuardOfThree, ReadmittingACopyJoinsThem)
{
    fork();
    boot(copy, 10, 7);
    EXPECT_EQ(first.whyRefused("n2", n2, copy.own()), "");
    EXPECT_TRUE(first.hear(copy.knowledge()).hasNewBoots);
    const auto heard = first.hear(third.knowledge());
    EXPECT_FALSE(heard.forked);
    EXPECT_FALSE(heard.hasNewBoots) << "or two nodes would tell each other for ever";
    EXPECT_FALSE(third.hear(first.knowledge()).forked);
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
        Guard guard{n1};
        std::set<std::uint64_t> has{};
    };
    Dice dice(1);
    std::uint64_t names = 0;
    std::vector<Disk> moments(1);
    for (int boots = 0; boots < 60; ++boots) {
        auto disk = moments[dice.below(moments.size())];
        auto records = disk.has.empty() ? 0 : disk.guard.own().records;
        const auto boot = ++names;
        disk.guard.boot(0, {boot, records});
        disk.has.insert(boot);
        moments.push_back(disk);
        while (dice.chance(0.6)) {
            disk.guard.advance(n1, boot, ++records);
            disk.has.insert(++names);
            moments.push_back(disk);
        }
    }
    moments.erase(moments.begin());
    for (const auto& known : moments) {
        for (const auto& now : moments) {
            // One process keeps its records, so its reports may arrive in any order.
            const bool isSameBoot = now.guard.own().boots == known.guard.own().boots;
            ASSERT_EQ(now.guard.own().descendsFrom(known.guard.own()),
                      isSameBoot || std::ranges::includes(now.has, known.has));
        }
    }
}

} // namespace
} // namespace lightcone::faults::disk_guard
