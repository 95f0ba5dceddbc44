#include "engine/language/phrases.h"
#include "tests/engine/real/logs/etcd_lines.h"
#include "tests/engine/real/logs/foreign_run.h"

#include <gmock/gmock.h>

namespace lightcone::real::logs {
namespace {

using testing::Contains;
using testing::HasSubstr;

ForeignFiles etcdCrashAndPause()
{
    return {
        {"a.log",
         etcdLog(etcdStart("0", "A", "n1", 1))
             + etcdLog({"1 A became candidate at term 2", "1.1 A became leader at term 2"})
             + etcdLog(etcdStart("8", "A", "n1", 2))
             + etcdLog({"8.5 raft.node: A elected leader B at term 3",
                        "21 A is starting a new election at term 3",
                        "21 A became candidate at term 4",
                        "21 A [logterm: 3, index: 5] sent MsgVote request to B at term 4",
                        "21.2 A became leader at term 4"})},
        {"b.log",
         etcdLog(etcdStart("0", "B", "n2", 1))
             + etcdLog(
                 {"1.2 raft.node: B elected leader A at term 2",
                  "4 !lost the TCP streaming connection with peer A (stream)",
                  "5 B is starting a new election at term 2", "5 B became candidate at term 3",
                  "5 B received MsgVoteResp from B at term 3",
                  "5 B [logterm: 2, index: 4] sent MsgVote request to C at term 3",
                  "5.2 B received MsgVoteResp from C at term 3", "5.5 B became leader at term 3",
                  "25.5 B [logterm: 3, index: 5, vote: B] ignored MsgVote from A [logterm: 3, "
                  "index: 5] at term 3: lease is not expired (remaining ticks: 10)",
                  "25.5 B [term: 3] received a MsgHeartbeat message with higher term from A "
                  "[term: 4]",
                  "25.5 B became follower at term 4"})},
        {"c.log",
         etcdLog(etcdStart("0", "C", "n3", 1))
             + etcdLog(
                 {"5.1 C [term: 2] received a MsgVote message with higher term from B [term: 3]",
                  "5.1 C became follower at term 3",
                  "5.1 C [logterm: 2, index: 4, vote: 0] cast MsgVote for B [logterm: 2, index: "
                  "4] at term 3",
                  "5.6 raft.node: C elected leader B at term 3"})}};
}

TEST(EtcdLogs, ACrashAndAPauseAreToldFromTheLogsAlone)
{
    const ForeignRun etcd(etcdCrashAndPause());
    const auto summaries = etcd.summaries();
    ASSERT_EQ(summaries.size(), 3U);
    EXPECT_EQ(summaries[1],
              "n2 won term 3\n"
              "n1, the leader of term 2, could not be reached by n2.\n"
              "The log of n1 continues with a restart at 12:00:08.000.\n"
              "2026-03-01 12:00:04.000 n2: “lost the TCP streaming connection with peer "
              "aaaaaaaaaaaa (stream)” (b.log:7)\n"
              "12:00:05.500 n2: “became leader at term 3” (b.log:13)\n"
              "n3 voted for n2.\n"
              "n2 campaigned for 500 ms.");
    EXPECT_THAT(summaries[2],
                HasSubstr("The heartbeats of n2, the leader of term 3, stopped reaching n1.\n"
                          "Lightcone recognised no cause in the log of n2."));
    EXPECT_THAT(summaries[2], HasSubstr("n2 refused n1: its leader's lease had not run out"));
    EXPECT_FALSE(etcd.accuses());
    EXPECT_EQ(etcd.unchecked(false), Text{"No commit index falls"});
    EXPECT_EQ(etcd.nodesOf(trace::Kind::Restart), Text{"n1"});
    EXPECT_EQ(etcd.run.report.notUnderstood, 0U);
}

TEST(EtcdLogs, RulesAreTranslated)
{
    std::vector<Error> errors;
    const auto phrases = language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios",
                                             "imported", "zh_CN", errors);
    EXPECT_TRUE(errors.empty());
    const ForeignRun etcd(etcdCrashAndPause());
    for (const auto& rule : etcd.run.trace->about().card.invariants) {
        EXPECT_TRUE(phrases.find(rule.name) && phrases.find(rule.text)) << rule.name;
    }
    EXPECT_THAT(phrases("the term of n1 fell from 3 to 2, but a restart in between would not show "
                        "here (against a:1)"),
                testing::StartsWith("n1 的任期从 3 回退到 2，但其间"));
}

TEST(EtcdLogs, VotesAreArrowsAndStatesHaveOurWords)
{
    const ForeignRun etcd(etcdCrashAndPause());
    EXPECT_EQ(
        etcd.arrows(),
        (Text{"n2 > n3 RequestVote", "n3 > n2 Vote", "n1 ~ n2 RequestVote", "n1 ~ n2 Heartbeat"}));
    EXPECT_EQ(etcd.last("n1", "role"), "leader");
    EXPECT_EQ(etcd.last("n3", "term"), "3");
    EXPECT_EQ(etcd.last("n3", "votedFor"), "n2");
    EXPECT_EQ(etcd.last("n3", "lastLogIndex"), "4");
}

TEST(EtcdLogs, AllFivePrefixesAreRead)
{
    for (
        const auto* form :
        {"12:00:{0:09.6f} raft.go:419: raft: {2}\n", "2026-03-01 12:00:{0:09.6f} {1} | raft: {2}\n",
         "Mar 01 12:00:{0:02.0f} host etcd[12]: {2}\n",
         "raft2026/03/01 12:00:{0:02.0f} INFO: {2}\n",
         R"({{"level":"info","ts":"2026-03-01T12:00:{0:06.3f}Z","caller":"raft/raft.go:1","msg":"{2}"}})"
         "\n"}) {
        const ForeignRun etcd(
            etcdLog({"1 A became candidate at term 7", "3 A received vote from B at term 7",
                     "3 A became leader at term 7"},
                    form));
        EXPECT_EQ(etcd.run.report.format, "a log of etcd") << form;
        EXPECT_EQ(etcd.arrows(), Text{"bbbbbbbbbbbb ~ aaaaaaaaaaaa Vote"}) << form;
        EXPECT_THAT(etcd.summaries(),
                    Contains(testing::ContainsRegex("campaigned for (about )?2 s")))
            << form;
    }
}

std::string etcdCast(const std::string& time, const std::string& type, const std::string& candidate)
{
    return fmt::format("{} A [logterm: 1, index: 3, vote: 0] cast {} for {} [logterm: 1, index: 3] "
                       "at term 2",
                       time, type, candidate);
}

TEST(EtcdLogs, ASecondVoteIsMarkedAtItsLineUnlessItMayBeInnocent)
{
    const auto start = etcdLog(etcdStart("0", "A", "n1", 2));
    const auto first = etcdLog({etcdCast("1", "MsgVote", "B")});
    const auto second = etcdLog({etcdCast("3", "MsgVote", "C")});
    EXPECT_EQ(ForeignRun(start + first + second).broken(), Text{"One vote a term at 7"});
    EXPECT_FALSE(ForeignRun(start + first + etcdLog({etcdCast("3", "MsgPreVote", "C")})).accuses());
    const ForeignRun restarted(start + first + etcdLog(etcdStart("2", "A", "n1", 2)) + second);
    EXPECT_EQ(restarted.broken(), Text{});
    EXPECT_EQ(restarted.unchecked(true), Text{"One vote a term at 12"});
    EXPECT_EQ(ForeignRun(first + second).unchecked(true), Text{"One vote a term at 2"});
}

TEST(EtcdLogs, ExcerptsInAnyOrderAccuseNobody)
{
    const auto early = etcdLog(etcdStart("0", "A", "n1", 2));
    const auto late = etcdLog({"9 A became follower at term 5"});
    EXPECT_FALSE(ForeignRun(late + "and before that:\n" + early).accuses());
    EXPECT_FALSE(ForeignRun(early + late + "once more:\n" + early + late).accuses());
    const ForeignRun rotated({{"etcd.log", late}, {"etcd.log.1", early}});
    EXPECT_FALSE(rotated.accuses());
    EXPECT_EQ(rotated.last("n1", "term"), "5");
    const ForeignRun reversed(
        late + etcdLog({"8 A became follower at term 4", "7 A became follower at term 3"}));
    EXPECT_FALSE(reversed.accuses());
}

TEST(EtcdLogs, ALastLineCountsUnlessItIsVisiblyCut)
{
    auto whole = etcdLog({"1 A became leader at term 5", "2 B became leader at term 5"});
    whole.pop_back();
    EXPECT_EQ(ForeignRun(whole).broken(), Text{"One leader a term at 2"});
    EXPECT_THAT(ForeignRun(whole + "\n{\"level\":\"in").run.report.remarks,
                Contains(HasSubstr("is cut")));
    auto log = etcdLog(etcdStart("0", "A", "n1", 20)) + etcdLog({"9 A became follower at term 21"});
    log.resize(log.size() - 2);
    EXPECT_FALSE(ForeignRun(log).accuses());
    EXPECT_THAT(ForeignRun(log).run.report.remarks, Contains(HasSubstr("is cut")));
}

TEST(EtcdLogs, TwoClustersAreTwoRuns)
{
    const ForeignRun etcd(
        {{"a", etcdLog({"0 starting member A in cluster 1", "1 A became leader at term 2"})},
         {"b", etcdLog({"0 starting member B in cluster 2", "1 B became leader at term 2"})}});
    EXPECT_EQ(etcd.runs.size(), 2U);
    EXPECT_FALSE(etcd.accuses());
}

std::string etcdTraced(const std::string& name, int node, const std::string& role, int commit,
                       const std::string& message = {})
{
    static int nanoseconds = 0;
    return fmt::format(R"({{"ts":1700000000.{:09},"tag":"trace","event":{{"name":"{}","nid":"{}",)"
                       R"("state":{{"term":2,"vote":"1","commit":{}}},"role":"State{}","log":9,)"
                       R"("conf":[["1","2"],[]]{}}}}})"
                       "\n",
                       ++nanoseconds, name, node, commit, role, message);
}

TEST(EtcdTrace, EqualMessagesArePairedInOrderAndTheRulesAreJudged)
{
    const std::string beat = R"(,"msg":{"type":"MsgHeartbeat","term":2,"from":"1","to":"2"})";
    auto text = etcdTraced("InitState", 2, "Follower", 5);
    text += etcdTraced("SendAppendEntriesRequest", 1, "Leader", 5, beat);
    text += etcdTraced("SendAppendEntriesRequest", 1, "Leader", 5, beat);
    text += etcdTraced("ReceiveAppendEntriesRequest", 2, "Follower", 5, beat);
    text += etcdTraced("Ready", 2, "Follower", 4);
    const ForeignRun etcd(text + "PASS\n");
    EXPECT_EQ(etcd.arrows(), Text{"n1 > n2 Heartbeat"});
    EXPECT_EQ(etcd.each(trace::Kind::Deliver,
                        [&](EventId, const trace::Event& event) {
                            return toText(event.at - (*etcd.run.trace)[event.cause].at);
                        }),
              Text{"2 ns"});
    EXPECT_EQ(etcd.broken(), Text{"No commit index falls at 5"});
    EXPECT_EQ(etcd.last("n2", "leader"), "n1");
    EXPECT_EQ(etcd.run.report.notUnderstood, 1U);
}

} // namespace
} // namespace lightcone::real::logs
