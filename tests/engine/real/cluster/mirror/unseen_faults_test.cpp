/// Slow disks, frozen processes and earlier restarts, of which no act tells the explorer.

#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/render/drawing/absence.h"
#include "engine/trace/origins.h"
#include "tests/engine/explain/episodes/explained_run.h"
#include "tests/engine/real/cluster/mirror/watched_raft.h"

namespace lightcone::real::cluster::mirror {
namespace {

using namespace std::chrono_literals;

/// The parameter shifts the faults against the timers and the syncs.
class UnseenFaults : public WatchedRaft, public ::testing::WithParamInterface<int>
{
protected:
    UnseenFaults()
    {
        const auto real = std::make_shared<scenario::parser::Plan>(*plan);
        real->about.origin = trace::realNodesOrigin;
        plan = real;
        bootAll();
        watch(1s);
        watch(500ms + GetParam() * 30ms, true);
        leader = story().status.leaders.at(0).value - 1;
    }

    ClusterNode& afterLeader(std::size_t places) { return *cluster.nodes[(leader + places) % 3]; }

    [[nodiscard]] explain::episodes::EpisodeLog story() const
    {
        MirroredRun run(plan);
        for (const auto& input : watcher->inputs) {
            run.applyInput(input);
        }
        return explain::episodes::episodeLogOf(run.trace(), nullptr, EventId(run.trace()->size()),
                                               {});
    }

    [[nodiscard]] std::string narration() const
    {
        return explain::episodes::textOf(story(), watcher->trace->about());
    }

    void freezeLeader()
    {
        afterLeader(0).setFrozen(true);
        watch(1s, true);
        afterLeader(0).setFrozen(false);
        watch(2s, true);
    }

    std::size_t leader = 0;
};

TEST_P(UnseenFaults, TwoSlowDisksAreWhyALeaderStepsDown)
{
    afterLeader(1).slowDisk(1s);
    afterLeader(2).slowDisk(1s);
    watch(2s, true);
    const std::array followers{"n2 and n3", "n1 and n3", "n1 and n2"};
    EXPECT_THAT(
        narration(),
        ::testing::HasSubstr(std::string("the disks of ") + followers.at(leader) + " were slow"));
}

TEST_P(UnseenFaults, AFrozenLeaderHasNoSlowDisk)
{
    freezeLeader();
    EXPECT_THAT(narration(), ::testing::HasSubstr("The previous leader was"));
    EXPECT_THAT(narration(), ::testing::Not(::testing::HasSubstr("disk")));
}

TEST_P(UnseenFaults, OneSlowDiskIsNotWhyAFrozenLeaderIsMissed)
{
    afterLeader(1).slowDisk(600ms);
    watch(1s + GetParam() * 70ms, true);
    freezeLeader();
    EXPECT_THAT(narration(), ::testing::Not(::testing::HasSubstr("because the disk")));
}

TEST_P(UnseenFaults, TheTimeOfALeaderWithoutARecordIsNoOutage)
{
    afterLeader(0).setPaused(true);
    watch(2s, true);
    afterLeader(0).setPaused(false);
    watch(3s, true);
    auto& successor = *cluster.nodes[story().status.leaders.at(0).value - 1];
    successor.crash();
    watch(1s, true);
    successor.boot(true);
    watch(1s, true);
    watcher.reset();
    watch(1s, true);
    const auto late = story();
    for (const auto& each : explain::episodes::flattened(late.episodes)) {
        EXPECT_LT(each.impact.outage, 1s) << narration();
        EXPECT_FALSE(each.is(explain::episodes::EpisodeType::Elected)
                     && (each.formerLeader || each.follows))
            << narration();
    }
    EXPECT_THAT(narration(), ::testing::HasSubstr("did before is not recorded"));
    EXPECT_EQ(late.status.leaders.size(), 1U);
}

TEST_F(WatchedRaft, ACardClaimsNoMoreThanIsRecorded)
{
    auto about = plan->about;
    EXPECT_EQ(render::unstartedLabel(about, nullptr, {}, {}, {}), "not started");
    about.origin = trace::realNodesOrigin;
    EXPECT_EQ(render::unstartedLabel(about, nullptr, {}, {}, {}), "not observed");
    cluster.nodes[0]->setSkew(-30ms); // as the delay of a busy connection makes it look
    cluster.nodes[1]->setSkew(-3s);
    bootAll();
    watch(2s);
    EXPECT_EQ(watcher->world.state().nodes[0].clockOffset, 0s);
    EXPECT_LT(watcher->world.state().nodes[1].clockOffset, -2s);
}

INSTANTIATE_TEST_SUITE_P(Shifted, UnseenFaults, ::testing::Range(0, 8));

} // namespace
} // namespace lightcone::real::cluster::mirror
