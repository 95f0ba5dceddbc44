#include "tests/engine/real/logs/foreign_run.h"
#include "tests/engine/real/logs/text_run.h"

namespace lightcone::real::logs {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

/// Node 1 leads term 1. After these lines node 2 wins that term.
std::string summaryAfter(const Texts& lines, int term = 2)
{
    std::string log = "2026/03/01 10:00:01.000 node 1 became leader for term 1\n";
    for (const auto& line : lines) {
        log += "2026/03/01 10:00:09.000 " + line + "\n";
    }
    log += fmt::format("2026/03/01 10:00:09.100 node 2 became leader for term {}\n", term);
    return ForeignRun(log).summaries().back();
}

/// Each line begins with its second. The form has that, and the text.
std::string patroniLog(const Texts& lines,
                       std::string_view form = "2026-03-01 12:00:{},000 INFO: {}")
{
    std::string log;
    for (const auto& line : lines) {
        const bool isOfDatabase = line.find("LOG: ") != line.npos;
        log += fmt::format(fmt::runtime(isOfDatabase ? "2026-03-01 12:00:{}.000 UTC [5] {}" : form),
                           line.substr(0, 2), line.substr(3))
            + "\n";
    }
    return log;
}

TEST(StatedReasons, ATimerThatRanOutIsAReasonAndOneThatIsSetIsNone)
{
    const std::string starts = "node 2 starts an election";
    for (const auto& lines : std::vector<Texts>{{"node 2 timed out, starting election"},
                                                {starts + ": no heartbeat"},
                                                {"node 2 election timeout, starting election"},
                                                {"node 2 election timer expired", starts}}) {
        EXPECT_THAT(summaryAfter(lines),
                    AllOf(HasSubstr("stopped reaching S2"), HasSubstr(lines.front())));
    }
    for (const auto& lines : std::vector<Texts>{{starts + " (timeout=300ms)"},
                                                {starts + " and resets its timeout"},
                                                {starts + " on TimeoutNow"},
                                                {"node 2 election timeout: 300ms", starts},
                                                {"node 2 dial timed out", starts}}) {
        EXPECT_THAT(summaryAfter(lines), HasSubstr("Lightcone recognised no reason"));
    }
}

TEST(StatedReasons, StartingATimerIsNoCampaign)
{
    EXPECT_THAT(summaryAfter({"node 3 starts election timer", "node 2 starts an election",
                              "node 2: election won, term 2"}),
                AllOf(Not(HasSubstr("S3")), HasSubstr("election won")));
}

TEST(StatedReasons, ALeaderOfLongAgoIsNotTheOneThatWasMissed)
{
    EXPECT_THAT(summaryAfter({"node 2 timed out, starting election for term 7"}, 7),
                AllOf(HasSubstr("S2 timed out waiting for a leader"),
                      HasSubstr("no leader for the terms in between"), Not(HasSubstr("S1"))));
}

TEST(StatedReasons, TheLeadersLastWordsCountInAnyLog)
{
    const std::string starts = "node 2 starts an election";
    EXPECT_THAT(summaryAfter({"node 1 is shutting down", starts}), HasSubstr("was shut down."));
    EXPECT_THAT(summaryAfter({"node 1 is shutting down its cache", starts}),
                HasSubstr("no reason"));
    EXPECT_THAT(summaryAfter({"node 1 lost its majority, stepping down", starts}),
                HasSubstr("lost its quorum"));
    EXPECT_THAT(summaryAfter({"node 1 steps down because it is tired", starts}),
                HasSubstr("stepped down, and logged the reason"));
}

TEST(StatedReasons, HashicorpsFirstElectionFollowsItsStart)
{
    const std::string at = "2026-03-01T12:00:05.000Z [INFO]  raft: ";
    const auto election = at + "heartbeat timeout reached, starting election: last-leader-addr=\n"
        + at + "entering candidate state: node=\"Node at a:1 [Candidate]\" term=2\n" + at
        + "election won: term=2 tally=1\n";
    EXPECT_THAT(ForeignRun(at + "initial configuration: index=1\n" + election).summaries(),
                ElementsAre(HasSubstr("a:1 had just started")));
    EXPECT_THAT(ForeignRun(election).summaries(),
                ElementsAre(HasSubstr("a:1 timed out waiting for a leader")));
}

TEST(StatedReasons, PatroniMissesItsLeaderAfterARestartAlsoInJson)
{
    const std::string follows = " no action. I am (pg2), a secondary, and following a leader (pg1)";
    const Texts lines{"01" + follows,
                      "03 LOG:  received fast shutdown request",
                      "15" + follows,
                      "30 Request failed to pg1: GET http://pg1/patroni",
                      "31 promoted self to leader by acquiring session lock",
                      "32 LOG:  selected new timeline ID: 7",
                      "33 Lock owner: pg2; I am pg2"};
    const auto plain = ForeignRun(patroniLog(lines)).summaries();
    EXPECT_THAT(plain.back(), HasSubstr("pg1, the previous leader, could not be reached by pg2."));
    const auto json =
        patroniLog(lines, R"({{"asctime": "2026-03-01 12:00:{},000", "message": "{}"}})");
    EXPECT_EQ(ForeignRun(json).summaries(), plain);
    const auto proposed = runOfText(json, mappingText(proposeMapping(logFiles({"a.log", json}))));
    EXPECT_EQ(proposed.report.format, "a log of Patroni");
    EXPECT_THAT(nodesOfRun(proposed), ElementsAre("pg1", "pg2"));
}

TEST(StatedReasons, ARecoveryShowsThatPatronisDatabaseHasCrashed)
{
    const ForeignRun run(patroniLog({"01 no action. I am (pg1), the leader with the lock",
                                     "10 Postgresql is not running.",
                                     "11 doing crash recovery in a single user mode",
                                     "12 starting as readonly because i had the session lock",
                                     "14 promoted self to leader because I had the session lock",
                                     "15 LOG:  selected new timeline ID: 2"}));
    EXPECT_THAT(run.summaries().back(),
                AllOf(HasSubstr("timeline 2\npg1, the previous leader, crashed."),
                      HasSubstr("is not running"), HasSubstr("crash recovery"),
                      Not(HasSubstr("There was no leader"))));
}

} // namespace
} // namespace lightcone::real::logs
