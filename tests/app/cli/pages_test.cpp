#include "tests/app/cli/program.h"

namespace lightcone::cli {
namespace {

TEST_F(CliTest, ExportWritesAPageOfARecordingAndOfAStretch)
{
    put("faults.scenario",
        "cluster raft nodes=3 seed=7\nrun 1s\ncrash n2\nrun 1s\nrestart n2\nrun 1s\n");
    ASSERT_EQ(cli("run " + at("faults.scenario") + " --record " + at("faults.lightcone")).status,
              0);
    const auto command = "export " + at("faults.lightcone") + " --to html";
    EXPECT_THAT(
        cli(command).out,
        testing::AllOf(testing::StartsWith("<!DOCTYPE html>"), testing::HasSubstr("n2 crashed")));
    EXPECT_THAT(cli(command + " --from 1.5s").out,
                testing::AllOf(testing::HasSubstr("n2 restarted"),
                               testing::Not(testing::HasSubstr("n2 crashed"))));
}

TEST_F(CliTest, APlayablePageNeedsItsEngineAndASimulatedRun)
{
    put("own.scenario", "# Mine\ncluster raft nodes=3\nsay \"Nobody leads.\"\n");
    const auto command = "export " + at("own.scenario") + " --to html";
    ::setenv("LIGHTCONE_WEB_ENGINES", folder.c_str(), 1);
    expectComplaint(command + " --play", "run installer/web");
    expectComplaint("export --course --to html --play -o " + at("site"), "run installer/web");
    put("raft.wasm", "an engine");
    EXPECT_THAT(cli(command + " --play").out, testing::HasSubstr("var lightconeEngine"));
    EXPECT_THAT(cli(command).out, testing::Not(testing::HasSubstr("lightconeEngine")));
    expectComplaint(command + " --play --from 1ms", "the whole run");
    const auto real = cli("export " LIGHTCONE_SOURCE_DIR
                          "/resources/scenarios/etcd/a_new_leader.scenario --to html --play");
    ::unsetenv("LIGHTCONE_WEB_ENGINES");
    EXPECT_EQ(real.status, 0);
    EXPECT_THAT(real.err,
                testing::HasSubstr("This page is not interactive, because only a simulated run"));
    EXPECT_THAT(real.out,
                testing::AllOf(testing::HasSubstr("This page is not interactive"),
                               testing::Not(testing::HasSubstr("lightconeEngine"))));
}

TEST_F(CliTest, ALinkNeedsASiteAndLeadsToThePageOfItsLesson)
{
    put("own.scenario", "cluster paxos\nrun 1s\n");
    const auto command = "export " + at("own.scenario") + " --to link";
    const std::string site = " --site https://example.org/course/index.html";
    const std::string shipped = "export --to link " LIGHTCONE_SOURCE_DIR "/resources/";
    expectComplaint(command, "--to html --play");
    expectComplaint(command + " --site javascript:x", "expected the address of a site");
    expectComplaint(command + site + " --from 1ms", "the whole run");
    expectComplaint(shipped + "scenarios/etcd/a_new_leader.scenario" + site, "a simulated run");
    EXPECT_THAT(cli(command + site).out,
                testing::MatchesRegex(
                    "https://example.org/course/playground-paxos.html#run=[-_A-Za-z0-9]+\n"));
    EXPECT_NE(cli(command + site + " --until 1ms").out, cli(command + site).out);
    for (const auto& [file, page] : {std::pair("puzzles/two_leaders", "puzzles/two_leaders"),
                                     std::pair("scenarios/raft/one_server", "raft/one_server")}) {
        EXPECT_THAT(cli(shipped + file + ".scenario" + site).out,
                    testing::Eq(std::string("https://example.org/course/") + page + ".html\n"));
    }
}

TEST_F(CliTest, ExportTranslatesAPageWithTheFileBesideTheScenario)
{
    put("own.scenario", "# Mine\ncluster raft nodes=3\nsay \"Nobody leads.\"\n");
    put("own.zh_CN.txt", "Nobody leads.\n= 没有领导者。\n");
    EXPECT_THAT(cli("export " + at("own.scenario") + " --to html --language zh_CN").out,
                testing::AllOf(testing::HasSubstr("没有领导者。"), testing::HasSubstr("继续")));
}

TEST_F(CliTest, ExportDrawsTheNodesWithTheirBoardAndASlide)
{
    const auto command = "export " + at("election.scenario") + " --to svg --picture ";
    EXPECT_THAT(cli(command + "nodes").out,
                testing::AllOf(testing::HasSubstr(">Logs<"), testing::HasSubstr(">leader<")));
    EXPECT_THAT(cli(command + "nodes --until 1ms").out,
                testing::Not(testing::HasSubstr(">leader<")));
    EXPECT_THAT(cli(command + "slide").out, testing::HasSubstr("viewBox=\"0 0 1280 720\""));
    EXPECT_THAT(cli(command + "overview").out, testing::HasSubstr(">faults<"));
}

TEST_F(CliTest, ExportTakesTheStepsAxisOnlyForAShortRun)
{
    put("short.scenario", "cluster raft nodes=3\nuntil any(role == leader) within 2s\nrun 9ms\n");
    put("long.scenario", "cluster raft nodes=3\nload rate=200/s\nrun 2s\n");
    const auto svgOf = [&](const char* file, const char* options) {
        return cli("export " + at(file) + " --to svg " + options).out;
    };
    EXPECT_THAT(svgOf("short.scenario", ""), testing::HasSubstr(">RequestVote, term 1<"));
    EXPECT_EQ(svgOf("short.scenario", ""), svgOf("short.scenario", "--axis steps"));
    EXPECT_NE(svgOf("short.scenario", ""), svgOf("short.scenario", "--axis time"));
    EXPECT_THAT(svgOf("long.scenario", ""), testing::HasSubstr("</svg>"));
    EXPECT_EQ(svgOf("long.scenario", ""), svgOf("long.scenario", "--axis time"));
    expectComplaint("export " + at("short.scenario") + " --to svg --axis up", "steps or time");
    expectComplaint("export " + at("short.scenario") + " --to csv --axis time", "--axis needs");
}

TEST_F(CliTest, ExportWritesAFolderOfLessonsAsASite)
{
    const auto outcome =
        cli("export --course " + folder.string() + " --to html -o " + at("a/site"));
    EXPECT_EQ(outcome.out, "1 lesson: " + at("a/site/index.html") + "\n");
    EXPECT_THAT(read("a/site/index.html"), testing::HasSubstr("href=\"election.html\""));
    EXPECT_THAT(read("a/site/election.html"), testing::HasSubstr("href=\"index.html\""));
    expectComplaint("export --course " + at("a") + " --to html -o " + at("b"), "found none");
    expectComplaint("export --course " + folder.string() + " --to html --force -o "
                        + at("election.scenario"),
                    "the folder cannot be created");
}

TEST_F(CliTest, ExportRefusesOptionsThatWouldDoNothing)
{
    const auto command = "export " + at("election.scenario");
    expectComplaint(command + " --to csv --picture nodes", "--picture needs --to svg");
    expectComplaint(command + " --to svg --picture all",
                    "timeline, overview, board, nodes or slide");
    expectComplaint(command + " --to csv --language zh_CN", "--language needs");
    expectComplaint(command + " --to html --language fr", "en or zh_CN");
    expectComplaint(command + " --to html --where 'kind == send'", "--where");
    expectComplaint("export --course --to html", "-o FOLDER");
    expectComplaint("export --course --to html --from 1s -o " + at("site"), "whole lessons");
}

} // namespace
} // namespace lightcone::cli
