#include "engine/render/drawing/names.h"
#include "tests/engine/render/free_run.h"

#include <gmock/gmock.h>

namespace lightcone::render {

namespace {

using testing::Contains;
using testing::ContainsRegex;
using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;

class ManyNodes : public testing::Test
{
protected:
    ManyNodes() { run.options.selected = NodeId(19); }

    /// The leader, the selected node, one that is down, and one that is cut off.
    [[nodiscard]] std::vector<std::string> telling() const
    {
        return {run.trace->about().nameOf(run.leader()), "n19", "n23", "n24"};
    }

    FreeRun run{"cluster raft nodes=25 seed=1\nrun 1s\nload rate=20/s\nrun 500ms\ncrash "
                "n23\nisolate n24\nrun 1s\n"};
};

TEST_F(ManyNodes, TheirPictureFoldsOnlyEqualOnes)
{
    const auto texts = allTexts(run.nodes());
    EXPECT_THAT(texts, IsSupersetOf(telling()));
    EXPECT_THAT(texts, IsSupersetOf({"leader", "crashed"}));
    EXPECT_THAT(texts, Contains(EndsWith(" +20")));
    EXPECT_EQ(layOutNodes(run.trace->about(), run.state, run.options).nodes.size(), 5U);
    run.options.zoom.factor = 1.5;
    EXPECT_EQ(layOutNodes(run.trace->about(), run.state, run.options).nodes.size(), 25U);
}

TEST_F(ManyNodes, BoardsFoldOnlyEqualOnes)
{
    for (std::size_t which = 0; which < boardsOf(run.trace->about()).size(); ++which) {
        const auto texts = allTexts(run.board(which));
        EXPECT_THAT(texts, IsSupersetOf(telling())) << which;
        EXPECT_THAT(texts, Contains(HasSubstr("20 more nodes"))) << which;
    }
}

TEST_F(ManyNodes, TheTimelineFoldsOnlyEqualOnes)
{
    const auto texts = allTexts(run.whole({.selected = NodeId(19)}));
    EXPECT_THAT(texts, IsSupersetOf(telling()));
    EXPECT_THAT(texts, Contains(ContainsRegex(" \\+(19|20)$")));

    OverviewIndex index(run.trace);
    index.grow();
    const auto groups = groupSimilarMembers(index, run.state.now, run.state.now, {NodeId(19)}, 9);
    ASSERT_EQ(groups.size(), 1U);
    EXPECT_EQ(groups.front().size(), 21U);
    EXPECT_THAT(groups.front(),
                Not(Contains(testing::AnyOf(run.leader(), NodeId(19), NodeId(23), NodeId(24)))));
    EXPECT_THAT(groupSimilarMembers(index, run.state.now, run.state.now, {}, 25),
                testing::IsEmpty());
}

TEST(ShortNames, LeaveOutWhatAllHaveInCommon)
{
    EXPECT_THAT(shortNames({"etcd-0.etcd.prod.svc.cluster.local:2379",
                            "etcd-1.etcd.prod.svc.cluster.local:2379", "n3"}),
                ElementsAre("etcd-0", "etcd-1", "n3"));
    EXPECT_THAT(shortNames({"192.168.100.101:2379", "192.168.100.102:2379"}),
                ElementsAre("192.168.100.101", "192.168.100.102"));
    EXPECT_THAT(shortNames({"http://db.example.org:7001", "http://db.example.org:7002"}),
                ElementsAre("db:7001", "db:7002"));
    EXPECT_THAT(shortNames({"prod-eu-west-consul-server-9", "prod-eu-west-consul-server-10"}),
                ElementsAre("server-9", "server-10"));
    EXPECT_THAT(shortNames({"redis.frankfurt.example.org", "redis.dublin.example.org"}),
                ElementsAre("redis.frankfurt", "redis.dublin"));
}

TEST(ShortNames, StayDifferent)
{
    const std::vector<std::vector<std::string>> clusters{
        {"etcd-0", "etcd-0.etcd.prod.svc"},
        {".aaaaaaaaaaaaaaaaaaaa", ":1234567890123456789"},
        {"aaaaaaaaaaXaaaaaaaaaa", "aaaaaaaaaaYaaaaaaaaaa"},
        {"a-a-a-a-a-a-a-a-a-a", "a-a-a-a-a-a-a-a-a-a-a"},
        {"[2001:db8::1234:1]:2379", "[2001:db8::1234:2]:2379"},
        {"北京机房第一号服务器甲", "北京机房第一号服务器乙"}};
    for (const auto& names : clusters) {
        const auto shown = shortNames(names);
        EXPECT_NE(shown[0], shown[1]);
        EXPECT_THAT(shown, Not(Contains("")));
    }
}

TEST(ShortNames, AreInAllPictures)
{
    FreeRun run("cluster raft nodes=3 seed=1\nrun 1s\ncrash n2\nrun 1s\n");
    auto about = run.trace->about();
    for (auto& member : about.members) {
        member.name = "raft-" + member.name + ".raft.production.svc.cluster.local";
    }
    run.trace = run.trace->fork(run.state.event, about);
    TimelineIndex index(run.trace);
    index.grow();
    const auto messages = drawTimeline(index, TimeScale{.gutter = 90}.fitted({}, run.state.now),
                                       {.lanes = allLanes(index)}, SvgMeasure());
    for (const auto& drawing : {run.nodes(), run.board(), run.whole(), messages}) {
        EXPECT_THAT(allTexts(drawing), IsSupersetOf({"raft-n1", "raft-n2", "raft-n3"}));
        EXPECT_THAT(allTexts(drawing), Not(Contains(HasSubstr("production"))));
    }
}

} // namespace

} // namespace lightcone::render
