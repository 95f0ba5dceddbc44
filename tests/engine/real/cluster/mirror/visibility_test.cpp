#include "engine/analysis/requests/request_model.h"
#include "engine/explain/episodes/episode_finder.h"
#include "engine/explain/episodes/episode_text.h"
#include "engine/real/cluster/mirror/mirrored_run.h"
#include "engine/render/drawing/absence.h"
#include "engine/render/timeline/overview_index.h"
#include "engine/scenario/parser/binding.h"
#include "engine/session/runner/linearizability.h"
#include "engine/session/watching/polled_run.h"
#include "engine/trace/coverage.h"
#include "engine/trace/losses.h"
#include "engine/trace/origins.h"
#include "tests/engine/real/cluster/mirror/live_watcher.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

/// Members that are not seen or were removed, and what checks remember across gaps.
namespace lightcone::real::cluster::mirror {
namespace {

using explain::episodes::EpisodeType;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

class PartlySeen : public ::testing::Test
{
protected:
    void start(const std::string& settings)
    {
        plan = preparePlan(scenario::parser::parseScenario("cluster " + settings + "\n").value())
                   .value();
        auto real = std::make_shared<scenario::parser::Plan>(*plan);
        real->about.origin = trace::realNodesOrigin;
        plan = real;
        watcher.reset();
        nodes = std::make_unique<LiveCluster>(*plan->protocol, plan->setup, 7);
        for (auto& each : nodes->nodes) {
            each->setSkew({});
            each->boot(false);
        }
    }

    void watch(cluster::WatchFrom from = cluster::WatchFrom::Oldest)
    {
        watcher = std::make_unique<LiveWatcher>(*nodes, plan, from);
        pass(400);
    }

    void pass(int rounds)
    {
        for (int i = 0; i < rounds; ++i) {
            nodes->pass(std::chrono::milliseconds(10));
            if (watcher) {
                watcher->poll();
            }
        }
    }

    ClusterNode& member(std::uint32_t id) { return nodes->node(NodeId(id)); }

    /// Each node gets it as a request of another client.
    void ask(const std::string& words, int rounds = 30)
    {
        Bytes body;
        requestOf(scenario::parser::SourceText{words}, *plan).value()->encode(body);
        for (auto& each : nodes->nodes) {
            each->ask({clientId(++m_clients), 1}, body);
        }
        pass(rounds);
    }

    void peersReportRemoval(std::uint32_t id)
    {
        watcher->take({.node = NodeId(id),
                       .at = watcher->world.inputTime(),
                       .what = NodeHint{NodeHint::Kind::Removed}.toRemark()});
    }

    /// All nodes are killed after the request, and these return with their disks from before it.
    void rollBack(const std::string& request,
                  const std::function<bool(const node::Member&)>& isOlder)
    {
        std::vector<std::unique_ptr<node::Disk>> copies;
        for (auto& each : nodes->nodes) {
            copies.push_back(each->copyDisk());
        }
        ask(request);
        for (auto& each : nodes->nodes) {
            each->crash();
        }
        pass(50);
        for (const auto& each : plan->setup->members) {
            if (isOlder(each)) {
                nodes->node(each.id).restoreDisk(*copies[each.id.value - 1]);
                nodes->node(each.id).boot(true);
            }
        }
        pass(500);
    }

    [[nodiscard]] std::vector<std::string> broken() const
    {
        std::vector<std::string> names;
        for (const auto& each : watcher->world.monitor().checks()) {
            if (each.verdict.isViolated()) {
                names.push_back(each.card.name);
            }
        }
        return names;
    }

    static explain::episodes::EpisodeLog storyIn(const trace::TracePtr& trace)
    {
        return explain::episodes::episodeLogOf(trace, nullptr, EventId(trace->size()), {});
    }

    /// Also fills `run`.
    explain::episodes::EpisodeLog story()
    {
        run = std::make_unique<MirroredRun>(plan);
        for (const auto& input : watcher->inputs) {
            run->applyInput(input);
        }
        return storyIn(run->trace());
    }

    std::ptrdiff_t found(EpisodeType type)
    {
        return std::ranges::count(story().findings, type, &explain::episodes::Episode::type);
    }

