// Handouts on the command line.

#include "tests/app/cli/program.h"

namespace lightcone::cli {
namespace {

class HandoutCli : public CliTest
{
protected:
    HandoutCli()
    {
        put("steps.scenario",
            "cluster paxos mode=single nodes=3\nrun 1ms\nrequest propose blue from c1 to n1\n"
            "deliver Propose from c1 to n1\nuntil replied\n");
    }

    [[nodiscard]] std::string command(const std::string& options) const
    {
        return "export " + at("steps.scenario") + " --to svg " + options;
    }
};

TEST_F(HandoutCli, IsOnWhitePaperWithTheGivenTitle)
{
    using testing::HasSubstr;
    EXPECT_THAT(cli(command("--title 'Week <2>'")).out,
                testing::AllOf(HasSubstr("height=\"100%\" fill=\"#FFFFFF\""),
                               HasSubstr(">Week &lt;2&gt;</text>")));
    EXPECT_EQ(cli(command("--light")).out, cli(command("")).out);
    EXPECT_THAT(cli(command("--dark")).out, HasSubstr("height=\"100%\" fill=\"#0F131A\""));
    EXPECT_THAT(cli(command("--request 'c1#1' --title Slow")).out,
                testing::AllOf(HasSubstr("fill=\"#FFFFFF\""), HasSubstr(">Slow</text>")));
}

TEST_F(HandoutCli, HasTheSelectedRoundsAndTheBoard)
{
    const auto has = [this](const char* options, const char* text) {
        const auto outcome = cli(command(options));
        EXPECT_EQ(outcome.status, 0) << outcome.err;
        return outcome.out.contains(text);
    };
    EXPECT_TRUE(has("--rounds 1", ">Prepare 1<") && !has("--rounds 1", ">Accept 1: blue<"));
    EXPECT_TRUE(has("--rounds 2-", ">Accept 1: blue<") && !has("--rounds 2-", ">Prepare 1<"));
    EXPECT_TRUE(has("--board", ">Ballots<") && has("--board", ">c1<"));
    EXPECT_TRUE(has("--picture board", ">Ballots<") && !has("--picture board", ">c1<"));
    EXPECT_TRUE(has("--choices 1", ">propose blue<") && !has("--choices 1", ">Prepare 1<"));
    EXPECT_TRUE(has("--choices 1-2", ">Prepare 1<"));
}

TEST_F(HandoutCli, RefusesWrongRangesAndOptionsWithoutEffect)
{
    for (const auto* range :
         {"0", "9", "2-1", "1-x", "-", "''", "1-2-3", "99999999999999999999999"}) {
        expectComplaint(command("--rounds ") + range, "1 is Prepare 1");
    }
    expectComplaint("export " + at("election.scenario") + " --to svg --choices 99", "--choices");
    expectComplaint(command("--choices 1 --rounds 1"), "cannot be combined");
    expectComplaint(command("--picture nodes --title x"), "--title needs");
    expectComplaint(command("--picture board --board"), "--board needs");
    expectComplaint(command("--request 'c1#1' --rounds 1"), "cannot be combined with --rounds");
    expectComplaint("export " + at("steps.scenario") + " --to csv --dark", "--dark needs");
}

} // namespace
} // namespace lightcone::cli
