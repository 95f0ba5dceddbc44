#include "engine/analysis/requests/request_analysis.h"
#include "tests/engine/analysis/requests/trials.h"

#include <gmock/gmock.h>

namespace lightcone::analysis::requests {
namespace {

using namespace std::chrono_literals;
using Is = FaultCondition::Kind;

struct AnalysedRun
{
    explicit AnalysedRun(const std::string& text)
        : recording(test::recorded(text))
        , analysis(*recording.trace)
    {
        analysis.readEvents(EventId(recording.trace->size()));
    }

    /// When the act of its fault was done.
    [[nodiscard]] Duration actOf(const FaultCondition& condition) const
    {
        const auto& event = analysis.trace()[condition.fault];
        EXPECT_EQ(event.kind, trace::Kind::Act);
        return event.at.time_since_epoch();
    }

    session::Recording recording;
    RequestAnalysis analysis;
};

TEST(RequestAnalysis, TheBaselineLatencyDoesNotFollowAnOverload)
{
    const std::string calm =
        "cluster load_balancer seed=2 clients=80\nload loop=open rate=30/s\nrun 2s\n";
    const auto usual = AnalysedRun(calm).analysis.baselineLatency();
    EXPECT_GT(usual, 0ms);
    EXPECT_EQ(AnalysedRun(calm + "load loop=open rate=500/s\nrun 1s\n").analysis.baselineLatency(),
              usual);
}

TEST(FaultConditions, AChangeBackToThePlannedLinksIsARepair)
{
    for (const std::string links : {"network", "link n1 n2"}) {
        const auto lasting = [&](const char* bandwidth) {
            const AnalysedRun run(
                fmt::format("cluster raft bandwidth=1MB/s latency=\"exp 2ms\"\nat 1s {0} "
                            "bandwidth=9kB/s\nat 2s {0} bandwidth={1}\n",
                            links, bandwidth));
            return run.analysis.conditions().activeConditions().size();
        };
        EXPECT_EQ(lasting("1MB/s"), 0U) << links;
        EXPECT_GT(lasting("500kB/s"), 0U) << links;
    }
}

TEST(FaultConditions, EachLastsFromItsActionUntilItIsRepaired)
{
    const std::vector<std::tuple<std::string, std::string, Is, NodeId>> rows{
        {"crash n1", "restart n1", Is::Down, {}},
        {"pause n1", "resume n1", Is::Paused, {}},
        {"disk n1 slow=9", "disk n1 ok", Is::SlowDisk, {}},
        {"disk n1 forgets=1", "disk n1 ok", Is::BadDisk, {}},
        {"clock n1 skew=+1s", "clock n1 skew=0s", Is::Clock, {}},
        {"cut n2 n1", "heal", Is::Cut, NodeId(2)},
        {"link n1 n2 loss=9%", "link n1 n2 loss=0", Is::LossyLink, NodeId(2)},
        {"link n1 -> n2 latency=9ms", "link n1 n2 reset", Is::SlowLink, NodeId(2)},
    };
    for (const auto& [fault, repair, kind, peer] : rows) {
        SCOPED_TRACE(fault);
        const AnalysedRun run(fmt::format("cluster raft\nat 1s {}\nat 2s {}\n", fault, repair));
        const auto& conditions = run.analysis.conditions();
        const auto found = conditions.during({}, Instant(3s), kind, NodeId(1), peer);
        ASSERT_EQ(found.size(), 1U);
        EXPECT_EQ(run.actOf(found[0]), 1s);
        EXPECT_EQ(found[0].from, Instant(1s));
        EXPECT_EQ(found[0].to, Instant(2s));
        EXPECT_TRUE(conditions.during({}, Instant(999ms), kind, NodeId(1), peer).empty());
        EXPECT_TRUE(conditions.isFaultFreeSince(Instant(2s)));
        EXPECT_FALSE(conditions.isFaultFreeSince(Instant(1999ms)));
    }
}

TEST(FaultConditions, ActiveConditionsKeepTheFaultsThatCausedThem)
{
    const AnalysedRun run("cluster raft nodes=3\nload rate=20/s\nat 1s disk n3 full\n"
                          "at 2s cut n1 -> n2\nat 3s isolate n1\nat 4s heal n1 n3\n");
    std::vector<std::tuple<Is, std::uint32_t, Duration>> present;
    for (const auto& each : run.analysis.conditions().activeConditions()) {
        present.emplace_back(each.kind, each.node.value, run.actOf(each));
    }
    const decltype(present) expected{
        {Is::Down, 3, 1s}, {Is::BadDisk, 3, 1s}, {Is::Cut, 1, 2s}, {Is::Cut, 2, 3s}};
    EXPECT_EQ(present, expected);
}

} // namespace
} // namespace lightcone::analysis::requests
