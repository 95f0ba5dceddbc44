// Logs as students and operators write them, in words of our own.

#include "engine/language/phrases.h"
#include "tests/engine/real/logs/text_run.h"

namespace lightcone::real::logs {
namespace {

using namespace std::chrono_literals;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr const char* wildTestBegins = "Test (2A): one ...\n";

Texts wildSummariesOf(const ImportedRun& run)
{
    return narrationOf(run, [](EventId, const trace::Event& event, const trace::Logged&) {
        return event.kind == trace::Kind::Say ? trace::textOf(event) : "";
    });
}

TEST(WildLogs, StudentsPhrasesGiveTheState)
{
    const std::vector<std::pair<std::string, std::string>> cases{
        {"VOTE S1 Follower -> Candidate, For T2->T3", "role candidate, term 3"},
        {"VOTE S1 Candidate->Leader, For T3", "role leader, term 3"},
        {"TERM S1 Leader term 1 -> Follower term 2", "role follower, term 2"},
        {"LEAD S1 T:4 has a majority, converting to Leader", "role leader, term 4"},
        {"VOTE S1 start elect T:5", "role candidate, term 5"},
        {"VOTE S1 Grant Vote for S0 in T:2", "term 2, votedFor S0"},
        {"VOTE S1 votes for server 0 in term 2", "term 2, votedFor S0"},
        {"PERS S1 Persist: T2, VotedFor: 0, Log: []", "term 2, votedFor S0"},
        {"CMIT S1 updates commitIndex from 1 to 2", "commitIndex 2"},
        {"S1 becomes leader term 7", "role leader, term 7"},
        {"LEAD 1 becomes leader at term 7", "role leader, term 7"},
    };
    for (const auto& [line, state] : cases) {
        EXPECT_EQ(lastStateOf(runOfText("000010 " + line + "\n"), "S1"), "State{" + state + "}");
    }
    for (const std::string doubtful :
         {"VOTE S1 refuses, has already voted for S0 in T3", "SNAP S1 T0, got a reply",
          "TIMR S1 resets its timer (2 votes for 0)"}) {
        EXPECT_THAT(runOfText("000010 " + doubtful + "\n").trace->about().card.invariants,
                    IsEmpty())
            << doubtful;
    }
}

TEST(WildLogs, AnyOutputOfTheTesterGetsThePhrasesAndTheCountersUnit)
{
    const auto plain = runOfText(std::string(wildTestBegins)
                                 + "Server 0 becomes leader term 1\nServer 1 waits\n"
                                   "Server 2 becomes leader term 1\n");
    EXPECT_THAT(accusationsOf(plain), ElementsAre("broken 4 One leader a term"));
    const auto counted = runOfText(std::string(wildTestBegins)
                                   + "000000 [rpc] p0 asks\n005000 [rpc] p1 answers\n"
                                     "010000 [rpc] p0 wins\n");
    EXPECT_EQ((*counted.trace)[EventId(counted.trace->size())].at, Instant(1s));
}

TEST(WildLogs, NodesThatShareOneLaneAreNotJudged)
{
    const std::string lines = "2026/03/01 12:00:01 Ann becomes leader in term 3\n"
                              "2026/03/01 12:00:02 Bob becomes follower in term 2\n";
    const auto one = runOfText(lines);
    EXPECT_THAT(one.trace->about().card.invariants, IsEmpty());
    EXPECT_THAT(one.report.remarks, Contains(HasSubstr("share one lane")));
    const auto tries = logFiles({"a.log", wildTestBegins + lines, "b.log", wildTestBegins + lines});
    EXPECT_THAT(accusationsOf(runsOfText(tries).at(0)), IsEmpty());
    const auto nodes = logFiles({"a.log", lines, "b.log", lines});
    EXPECT_THAT(accusationsOf(runsOfText(nodes).at(0)), Contains(HasSubstr("One leader")));
}

TEST(WildLogs, TheLastCampaignOfAKilledServerAccusesNobody)
{
    const std::string made = "000001 INFO S0|T2 is made\n";
    const std::string campaign = "000410 PERS S0 saves state T3 VF:0\n"
                                 "000411 VOTE S0|T3 starts an election\n";
    const std::string goesOn = "000500 PERS S0 saves state T2 VF:1\n"
                               "000900 VOTE S0|T3 votes for S2\n";
    EXPECT_THAT(accusationsOf(runOfText(made + made + campaign + goesOn)), IsEmpty());
    EXPECT_THAT(accusationsOf(runOfText(made + campaign + goesOn)),
                ElementsAre("broken 4 No term falls", "broken 5 One vote a term"));
    // The server that was started is the one that wins.
    EXPECT_THAT(accusationsOf(runOfText(made + made + campaign
                                        + "000450 LEAD S0|T3 becomes leader\n" + goesOn)),
                Contains("broken 6 No term falls"));
    const auto tests = runsOfText(
        logFiles({"a.log",
                  wildTestBegins + made + "  ... Passed --\nTest (2A): two ...\n"
                      + "000002 INFO S0|T0 is made\n" + campaign + "000500 INFO S0|T0 waits\n"}));
    EXPECT_THAT(accusationsOf(tests.at(1)), IsEmpty());
}

TEST(WildLogs, FilesWithoutEventsSayWhatTheyAre)
{
    const auto refusal = [](const std::string& text) {
        return importRuns(logFiles({"a.log", text})).error().text();
    };
    EXPECT_THAT(refusal(std::string(wildTestBegins) + "  ... Passed --  3.5\nPASS\n"),
                HasSubstr("only those of the tester"));
    EXPECT_THAT(refusal("[{:type :invoke, :f :read}\n {:type :ok, :f :read}]\n"),
                HasSubstr("Jepsen history without processes"));
}

TEST(WildLogs, EtcdsConsoleFormIsRead)
{
    const auto run = runOfText(
        "2026-03-01T12:00:01Z\tinfo\traft\tnode.go:1\taaaaaaaaaaaa elected leader bb at term 1\n"
        "2026-03-01T12:00:02Z\twarn\trafthttp/stream.go:2\tpeer became inactive\t{\"peer-id\": "
        "\"bb\"}\n"
        "2026-03-01T12:00:03Z  info  raft  v3/raft.go:3  aaaaaaaaaaaa became candidate at term "
        "2\n");
    EXPECT_EQ(run.report.format, "a log of etcd");
    EXPECT_THAT(linesOfRun(run), Contains("aaaaaaaaaaaa became candidate at term 2"));
    EXPECT_THAT(wildSummariesOf(run),
                Contains(HasSubstr("bb, the leader of term 1, could not be reached")));
}

TEST(WildLogs, NomadsNamesAndAddressesAreOneMember)
{
    const auto line = [](const std::string& module, const std::string& rest) {
        return R"({"@level":"info","@timestamp":"2026-03-01T12:00:01.5Z","@module":")" + module
            + R"(","@message":)" + rest + "}\n";
    };
    const auto run = runOfText(
        line("nomad.raft", R"("initial configuration")")
        + line("nomad", R"("serf: EventMemberJoin: one.global 10.0.0.1")")
        + line("nomad", R"("adding server","addr":{"IP":"10.0.0.1","Port":47},"name":"one.global")")
        + line("nomad", R"("adding server","addr":{"IP":"10.0.0.2","Port":47},"name":"two.global")")
        + line("nomad.raft",
               R"("rejecting vote request since we have a leader","from":"10.0.0.2:47")"));
    EXPECT_THAT(nodesOfRun(run), ElementsAre("one", "two"));
}

TEST(WildLogs, WhatTheWindowSaysOfATextLogIsTranslated)
{
    std::vector<Error> errors;
    const auto phrases = language::phrasesOf(LIGHTCONE_SOURCE_DIR "/resources/scenarios",
                                             "imported", "zh_CN", errors);
    Texts texts{"candidate", "preCandidate", "term", "votedFor", "commitIndex", "lastLogIndex"};
    for (const auto& meaning : meanings()) {
        texts.emplace_back(meaning.text);
    }
    for (const auto& preset : presets()) {
        texts.push_back(preset.name);
    }
    for (const auto* text : {"000010 INFO S0 a\n", "2026/03/01 12:00:01 a\n2026/03/01 12:00:01 b\n",
                             "a {\"a\":1}\nsends\n", "{\"msg\":\"a\"}\n", "a\n"}) {
        const auto report = runsOfText(logFiles({"a.log", text, "b.png", "\x89PNG"})).at(0).report;
        texts.push_back(report.format);
        texts.insert(texts.end(), report.remarks.begin(), report.remarks.end());
    }
    for (const auto& text : texts) {
        EXPECT_TRUE(text == "6.824" || phrases.find(text)) << text;
    }
}

} // namespace
} // namespace lightcone::real::logs
