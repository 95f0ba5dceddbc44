#include "engine/trace/capabilities.h"
#include "tests/engine/real/logs/text_run.h"

#include <algorithm>

namespace lightcone::real::logs {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr std::string_view plainForm = "line ^(?<time>\\d+) (?<node>\\w+) (?<text>.*)\n";

TEST(TextLog, AStudentsFileHasARunForEachTest)
{
    const auto inputs = logFiles({"out.txt",
                                  "000016 INFO S0|T0 is made\n"
                                  "Test (2A): first election ...\n"
                                  "005194 LEAD S0|T1 becomes the leader\n"
                                  "005200 INFO S1|T1 hears that S0 becomes leader\n"
                                  "what is this\n"
                                  "  ... Passed --   3.1  3   54   14 0\n"
                                  "031000 TIMR S0|T1 still ticks\n"
                                  "Test (2B): agreement ...\n"
                                  "031010 T0000 TIMR S0 ticks\n"
                                  "--- FAIL: TestAgree2B (10.00s)\n"
                                  "    config.go:12: one(3) failed\n"
                                  "131010 TIMR S1 is killed\n"
                                  "FAIL\n"});
    EXPECT_EQ(recognise(inputs).title, "a log of MIT's 6.824");
    const auto runs = runsOfText(inputs);
    ASSERT_EQ(runs.size(), 2U);
    EXPECT_EQ(runs[0].report.name, "Test (2A): first election");
    EXPECT_EQ(runs[0].report.lines, 6U);
    EXPECT_EQ(runs[0].report.notUnderstood, 1U);
    EXPECT_EQ(runs[0].report.unread.at(0).line, 5U);
    EXPECT_EQ(lastStateOf(runs[0], "S0"), "State{role leader, term 1}");
    EXPECT_EQ(lastStateOf(runs[0], "S1"), "State{role unknown, term 1}");
    EXPECT_EQ((*runs[0].trace)[EventId(runs[0].trace->size())].at, Instant(518'400us));
    EXPECT_THAT(linesOfRun(runs[1]),
                ElementsAre("S0 still ticks", "S0 ticks", HasSubstr("(10.00s)\n    config.go:12"),
                            "S1 is killed"));
    EXPECT_THAT(accusationsOf(runs[1]), IsEmpty());
}

TEST(TextLog, AServerOfTheTestBeforeAccusesNobody)
{
    const std::string two = "Test (2A): one ...\n000001 LOG1 S0|T7 waits\n  ... Passed --\n"
                            "000010 LOG1 S0|T0 is made\nTest (2B): two ...\n";
    const auto after = [&](const std::string& lines) {
        return accusationsOf(runsOfText(logFiles({"a.log", two + lines})).at(1));
    };
    EXPECT_THAT(after("000020 LOG1 S0|T7 waits\n000030 LOG1 S0|T0 waits\n"), IsEmpty());
    EXPECT_THAT(after("000020 LOG1 S0|T6 waits\n000030 LOG1 S0|T0 waits\n"), IsEmpty());
    EXPECT_THAT(after("000020 VOTE S0|T2 votes for S1\n000030 LOG1 S0|T0 is made\n"
                      "000040 VOTE S0|T4 votes for S1\n000050 SNAP S0|T2 gives up\n"),
                IsEmpty());
    for (const auto* falls :
         {"000020 LOG1 S0|T1 waits\n000030 LOG1 S0|T0 waits\n",
          "000020 VOTE S0|T7 votes for S1\n000030 LOG1 S0|T0 waits\n",
          "000020 LOG1 S0|T0 waits\n200020 LOG1 S0|T7 waits\n200030 LOG1 S0|T0 waits\n"}) {
        EXPECT_THAT(after(falls), ElementsAre(HasSubstr("broken"))) << falls;
    }
}

TEST(TextLog, TheTesterTellsTheCountersUnit)
{
    const auto unitAfter = [](const std::string& seconds) {
        return proposeMapping(logFiles({"a.log",
                                        "0000046 INFO S0 a\n4010000 INFO S0 b\n  ... Passed --  "
                                            + seconds + "  3\n"}))
            .unit;
    };
    EXPECT_EQ(unitAfter("40.1"), 10us);
    EXPECT_EQ(unitAfter("401.0"), 100us);
    EXPECT_EQ(unitAfter("900.0"), 100us);
}

TEST(TextLog, FilesOfWholeClustersAreRunsOfTheirOwn)
{
    const auto leads = [](int node) {
        return fmt::format("000001 LEAD S{}|T1 becomes leader\n000002 INFO S2|T1 waits\n", node);
    };
    const auto runs = runsOfText(logFiles({"try1.log", leads(0), "try2.log", leads(1)}));
    ASSERT_EQ(runs.size(), 2U);
    EXPECT_EQ(runs[1].report.name, "try2.log");
    EXPECT_THAT(runs[1].report.files, ElementsAre("try2.log"));
    EXPECT_THAT(accusationsOf(runs[1]), IsEmpty());
}

TEST(TextLog, GosLogFindsTheNodeInTheSentenceOrTheFile)
{
    const auto one =
        runOfText("2021/08/29 13:59:48 raft 3 won election\n2021/08/29 13:59:48 connect(0)\n"
                  "2021/08/29 13:59:48 main.go:12: [node-0] asks peer 3\n");
    EXPECT_THAT(
        linesOfRun(one),
        ElementsAre("S3 raft 3 won election", "none connect(0)", "S0 [node-0] asks peer 3"));
    const auto each = runsOfText(
        logFiles({"logs/n10.log", "2021/08/29 13:59:49 asks node 2\n", "logs/n2.log",
                  "2021/08/29 13:59:50 new\n", "logs/n2.log.1.gz", "2021/08/29 13:59:48 old\n"}));
    EXPECT_THAT(linesOfRun(each.at(0)), ElementsAre("n2 old", "n10 asks node 2", "n2 new"));
    EXPECT_THAT(nodesOfRun(each.at(0)), ElementsAre("n2", "n10"));
    const auto folders = runsOfText(logFiles(
        {"a/raft.log", "2021/08/29 13:59:49 x\n", "b/raft.log", "2021/08/29 13:59:50 y\n"}));
    EXPECT_THAT(nodesOfRun(folders.at(0)), ElementsAre("a", "b"));
}

TEST(TextLog, APrefixGivesNodeAndTimeAndAStackTraceJoinsItsLine)
{
    const auto run = runOfText("Apr 29 10:17:50 alpha raft[1]: applies\n"
                               "Apr 29 10:17:52 alpha raft[1]: panic: boom\n"
                               "Apr 29 10:17:52 beta raft[2]: waits\n"
                               "Apr 29 10:17:52 alpha raft[1]: main.(*Raft).apply(0xc0)\n"
                               "Apr 29 10:17:52 alpha raft[1]: \t/src/raft.go:12 +0x1d\n");
    EXPECT_THAT(linesOfRun(run),
                ElementsAre("alpha applies",
                            "alpha panic: boom\nmain.(*Raft).apply(0xc0)\n\t/src/raft.go:12 +0x1d",
                            "beta waits"));
    // The two events of that second are spread over it.
    EXPECT_EQ((*run.trace)[EventId(run.trace->size())].at, Instant(2500ms));
    const auto java = runOfText(
        "1 a fails\njava.io.IOException: no\n\tat A.b(A.java:1)\nCaused by: x\n2 a next\n",
        plainForm);
    EXPECT_EQ(linesOfRun(java).size(), 2U);
    EXPECT_EQ(java.report.notUnderstood, 0U);
}

TEST(TextLog, ANumberThatMayBeCutAccusesNobody)
{
    const auto mapping = std::string(plainForm) + "match term (?<term>\\d+)\n";
    EXPECT_THAT(accusationsOf(runOfText("1 a term 12\n2 a term 1", mapping)), IsEmpty());
    EXPECT_THAT(accusationsOf(runOfText("1 a term 12\n2 a term 1\n", mapping)),
                ElementsAre(HasSubstr(" 2 ")));
    EXPECT_THAT(accusationsOf(runOfText("1 a term 12\n2 a term 1\n", mapping + "judge no")),
                IsEmpty());
}

TEST(TextLog, WithoutIdsAReceiptTakesTheNewestSend)
{
    const std::string text = "1 a -> b lost\n2 a -> b\n3 b <- a\n4 b <- c\n";
    const auto sends = std::string(plainForm) + "clocks one\nmatch -> (?<to>\\w+)\n";
    EXPECT_THAT(arrowsOfRun(runOfText(text, sends)), ElementsAre("a:1 ~ b:1", "a:2 ~ b:2"));
    EXPECT_THAT(arrowsOfRun(runOfText(text, sends + "match <- (?<from>\\w+)\n")),
                ElementsAre("a:2 > b:3", "c:4 ~ b:4"));
}

TEST(TextLog, JsonLinesGiveMessagesAndState)
{
    const auto run = runOfText(
        R"({"at": 1772373909.000000001, "me": 1, "do": "out", "m": {"dst": 2, "n": 7, "kind": "Vote", "term": 3}, "queue": 4})"
        "\n"
        R"({"at": 1772373909.000000002, "me": 1, "do": "out", "m": {"dst": 2, "n": 8, "kind": "Vote", "term": 4}})"
        "\n"
        R"({"at": 1772373909.000000003, "me": 2, "do": "in", "m": {"dst": 2, "n": 7, "kind": "Vote"}, "state": "StateLeader"})"
        "\n"
        R"({"at": "never", "me": 2})"
        "\n"
        R"({"at": 17723739)",
        "field time = at\nfield node = me\nfield to = m.dst\nfield id = m.n\nfield message = "
        "m.kind\n"
        "field msg_term = m.term\nfield queue = queue\nfield role = state\n"
        "match \"do\": \"(?:(?<sent>out)|(?<received>in))\"\n");
    EXPECT_THAT(arrowsOfRun(run), ElementsAre("n1:1 > n2:3"));
    EXPECT_EQ(describe::brief((*run.trace)[EventId(3)].payload->describe()), "Vote 3");
    EXPECT_EQ((*run.trace)[EventId(5)].at, Instant(2ns));
    EXPECT_EQ(lastStateOf(run, "n1"), "State{role unknown, queue 4}");
    EXPECT_THAT(lastStateOf(run, "n2"), HasSubstr("role leader"));
    EXPECT_EQ(run.report.notUnderstood, 2U);
}

TEST(TextLog, AnyWordCanBeARole)
{
    const auto run = runOfText("1 a is PRIMARY\n2 b is backup\n",
                               std::string(plainForm) + "match is (?<role>\\w+)");
    EXPECT_EQ(lastStateOf(run, "a"), "State{role primary}");
    EXPECT_THAT(run.trace->about().card.invariants, IsEmpty());
}

TEST(ShivizLog, BothLayoutsGiveEachClockItsOwnText)
{
    const Texts clocks{R"(b {"a":2, "b":2, "c":2})",
                       R"(b {"b":1})",
                       R"(a {"a":1})",
                       R"(a {"a":2})",
                       R"(c {"c":1})",
                       R"(c {"a":2, "c":2} )"};
    const Texts texts{"b gets", "b starts", "a starts", "a sends", "c starts", "c forwards"};
    std::string first;
    std::string last;
    for (std::size_t i = 0; i < clocks.size(); ++i) {
        first += clocks[i] + "\n" + texts[i] + "\n";
        last += texts[i] + "\n" + clocks[i] + "\n";
    }
    for (const auto& text : {first, last, "some\npreamble\n" + first, "some\npreamble\n" + last}) {
        const auto run = runOfText(text);
        EXPECT_THAT(linesOfRun(run),
                    ElementsAre("b b starts", "a a starts", "c c starts", "a a sends",
                                "c c forwards", "c c forwards", "b b gets"));
        EXPECT_FALSE(trace::capabilitiesOf(run.trace->about()).seesTimes);
    }
    // Both entries rise at b, and c's clock explains a's.
    EXPECT_THAT(arrowsOfRun(runOfText(first)), ElementsAre("a:7 > c:11", "c:11 > b:1"));
}

TEST(ShivizLog, AFileBringsItsOwnPatterns)
{
    const auto runs =
        runsOfText(logFiles({"a.log",
                             "(?<event>\\w+) at (?<host>\\w+) (?<clock>{.*})\n-- (?<trace>.*)\n"
                             "-- one\nsends at a {\"a\":1}\ngets at b {\"a\":1,\"b\":1}\n"
                             "-- two\ngets at b {\"x\":4,\"b\":1}\n"}));
    ASSERT_EQ(runs.size(), 2U);
    EXPECT_THAT(arrowsOfRun(runs[0]), ElementsAre("a:4 > b:5"));
    EXPECT_THAT(arrowsOfRun(runs[1]), ElementsAre("x:7 ~ b:7"));
    EXPECT_EQ(runs[1].report.name, "two");
}

TEST(ShivizLog, OneLineAndTlcsStatesAreRead)
{
    const auto akka = runOfText(
        "[INFO] [10/13/2014 04:23:20.113] [pool-1] [akka://x/user/a] {\"a\" : 1} sends {x}\n"
        "[INFO] [10/13/2014 04:23:20.115] [pool-2] [akka://x/user/b] {\"a\" : 1, \"b\" : 1} "
        "gets\n");
    EXPECT_THAT(linesOfRun(akka), ElementsAre("a sends {x}", "b gets"));
    EXPECT_THAT(arrowsOfRun(akka), ElementsAre("a:1 > b:2"));
    const auto tlc = runOfText(
        "TLC2 Version 2\nState 2: <Send line 1>\n/\\ Host = a\n/\\ Clock = "
        "\"{\\\"a\\\":1,\\\"b\\\":0}\"\n/\\ x = 1\n\n"
        "State 3: <Get line 2>\n/\\ Host = b\n/\\ Clock = \"{\\\"a\\\":1,\\\"b\\\":1}\"\n");
    EXPECT_THAT(arrowsOfRun(tlc), ElementsAre("a:2 > b:7"));
}

TEST(TextLog, ReportsItsProgressAndCanBeCancelled)
{
    std::string text;
    for (int i = 0; i < 40'000; ++i) {
        text += fmt::format("{:06} INFO S{} ticks\n", i, i % 3);
    }
    const auto inputs = logFiles({"a.log", text});
    std::vector<double> shares;
    ASSERT_TRUE(importRuns(inputs, {}, {[&](double share) { shares.push_back(share); }}));
    EXPECT_TRUE(std::ranges::is_sorted(shares));
    EXPECT_EQ(shares.back(), 1);
    for (const double until : {0.1, 0.55, 0.8}) {
        double done = 0;
        const Progress progress{[&](double share) { done = share; }, [&] { return done > until; }};
        EXPECT_EQ(importRuns(inputs, {}, progress).error().message, "cancelled");
        EXPECT_LT(done, until + 0.15);
    }
    EXPECT_EQ(preview(inputs, proposeMapping(inputs), 100).value().report.lines, 100U);
}

TEST(TextLog, APatternThatExplodesOnManyLinesIsRefused)
{
    std::string text;
    for (int i = 0; i < 2'000; ++i) {
        text += std::string(60, 'a') + "b\n";
    }
    const auto runs =
        importRuns(logFiles({"a.log", text}), {parseMapping("line ^(a|aa)+$").value()});
    EXPECT_THAT(runs.error().text(), HasSubstr("fewer steps, found ^(a|aa)+$"));
}

TEST(TextLog, ALongLineKeepsItsTextAndOtherFilesAreNamed)
{
    const auto runs = runsOfText(
        logFiles({"a.log", "1 a " + std::string(30'000, 'x') + "\n", "b.png", "\x89PNG\r\n"}),
        plainForm);
    EXPECT_EQ(linesOfRun(runs.at(0)).at(0).size(), 30'002U);
    EXPECT_THAT(runs.at(0).report.remarks, Contains(HasSubstr("left out: b.png")));
}

} // namespace
} // namespace lightcone::real::logs
