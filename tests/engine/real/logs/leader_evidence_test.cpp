#include "tests/engine/real/logs/foreign_run.h"
#include "tests/engine/real/logs/text_run.h"

#include <gmock/gmock.h>

namespace lightcone::real::logs {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::StartsWith;

/// "holds", "suspect" or "not judged".
std::string statusOnLeaders(const std::string& log)
{
    const ForeignRun run(log);
    const auto names = [](const Text& rules) {
        return std::ranges::any_of(rules,
                                   [](const auto& each) { return each.starts_with("One leader"); });
    };
    EXPECT_EQ(run.broken(), Text{}) << log;
    return run.run.trace->about().card.invariants.empty() || names(run.unchecked(false))
        ? "not judged"
        : names(run.unchecked(true)) ? "suspect"
                                     : "holds";
}

/// The forms have the winner and its term.
std::string threeLeads(std::string_view campaign, std::string_view lead, int lastTerm)
{
    std::string log;
    for (const auto& [node, term] : {std::pair(3, 1), std::pair(0, 2), std::pair(1, lastTerm)}) {
        for (const auto form : {campaign, lead, lead}) {
            log += "2026/03/01 12:00:01 " + fmt::format(fmt::runtime(form), node, term) + "\n";
        }
    }
    return log;
}

TEST(LeaderEvidence, MessagesShowWhoLeadsATerm)
{
    for (const auto& [campaign, lead] :
         {std::pair("Server 2 handles &{{Term:{1} CandidateId:{0}}}",
                    "Server 2 handles &{{Term:{1} LeaderId:{0}}}"),
          std::pair("[2] has a RequestVote from [{0}] at term {1}",
                    "[2] has AppendEntries from [{0}] at term {1}")}) {
        EXPECT_EQ(statusOnLeaders(threeLeads(campaign, lead, 3)), "holds") << lead;
        EXPECT_EQ(statusOnLeaders(threeLeads(campaign, lead, 2)), "suspect") << lead;
        EXPECT_THAT(ForeignRun(threeLeads(campaign, lead, 3)).run.report.remarks,
                    Contains(HasSubstr("line 2 shows node 3 as the leader of term 1.")));
    }
}

TEST(LeaderEvidence, ALineWithoutANodeNamesNoLeader)
{
    const auto summariesWith = [](std::string_view line) {
        return ForeignRun(
                   fmt::format(
                       "2026-02-03 09:00:01.000 SRV[0] TERM[1] sleeps\n"
                       "2026-02-03 09:00:01.400 SRV[2] TERM[1] request vote from[1] with term[2]\n"
                       "2026-02-03 09:00:01.401 SRV[1] TERM[2] wakes up\n"
                       "2026-02-03 09:00:01.402 SRV[0] TERM[2] wakes up\n"
                       "2026-02-03 09:00:02.000 {}\n"
                       "2026-02-03 09:00:02.300 SRV[2] TERM[2] sleeps\n",
                       line))
            .summaries();
    };
    EXPECT_THAT(summariesWith("SRV[2] TERM[2] follows leader 1"), Contains(StartsWith("n1 leads")));
    EXPECT_EQ(summariesWith("the test connects leader1"), Text{});
}

TEST(LeaderEvidence, ATermPrefixShowsThatAFollowersTermFalls)
{
    const auto suspectsWith = [](std::string_view last) {
        return ForeignRun(fmt::format("2026-05-04 09:00:00.000 s1 INFO [term=8] became candidate\n"
                                      "2026-05-04 09:00:01.000 s1 INFO [term=8] became leader\n"
                                      "2026-05-04 09:00:03.000 s2 INFO [term=9] became candidate\n"
                                      "2026-05-04 09:00:04.000 s2 INFO [term=9] became leader\n"
                                      "2026-05-04 09:00:05.000 s1 INFO [term=9] became follower\n"
                                      "2026-05-04 09:00:06.000 s1 INFO {}\n",
                                      last))
            .unchecked(true);
    };
    EXPECT_EQ(suspectsWith("[term=3] became follower"), Text{"No term falls at 6"});
    EXPECT_EQ(suspectsWith("[term=3] became candidate"), Text{"No term falls at 6"});
    EXPECT_EQ(suspectsWith("[term=9] became candidate"), Text{});
    EXPECT_EQ(suspectsWith("[term=10] became follower"), Text{});
    EXPECT_EQ(suspectsWith("became follower, and dropped a message with term=3"), Text{});
}

TEST(LeaderEvidence, AWinCountsWithoutAColumnOfNodes)
{
    const auto* other = "the store is saved";
    for (const auto* win : {"{0} becomes leader in term {1}!", "term {1} 500{0} → Leader"}) {
        EXPECT_EQ(statusOnLeaders(threeLeads(other, win, 3)), "holds") << win;
        EXPECT_NE(statusOnLeaders(threeLeads(other, win, 2)), "holds") << win;
    }
}

TEST(LeaderEvidence, ALineWithoutTheLogsFormCountsToo)
{
    EXPECT_EQ(statusOnLeaders("2026/03/01 12:00:01 2 begins vote, term: 2\n"
                              "2026/03/01 12:00:01 2 calls 0\n2026/03/01 12:00:01 2 calls 1\n"
                              "2 became leader\n"),
              "holds");
}

TEST(LeaderEvidence, ANodeOfTwoWordsMayStandBeforeTheTime)
{
    EXPECT_THAT(nodesOfRun(runOfText("[peer 1] 2026/03/01 12:00:01 up\n"
                                     "[peer 2] 2026/03/01 12:00:02 up\n")),
                testing::SizeIs(2));
    EXPECT_THAT(nodesOfRun(runOfText("[Server 1]2026/03/01 12:00:01 up\n"
                                     "[Server 2]2026/03/01 12:00:02 up\n")),
                testing::SizeIs(2));
}

TEST(LeaderEvidence, ALeaderWithoutATermHasThatOfItsCampaign)
{
    const auto* campaign = "voted for {0} in term {1}";
    EXPECT_EQ(statusOnLeaders(threeLeads(campaign, "elected leader: {0}", 3)), "holds");
    EXPECT_EQ(statusOnLeaders(threeLeads(campaign, "elected leader: {0}", 2)), "not judged");
}

TEST(LeaderEvidence, ALateHeartbeatOfAFormerLeaderAccusesNobody)
{
    EXPECT_EQ(statusOnLeaders(threeLeads("[2] has a RequestVote from [{0}] at term {1}",
                                         "[2] has AppendEntries from [{0}] at term {1}", 3)
                              + "2026/03/01 12:00:02 [2] has AppendEntries from [0] at term 3\n"),
              "holds");
}

TEST(LeaderEvidence, NoEpisodeLacksAWinnerThatMessagesShow)
{
    const auto log = threeLeads("S{0} starts an election for term {1}",
                                "S2 has AppendEntries from S{0} at term {1}", 3);
    EXPECT_EQ(statusOnLeaders(log), "holds");
    EXPECT_THAT(ForeignRun(log).summaries(),
                testing::ElementsAre(testing::StartsWith("S3 leads in term 1"),
                                     testing::StartsWith("S0 leads in term 2"),
                                     testing::StartsWith("S1 leads in term 3")));
}

TEST(UnreadClaims, AClaimInAnyWordsKeepsTheRuleFromHolding)
{
    for (const auto* claim :
         {"12:00:03 S1 I lead now, term {}", "12:00:03 S1 takes charge, term {}",
          "12:00:03 S1 T{} has 2 of 3, hooray", "12:00:03 S1 掌权 任期{}",
          "1 rules in term {}, and this line has no time"}) {
        const auto log = [&](int term) {
            return "12:00:01 S0 is elected for term 1\n12:00:02 S1 sends a vote\n"
                + fmt::format(fmt::runtime(claim), term) + "\n12:00:04 S0 sends a vote\n";
        };
        EXPECT_EQ(statusOnLeaders(log(1)), "not judged") << claim;
        EXPECT_EQ(statusOnLeaders(log(2)), "holds") << claim;
    }
}

TEST(UnreadClaims, WhoElseWritesAShapeDecides)
{
    const std::string campaigns = "000100 VOTE S0 becomes candidate in term 1\n"
                                  "000101 VOTE S1 becomes candidate in term 1\n";
    const std::string win = "000110 LEAD S0 becomes leader in term 1\n";
    const auto line = [](int node) { return fmt::format("000110 INFO S{} hums, term 1\n", node); };
    EXPECT_EQ(statusOnLeaders(campaigns + win + line(0) + line(1)), "not judged");
    // The winner has written it as a candidate; two other nodes write it.
    EXPECT_EQ(statusOnLeaders(campaigns + line(0) + win + line(1)), "holds");
    EXPECT_EQ(statusOnLeaders(campaigns + win + line(1) + line(2)), "holds");
}

TEST(UnreadClaims, ARuleThatHoldsSaysWhatWasRead)
{
    const std::string wins = "000100 LEAD S0 becomes leader in term 1\n"
                             "000200 LEAD S1 becomes leader in term 2\n";
    EXPECT_THAT(ForeignRun(wins + "000300 LEAD S2 takes charge\n").run.report.remarks,
                Contains(HasSubstr("only for the 2 terms whose leader was read. One line")));
    EXPECT_THAT(ForeignRun("000010 INFO S0 started\n" + wins).run.report.remarks,
                testing::IsEmpty());
}

TEST(NodesOfTheTestBefore, GetNoLaneAndDoNotCampaign)
{
    const auto test = [](std::string_view more) {
        return fmt::format("Test (3A): one ...\n{}000102 T1 VOTE S0 Follower->Candidate\n"
                           "000103 T1 LEAD S0 Candidate->Leader\n000104 T1 LOG1 S1 waits\n",
                           more);
    };
    const auto runs = runsOfText(
        logFiles({"a.log",
                  test("") + "000105 T9 LOG1 S4 waits\n  ... Passed\n"
                      + test("000100 T9 DROP S4 gives up\n000101 T10 VOTE S1 Follower->Candidate\n"
                             "000101 T0 LOG1 S2 waits\n")}));
    ASSERT_EQ(runs.size(), 2U);
    EXPECT_THAT(nodesOfRun(runs[1]), testing::ElementsAre("S0", "S1", "S2"));
    EXPECT_THAT(lastStateOf(runs[1], "S1"), testing::Not(HasSubstr("andidate")));
}

TEST(InferredMappings, AWorkerOrATermIsNoNode)
{
    std::string workers;
    std::string terms;
    for (int i = 0; i < 48; ++i) {
        workers += fmt::format("12:00:01 a thread has started, index={}\n", i % 4);
        terms += fmt::format("2026/03/01 12:00:01 [{}] {} votes for a leader\n",
                             10 + i / 6 + (i % 6 == 4 ? 1 : 0), i % 3);
    }
    const std::string campaign = "12:00:02 we become Candidate term=1\n";
    const ForeignRun run(workers + campaign + campaign + "12:00:03 we become Leader term=1\n");
    EXPECT_THAT(nodesOfRun(run.run), testing::ElementsAre("pasted"));
    EXPECT_EQ(run.summaries(), Text{}); // Two nodes share that lane.
    EXPECT_THAT(nodesOfRun(runOfText(terms)), testing::ElementsAre("S0", "S1", "S2"));
}

TEST(InferredMappings, APeerIsNoWriterWhereFewLinesNameANode)
{
    std::string log = "2026/03/01 12:00:01 has a vote from server 2, term 1\n";
    for (int i = 0; i < 4; ++i) {
        log += "2026/03/01 12:00:01 waits for a leader\n";
    }
    EXPECT_THAT(nodesOfRun(runOfText(log)), testing::Not(Contains("S2")));
}

TEST(InferredMappings, ARoleThatComesAndGoesIsNoColumn)
{
    std::string log;
    for (int i = 0; i < 10; ++i) {
        log += fmt::format("12:00:01 leader {} sends its term\n12:00:01 follower {} is behind\n",
                           i % 2, 1 - i % 2);
    }
    EXPECT_EQ(ForeignRun(log + "12:00:01 leader 0 votes\n").summaries(), Text{});
}

TEST(InferredMappings, AnInferredRoleGivesNoTimeWithoutALeader)
{
    const ForeignRun run("12:00:01 server 0 state[Leader] term 1\n"
                         "12:00:02 server 0 state[Follower] term 2\n"
                         "12:00:03 server 0 state[Follower] term 2\n"
                         "12:00:09 server 1 state[Leader] term 2\n");
    EXPECT_THAT(run.summaries(), testing::SizeIs(2));
    EXPECT_THAT(run.summaries(), testing::Not(Contains(HasSubstr("There was no leader"))));
}

TEST(InferredMappings, ARoleDirectlyBehindTheNodeIsItsOwn)
{
    EXPECT_THAT(ForeignRun("000322 INFO S2 To Candidate at T1\n000323 VOTE S1 to leader S0\n"
                           "000324 LEAD S2 To Leader at T1\n")
                    .summaries(),
                testing::ElementsAre(StartsWith("S2 won")));
}

TEST(InferredMappings, AnArrowOrAFlagGivesTheRole)
{
    for (const auto* win : {"changes ==> leader", "is leader: true"}) {
        EXPECT_THAT(ForeignRun(fmt::format("12:00:01 node 0 term 1 waits\n"
                                           "12:00:01 node 1 term 1 {}\n",
                                           win))
                        .summaries(),
                    testing::ElementsAre(HasSubstr("1 leads in term 1")));
    }
}

TEST(InferredMappings, ATestThatRestartsNodesUnseenIsNotAccusedOfAFall)
{
    const std::string lines = "012240 T7 LEAD S4 Candidate->Leader\n013700 T5 LOG1 S4 waits\n";
    EXPECT_FALSE(ForeignRun("Test (2C): Figure 8 ...\n" + lines).accuses());
    EXPECT_TRUE(ForeignRun("Test (2A): initial election ...\n" + lines).accuses());
}

TEST(AppendedRuns, ASilenceAndAFirstElectionBeginANewRun)
{
    const auto run = [](int second, int node) {
        return fmt::format("2026/03/01 12:00:{0:02} S{1} becomes candidate in term 1\n"
                           "2026/03/01 12:00:{0:02} S2 votes for S{1} in term 1\n"
                           "2026/03/01 12:00:{0:02} S{1} becomes leader in term 1\n",
                           second, node);
    };
    const auto apart = runsOfText(logFiles({"a.log", run(1, 0) + run(40, 1)}));
    ASSERT_EQ(apart.size(), 2U);
    EXPECT_EQ(apart[1].report.name, "from line 4");
    EXPECT_EQ(accusationsOf(apart[1]), Texts{});
    EXPECT_THAT(accusationsOf(runOfText(run(1, 0) + run(2, 1))), Contains(HasSubstr("One leader")));
}

TEST(AppendedRuns, NodesInTermZeroBeginANewRun)
{
    const auto run = [](int node, std::string_view start) {
        std::string log;
        const auto add = [&](int writer, const std::string& text) {
            log += fmt::format("2026/03/01 12:00:01 S{} {}\n", writer, text);
        };
        for (int each = 0; each < 3; ++each) {
            add((node + each) % 3, std::string(start));
        }
        add(node, "becomes candidate in term 1");
        add(node, "becomes leader in term 1");
        for (int beat = 0; beat < 18; ++beat) {
            add(beat % 3, "ticks");
        }
        return log;
    };
    const auto* fresh = "becomes follower in term 0";
    EXPECT_EQ(runsOfText(logFiles({"a.log", run(0, fresh) + run(1, fresh)})).size(), 2U);
    EXPECT_THAT(accusationsOf(runOfText(run(0, fresh) + run(1, "waits"))),
                Contains(HasSubstr("One leader")));
}

TEST(AppendedRuns, TestsWithoutAPauseAreToldApartByTheirFirstLine)
{
    const auto run = [](int node) {
        std::string log = "12:00:01 S0 opens its store\n";
        log += fmt::format("12:00:01 S{} is elected for term 1\n", node);
        for (int beat = 0; beat < 25; ++beat) {
            log += fmt::format("12:00:01 S{} ticks\n", beat % 3);
        }
        return log;
    };
    const ForeignRun both(run(0) + run(1));
    EXPECT_EQ(both.runs.size(), 2U);
    EXPECT_THAT(both.summaries(), testing::ElementsAre(StartsWith("S0 ")));
    EXPECT_FALSE(both.accuses());
}

} // namespace
} // namespace lightcone::real::logs
