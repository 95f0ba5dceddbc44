#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

namespace lightcone::cli {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class MeasureTest : public CliTest
{
protected:
    MeasureTest()
    {
        put("load.scenario",
            "# Under load\ncluster raft nodes=3 seed=7 clients=4\n"
            "until count(role == leader) == 1 within 2s\n"
            "load loop=open rate=200/s duration=2s mix=\"put:1 get:1\"\n"
            "at +500ms crash leader\nuntil replied within 10s\nrun 500ms\n");
    }
};

TEST_F(MeasureTest, StatsTellLatenciesMessagesWritesAndUnavailableTime)
{
    const auto outcome = cli("stats " + at("load.scenario"));
    EXPECT_EQ(outcome.status, 0) << outcome.err;
    for (const auto* word : {"load.scenario: raft, 3 nodes, 4 clients, ", "throughput ",
                             "round trips per request", "outage: ", "p99.99", "put  ", "get  ",
                             "AppendEntries", "Put (request)", "forced", "lost in transit"}) {
        EXPECT_THAT(outcome.out, HasSubstr(word));
    }
    const auto json = boost::json::parse(cli("stats --json " + at("load.scenario")).out);
    const auto& operations = json.at("operations").as_object();
    EXPECT_EQ(json.at("protocol"), "raft");
    EXPECT_NEAR(static_cast<double>(operations.at("wanted").as_int64()), 400, 80);
    EXPECT_EQ(operations.at("open"), 0);
    EXPECT_EQ(operations.at("latency").at("count"), operations.at("done"));
    EXPECT_EQ(operations.at("kinds").as_object().size(), 2U);
    // There is no leader for as long as an election takes.
    EXPECT_GT(operations.at("unavailable").at("nanoseconds").as_int64(), 100'000'000);
    EXPECT_FALSE(operations.at("unavailable").at("stretches").as_array().empty());
    std::int64_t sent = 0;
    for (const auto& kind : json.at("messages").at("kinds").as_array()) {
        sent += kind.at("sent").as_int64();
        EXPECT_GT(kind.at("bytes").as_int64(), 0);
    }
    EXPECT_EQ(sent, json.at("messages").at("sent").as_int64());
    EXPECT_EQ(json.at("nodes").as_array().size(), 3U);
}

TEST_F(MeasureTest, RecordingHasTheSameNumbersAsItsScenario)
{
    ASSERT_EQ(cli("run --record " + at("a.lightcone") + " " + at("load.scenario")).status, 0);
    auto recorded = boost::json::parse(cli("stats --json " + at("a.lightcone")).out).as_object();
    auto simulated = boost::json::parse(cli("stats --json " + at("load.scenario")).out).as_object();
    recorded.erase("file");
    simulated.erase("file");
    EXPECT_EQ(recorded, simulated);
}

TEST_F(MeasureTest, StatsOfTwoRangesAddUpToTheWholeRun)
{
    const auto stats = [&](const std::string& range) {
        return boost::json::parse(cli("stats --json " + range + " " + at("load.scenario")).out);
    };
    const auto whole = stats("");
    const auto& outage = whole.at_pointer("/operations/unavailable/stretches/0");
    const auto middle = (outage.at(0).as_int64() + outage.at(1).as_int64()) / 2;
    const auto early = stats("--to " + std::to_string(middle) + "ns");
    const auto late = stats("--from " + std::to_string(middle) + "ns --to 60s");
    EXPECT_EQ(early.at("to"), middle);
    EXPECT_EQ(late.at("from"), middle);
    EXPECT_LT(late.at("to").as_int64(), 20'000'000'000) << "the end of the run";
    for (const auto* path : {"/events", "/operations/done", "/operations/unavailable/nanoseconds",
                             "/messages/sent", "/writes/forced", "/nodes/0/steps"}) {
        EXPECT_GT(early.at_pointer(path).as_int64(), 0) << path;
        EXPECT_EQ(early.at_pointer(path).as_int64() + late.at_pointer(path).as_int64(),
                  whole.at_pointer(path).as_int64())
            << path;
    }
    EXPECT_THAT(cli("stats --from 1s --to 1.5s " + at("load.scenario")).out,
                HasSubstr("measured from 1 s to 1.5 s"));
    expectComplaint("stats --from 2s --to 1s " + at("load.scenario"), "expected increasing times");
    expectComplaint("stats --from 60s " + at("load.scenario"), "covers no part of the run");
}

TEST_F(MeasureTest, APendingRequestKeepsItsReleasedValueInJson)
{
    put("open.scenario", "cluster raft nodes=3\nrequest put x 1\nrun 1ms\n");
    const auto rows = boost::json::parse(cli("operations --json " + at("open.scenario")).out);
    EXPECT_EQ(rows.at(0).at("outcome"), "under way");
    EXPECT_THAT(cli("operations " + at("open.scenario")).out, HasSubstr("pending"));
}

TEST_F(MeasureTest, PatienceDefinesUnavailability)
{
    const auto strict = cli("stats --patience 1us " + at("load.scenario"));
    EXPECT_THAT(strict.out, HasSubstr("(threshold: 1 µs)"));
    const auto calm =
        boost::json::parse(cli("stats --json --patience 1m " + at("load.scenario")).out);
    EXPECT_EQ(calm.at("operations").at("unavailable").at("nanoseconds"), 0);
    expectComplaint("stats --patience soon " + at("load.scenario"), "--patience: ");
    expectComplaint("stats", "expected one file");
    expectComplaint("stats " + at("nowhere.scenario"), "nowhere.scenario: ");
}

TEST_F(MeasureTest, PercentilesAreAsHdrHistogramWritesThem)
{
    const auto outcome = cli("stats --percentiles " + at("load.scenario"));
    EXPECT_EQ(outcome.status, 0);
    EXPECT_THAT(outcome.out,
                StartsWith("       Value     Percentile TotalCount 1/(1-Percentile)\n"));
    EXPECT_THAT(outcome.out, HasSubstr(" 1.000000000000 "));
    EXPECT_THAT(outcome.out, HasSubstr("#[Max = "));
}

TEST_F(MeasureTest, FindsTheFirstDifferenceOfTwoRuns)
{
    const auto outcome =
        cli("compare " + at("load.scenario") + " " + at("load.scenario") + " --right seed=8");
    EXPECT_EQ(outcome.status, 0) << outcome.err;
    for (const auto* word :
         {"load.scenario with seed=8: ", "requests submitted", "p99 latency (completed)",
          "forced writes per request", "AppendEntries", "the first event that differs: #",
          "    left   ", "    right  "}) {
        EXPECT_THAT(outcome.out, HasSubstr(word));
    }
    EXPECT_THAT(outcome.out, Not(HasSubstr(" \n"))) << "no line ends in blanks";
    const auto same = cli("compare " + at("load.scenario") + " " + at("load.scenario"));
    EXPECT_THAT(same.out, HasSubstr("no event differs: the runs are identical"));
    const auto json = boost::json::parse(
        cli("compare --json " + at("load.scenario") + " " + at("load.scenario") + " --left nodes=5")
            .out);
    EXPECT_EQ(json.at("sameProtocol"), true);
    EXPECT_GT(json.at("firstDifference").at("event").as_int64(), 0);
    bool found = false;
    for (const auto& row : json.at("rows").as_array()) {
        if (row.at("measure") == "messages") {
            found = true;
            EXPECT_EQ(row.at("unit"), "count");
            EXPECT_GT(row.at("left").to_number<double>(), row.at("right").to_number<double>());
        }
    }
    EXPECT_TRUE(found);
}

TEST_F(MeasureTest, ComparesToTheSameTimeAndFromTheFork)
{
    const std::string start = "cluster raft nodes=3 seed=7\nrun 10ms\nfire n1 election\n"
                              "at 100ms load loop=open rate=100/s\n";
    put("crash.scenario", start + "at 2s crash n1\nrun 1s\n");
    put("short.scenario", start + "run 200ms\n");
    const auto files = at("crash.scenario") + " " + at("short.scenario");
    const auto text = cli("compare " + files).out;
    EXPECT_THAT(text, ContainsRegex("measured from the fork at 2 s, after #[0-9]+, to 3 s"));
    EXPECT_THAT(text, HasSubstr("the right run ended at 300 ms, and was simulated further"));
    EXPECT_THAT(text, ContainsRegex("only in the left run:\n +2.0 s .*n1"));
    EXPECT_THAT(text, Not(HasSubstr("only in the right run")));
    EXPECT_THAT(text, HasSubstr("does not happen by 3 s"));
    const auto json = boost::json::parse(cli("compare --json " + files).out);
    EXPECT_EQ(json.at("span").at("from"), 2'000'000'000);
    EXPECT_EQ(json.at("span").at("rightEnded"), 300'000'000);
    EXPECT_EQ(json.at("episodes").at("left").at(0).at("kind"), "fault");
    EXPECT_TRUE(json.at("episodes").at("right").as_array().empty());
    EXPECT_EQ(json.at("rows").at(1).at("measure"), "done");
    EXPECT_NEAR(json.at("rows").at(1).at("right").to_number<double>(), 100, 25);
}

TEST_F(MeasureTest, SaysForHowLongLocksWereHeld)
{
    const std::string lessons = LIGHTCONE_SOURCE_DIR "/resources/scenarios/";
    const auto outcome = cli("compare " + lessons + "saga/the_same_business.scenario " + lessons
                             + "two_phase_commit/the_same_business.scenario");
    EXPECT_EQ(outcome.status, 0) << outcome.err;
    EXPECT_THAT(outcome.out, ContainsRegex("time in locks +– +[0-9.]+ ms"));
    EXPECT_THAT(outcome.out, ContainsRegex("time in pending +[0-9.]+ ms +–"));
}

TEST_F(MeasureTest, ReportsTheProtocolsGauges)
{
    put("lost.scenario",
        "cluster replication acknowledge=async nodes=3 seed=3 latency=2ms clientTimeout=200ms\n"
        "until n1.role == primary within 500ms\n"
        "rule drop Ship from n1\nrequest put x 1\nuntil replied within 100ms\ncrash n1\nunrule\n"
        "until any(role == primary and up) within 2s\nrestart n1\n"
        "until monitor.watch.lostEntries == 1 within 3s\n");
    const auto stats = cli("stats " + at("lost.scenario"));
    EXPECT_THAT(stats.out, ContainsRegex("watch.lostEntries +1 +monitor"));
    EXPECT_THAT(stats.out, ContainsRegex("watch.recovery +[0-9]+ ms +monitor"));
    EXPECT_THAT(stats.out, ContainsRegex("staleReads +0 *\n"));
    const auto json = boost::json::parse(cli("stats --json " + at("lost.scenario")).out);
    bool reported = false;
    for (const auto& level : json.at("levels").as_array()) {
        reported = reported
            || (level.at("level") == "watch.unavailable" && level.at("unit") == "nanoseconds"
                && level.at("most").to_number<double>() > 1e8 && level.at("node") == "monitor");
    }
    EXPECT_TRUE(reported);
    const auto compared =
        cli("compare --right acknowledge=sync " + at("lost.scenario") + " " + at("lost.scenario"));
    EXPECT_THAT(compared.out, ContainsRegex("max watch.lostEntries +1 +0"));
    EXPECT_THAT(compared.out, Not(HasSubstr("staleReads"))) << "never above zero in either";
}

TEST_F(MeasureTest, TellsHowManyNodesOperationsTookAndWhatAResizeMoves)
{
    put("scan.scenario",
        "cluster partitioning strategy=modulo slots=12 nodes=3 spares=1 seed=2\nrun 50ms\n"
        "request put a 1\nuntil replied\nrequest put b 2\nuntil replied\n"
        "request scan a z {}\nuntil replied\nstart s4\nrun 200ms\n"
        "request add s4 to map\nuntil replied\nrun 2s\n");
    const auto stats = cli("stats " + at("scan.scenario"));
    EXPECT_THAT(stats.out, ContainsRegex("touching.one +2 +r1")) << stats.err;
    EXPECT_THAT(stats.out, ContainsRegex("touching.several +1 +r1"));
    EXPECT_THAT(stats.out, ContainsRegex("touching.nodes +3 +r1"));
    EXPECT_THAT(stats.out, ContainsRegex("directory.resize.share +0.75 +map"));
    EXPECT_THAT(stats.out, ContainsRegex("directory.resize.least +0.25 +map"));
    EXPECT_THAT(stats.out, ContainsRegex("skew +[0-9]"));
}

TEST_F(MeasureTest, ComparesDifferentProtocolsByTheirNumbersAlone)
{
    put("paxos.scenario",
        "# Paxos\ncluster paxos nodes=3 seed=7 clients=4\nrun 1s\nrequest put x 1\n"
        "until replied within 2s\n");
    const auto outcome = cli("compare " + at("load.scenario") + " " + at("paxos.scenario"));
    EXPECT_EQ(outcome.status, 0) << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("the events of different protocols cannot be compared"));
    EXPECT_THAT(outcome.out, HasSubstr("Accepted"));
    EXPECT_THAT(outcome.out, HasSubstr("AppendEntries"));
}

TEST_F(MeasureTest, SaysWhatCannotBeCompared)
{
    expectComplaint("compare " + at("load.scenario"), "expected two files");
    expectComplaint("compare " + at("load.scenario") + " " + at("load.scenario") + " --left nodes",
                    "expected --left KEY=VALUE, found 'nodes'");
    ASSERT_EQ(cli("run --record " + at("a.lightcone") + " " + at("load.scenario")).status, 0);
    expectComplaint("compare " + at("a.lightcone") + " " + at("load.scenario") + " --left nodes=5",
                    "a.lightcone is a trace: settings apply only to scenarios");
    const auto whole = read("a.lightcone");
    put("b.lightcone", whole.substr(0, whole.size() / 2));
    const auto outcome = cli("compare " + at("b.lightcone") + " " + at("load.scenario"));
    EXPECT_EQ(outcome.status, 2);
    EXPECT_THAT(outcome.err, HasSubstr("b.lightcone"));
    EXPECT_THAT(outcome.out, HasSubstr("requests submitted")) << "what is whole is compared";
}

} // namespace
} // namespace lightcone::cli