    static void expectRemoved(const trace::TracePtr& trace, NodeId id)
    {
        const auto reported = storyIn(trace);
        EXPECT_TRUE(reported.status.removed == std::vector{id});
        EXPECT_EQ(reported.status.down.size() + reported.status.silent.size()
                      + reported.status.unseen.size(),
                  0U);
        for (const auto& each : reported.findings) {
            EXPECT_FALSE(each.kind == explain::episodes::EpisodeKind::Fault && each.open)
                << each.name();
        }
        EXPECT_EQ(render::unstartedLabel(trace->about(), trace.get(), id, reported.last, {}),
                  "removed");
        render::OverviewIndex overview(trace);
        overview.grow();
        EXPECT_TRUE(std::ranges::none_of(overview.absencesOf(id, trace::Life::Crashed),
                                         &render::TimeSpan::isOpen));
    }

    scenario::parser::PlanPtr plan;
    std::unique_ptr<LiveCluster> nodes;
    std::unique_ptr<LiveWatcher> watcher;
    std::unique_ptr<MirroredRun> run;

private:
    std::uint32_t m_clients = 0;
};

TEST_F(PartlySeen, AMemberThatCameAndWentBeforeTheWatchBreaksNoCheck)
{
    start("raft nodes=3 spares=1");
    pass(100);
    ask("addServer n4");
    for (std::uint32_t slow = 1; slow <= 3; ++slow) { // so that a majority needs n4
        member(slow).slowDisk(std::chrono::milliseconds(40));
        ask("put x 1");
        member(slow).slowDisk({});
    }
    ask("removeServer n4");
    member(4).crash();
    watch();
    EXPECT_FALSE(watcher->world.isConsistentCut());
    EXPECT_THAT(explain::episodes::formatClusterStatus(story(), plan->about, {}),
                Contains("n4 is not observed."));

    peersReportRemoval(4);
    const auto steps = watcher->world.monitor().steps();
    ask("put x 2");
    EXPECT_GT(watcher->world.monitor().steps(), steps);
    EXPECT_THAT(broken(), IsEmpty());
    EXPECT_EQ(found(EpisodeType::Removed), 1);
    expectRemoved(run->trace(), NodeId(4));
}

TEST_F(PartlySeen, AMemberThatStopsForItsRemovalIsNotDownInAnyPart)
{
    start("raft nodes=3");
    watch();
    ask("removeServer n3", 100);
    member(3).stops("an operator has removed this member");
    pass(10);
    member(3).crash();
    pass(300);
    EXPECT_EQ(found(EpisodeType::Stop) + found(EpisodeType::Crash) + found(EpisodeType::Silence),
              0);
    EXPECT_EQ(found(EpisodeType::Removed), 1);
    expectRemoved(run->trace(), NodeId(3));
    EXPECT_TRUE(watcher->world.isConsistentCut());

    expectRemoved(MirroredRun(run->world()).trace(), NodeId(3));
    MirroredRun stored(plan);
    stored.applyInput(run->world().partStartWithStates());
    for (const auto& input : run->world().carriedOverInputs()) {
        stored.applyInput(input);
    }
    expectRemoved(stored.trace(), NodeId(3));
}

TEST_F(PartlySeen, ARemovalEndsTheCrashOfItsMember)
{
    start("raft nodes=3");
    watch();
    member(3).crash();
    pass(200);
    ask("removeServer n3");
    EXPECT_EQ(story().status.down.size(), 1U);
    peersReportRemoval(3);
    pass(10);
    EXPECT_EQ(found(EpisodeType::Crash), 1);
    expectRemoved(run->trace(), NodeId(3));
}

TEST_F(PartlySeen, PollsShowARemovalToo)
{
    start("raft nodes=3");
    auto about = plan->about;
    about.origin = trace::watchedOrigin;
    session::PolledRun polled(about, {}, {});
    polled.addPoll({.member = about.members[2], .whyNoResponse = "gives no answer: refused"});
    polled.addPoll({.member = about.members[2], .notes = {std::string(trace::removalNote)}});
    expectRemoved(polled.trace(), NodeId(3));
    expectRemoved(
        session::PolledRun::partOf(*polled.states(), polled.last(), polled.last(), {}, {}).trace(),
        NodeId(3));
}

TEST_F(PartlySeen, AWriteThatIsGoneAfterAGapIsTold)
{
    const std::map<std::string, std::string> checks{
        {"raft nodes=3", "leader completeness"},
        {"paxos nodes=3", "agreement"},
        {"replication", "no acknowledged write is lost"},
        {"replication strategy=quorum", ""},
        {"partitioning", ""}};
    for (const auto& [settings, check] : checks) {
        SCOPED_TRACE(settings);
        start(settings);
        watch();
        ask("put a 1");
        rollBack("put paid yes", [](const node::Member& each) { return each.name != "n1"; });
        ask("get paid");
        ask("put b 1");
        EXPECT_GE(found(EpisodeType::MissedWrite), 1);
        EXPECT_EQ(
            session::linearizabilityOf(run->trace(), run->world().last(), 100'000).verdict.status(),
            analysis::checkers::VerdictStatus::Suspect);
        if (!check.empty()) {
            EXPECT_THAT(broken(), Contains(check));
        }
    }
}

TEST_F(PartlySeen, ACommitThatIsGoneAfterAGapIsTold)
{
    start("two_phase_commit");
    watch();
    rollBack("transfer a b 0", [](const node::Member& each) { return each.id != NodeId(1); });
    EXPECT_THAT(broken(), ElementsAre("acknowledged commits survive"));
}

TEST_F(PartlySeen, AStepThatIsDoneAgainAfterAGapIsTold)
{
    start("saga mistake=notIdempotent script=\"service shop left=5 saga sell step pack on shop: "
          "take left 1 pivot\"");
    watch();
    member(1).deafen();
    ask("start sell", 2);
    ask("start sell", 2);
    member(1).setPaused(true);
    pass(50);
    member(2).crash();
    pass(50);
    member(2).boot(true);
    pass(50);
    ASSERT_THAT(broken(), IsEmpty());
    member(1).setPaused(false);
    pass(2); // one retry
    member(1).setPaused(true);
    pass(50);
    EXPECT_THAT(broken(), ElementsAre("effects exactly once"));
}

TEST_F(PartlySeen, AReadIsNotStaleIfItsWriteMayHaveDiedWithARecord)
{
    start("raft nodes=3");
    watch();
    ask("put x 1");
    ask("delete x", 0);
    nodes->pass(std::chrono::milliseconds(30));
    for (auto& each : nodes->nodes) {
        each->crash();
        each->boot(true);
    }
    pass(500);
    ask("get x");
    EXPECT_EQ(found(EpisodeType::MissedWrite), 1);
    EXPECT_EQ(found(EpisodeType::Stale), 0);
    EXPECT_EQ(
        analysis::requests::RequestModel(*run->trace(), run->world().last()).staleReads().size(),
        0U);
    EXPECT_THAT(broken(), IsEmpty());
}

TEST_F(PartlySeen, StaleReadsAreCountedAgainAfterAGap)
{
    start("replication strategy=quorum r=1 w=1");
    watch();
    rollBack("get x", [](const node::Member&) { return true; });
    nodes->loss = 1;
    member(3).setPaused(true);
    ask("put x 1");
    member(3).setPaused(false);
    ask("get x");
    EXPECT_EQ(found(EpisodeType::MissedWrite), 0);
    EXPECT_EQ(found(EpisodeType::Stale), 1);
    EXPECT_EQ(
        analysis::requests::RequestModel(*run->trace(), run->world().last()).staleReads().size(),
        1U);
}

TEST_F(PartlySeen, AFailoverLosesAWriteFromBeforeAGap)
{
    start("replication acknowledge=async");
    watch();
    rollBack("put gone 1", [](const node::Member& each) { return each.name != "n1"; });
    story();
    const auto losses = run->view().trace->losses().upTo(run->world().last());
    ASSERT_EQ(losses.size(), 1U);
    EXPECT_THAT(losses[0].text, ::testing::EndsWith("without the writes of gone"));
}

} // namespace
} // namespace lightcone::real::cluster::mirror
