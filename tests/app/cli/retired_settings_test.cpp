#include "tests/app/cli/program.h"

#include <gmock/gmock.h>

#include <string>

/// Each subcommand that reads a scenario says once that it ignores a retired setting.
namespace lightcone::cli {
namespace {

class RetiredSettingNotice : public CliTest
{
protected:
    /// Returns how often the subcommand's warnings name the setting.
    [[nodiscard]] std::size_t noticesOf(const std::string& arguments) const
    {
        const auto outcome = cli(arguments);
        EXPECT_NE(outcome.status, 2) << arguments << outcome.err;
        std::size_t count = 0;
        for (auto at = outcome.err.find("oldRepairs"); at != std::string::npos;
             at = outcome.err.find("oldRepairs", at + 1)) {
            ++count;
        }
        return count;
    }

    const std::string lines = "\nrun 500ms\nrequest put x 1\nuntil replied\n"
                              "ask \"Who leads?\" choices n1 | n2\n";
};

TEST_F(RetiredSettingNotice, ComesOnceFromEachSubcommand)
{
    put("old.scenario", "cluster raft nodes=3 oldRepairs=true" + lines);
    put("new.scenario", "cluster raft nodes=3" + lines);
    for (const std::string verb :
         {"run", "show", "check", "replay", "lesson", "lesson --offers",
          "sweep --crash n1 --settle 10ms", "find --broken --steps 10", "compare --right seed=2"}) {
        EXPECT_EQ(noticesOf(verb + " " + at("old.scenario")), 1U) << verb;
        EXPECT_EQ(noticesOf(verb + " " + at("new.scenario")), 0U) << verb;
    }
    EXPECT_EQ(noticesOf("lesson " + at("new.scenario") + " --session " + at("old.scenario")), 1U);
}

TEST_F(RetiredSettingNotice, ComesFromAnOptionThatVariesTheSetting)
{
    put("new.scenario", "cluster raft nodes=3\nload rate=20/s\nrun 1s\n");
    const auto outcome = cli("experiment " + at("new.scenario")
                             + " --vary release=0.4,0.5 --vary nodes=3,5 --seeds 2");
    EXPECT_NE(outcome.status, 2) << outcome.err;
    EXPECT_THAT(outcome.out, testing::HasSubstr("ignored: release"));
}

TEST_F(RetiredSettingNotice, ReplacesTheLabelOfAComparedSide)
{
    put("new.scenario", "cluster raft nodes=3" + lines);
    EXPECT_EQ(noticesOf("compare " + at("new.scenario") + " --right oldRepairs=true"), 1U);
    EXPECT_THAT(read("out"), testing::Not(testing::HasSubstr("oldRepairs")));
}

} // namespace
} // namespace lightcone::cli
