#include "tests/engine/real/logs/etcd_lines.h"
#include "tests/engine/real/logs/foreign_run.h"
#include "tests/engine/real/logs/text_run.h"

#include <gmock/gmock.h>

namespace lightcone::real::logs {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

constexpr std::string_view zapForm =
    R"({{"level":"info","ts":"2026-03-01T12:00:{0:06.3f}Z","logger":"raft","msg":"{2}"}})";

std::vector<std::string> winOf(const std::string& node, const std::string& voter)
{
    return {"1 " + node + " became candidate at term 5",
            "1.1 " + node + " received MsgVoteResp from " + voter + " at term 5",
            "1.2 " + node + " became leader at term 5"};
}

TEST(PastedLogs, SentencesAreFoundBehindAnyPrefix)
{
    const std::string capnslog = "2026-03-01 12:00:{0:09.6f} I | raft: {2}";
    for (const std::string prefix :
         {"etcd-1.log:", "logs/etcd-1.log:57:", "10.0.0.1: ", "> > ", "    ", "[member one] ",
          "15:04:05 etcd1 | ", "> Mar 01 12:00:01 cp k3s[8]: "}) {
        for (const auto& form : {std::string(zapForm), capnslog}) {
            const ForeignRun etcd("Why?\n" + etcdLog(winOf("A", "B"), prefix + form + "\n"));
            EXPECT_THAT(etcd.summaries(), ElementsAre(HasSubstr("campaigned for 200 ms")))
                << prefix << form;
        }
    }
    const ForeignRun docker(etcdLog(winOf("A", "B"),
                                    R"({{"log":")" + capnslog
                                        + R"(\n","stream":"stderr"}})"
                                          "\n"));
    EXPECT_THAT(docker.summaries(), ElementsAre(StartsWith("aaaaaaaaaaaa won term 5")));
}

TEST(PastedLogs, AFileKeepsItsOrderWithinThePrecisionOfItsTimestamps)
{
    const auto run = runOfText("2026-03-04 10:00:05.400100 I | rafthttp: started peer a1\n"
                               "raft2026/03/04 10:00:05 INFO: b2 became follower at term 1\n"
                               "cache warmed\n"
                               "raft2026/03/04 10:00:05 INFO: b2 became follower at term 4\n"
                               "cache warmed again\n"
                               "raft2026/03/04 10:00:04 INFO: b2 became candidate at term 1\n");
    EXPECT_THAT(linesOfRun(run),
                ElementsAre(HasSubstr("candidate"), HasSubstr("started peer"),
                            HasSubstr("follower at term 1"), HasSubstr("term 4")));
}

TEST(PastedLogs, APrefixTellsWhoseShutdownItIs)
{
    const std::string form = "2026-03-01 12:00:{0:09.6f} I | raft: {2}\n";
    const ForeignRun etcd(
        etcdLog({"1 B received MsgVoteResp from A at term 2"}, "<two> " + form)
        + etcdLog({"2 A became follower at term 2"}, "<one> " + form)
        + etcdLog({"3 received terminated signal, shutting down..."}, "<two> " + form));
    EXPECT_THAT(etcd.summaries(), ElementsAre(StartsWith("bbbbbbbbbbbb was shut down")));
}

TEST(PastedLogs, EtcdIsFoundAfterOtherLinesOfAnyLength)
{
    std::string log;
    while (log.size() < 100'000) {
        log += "Mar 01 12:00:00 cp k3s[8]: I0301 12:00:00.000000 8 a.go:1] synced an object\n";
    }
    const ForeignRun etcd(
        log
        + etcdLog(winOf("A", "B"), "Mar 01 12:00:01 cp k3s[8]: " + std::string(zapForm) + "\n"));
    EXPECT_EQ(etcd.run.report.format, "a log of etcd");
    EXPECT_EQ(etcd.run.report.withFacts, 3U);
    EXPECT_EQ(etcd.run.report.withTimeAndNode, etcd.run.report.lines);
}

