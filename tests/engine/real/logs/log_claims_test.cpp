/// A summary says only what the lines show.

#include "tests/engine/real/logs/foreign_run.h"
#include "tests/engine/real/logs/text_run.h"

namespace lightcone::real::logs {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

/// One line a second.
std::string everySecond(const Texts& lines, std::string_view day = "2026/03/01")
{
    std::string log;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        log += fmt::format("{} 10:00:{:02}.000 {}\n", day, i, lines[i]);
    }
    return log;
}

TEST(LogClaims, TheWinOfAnotherNodeIsNotTheWriters)
{
    for (const auto* day : {"2026/03/01", "2026-03-01"}) {
        for (const std::string win :
             {"Node 2 became leader for term ", "server-2 won the election in term "}) {
            const auto log = everySecond(
                {"knows no leader", "idle", win + "1", win + "2", win + "3", "idle"}, day);
            const ForeignRun run(ForeignFiles{{"node1.log", log}, {"node2.log", log}});
            EXPECT_FALSE(run.accuses()) << log;
            EXPECT_THAT(run.summaries(),
                        ElementsAre(StartsWith("node2"), StartsWith("node2"), StartsWith("node2")))
                << log;
            EXPECT_EQ(run.last("node1", "leader"), "node2");
            EXPECT_NE(run.last("node1", "role"), "leader");
        }
    }
}

TEST(LogClaims, ANodeMayHaveAnotherNumberThanItsFile)
{
    for (const auto& lines :
         std::vector<Texts>{{"Node 0 became candidate", "Node 0 became leader for term 1"},
                            {"Node 7001 became leader for term 1"},
                            {"with a vote from node 2 became leader for term 1"}}) {
        const ForeignRun run(
            ForeignFiles{{"node1.log", everySecond(lines)}, {"node2.log", everySecond({"idle"})}});
        EXPECT_EQ(run.last("node1", "role"), "leader") << lines.back();
    }
}

TEST(LogClaims, ALeaderWhoseLogEndsWithAShutdownLeadsNoLonger)
{
    const auto after = [](const std::string& one, const std::string& next) {
        return ForeignRun(
            ForeignFiles{{"node1.log", everySecond({"became leader for term 1", one, next})},
                         {"node2.log", everySecond({"idle"})}});
    };
    const auto stopped = after("Shutting down", "bye");
    EXPECT_NE(stopped.last("node1", "role"), "leader");
    EXPECT_THAT(stopped.summaries(), Contains(StartsWith("node1 was shut down")));
    EXPECT_EQ(after("idle", "Shutting down its cache").last("node1", "role"), "leader");
    EXPECT_EQ(after("Shutting down", "became leader for term 2").last("node1", "role"), "leader");
}

TEST(LogClaims, AWinCountsAlsoDirectlyAfterAnother)
{
    const ForeignRun run(ForeignFiles{
        {"a.log", "became follower\nbecame leader in term 4\nbecame leader in term 5\n"},
        {"b.log", "became follower\nbecame leader in term 5\n"}});
    EXPECT_THAT(run.unchecked(true), ElementsAre(StartsWith("One leader a term")));
    EXPECT_THAT(run.broken(), IsEmpty());
    EXPECT_THAT(run.summaries(), Contains(StartsWith("a leads in term 5")));
}

TEST(LogClaims, WithoutTimesACampaignBelongsToNoWinInAnotherFile)
{
    const ForeignRun run(
        ForeignFiles{{"a.log", "starts an election\nbecame leader in term 1\n"},
                     {"b.log", "starts an election\nidle\nbecame leader in term 2\n"}});
    EXPECT_THAT(run.summaries(),
                ElementsAre(Not(HasSubstr("a and b")), StartsWith("b won term 2")));
}

TEST(LogClaims, ATimeoutThatIsAwaitedHasNotRunOut)
{
    const auto after = [](const std::string& line) {
        return ForeignRun(everySecond({"node 1 starts an election " + line,
                                       "node 1 became leader for term 1"}))
            .summaries();
    };
    EXPECT_THAT(after("and expects the lease to time out"), ElementsAre(HasSubstr("no reason")));
    EXPECT_THAT(after("due to timeout"), ElementsAre(HasSubstr("timed out waiting for a leader")));
}

TEST(LogClaims, TheNumberOfANodeIsNoTime)
{
    const auto files = logFiles(
        {"a.log", "Peer 1 waits\nLeader 1 pings\n", "b.log", "Peer 2 waits\nLeader 2 pings\n"});
    EXPECT_THAT(proposeMapping(files).lines, ElementsAre(Not(HasSubstr("<time>"))));
}

