#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

#include <fmt/format.h>

namespace lightcone::cli {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class ImportVerb : public CliTest
{
protected:
    ImportVerb()
    {
        put("out.txt",
            "Test (2A): good ...\n000100 LEAD S0|T1 becomes leader\n000200 CMIT S0|T1 updates "
            "commitIndex to 2\n"
            "000300 TERM S1|T1 waits\nnoise\n  ... Passed --\n"
            "Test (2B): bad ...\n000400 INFO S0|T0 is made\n000401 INFO S1|T0 is made\n"
            "000500 LEAD S0|T1 becomes leader\n000600 LEAD S1|T1 becomes leader\n");
        std::filesystem::create_directory(folder / "logs");
        put("logs/a.log", "10 asks b\n");
        put("logs/b.log", "12 asked by a\n");
        put("mine.mapping",
            "line ^(?<time>\\d+) (?<text>.*)\nmatch asks (?<to>\\w+)\nmatch by (?<from>\\w+)\n");
    }

    const std::string log = " " + at("out.txt") + " ";
    const std::string logs = " " + at("logs") + " --mapping " + at("mine.mapping") + " ";
};

TEST_F(ImportVerb, ALogThatDoesNotFitIntoMemoryIsRefusedWithTheLimit)
{
    const auto limited = "ulimit -v 120000; " + std::string(LIGHTCONE_CLI_PATH);
    if (std::system((limited + " --version >" + at("out") + " 2>&1").c_str()) != 0) {
        GTEST_SKIP() << "a sanitizer needs more address space";
    }
    std::string lines;
    for (int i = 0; i < 1'000'000; ++i) {
        lines += "000100 LOG1 S0|T1 sends a heartbeat\n";
    }
    put("long.txt", lines);
    EXPECT_NE(std::system((limited + " import " + at("long.txt") + " 2>" + at("err")).c_str()), 0);
    EXPECT_THAT(read("err"), HasSubstr("long.txt: the log does not fit in the 117 MiB"));
}

TEST_F(ImportVerb, JudgesEachRunAndWritesTheWorst)
{
    const auto outcome = cli("import" + log + "--unread -o " + at("run.lightcone"));
    EXPECT_EQ(outcome.status, 1);
    EXPECT_THAT(
        outcome.out,
        AllOf(HasSubstr("run 1 of 2: Test (2A): good"),
              HasSubstr("lines: 3 with facts, 3 with a timestamp and a node, 1 not recognised"),
              HasSubstr("out.txt:5: noise"), HasSubstr("violated: "),
              HasSubstr("out.txt:11: becomes leader"), HasSubstr("not checked: ")));
    EXPECT_THAT(cli("show " + at("run.lightcone") + " --where 'kind == violation'").out,
                HasSubstr("[out.txt:11]"));
    EXPECT_EQ(cli("import" + log + "--run good").status, 0);
    const auto json = boost::json::parse(cli("import" + log + "--json").out);
    EXPECT_EQ(json.at(0).at("notUnderstood"), 1);
    EXPECT_EQ(json.at(1).at("rules").at(0).at("standing"), "broken");
    EXPECT_EQ(json.at(1).at("rules").at(0).at("line"), 11);
}

TEST_F(ImportVerb, ExpectationsDecideTheExitStatus)
{
    const auto expecting = [&](const std::string& line) {
        return cli("import" + log + "--run 1 --expect '" + line + "'");
    };
    for (const auto* holds :
         {"always count(role == leader) <= 1", "never topic == DROP", "S0.commitIndex == 2",
          "expect eventually S0.commitIndex == 2 within 10ms", "note ~ waits"}) {
        EXPECT_EQ(expecting(holds).status, 0) << holds;
    }
    for (const auto* fails : {"eventually S0.commitIndex == 2 within 9ms", "S0.commitIndex == 3",
                              "note ~ sleeps", "never topic == TERM"}) {
        EXPECT_EQ(expecting(fails).status, 1) << fails;
    }
    EXPECT_THAT(expecting("always count(commitIndex > 1) == 0").out,
                AllOf(HasSubstr("failed: expect always"), HasSubstr("out.txt:3: ")));
    put("wishes", "# mine\nexpect never any(term > 1)\nnever any(rolle == leader)\n");
    expectComplaint("import" + log + "--expect-file " + at("wishes"), "wishes:3: 'never any(rolle");
    EXPECT_THAT(cli("import" + log + "--expect 'never any(commitIndex > 5)'").out,
                AllOf(HasSubstr("holds: expect"), HasSubstr("not checked: expect")));
}

TEST_F(ImportVerb, SuspicionFailsOnlyIfStrict)
{
    put("falls.txt", "000100 INFO S0|T5 waits\n000200 INFO S0|T4 waits\n");
    const auto outcome = cli("import " + at("falls.txt"));
    EXPECT_EQ(outcome.status, 0);
    EXPECT_THAT(outcome.out, HasSubstr("suspect: "));
    EXPECT_EQ(cli("import --strict " + at("falls.txt")).status, 1);
}

TEST_F(ImportVerb, EveryVerbTakesLogs)
{
    EXPECT_THAT(
        cli("show" + logs).out,
        AllOf(HasSubstr("b <- a"), HasSubstr("asked by a  [b.log:1]"), Not(HasSubstr("Logged"))));
    EXPECT_THAT(cli("export --to mermaid" + logs).out, HasSubstr("sequenceDiagram"));
    for (const auto* verb : {"stats", "operations", "state --at 2"}) {
        EXPECT_EQ(cli(verb + logs).status, 0) << verb;
    }
    EXPECT_EQ(cli("compare " + at("logs") + logs).status, 0);
    const auto when = cli("when" + log + "'S0.role == leader'");
    EXPECT_THAT(when.out, HasSubstr("[out.txt:2]"));
    EXPECT_THAT(when.err, AllOf(HasSubstr("run 1 of 2"), HasSubstr("1 of 6 lines not recognised")));
    EXPECT_THAT(cli("check" + log).err, HasSubstr("but this is a log of MIT's 6.824"));
    EXPECT_THAT(cli("show " + at("logs")).err, HasSubstr("the log format was guessed"));
}

TEST_F(ImportVerb, AProposalIsAMappingThatReadsTheSame)
{
    put("proposed.mapping", cli("import --propose" + log).out);
    EXPECT_EQ(cli("import" + log + "--mapping " + at("proposed.mapping")).out,
              cli("import" + log).out);
}

TEST_F(ImportVerb, SaysHowManyEpisodesItLeavesOut)
{
    std::string lines;
    for (int term = 10; term < 22; ++term) {
        lines += fmt::format("0{0}000 LEAD S{1}|T{0} becomes leader\n", term, term % 2);
    }
    put("long.txt", lines);
    EXPECT_THAT(cli("import " + at("long.txt")).out,
                AllOf(HasSubstr("2 earlier episodes omitted;"), HasSubstr("S1 leads in term 21")));
}

TEST_F(ImportVerb, RefusesInOneSentence)
{
    put("bad.mapping", "line (");
    put("logs.zip", "PK\3\4....");
    expectComplaint("import", "expected one or more logs");
    expectComplaint("show " + at("logs.zip"), "this is a zip archive");
    expectComplaint("import" + log + "--mapping " + at("bad.mapping"), "bad.mapping:1:");
    expectComplaint("import" + log + "--format yaml", "expected a format (");
    expectComplaint("import" + log + "--format shiviz", "no line");
    expectComplaint("import" + log + "--run 3", "from 1 to 2");
    expectComplaint("import" + logs + "-o " + at("logs/a.log"), "is the input");
    expectComplaint("export --to csv" + logs + "-o " + at("logs/a.log"), "is the input");
    expectComplaint("export --to csv" + logs + "-o " + at("mine.mapping"), "is the input");
    expectComplaint("show " + at("election.scenario") + " --run 1", "is not a log");
}

} // namespace
} // namespace lightcone::cli