TEST(PastedLogs, ClustersThatNeverNameEachOtherAreTwoRuns)
{
    const ForeignRun apart(etcdLog(winOf("A", "B"))
                           + etcdLog(winOf("dddddddddddd", "eeeeeeeeeeee")));
    EXPECT_EQ(apart.runs.size(), 2U);
    EXPECT_FALSE(apart.accuses());
    EXPECT_EQ(ForeignRun(etcdLog(winOf("A", "B")) + etcdLog(winOf("C", "B"))).broken().size(), 2U);
    const ForeignRun unsure({{"a", etcdLog({"1 A became leader at term 5"})},
                             {"b", etcdLog({"1 B became leader at term 5"})}});
    EXPECT_EQ(unsure.unchecked(true), Text{"One leader a term at 1"});
}

TEST(PastedLogs, MembersThatAllStartWithoutDataAreANewCluster)
{
    const auto start = [](int second, char id) {
        return fmt::format("2026-03-01 12:00:{:02}.000000 I | etcdserver: starting member {} in "
                           "cluster cdcdcdcd\n",
                           second, std::string(12, id));
    };
    const auto first = start(0, 'a') + start(0, 'b')
        + etcdLog({"1 A became leader at term 5", "1 B became follower at term 5"});
    const auto wiped = start(30, 'b') + etcdLog({"30.1 B became follower at term 0"});
    const ForeignRun both(first + wiped + start(31, 'a')
                          + etcdLog({"35 B became leader at term 5"}));
    ASSERT_EQ(both.runs.size(), 2U);
    EXPECT_EQ(both.runs[1].report.name, "cluster cdcdcdcd, started without data in line 5");
    EXPECT_EQ(accusationsOf(both.runs[1]), Texts{});
    EXPECT_FALSE(both.accuses());

    const ForeignRun one(first + wiped + etcdLog({"35 A became follower at term 6"}));
    EXPECT_EQ(one.runs.size(), 1U);
    EXPECT_TRUE(one.accuses());
}

TEST(PastedLogs, AnExcerptMayBeginWithinAStart)
{
    const ForeignRun etcd(
        etcdLog({"0.9 now serving peer/client/metrics", "1 A is starting a new election at term 4"},
                std::string(zapForm) + "\n")
        + etcdLog(winOf("A", "B"), std::string(zapForm) + "\n"));
    EXPECT_THAT(etcd.summaries(), ElementsAre(HasSubstr("had just started")));
}

TEST(PastedLogs, ALeadersBandEndsWhenAnotherLeadsAfterItsLastLine)
{
    const ForeignRun etcd(
        etcdLog(winOf("A", "B"))
        + etcdLog({"9 B became candidate at term 6", "9.1 B became leader at term 6"}));
    const auto& lanes = etcd.run.trace->lanes();
    const auto& last = lanes[lanes.size() - 1];
    EXPECT_EQ(etcd.name(last.node), "aaaaaaaaaaaa");
    EXPECT_EQ(last.tone, describe::Tone::Neutral);
    EXPECT_EQ(etcd.last("aaaaaaaaaaaa", "role"), "leader");
}

TEST(PastedLogs, EachProductOfAJournalIsARun)
{
    const auto wins = [](const std::string& unit, const std::string& module, int port) {
        const auto prefix = fmt::format(
            "Mar 01 12:00:01 host {}[7]: 2026-03-01T12:00:01.100Z [INFO]  {}: ", unit, module);
        return fmt::format(
            "{0}entering candidate state: node=\"Node at h:{1} [Candidate]\" term=2\n"
            "{0}election won: term=2 tally=2\n",
            prefix, port);
    };
    const ForeignRun journal(wins("consul", "agent.server.raft", 8300)
                             + wins("nomad", "nomad.raft", 4647)
                             + etcdLog(winOf("A", "B"), "Mar 01 12:00:01 host etcd[9]: {2}\n"));
    ASSERT_EQ(journal.runs.size(), 3U);
    for (const auto& run : journal.runs) {
        EXPECT_EQ(accusationsOf(run), Texts{});
    }
    EXPECT_EQ(journal.runs[2].report.name, "Nomad of h:4647");
}