TEST(LogClaims, StampsAreFoundAmongManySettings)
{
    const auto formWith = [](const std::string& line) {
        const auto stamped = everySecond({"opens", "listens"}, "2026-03-01");
        return proposeMapping(
                   logFiles({"a.log", stamped + line + line + line + line + line + stamped}))
            .lines.at(0);
    };
    EXPECT_THAT(formWith("colour is blue\n"), HasSubstr("<time>"));
    EXPECT_THAT(formWith("became leader\n"), Not(HasSubstr("<time>")));
}

TEST(LogClaims, ALeadingTermIsNoNode)
{
    const auto win = [](const std::string& term) {
        return "2026-05-01 10:00:01.000 INFO term=" + term + " became leader\n";
    };
    const auto run =
        runsOfText(logFiles({"a.log", win("3"), "b.log", win("4"), "c.log", win("4")})).front();
    EXPECT_THAT(nodesOfRun(run), ElementsAre("a", "b", "c"));
    EXPECT_THAT(accusationsOf(run), ElementsAre(HasSubstr("One leader a term")));
}

TEST(LogClaims, ABannerOfAnyLengthHidesNoElection)
{
    for (const auto& [banner, routine] : {std::pair(3, 0), std::pair(3'500, 5'000)}) {
        std::string log;
        for (int i = 0; i < banner; ++i) {
            log += fmt::format("preflight: checking segment {} ok\n", i);
        }
        for (int i = 0; i < routine; ++i) {
            log += fmt::format("2026-05-01 10:00:00.000 INFO [n{}] served a request\n", 1 + i % 2);
        }
        log += "2026-05-01 10:05:00.000 INFO [n1] became leader term=7\n"
               "2026-05-01 10:05:01.000 INFO [n2] became leader term=7\n";
        EXPECT_THAT(accusationsOf(runOfText(log)), ElementsAre(HasSubstr("One leader a term")))
            << banner;
    }
}

TEST(LogClaims, ATimeoutThatIsStartedHasNotRunOut)
{
    Texts lines{"node 1 election timeout started", "node 1 became candidate",
                "node 1 became leader for term 1"};
    EXPECT_THAT(ForeignRun(everySecond(lines)).summaries(),
                ElementsAre(HasSubstr("recognised no reason")));
    lines.insert(lines.begin(), "node 1 timed out: Start Election");
    EXPECT_THAT(
        ForeignRun(everySecond(lines)).summaries(),
        ElementsAre(AllOf(HasSubstr("timed out waiting for a leader"), HasSubstr("timed out"))));
}

TEST(LogClaims, AFileOfSeveralNamelessNodesIsNoLeader)
{
    const std::string win = "won the election, and is the leader";
    const ForeignRun run(everySecond({"ready", win, win}, "2026-03-01"));
    EXPECT_THAT(run.summaries(), IsEmpty());
    EXPECT_THAT(run.run.report.remarks, Contains(HasSubstr("share one lane")));
}

TEST(LogClaims, AMembersNumberIsNotTheSizeOfItsCluster)
{
    std::string log;
    for (const auto* hour : {"10", "11"}) {
        for (const auto* text :
             {"newRaft 7 [peers: [7], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]",
              "7 became candidate at term 1", "7 became leader at term 1"}) {
            log += fmt::format("raft2026/03/01 {}:00:00 INFO: {}\n", hour, text);
        }
    }
    EXPECT_EQ(ForeignRun(log).run.report.name, "cluster of member 7");
}

TEST(LogClaims, AStepDownWithoutASuccessorIsReported)
{
    for (const auto& lines : std::vector<Texts>{
             {"INFO promoted to primary", "INFO disk error", "WARN demoted to standby"},
             {"INFO MASTER MODE enabled", "INFO disk error", "INFO REPLICAOF db2:6379 enabled"},
             {"INFO Completed transition to Leader(epoch=5) from CandidateState(epoch=5)",
              "INFO disk error",
              "INFO Completed transition to Unattached(epoch=6) from Leader(epoch=5)"}}) {
        const ForeignRun run(ForeignFiles{{"a.log", everySecond(lines, "2026-03-01")}});
        EXPECT_NE(run.last("a", "role"), "leader") << lines.back();
        EXPECT_THAT(run.summaries(),
                    ElementsAre(StartsWith("a leads"),
                                AllOf(StartsWith("a stepped down"), HasSubstr("disk error"))));
    }
}

TEST(LogClaims, ASecondWinOfOneTermIsNotDenied)
{
    const ForeignRun run(
        ForeignFiles{{"a.log",
                      everySecond({"became leader at term 5", "became candidate at term 5",
                                   "became leader at term 5"},
                                  "2026-03-01")}});
    EXPECT_THAT(run.summaries(), Not(Contains(HasSubstr("no known winner"))));
    EXPECT_THAT(run.summaries(), Contains(HasSubstr("(a.log:3)")));
}

} // namespace
} // namespace lightcone::real::logs
