#include "engine/real/logs/json/json_tree.h"
#include "engine/trace/capabilities.h"
#include "engine/trace/formats/format.h"
#include "engine/trace/formats/writers.h"
#include "tests/engine/real/logs/foreign_run.h"

#include <gmock/gmock.h>

#include <fstream>
#include <sstream>

namespace lightcone::real::logs {
namespace {

using testing::Contains;
using testing::HasSubstr;
using trace::Kind;

/// The fuzzer's seeds are files of our own.
std::string formatSample(const std::string& name)
{
    std::ostringstream text;
    text << std::ifstream(LIGHTCONE_SOURCE_DIR "/tests/fuzz/corpus/formats/" + name).rdbuf();
    return text.str();
}

std::string replacedOnce(std::string text, std::string_view from, std::string_view to)
{
    return text.replace(text.find(from), from.size(), to);
}

TEST(HashicorpLogs, IdsAddressesAndNamesAreOneMember)
{
    const ForeignRun nomad(formatSample("consul_new"));
    EXPECT_EQ(nomad.arrows(), (Text{"one ~ 10.0.0.2:47 RequestPreVote", "10.0.0.2:47 ~ one Vote"}));
    ASSERT_EQ(nomad.summaries().size(), 1U);
    EXPECT_THAT(nomad.summaries()[0], HasSubstr("one won term 3\n"));
    EXPECT_THAT(nomad.summaries()[0], HasSubstr("10.0.0.2:47 voted for one."));
    EXPECT_THAT(nomad.summaries()[0], HasSubstr("refused one: it still had a leader"));
    EXPECT_EQ(nomad.last("one", "role"), "leader");
    EXPECT_FALSE(nomad.accuses());
}

TEST(HashicorpLogs, OldSentencesAndJsonAreRead)
{
    const ForeignRun old(
        "2019/03/01 12:00:01 [INFO] raft: Node at a:1 [Candidate] entering Candidate state in term "
        "4\n"
        "2019/03/01 12:00:01 [DEBUG] raft: Vote granted from b:1 in term 4. Tally: 2\n"
        "2019/03/01 12:00:01 [INFO] raft: Node at a:1 [Leader] entering Leader state\n");
    EXPECT_THAT(old.summaries(), Contains(testing::ContainsRegex("a:1 won term 4\n.*b:1 voted")));
    const std::string won =
        R"({"@level":"info","@message":"election won","@module":"storage.raft",)"
        R"("@timestamp":"2026-03-01T12:00:01.5Z","tally":2,"term":7})"
        "\n";
    EXPECT_EQ(ForeignRun({{"v1.log", won}, {"v2.log", won}}).unchecked(true),
              Text{"One leader a term at 1"});
}

TEST(JepsenRuns, AStaleReadIsTheCulpritAndTheNemesisMakesFaults)
{
    const ForeignRun jepsen(formatSample("jepsen_stale_read"));
    EXPECT_EQ(jepsen.broken(), Text{"Linearizability at 10"});
    EXPECT_EQ(jepsen.nodesOf(Kind::Request), (Text{"p0", "p1", "p0", "p1"}));
    EXPECT_EQ(jepsen.nodesOf(Kind::Reply), (Text{"p0", "p1", "p0", "p1"}));
    EXPECT_EQ(jepsen.nodesOf(Kind::Cut), (Text{"n0 n1", "n2 n0"}));
    EXPECT_EQ(jepsen.nodesOf(Kind::Heal), jepsen.nodesOf(Kind::Cut));
    EXPECT_EQ(jepsen.nodesOf(Kind::Crash), Text{"n1"});
    EXPECT_EQ(jepsen.nodesOf(Kind::Restart), Text{"n1"});
    EXPECT_EQ(jepsen.run.report.corrections.size(), 1U); // line 9 stands before line 8 by its time
}

TEST(JepsenRuns, AFolderIsOneRunAndKnowsWhatMaelstromWasAsked)
{
    const std::string skew = "{:type :invoke, :process 0, :f :txn, :value [[:r 1 nil] [:w 2 1]]}\n"
                             "{:type :invoke, :process 1, :f :txn, :value [[:r 2 nil] [:w 1 1]]}\n"
                             "{:type :ok, :process 0, :f :txn, :value [[:r 1 nil] [:w 2 1]]}\n"
                             "{:type :ok, :process 1, :f :txn, :value [[:r 2 nil] [:w 1 1]]}\n";
    const auto folder = [&](const std::string& model) {
        return ForeignRun({{"s/t/1/history.edn", skew},
                           {"s/t/1/independent/0/history.edn", skew},
                           {"s/t/1/jepsen.log",
                            "2026-03-01 12:00:00,000{GMT}\tINFO\t[runner] jepsen.core: Command "
                            "line:\nlein run test "
                            "-w txn-rw-register --bin x --consistency-models "
                                + model + "\n"},
                           {"s/t/1/results.edn", "{:valid? false, :workload {:valid? true}}"}});
    };
    const auto weak = folder("read-committed");
    EXPECT_EQ(weak.runs.size(), 1U);
    EXPECT_EQ(weak.run.report.name, "t/1");
    EXPECT_FALSE(weak.accuses());
    EXPECT_THAT(weak.run.report.remarks,
                Contains("results.edn says :valid? true of the workload."));
    EXPECT_THAT(folder("serializable").broken(), Contains(HasSubstr(" at 4")));
}

TEST(JepsenRuns, AnUnknownFirstValueIsOnlySuspect)
{
    const ForeignRun table(":nemesis\t:info\t:start\t\"Cut off {\\\"a\\\" #{\\\"b\\\"}}\"\n"
                           "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t0\n");
    EXPECT_EQ(table.unchecked(true), Text{"Linearizability at 3"});
    EXPECT_EQ(table.nodesOf(Kind::Cut), Text{"b a"});
    EXPECT_FALSE(trace::capabilitiesOf(table.run.trace->about()).seesTimes);
}

TEST(JepsenRuns, AFailedRunOpensWithItsLog)
{
    const ForeignRun failed(
        {{"r/history.txt", ""},
         {"r/jepsen.log",
          "INFO [2026-03-01 12:00:00,000] jepsen node n1 - jepsen.db Setting up\n"
          "WARN [2026-03-01 12:00:01,000] main - jepsen.core Test crashed!\n"
          "java.lang.Exception: {:type :invoke}\n\tat jepsen.core\n"}});
    EXPECT_EQ(failed.unchecked(false), Text{"Linearizability"});
    EXPECT_THAT(failed.nodesOf(Kind::Note), Contains("n1"));
    EXPECT_EQ(failed.run.report.notUnderstood, 0U);
}

TEST(JepsenRuns, WhatIsDamagedIsCountedAndWhatIsCutIsStillJudged)
{
    const auto whole = formatSample("jepsen_stale_read");
    const ForeignRun cut(whole.substr(0, whole.size() - 20));
    EXPECT_EQ(cut.broken(), Text{"Linearizability at 10"});
    EXPECT_EQ(cut.run.report.notUnderstood, 1U);
    const ForeignRun damaged(replacedOnce(whole, ":value :one}", ":value [:one"));
    EXPECT_EQ(damaged.nodesOf(Kind::Request).size(), 4U);
    EXPECT_EQ(damaged.run.report.notUnderstood, 1U);
    EXPECT_EQ(damaged.unchecked(false), Text{"Linearizability"});
}

TEST(Spans, ThreeSpellingsGiveOneRun)
{
    for (const auto* name : {"opentelemetry", "jaeger", "zipkin"}) {
        const ForeignRun spans(formatSample(name));
        EXPECT_EQ(recognise(foreignInputs({{"x", formatSample(name)}})).format, name);
        EXPECT_EQ(spans.arrows(), (Text{"shop > stock Call", "stock > shop Return"})) << name;
        const auto timeOf = [](EventId, const trace::Event& event) { return toText(event.at); };
        EXPECT_EQ(spans.each(Kind::Deliver, timeOf), (Text{"200 µs", "800 µs"})) << name;
        EXPECT_EQ(spans.each(Kind::Reply, timeOf), Text{"1 ms"}) << name;
        EXPECT_EQ(spans.nodesOf(Kind::Request), Text{"t1 shop"}) << name;
        EXPECT_EQ(spans.run.report.notUnderstood, 0U) << name;
    }
}

TEST(Spans, ASkewedClockIsCorrectedAndAnUntracedPeerIsInferred)
{
    const auto zipkin = formatSample("zipkin");
    const ForeignRun skewed(replacedOnce(zipkin, "1700000000000200", "1699999999000000"));
    EXPECT_EQ(skewed.arrows(), ForeignRun(zipkin).arrows());
    EXPECT_FALSE(skewed.run.report.corrections.empty());
    const ForeignRun database(replacedOnce(
        zipkin, R"("id":"2","parentId":"1","kind":"CLIENT")",
        R"("id":"5","parentId":"1","kind":"CLIENT","remoteEndpoint":{"serviceName":"db"})"));
    EXPECT_EQ(
        database.arrows(),
        (Text{"shop ~ db Call", "shop ~ stock Call", "stock ~ shop Return", "db ~ shop Return"}));
}

TEST(Spans, ACutFileGivesItsWholeSpansAndACircleOfParentsEnds)
{
    const auto zipkin = formatSample("zipkin");
    const ForeignRun cut(zipkin.substr(0, zipkin.size() - 30));
    EXPECT_EQ(cut.run.report.notUnderstood, 1U);
    EXPECT_EQ(cut.arrows().size(), 2U);
    const ForeignRun circle(replacedOnce(zipkin, R"("id":"1",)", R"("id":"1","parentId":"2",)"));
    EXPECT_EQ(circle.nodesOf(Kind::Request).size(), 1U);
}

TEST(OwnExport, EventsAndVerdictsComeBack)
{
    for (const auto* name : {"zipkin", "jepsen_stale_read", "consul_new"}) {
        const ForeignRun first(formatSample(name));
        std::ostringstream json;
        ASSERT_TRUE(trace::formats::writeJson({first.run.trace.get()}, json));
        const ForeignRun again(json.str());
        EXPECT_EQ(again.run.report.format, "a JSON export of Lightcone");
        EXPECT_EQ(again.run.report.notUnderstood, 0U);
        EXPECT_EQ(again.arrows(), first.arrows());
        EXPECT_EQ(again.broken().size(), first.broken().size());
        for (const auto kind : {Kind::Request, Kind::Reply, Kind::Cut, Kind::Crash}) {
            EXPECT_EQ(again.nodesOf(kind), first.nodesOf(kind));
        }
    }
}

TEST(JsonTrees, KeepLinesAndDigitsAndRefuseDepth)
{
    JsonTree tree;
    const auto json = tree.read("{\"a\":\n[1.000000001, \"\\u00e9\\\"\"]} 7").value();
    EXPECT_EQ(json["a"].line(), 2U);
    EXPECT_EQ((*json["a"].begin()).raw(), "1.000000001");
    EXPECT_EQ((*++json["a"].begin()).text(), "é\"");
    EXPECT_FALSE(json["b"]["c"]);
    EXPECT_EQ(tree.rest(), "7");
    EXPECT_THAT(tree.read(std::string(100, '[')).error().message, HasSubstr("at most 64 levels"));
    EXPECT_EQ(tree.read("[1,\n2 3]").error().text(),
              "line 2: expected ',' or ']' in JSON, found '3]'");
}

TEST(ForeignFormats, EachCanBeCancelled)
{
    for (const auto* name :
         {"zipkin", "jepsen_stale_read", "consul_new", "etcd", "etcd_trace", "export"}) {
        Progress progress;
        progress.cancelled = [] { return true; };
        const auto runs = importRuns(foreignInputs({{"x", formatSample(name)}}), {}, progress);
        ASSERT_FALSE(runs) << name;
        EXPECT_EQ(runs.error().message, "cancelled") << name;
    }
}

} // namespace
} // namespace lightcone::real::logs