TEST(PastedLogs, ALogOfAnotherTimeZoneIsShiftedAsAWhole)
{
    const ForeignRun etcd({{"a", etcdLog(winOf("A", "B"))},
                           {"b",
                            etcdLog({"1.05 B [logterm: 4, index: 9, vote: 0] cast MsgVote for A "
                                     "[logterm: 4, index: 9] at term 5"},
                                    "2026-03-01 17:30:{0:09.6f} {1} | raft: {2}\n")}});
    ASSERT_EQ(etcd.run.report.corrections.size(), 1U);
    EXPECT_EQ(etcd.run.report.corrections[0].shift, -std::chrono::minutes(330));
    EXPECT_EQ((*etcd.run.trace)[EventId(etcd.run.trace->size())].at,
              Instant(std::chrono::milliseconds(200)));
}

TEST(PastedLogs, AMembersIdAndItsLongAddressAreOneShortLane)
{
    const std::string prefix = "2026-03-01T12:00:01.100Z [DEBUG] storage.raft: ";
    const auto run = runOfText(
        prefix + "entering candidate state: node=\"Node at v-0.v.ns.svc:8201 [Candidate]\" term=5\n"
        + prefix + "asking for pre-vote: term=5 from=two address=v-1.v.ns.svc:8201\n" + prefix
        + "pre-voting for self: term=5 id=one\n" + prefix
        + "pre-vote granted: from=one term=5 tally=1\n");
    EXPECT_THAT(nodesOfRun(run), ElementsAre("v-0", "v-1"));
}

TEST(PastedLogs, IndentedAndQuotedLinesWithTimesAreEvents)
{
    for (const std::string prefix : {"    ", "> ", "n1.log:"}) {
        const auto run =
            runOfText(prefix + "12:00:01.5 INFO one\n" + prefix + "12:00:02.5 INFO two\n");
        EXPECT_EQ(run.report.withTimeAndNode, 2U) << prefix;
        EXPECT_EQ(run.report.withFacts, 0U) << prefix;
        EXPECT_EQ(run.report.notUnderstood, 0U) << prefix;
    }
}

TEST(PastedLogs, ANestedTimeIsFoundAndAThreadIsNoNode)
{
    EXPECT_EQ(runOfText(R"({"t":{"$date":"2026-03-01T12:00:00.100+00:00"},"msg":"a"})"
                        "\n")
                  .report.withTimeAndNode,
              1U);
    const auto run = runOfText("I260301 12:00:00.100000 1 a/b.go:10  [n1] one\nI260301 "
                               "12:00:01.100000 44 a/b.go:11  [n1] two\n");
    EXPECT_THAT(nodesOfRun(run), ElementsAre("n1"));
    EXPECT_EQ(run.report.withTimeAndNode, 2U);
}

TEST(SystemMappings, ZooKeeperGetsEpochsAndTheReason)
{
    const auto line = [](int node, int second, const std::string& text) {
        return fmt::format("2026-03-01 12:00:{:02},100 [myid:{}] - INFO  "
                           "[QuorumPeer[myid={}]:QuorumPeer@1] - {}\n",
                           second, node, node, text);
    };
    const auto leads = [&](int node, int second, int epoch) {
        return line(node, second, "LOOKING") + line(node, second, "LEADING")
            + line(node, second,
                   fmt::format("Have quorum of supporters, sids: [[1, 2]]; starting up and setting "
                               "last processed zxid: 0x{:x}00000000",
                               epoch));
    };
    const ForeignRun zoo(
        {{"1.out",
          leads(1, 1, 11)
              + line(1, 8, "Shutdown called. For the reason Not sufficient followers synced")},
         {"2.out",
          leads(2, 9, 12)
              + line(2, 20,
                     "Notification: my state:LEADING; n.sid:1, n.state:LEADING, n.leader:1")}});
    EXPECT_EQ(zoo.run.report.format, "a log of ZooKeeper");
    EXPECT_THAT(zoo.summaries().back(),
                StartsWith("n2 won epoch 12\nn1, the leader of epoch 11, lost its quorum"));
    EXPECT_EQ(zoo.last("n2", "epoch"), "12");
    EXPECT_EQ(zoo.run.trace->about().card.invariants.size(), 1U);
    EXPECT_FALSE(zoo.accuses());
}

