#include "tests/app/cli/program.h"

#include <boost/json.hpp>

namespace lightcone::cli {

namespace {

TEST_F(CliTest, PythonReadsEveryFormatOfEveryLesson)
{
    const std::string root = LIGHTCONE_SOURCE_DIR;
    const auto command = "python3 '" + root + "/tests/app/cli/read_exports.py' '"
        + LIGHTCONE_CLI_PATH + "' '" + root + "/resources/scenarios'";
    EXPECT_EQ(std::system(command.c_str()), 0);
}

TEST_F(CliTest, EveryFormatKeepsTheTextOfALogLine)
{
    put("lock.log", "asks for the lock\na {\"a\":1}\ngrants the lock\nb {\"a\":1, \"b\":1}\n");
    for (const std::string format : {"json", "csv", "shiviz", "chrome", "mermaid"}) {
        EXPECT_THAT(cli("export " + at("lock.log") + " --to " + format).out,
                    testing::AllOf(testing::HasSubstr("asks for the lock"),
                                   testing::HasSubstr("grants the lock")))
            << format;
    }
}

TEST_F(CliTest, AChromeTraceHasSpansForLeadersCrashesAndCuts)
{
    put("faults.scenario",
        "cluster raft nodes=3\nrun 1s\ncut n1 n2\nrun 1s\nheal\ncrash n3\nrun 1s\nrestart n3\nrun "
        "1s\n");
    const auto document =
        boost::json::parse(cli("export " + at("faults.scenario") + " --to chrome").out);
    std::map<std::string, std::vector<double>> times;
    for (const auto& row : document.at("traceEvents").as_array()) {
        if (row.at("ph") == "b" || row.at("ph") == "e") {
            times[std::string(row.at("name").as_string())].push_back(
                row.at("ts").to_number<double>());
        }
    }
    EXPECT_THAT(times["cut off from n2"], testing::ElementsAre(1e6, 2e6));
    EXPECT_THAT(times["cut off from n1"], testing::ElementsAre(1e6, 2e6));
    EXPECT_THAT(times["crashed"], testing::ElementsAre(2e6, 3e6));
    ASSERT_GE(times["leader"].size(), 2U);
    EXPECT_LT(times["leader"].front(), 1e6);
    EXPECT_EQ(times["leader"].size() % 2, 0U);
}

TEST_F(CliTest, AFailedSpanGivesItsReason)
{
    put("spans.json",
        R"({"resourceSpans":[{"scopeSpans":[{"spans":[{"name":"reserve","kind":2,)"
        R"("traceId":"0102030405060708090a0b0c0d0e0f10","spanId":"0000000000000002",)"
        R"("startTimeUnixNano":"1700000000010000000","endTimeUnixNano":"1700000000040000000",)"
        R"("status":{"code":2,"message":"sold out"}}]}]}]})");
    EXPECT_THAT(cli("export " + at("spans.json") + " --to csv").out,
                testing::HasSubstr("failed: sold out"));
}

TEST_F(CliTest, ALongMermaidDiagramSaysHowToWriteLess)
{
    put("long.scenario", "cluster raft nodes=5\nrun 10s\n");
    const auto command = "export " + at("long.scenario") + " --to mermaid";
    const auto whole = cli(command);
    EXPECT_EQ(whole.status, 0);
    EXPECT_THAT(whole.err, testing::HasSubstr("at most 50000 by default: write less with --from"));
    const auto part = cli(command + " --from 2s --until '2500 ms'");
    EXPECT_EQ(part.err, "");
    EXPECT_THAT(part.out, testing::HasSubstr("AppendEntries"));
    EXPECT_THAT(part.out, testing::Not(testing::HasSubstr("Vote")));
    expectComplaint(command + " --from 11s", "found none");
    expectComplaint(command + " --until soon", "--until: ");
}

TEST_F(CliTest, APictureHasTheFilterTheRangeAndTheNotes)
{
    put("noted.scenario", read("election.scenario") + "#: note #1 a <start>\n");
    const auto command = "export " + at("noted.scenario") + " --to svg";
    const auto whole = cli(command).out;
    EXPECT_THAT(whole, testing::HasSubstr("a &lt;start&gt;"));
    EXPECT_THAT(
        cli(command + " --from 100ms").out,
        testing::AllOf(testing::HasSubstr("<svg"), testing::Not(testing::HasSubstr("start&gt;"))));
    EXPECT_THAT(cli(command + " --where 'kind == reply'").out,
                testing::AllOf(testing::HasSubstr("<svg"), testing::Ne(whole)));
    expectComplaint(command + " --where 'kind =='", "--where");
}

} // namespace

} // namespace lightcone::cli
