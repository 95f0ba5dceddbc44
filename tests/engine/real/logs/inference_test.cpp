#include "tests/engine/real/logs/foreign_run.h"
#include "tests/engine/real/logs/text_run.h"

#include <gmock/gmock.h>

namespace lightcone::real::logs {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

/// Nodes 0 and 1 win a term each. The form has the node, the role, its letter, the term and a text.
std::string twoElections(std::string_view form, int secondTerm)
{
    std::string log;
    const auto add = [&](int node, std::string_view role, int term, std::string_view text) {
        log += fmt::format(fmt::runtime(form), node, role, role.front(), term, text) + "\n";
    };
    for (const auto& [node, term] : {std::pair(0, 1), std::pair(1, secondTerm)}) {
        add(node, "Candidate", term, "asks for votes to be the leader");
        add(2, "Follower", term, "answers");
        add(node, "Candidate", term, "counts");
        for (int beat = 0; beat < 3; ++beat) {
            add(node, "Leader", term, "sends");
            add(2, "Follower", term, "hears");
        }
    }
    return log;
}

TEST(InferredMappings, ColumnsGiveTheLeadersAndAtMostASuspicion)
{
    for (const auto* form :
         {"[ {1}  {0}  at  {3} ] {4}", "p{0}({2})-{3}: {4}",
          "12:00:01.5 INFO id={0} state={1} currentTerm={3} {4}",
          "2026/03/01 12:00:01 [{0}][{1}][term {3}] {4}", "节点{0} {1} 任期{3} {4}"}) {
        const ForeignRun healthy(twoElections(form, 2));
        EXPECT_THAT(healthy.summaries(),
                    ElementsAre(HasSubstr("0 won term 1\n"), HasSubstr("1 won term 2\n")))
            << form;
        EXPECT_FALSE(healthy.accuses()) << form;
        EXPECT_THAT(healthy.run.report.remarks, Contains(HasSubstr("is inferred"))) << form;
        EXPECT_THAT(accusationsOf(runOfText(twoElections(form, 1))),
                    ElementsAre("suspect 13 One leader a term"))
            << form;
    }
}

TEST(InferredMappings, AGuessIsShownAndCanBeTrusted)
{
    const std::string log = "Test (3A): one ...\n2026/03/01 12:00:01 [0] becomes leader at term 1\n"
                            "2026/03/01 12:00:02 [0] sends a heartbeat to server 2\n"
                            "2026/03/01 12:00:03 [1] becomes leader at term 1\n";
    const auto inputs = logFiles({"a.log", log});
    EXPECT_EQ(recognise(inputs).status, DetectedFormat::Status::Known);
    EXPECT_THAT(nodesOfRun(runOfText(log)), ElementsAre("S0", "S1"));
    auto text = mappingText(proposeMapping(inputs));
    EXPECT_THAT(accusationsOf(runOfText(log, text)), ElementsAre("suspect 4 One leader a term"));
    text.replace(text.find("guess "), 5, "match");
    EXPECT_THAT(accusationsOf(runOfText(log, text)), ElementsAre("broken 4 One leader a term"));
}

TEST(InferredMappings, AColumnGivesEachLineItsTerm)
{
    const ForeignRun run(
        "001000 VOTE S0 T1, Started election\n001005 VOTE S0 T1, Became a leader\n"
        "002000 VOTE S1 T2, Started election\n002005 VOTE S1 T2, Became a leader\n"
        "004000 TERM S0 T3, sees a higher term\n"
        "005000 VOTE S1 T4, Started election\n005005 VOTE S1 T4, Became a leader\n");
    EXPECT_THAT(run.summaries(),
                ElementsAre(StartsWith("S0 won term 1"), StartsWith("S1 won term 2"),
                            StartsWith("S1 won term 4")));
    EXPECT_EQ(run.last("S0", "term"), "3");
}

TEST(InferredMappings, SentencesGiveTheLeaders)
{
    for (const auto* form :
         {"12:00:0{1} S{0} sends a vote\n12:00:0{1} S{0} is elected for term {1}\n",
          "12:00:0{1} S{0} sends a vote\n12:00:0{1} S{0} term is {1}, isLeader is true\n",
          "12:00:0{1} [{0}] sends a vote\n12:00:0{1} [{0}] wins the leader at term [{1}]\n",
          "12:00:0{1} Machine {0} asks for a vote\n12:00:0{1} {0} becomes leader. Term: {1}\n"}) {
        std::string log;
        for (const int term : {1, 2, 3, 4}) {
            log += fmt::format(fmt::runtime(form), term % 2, term);
        }
        EXPECT_THAT(ForeignRun(log).summaries(), Contains(testing::ContainsRegex("^.1 .* term 3")))
            << form;
    }
}

TEST(InferredMappings, AWinIsJudgedByTheTermOfItsCampaign)
{
    const auto log = [](int last) {
        std::string text;
        for (const auto& [node, term] : {std::pair(0, 1), std::pair(1, 2), std::pair(0, last)}) {
            text += fmt::format(
                "Instance {0} initiated leader vote for new term {1}\nInstance {0} became leader\n",
                node, term);
        }
        return text;
    };
    EXPECT_EQ(accusationsOf(runOfText(log(3))), Texts{});
    EXPECT_THAT(accusationsOf(runOfText(log(2))), ElementsAre("suspect 6 One leader a term"));
}

TEST(InferredMappings, TheFirstLineSeparatesRunsThatHaveNoHeading)
{
    std::string log;
    for (int run = 0; run < 2; ++run) {
        log += "[0] raft.go:1: Init\n";
        for (int term = 1; term <= 4; ++term) {
            log += fmt::format("[{0}] raft.go:2: Follower -> Candidate\n[{0}] raft.go:3: Candidate "
                               "-> Leader, Term {1}\n",
                               (run + term) % 3, term);
        }
    }
    const auto runs = runsOfText(logFiles({"a.log", log}));
    ASSERT_EQ(runs.size(), 2U);
    EXPECT_EQ(accusationsOf(runs[1]), Texts{});
    EXPECT_EQ(runs[1].report.withFacts, 8U);
}

TEST(InferredMappings, AnAddressOrASentenceOfTheTesterIsNoColumn)
{
    EXPECT_THAT(nodesOfRun(runOfText("12:00:01 Node 1 has the peer 127.0.0.1:8000\n"
                                     "12:00:01 peer 127.0.0.1:8002\n"
                                     "12:00:02 Node 1 became leader at term 1\n")),
                testing::Not(Contains(HasSubstr("127"))));
    const ForeignRun run(twoElections("[ {1}  {0}  at  {3} ] {4}", 2) + "=> Failing leader - 2\n");
    EXPECT_THAT(run.summaries(), testing::SizeIs(2));
}

TEST(InferredMappings, ALeaderOfTheTestBeforeAccusesNobody)
{
    const std::string form = "[ {1}  {0}  at  {3} ] {4}";
    const auto runs =
        runsOfText(logFiles({"a.log",
                             "Test (3A): one ...\n" + twoElections(form, 2)
                                 + "  ... Passed\nTest (3A): two ...\n[ Leader  1  at  1 ] sends\n"
                                 + twoElections(form, 2)}));
    EXPECT_EQ(accusationsOf(runs.at(1)), Texts{});
}

TEST(InferredMappings, RaftGroupsAreRunsOrAreNotJudged)
{
    const auto shards = [](const std::string& one, const std::string& other) {
        return logFiles({"a.log",
                         "Test: static shards ...\n2026/03/01 12:00:01 " + one
                             + "S0 becomes leader in term 1\n"
                               "2026/03/01 12:00:02 "
                             + other + "S1 becomes leader in term 1\n"});
    };
    const auto named = runsOfText(shards("[G100] ", "[G101] "));
    ASSERT_EQ(named.size(), 2U);
    EXPECT_EQ(named[1].report.name, "Test: static shards, group 101");
    EXPECT_EQ(accusationsOf(named[0]), Texts{});

    const auto inputs = shards("red ", "blue ");
    EXPECT_EQ(accusationsOf(runsOfText(inputs).at(0)), Texts{});
    EXPECT_THAT(runsOfText(inputs).at(0).report.remarks, Contains(HasSubstr("mark the group")));
    const std::string line = "2026/03/01 12:00:01 red S0 becomes leader in term 1";
    const auto marked = assignWordMeaning(proposeMapping(inputs), line, {"group", 20, 23}).value();
    EXPECT_EQ(runsOfText(inputs, mappingText(marked)).size(), 2U);
}

TEST(InferredMappings, AFieldNamedGroupOfAnEarlierMappingStaysAField)
{
    const auto runs =
        runsOfText(logFiles({"a.log", "a 1\na 2\n"}), "line (?<node>a) (?<group>\\d)\n");
    ASSERT_EQ(runs.size(), 1U);
    EXPECT_THAT(lastStateOf(runs[0], "a"), HasSubstr("group"));
}

TEST(InferredMappings, ALogOfAnotherKindGetsNoGuesses)
{
    EXPECT_THAT(mappingText(proposeMapping(
                    logFiles({"a.log", "12:00:01 worker[1] term 1\n12:00:02 worker[2] term 1\n"}))),
                testing::Not(HasSubstr("guess")));
}

} // namespace
} // namespace lightcone::real::logs