TEST(SystemMappings, PatroniGetsTimelinesAndIsNotJudged)
{
    const ForeignRun patroni(
        "2026-03-01 12:00:01,000 INFO: no action. I am (pg1), the leader with the lock\n"
        "2026-03-01 12:00:05,000 INFO: switchover: demoting myself\n"
        "2026-03-01 12:00:05,001 INFO: Demoting self (graceful)\n"
        "And on the other one:\n"
        "2026-03-01 12:00:06,000 INFO: promoted self to leader by acquiring session lock\n"
        "2026-03-01 12:00:06.010 UTC [7] LOG:  selected new timeline ID: 4\n"
        "2026-03-01 12:00:07,000 INFO: Lock owner: pg2; I am pg2\n");
    EXPECT_THAT(
        patroni.summaries(),
        ElementsAre(
            StartsWith("pg1 leads"),
            StartsWith(
                "pg2 leads in timeline 4\npg1, the previous leader, transferred leadership.")));
    EXPECT_TRUE(patroni.run.trace->about().card.invariants.empty());
}

/// A folder of Jepsen whose only operation lasts from 12:00:10 to 12:00:20.
ImportedRun jepsenFolderWith(const std::string& name, const std::string& log)
{
    auto inputs = logFiles({"t/1/history.edn",
                            "{:type :invoke, :process 0, :f :read, :time 1000000000}\n"
                            "{:type :ok, :process 0, :f :read, :value nil, :time 11000000000}\n",
                            "t/1/jepsen.log",
                            "2026-03-01 12:00:10,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: "
                            "0\t:invoke\t:read\tnil\n",
                            "t/1/" + name, log});
    inputs.back().inFolder = true;
    return runsOfText(inputs).front();
}

Texts kindsBeside(const ImportedRun& run)
{
    using trace::Kind;
    return narrationOf(run, [](EventId, const trace::Event& event, const trace::Logged&) {
        return std::string(event.kind == Kind::Request     ? "request"
                               : event.kind == Kind::Reply ? "reply"
                               : event.kind == Kind::Crash ? "crash"
                                                           : "");
    });
}

TEST(JepsenNodeLogs, ACrashStandsBesideTheOperationsAlsoFromAnotherTimeZone)
{
    for (const std::string hour : {"12", "14"}) {
        const auto run = jepsenFolderWith(
            "n1/db.log", "2026-03-01 " + hour + ":00:15.000 === ASSERTION FAILED ===\n");
        EXPECT_THAT(kindsBeside(run), ElementsAre("request", "crash", "reply")) << hour;
        EXPECT_THAT(nodesOfRun(run), ElementsAre("n1"));
    }
}

TEST(JepsenNodeLogs, ALogWithoutTimesGivesOnlyItsCrash)
{
    const auto run = jepsenFolderWith("node-logs/n0.log",
                                      "received a message\npanic: no such key\n\ngoroutine 1:\n");
    EXPECT_THAT(kindsBeside(run), ElementsAre("request", "reply", "crash"));
    EXPECT_THAT(linesOfRun(run), testing::Not(Contains(HasSubstr("received"))));
    EXPECT_THAT(run.report.remarks, Contains(HasSubstr("only crashes")));
}

} // namespace
} // namespace lightcone::real::logs
