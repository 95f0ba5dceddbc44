#include "tests/app/cli/program.h"

namespace lightcone::cli {

namespace {

TEST_F(CliTest, PythonReadsEveryFormatOfEveryLesson)
{
    const std::string root = LIGHTCONE_SOURCE_DIR;
    const auto command = "python3 '" + root + "/tests/app/cli/read_exports.py' '"
        + LIGHTCONE_CLI_PATH + "' '" + root + "/resources/scenarios'";
    EXPECT_EQ(std::system(command.c_str()), 0);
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
