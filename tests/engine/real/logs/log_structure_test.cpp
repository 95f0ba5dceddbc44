#include "tests/engine/real/logs/etcd_lines.h"
#include "tests/engine/real/logs/foreign_run.h"
#include "tests/engine/real/logs/text_run.h"

namespace lightcone::real::logs {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Text headlinesOf(const ForeignRun& run)
{
    auto all = run.summaries();
    for (auto& each : all) {
        each = each.substr(0, each.find('\n'));
    }
    return all;
}

/// The whole seconds at which the lines with that part stand.
Texts secondsOfLines(const ImportedRun& run, std::string_view part)
{
    return narrationOf(run, [&](EventId, const trace::Event& event, const trace::Logged& logged) {
        return event.kind == trace::Kind::Note && logged.text.find(part) != std::string::npos
            ? std::to_string(event.at.time_since_epoch() / std::chrono::seconds(1))
            : "";
    });
}

/// Node k wins term k. The form has the second, the node, the term, the old role and the new one.
std::string threeWins(std::string_view form)
{
    std::string log;
    for (int k = 1; k <= 3; ++k) {
        log += fmt::format(fmt::runtime(form), k * 10, k, k, "Follower", "Candidate") + "\n";
        log += fmt::format(fmt::runtime(form), k * 10 + 1, k, k, "Candidate", "Leader") + "\n";
        log += fmt::format(fmt::runtime(form), k * 10 + 2, k, k, "Leader", "Follower") + "\n";
    }
    return log;
}

TEST(LogStructure, KeysGiveTermsAndRolesAndNoStampDoes)
{
    for (
        const auto* form :
        {R"({{"time": "2026-03-01T17:00:{0}Z", "node": "n{1}", "term": {2}, "role": "{4}"}})",
         R"({{"ts": "2026-03-01T17:00:{0}Z", "node": "n{1}", "from": "{3}", "to": "{4}", "term": {2}}})",
         R"({{"ts":"17:00:{0}","node":"n{1}","args":{{"term":9}},"data":{{"state":"{4}","term":{2}}}}})",
         R"({{"ts":"2026-03-01T17:00:{0}Z","node":"n{1}","msg":"became {4} in term {2}"}})",
         "2026-03-01T17:00:{0}Z n{1} until 2026-03-01T18:00:00Z became {4}, term={2}",
         "[17:00:{0}] [{1}] became {4} in term {2}"}) {
        const ForeignRun run(threeWins(form));
        EXPECT_THAT(
            headlinesOf(run),
            ElementsAre("n1 won term 1", "n2 won term 2", "n3 won term 3", "n3 stepped down"))
            << form;
        EXPECT_THAT(nodesOfRun(run.run), ElementsAre("n1", "n2", "n3")) << form;
        EXPECT_FALSE(run.accuses()) << form;
        const auto mapping = proposeMapping(logFiles({"a.log", threeWins(form)}));
        EXPECT_EQ(parseMapping(mappingText(mapping)).value().fields, mapping.fields) << form;
    }
}

TEST(LogStructure, AGuessedKeyGivesAtMostASuspicion)
{
    const std::string log = R"({"node": "a", "role": "leader", "term": 4})"
                            "\n"
                            R"({"node": "b", "role": "leader", "term": 4})"
                            "\n";
    EXPECT_THAT(accusationsOf(runOfText(log)), ElementsAre("suspect 2 One leader a term"));
    EXPECT_THAT(accusationsOf(runOfText(
                    log, "field node = node\nfield role = role\nguess \"term\": (?<term>\\d+)")),
                ElementsAre("suspect 2 One leader a term"));
}

TEST(LogStructure, ANodeMayBeCalledLeader)
{
    EXPECT_THAT(nodesOfRun(runOfText(R"({"from": "leader", "to": "follower", "msg": "copy"})"
                                     "\n")),
                ElementsAre("follower", "leader"));
}

TEST(LogStructure, ANodeIsFoundInBothOfItsForms)
{
    std::string log = "Test (3A): two forms ...\n";
    for (int node = 0; node < 2; ++node) {
        log += fmt::format("10:0{0}:01.5 VOTE [S{0} | term={1}] starts election\n"
                           "10:0{0}:02.5 VOTE [S{0} | term={1}] becomes leader\n",
                           node, node + 1);
        for (int beat = 10; beat < 20; ++beat) {
            log += fmt::format("10:0{0}:{1}.5 BEAT S{0} beats\n", node, beat);
        }
    }
    EXPECT_THAT(headlinesOf(ForeignRun(log)), ElementsAre("S0 won term 1", "S1 won term 2"));
}

TEST(LogStructure, AFileOfAnEarlierRunBreaksNoRule)
{
    const auto wins = [](const std::string& start) {
        return etcdLog(
            {start + " switched to configuration voters=(1)", start + " became follower at term 0",
             start.substr(0, 2) + " newRaft " + start.substr(3)
                 + " [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]",
             start + " became leader at term 1"});
    };
    const ForeignRun etcd(ForeignFiles{{"a.log", wins("50 A")}, {"b.log", wins("10 B")}});
    EXPECT_EQ(etcd.runs.size(), 2U);
    EXPECT_FALSE(etcd.accuses());
    EXPECT_THAT(etcd.nodesOf(trace::Kind::Restart), IsEmpty());

    const auto withSecondAt = [](const std::string& time) {
        const std::string win = " became leader for term 1\n";
        return accusationsOf(runsOfText(logFiles({"a.log", "2026/03/01 10:00:00" + win, "b.log",
                                                  "2026/03/01 " + time + win}))
                                 .front());
    };
    EXPECT_THAT(withSecondAt("10:30:00"), ElementsAre("suspect 1 One leader a term"));
    EXPECT_THAT(withSecondAt("10:00:05"), ElementsAre("broken 1 One leader a term"));
}

TEST(LogStructure, TermsOrderStampsThatAreEqualOrMissing)
{
    for (const std::string stamp : {"2026/03/01 10:00:00 ", ""}) {
        const auto win = [&](int term) {
            return fmt::format("{}became leader for term {}\n", stamp, term);
        };
        const ForeignRun run(
            ForeignFiles{{"a.log", win(1) + win(4)}, {"b.log", win(3)}, {"c.log", win(2)}});
        EXPECT_THAT(headlinesOf(run),
                    ElementsAre("a leads in term 1", "c leads in term 2", "b leads in term 3",
                                "a leads in term 4"))
            << stamp;
    }
}

TEST(LogStructure, OneOddStampMovesNoOtherLine)
{
    const std::string tick = " [WARN] raft: failed to contact: tick\n";
    for (const std::string odd :
         {"2026-03-01T10:00:15.5-0500", "2026-03-01T10:00:15.5+0900", "2026-03-01T15:00:15.5Z",
          "2031/07/09 03:11:00", "1999/01/01 00:00:00"}) {
        const auto log = fmt::format("2026/03/01 10:00:10{0}{1} [INFO] net: closed\n2026/03/01 "
                                     "10:00:20{0}2026/03/01 10:00:30{0}",
                                     tick, odd);
        for (const auto* mapping : {"", R"(line ^(?<time>.*?) \[(?<text>.*))"}) {
            EXPECT_THAT(secondsOfLines(runOfText(log, mapping), "tick"),
                        ElementsAre("0", "10", "20"))
                << odd << mapping;
        }
    }
    const auto first = runOfText("2026-03-01T10:00:05+0900" + tick + "2026/03/01 10:00:10" + tick);
    EXPECT_THAT(secondsOfLines(first, "tick"), ElementsAre("0", "5"));
}

TEST(LogStructure, TwoLoggersOfOneFileMayHaveTwoZones)
{
    std::string log;
    for (int second = 10; second < 30; ++second) {
        log += fmt::format("2026/03/01 {}:00:{} step{}\n", second / 5 == 3 ? 12 : 10, second,
                           second % 10);
    }
    const auto run = runOfText(log);
    EXPECT_THAT(secondsOfLines(run, "step7"), ElementsAre("7", "17"));
    EXPECT_THAT(run.report.remarks, Contains(HasSubstr("are moved: a.log:6 and 4 more")));
}

TEST(LogStructure, ABannerLeavesANodesLinesBesideTheHistory)
{
    auto inputs = logFiles(
        {"t/history.edn",
         "{:type :invoke, :process 0, :f :read, :time 0}\n"
         "{:type :ok, :process 0, :f :read, :value nil, :time 50000000000}\n",
         "t/jepsen.log",
         "2026-03-01 12:00:00,000{GMT}\tINFO\t[jepsen worker 0] jepsen.util: "
         "0\t:invoke\t:read\tnil\n",
         "t/n1/db.log",
         "Welcome\nI0301 12:00:03.000000 1 a.cc:1] tick\nI0301 12:00:08.000000 1 a.cc:1] tick\n"});
    inputs.back().inFolder = true;
    EXPECT_THAT(secondsOfLines(runsOfText(inputs).front(), "tick"), ElementsAre("3", "8"));
}

TEST(LogStructure, TheLinesOfAFirstStartAreNoRestart)
{
    const ForeignRun run(
        "2026/03/01 10:00:00 node 1 has two peers\n2026/03/01 10:00:00 node 1 starting...\n"
        "2026/03/01 10:00:00 node 1 started\n2026/03/01 10:00:09 node 1 started\n");
    EXPECT_EQ(run.nodesOf(trace::Kind::Start), Text{"S1"});
    EXPECT_EQ(run.nodesOf(trace::Kind::Restart), Text{"S1"});
}

TEST(LogStructure, DockersJsonMayHaveBlanksAndAnotherOrder)
{
    for (const std::string form :
         {R"({{"log": "2026-03-01 12:00:{0:09.6f} {1} | raft: {2}\n", "stream": "stderr"}})",
          R"({{ "stream" : "stderr", "log" : "2026-03-01 12:00:{0:09.6f} {1} | raft: {2}\n" }})",
          R"(etcd-1: {{ "level": "info", "ts": "2026-03-01T12:00:{0:09.6f}Z", "msg": "{2}" }})"}) {
        const ForeignRun run(etcdLog(
            {"1 A became candidate at term 2", "2 A became leader at term 2"}, form + "\n"));
        EXPECT_EQ(run.run.report.format, "a log of etcd") << form;
        EXPECT_THAT(run.summaries(), ElementsAre(HasSubstr("campaigned for 1"))) << form;
    }
}

} // namespace
} // namespace lightcone::real::logs
