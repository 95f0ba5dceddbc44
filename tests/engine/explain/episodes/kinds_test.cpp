#include "tests/engine/explain/episodes/explained_run.h"

#include <filesystem>

namespace lightcone::explain::episodes {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::ContainsRegex;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

const std::string raftUnderLoad =
    "cluster raft nodes=5 seed=1 clients=3\nload rate=50/s keys=9\nrun 1s\n";

Episode theOne(const ExplainedRun& run, std::string_view name)
{
    const auto all = flattened(run.story.episodes);
    const auto found = std::ranges::find(all, name, &Episode::name);
    EXPECT_TRUE(found != all.end()) << name << " is not in\n" << textOf(run);
    return found != all.end() ? *found : Episode{};
}

TEST(Episodes, ACrashOfTheLeaderHasItsElectionAndItsCost)
{
    const ExplainedRun run(raftUnderLoad + "crash leader\nrun 2s\n");
    ASSERT_THAT(namesOf(run.story.episodes), ElementsAre("start", "crash"));
    const auto& crash = run.story.episodes.back();
    const auto election = theOne(run, "elected");
    EXPECT_TRUE(crash.open);
    EXPECT_EQ(run.trace()[crash.act].kind, trace::Kind::Act);
    EXPECT_EQ(election.formerLeader, crash.nodes.front());
    EXPECT_EQ(election.trigger.kind, Trigger::Kind::Down);
    EXPECT_EQ(election.trigger.evidence, crash.event);
    EXPECT_EQ(election.epoch, 2U);
    EXPECT_GT(crash.impact.outage, 150ms);
    EXPECT_EQ(run.story.status.leaders, election.nodes);
    EXPECT_EQ(run.story.status.down, crash.nodes);
}

TEST(Episodes, FailedElectionsFoldAndTheLostQuorumIsTheCause)
{
    const ExplainedRun run(raftUnderLoad + "crash n1\ncrash n2\nrun 1s\ncrash n3\nrun 3s\n");
    EXPECT_THAT(textOf(run),
                ContainsRegex("n4 and n5 campaigned [0-9]+ times in 2\\.[0-9]+ s, and never won"));
    EXPECT_THAT(textOf(run),
                HasSubstr("so far: too few nodes were up and connected for a quorum."));
    EXPECT_TRUE(run.story.outages.back().open);
    EXPECT_THAT(textOf(run),
                HasSubstr("Now: There is no leader. No request has succeeded for 3.02 s."));
}

TEST(Episodes, AHandOverIsNoConsequenceOfAFault)
{
    const ExplainedRun run(raftUnderLoad
                           + "crash n1\nrun 100ms\nrequest transferLeadership n2\nrun 1s\n");
    EXPECT_THAT(namesOf(run.story.episodes), ElementsAre("start", "crash", "elected"));
    EXPECT_EQ(theOne(run, "elected").trigger.kind, Trigger::Kind::HandOver);
}

TEST(Episodes, AFastClockIsACauseOnlyWithTheMarkOfItsTimeOut)
{
    const ExplainedRun run("cluster raft nodes=3 seed=1 preVote=false checkQuorum=false\nrun 1s\n"
                           "clock follower drift=20\nrun 1s\n");
    EXPECT_EQ(theOne(run, "elected").trigger.kind, Trigger::Kind::Unknown);
    EXPECT_THAT(textOf(run), HasSubstr("because the clock of n1 was skewed"));
    auto about = run.trace().about();
    about.card.pictures.waits.clear();
    const auto story = episodeLogOf(run.trace().fork(run.last(), about), nullptr, run.last(), {});
    EXPECT_THAT(namesOf(story.episodes), ElementsAre("start", "clock", "elected"));
    EXPECT_THAT(textOf(story, about), HasSubstr("The cause is not known."));
}

TEST(Episodes, ANodeCatchesUpWhatItMissed)
{
    const ExplainedRun run(
        "cluster raft nodes=3 seed=1\nrun 1s\nrequest put a 1\nrun 500ms\ncrash follower\n"
        "request put a 2\nrequest put a 3\nrequest put a 4\nrun 1s\nrestart (not up)\nrun 1s\n");
    EXPECT_THAT(textOf(run), ContainsRegex("is back\n +n. caught up 3 entries within [0-9.]+ ms"));
}

TEST(Episodes, ADeposedLeadersEntriesAreReplaced)
{
    const std::string lines =
        "cluster raft nodes=3 seed=1 clients=2\nrun 1s\nisolate leader\n"
        "request put a 1 from c1 to leader\nrequest put a 2 from c2 to leader\nrun 1s\n";
    EXPECT_THAT(textOf(ExplainedRun(lines)), HasSubstr("leader is missing 2 entries from"));
    EXPECT_THAT(textOf(ExplainedRun(lines + "heal\nrun 1s\n")), HasSubstr("replaced 2 entries on"));
}

TEST(Episodes, AWriteIsLostOnlyIfItsClientWasToldThatItIsDone)
{
    const auto lines = [](const std::string& acknowledge, const std::string& more) {
        return "cluster replication nodes=3 seed=3 acknowledge=" + acknowledge
            + "\nrun 1s\nrequest put x 1\nrun 200ms\nrule drop Ship from n1\n" + more
            + "request put x 2\nrun 40ms\ncrash n1\nunrule\nrun 2s\n";
    };
    const ExplainedRun run(lines("async", ""));
    EXPECT_EQ(theOne(run, "lostWrite").kind, EpisodeKind::LostWrite);
    EXPECT_THAT(textOf(run), HasSubstr("An acknowledged write is lost: x=2."));
    EXPECT_THAT(textOf(ExplainedRun(lines("sync", ""))), Not(HasSubstr("is lost")));
    EXPECT_THAT(textOf(ExplainedRun(lines("async", "cut n1 -> c1\n"))), Not(HasSubstr("is lost")));
}

TEST(Episodes, ABrokenCheckIsNeverNested)
{
    const auto recording = session::openRecording(LIGHTCONE_SOURCE_DIR
                                                  "/resources/scenarios/paxos/two_answers.scenario")
                               .value();
    const auto story =
        episodeLogOf(recording.trace, recording.states, EventId(recording.trace->size()), {});
    const auto broken = std::ranges::find(story.episodes, EpisodeKind::BrokenCheck, &Episode::kind);
    ASSERT_TRUE(broken != story.episodes.end());
    EXPECT_EQ((*recording.trace)[broken->event].kind, trace::Kind::Violation);
    EXPECT_THAT(formatEpisode(*broken, recording.trace->about(), {}).title,
                testing::StartsWith("The invariant “"));
}

TEST(Episodes, ClientsCountAsServedOnlyByARequestThatBeganAfterTheFault)
{
    const auto serviceAfter = [](const std::string& lines) {
        return ExplainedRun(raftUnderLoad + lines).story.status.service;
    };
    EXPECT_EQ(serviceAfter(""), ClusterStatus::Availability::Served);
    EXPECT_EQ(serviceAfter("crash leader\n"), ClusterStatus::Availability::Unknown);
    EXPECT_EQ(serviceAfter("until kind == send and to == c1\ncrash leader\nrun 30ms\n"),
              ClusterStatus::Availability::Unknown);
    EXPECT_EQ(serviceAfter("isolate follower\n"), ClusterStatus::Availability::Unknown);
    EXPECT_EQ(serviceAfter("isolate follower\nrun 100ms\n"), ClusterStatus::Availability::Served);
}

TEST(Episodes, AReadDoesNotShowThatWritesAreServed)
{
    const auto statusAfter = [](const std::string& mode, const std::string& lines) {
        return ExplainedRun(
                   fmt::format("cluster replication {}\nrun 1s\ncrash n2\nrun 1s\ncrash n3\n"
                               "run 1s\nrequest put a 1\nuntil replied\n{}"
                               "request get a\nuntil replied\n",
                               mode, lines))
            .story.status;
    };
    for (const auto* mode : {"acknowledge=sync", "acknowledge=semiSync", "strategy=chain"}) {
        SCOPED_TRACE(mode);
        const auto waiting = statusAfter(mode, "");
        EXPECT_EQ(waiting.service, ClusterStatus::Availability::Partly);
        EXPECT_GE(waiting.outage, std::chrono::seconds(5));
        EXPECT_EQ(statusAfter(mode, "restart n2\nrun 2s\n").service,
                  ClusterStatus::Availability::Served);
    }
    EXPECT_EQ(statusAfter("minCopies=1", "").service, ClusterStatus::Availability::Served);
}

TEST(Episodes, OverloadNeedsNoFault)
{
    const ExplainedRun queued(
        "cluster raft nodes=3 seed=1 clients=2\nrun 1s\nload loop=open rate=900/s\nrun 2s\n");
    EXPECT_THAT(namesOf(queued.story.episodes), ElementsAre("start", "overload"));
    EXPECT_EQ(queued.story.status.service, ClusterStatus::Availability::Partly);
    const ExplainedRun later(raftUnderLoad
                             + "crash follower\nrun 1s\nload loop=open rate=900/s\nrun 2s\n");
    EXPECT_THAT(namesOf(later.story.episodes), ElementsAre("start", "crash", "overload"));
    const ExplainedRun full(
        "cluster load_balancer backends=2 concurrency=1 queueLimit=5 seed=1 clients=100\n"
        "load loop=open rate=500/s keys=50\nrun 2s\n");
    EXPECT_THAT(namesOf(full.story.episodes), Contains("full")) << textOf(full);
    EXPECT_GT(theOne(full, "refused").impact.refused, 10U);
}

TEST(Episodes, ADuelNeedsNoFault)
{
    const std::string cluster =
        "cluster paxos mode=single nodes=5 seed=2 latency=5ms backOff=0ms mostBackOff=0ms "
        "clients=2\nrun 10ms\nrequest propose green from c1 to n1\n";
    const ExplainedRun run(cluster + "request propose blue from c2 to n2\nrun 2s\n");
    EXPECT_THAT(namesOf(run.story.episodes), ElementsAre("start", "outage", "duel"));
    EXPECT_THAT(theOne(run, "duel").nodes, ElementsAre(NodeId(1), NodeId(2)));
    EXPECT_THAT(namesOf(ExplainedRun(cluster + "run 2s\n").story.episodes), ElementsAre("start"));
}

TEST(Episodes, ADeadlockIsACycleOfWaits)
{
    const std::string cluster = "cluster two_phase_commit participants=2 seed=13 latency=5ms "
                                "clients=2 clientTimeout=5s deadlocks=timeout\n"
                                "run 10ms\nrequest transact [add a 1, add b 1] from c1\n";
    const ExplainedRun run(cluster + "request transact [add b 1, add a 1] from c2\nrun 2s\n");
    EXPECT_THAT(namesOf(run.story.episodes), Contains("deadlock")) << textOf(run);
    const ExplainedRun stuck(
        cluster + "rule hold Commit\nrun 60ms\nrequest transact [add a 1] from c2\nrun 200ms\n");
    EXPECT_THAT(namesOf(flattened(stuck.story.episodes)),
                testing::AllOf(Contains("lockTimeout"), Not(Contains("deadlock"))));
}

TEST(Episodes, AnUndoneSagaNeedsNoFaultAndRepeatsFold)
{
    const ExplainedRun run("cluster saga seed=1 clients=2\nload rate=20/s\nrun 10s\n");
    EXPECT_THAT(namesOf(run.story.episodes), ElementsAre("start", "undone", "failed"))
        << textOf(run);
    EXPECT_THAT(textOf(run),
                ContainsRegex("[0-9]+ sagas were compensated\n +The first reason: [a-z]"));
}

TEST(Episodes, TheListStaysShortAndKeepsTheWholeCost)
{
    std::string lines = "cluster raft nodes=3 seed=1\nload rate=10/s\nrun 1s\n";
    for (int i = 0; i < 60; ++i) {
        lines += "crash leader\nrun 1s\nrestart (not up)\nrun 1s\n";
    }
    const ExplainedRun run(lines);
    EXPECT_LE(run.story.episodes.size(), 40U);
    EXPECT_EQ(run.story.episodes.at(1).name(), "earlier");
    std::uint64_t crashes = 0;
    for (const auto& each : flattened(run.story.episodes)) {
        crashes += each.name() == "crash" ? each.count : 0;
    }
    EXPECT_EQ(crashes, 60U);
    Duration unserved{};
    for (const auto& each : run.story.episodes) {
        unserved += each.impact.outage;
    }
    for (const auto& each : run.story.outages) {
        unserved -= each.to - each.from;
    }
    EXPECT_EQ(unserved, 0s);
}

TEST(Episodes, ARecordingTellsTheSameAsItsRun)
{
    const auto path =
        (std::filesystem::path(testing::TempDir()) / "episodes_test.lightcone").string();
    for (const auto& subject : subjects()) {
        const ExplainedRun run(fmt::format("{0}run 1s\ncrash {1}\nrun 1s\nrestart {1}\nrun 1s\n",
                                           subject.opening(2), subject.main));
        ASSERT_TRUE(session::saveRecording(run.recording, path));
        const auto saved = session::openRecording(path).value();
        EXPECT_EQ(textOf(episodeLogOf(saved.trace, saved.states, run.last(), run.story.now),
                         saved.trace->about()),
                  textOf(run));
    }
    std::filesystem::remove(path);
}

TEST(Episodes, ACardWithoutRowsGetsTheGeneralKinds)
{
    const ExplainedRun run("cluster replication nodes=3 seed=1 clients=2\nload rate=30/s\nrun "
                           "1s\ncrash n1\nrun 2s\nrestart n1\nrun 1s\n");
    auto about = run.trace().about();
    about.card.pictures.episodes.clear();
    const auto story =
        episodeLogOf(run.trace().fork(run.last(), about), run.recording.states, run.last(), {});
    EXPECT_THAT(namesOf(flattened(story.episodes)),
                testing::UnorderedElementsAre("start", "crash", "failover", "outage", "slow",
                                              "restart", "catchUp"));
}

/// After the restart, new transactions pass through doubt while the blocked one is still there.
TEST(Episodes, ANodeInDoubtListsOnlyTheLocksThatStay)
{
    const ExplainedRun run(
        "cluster two_phase_commit seed=1 sync=5ms clientTimeout=1s clientPatience=2s cpuTime=10us "
        "nodeBandwidth=80MB/s clients=62\n"
        "load loop=open rate=30/s arrivals=even keys=300 "
        "mix=\"{transact [write a 1, write b 1]}:1\" values=unique\n"
        "at 3.35s crash tm1 for 2.35s\nat 3.95s cut tm1 p1\nat 6.572112311s heal tm1 p1\n"
        "at 8s stop\n");
    const Instant at(5175ms);
    const auto state = run.recording.states->at(eventAt(run.trace(), at));
    int bands = 0;
    for (const auto& band : run.story.nodeStates) {
        if (band.from > at || band.to < at) {
            continue;
        }
        std::vector<std::string> locked;
        for (const auto& lock : state.node(band.nodes.at(0))->state.find("locks")->children()) {
            locked.push_back(lock.find("key")->asText());
        }
        EXPECT_EQ(locked.size(), 1U);
        EXPECT_EQ(band.keys, locked);
        ++bands;
    }
    EXPECT_EQ(bands, 2);
}

TEST(Episodes, ANodeThatIsElectedWithoutTheMissingEntriesHasNotCaughtUp)
{
    const ExplainedRun run(
        "cluster raft nodes=5 seed=2 preVote=false checkQuorum=false maxBatch=1 window=1 "
        "latency=3ms mistake=commitOldTermByCounting "
        "logs=\"n1: 1 2:x=1; n2: 1 2:x=1; n3: 1; n4: 1; n5: 1 3:x=2\"\n"
        "run 5ms\ncrash n5\nrequest campaign to n1\nuntil n1.role == leader\ncut n1 -> n4\n"
        "until size(n3.log) == 2\ncut n1 -> n3\nuntil n1.commitIndex == 2\nrun 20ms\ncrash n1\n"
        "restart n5\nrun 5ms\nrequest campaign to n5\nrun 15ms\nrequest campaign to n5\n"
        "until n5.store.x == 2\nrun 100ms\n");
    EXPECT_THAT(textOf(run), HasSubstr("leader completeness"));
    EXPECT_THAT(textOf(run), Not(HasSubstr("n5 caught up")));
}

} // namespace
} // namespace lightcone::explain::episodes
