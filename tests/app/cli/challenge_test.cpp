#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

namespace lightcone::cli {
namespace {

class ChallengeTest : public CliTest
{
protected:
    static std::string sample(const std::string& name)
    {
        return "python3 -B " LIGHTCONE_SOURCE_DIR "/resources/nodes/" + name;
    }

    void putLossyScenario() const
    {
        put("lossy.scenario",
            "cluster program command=\"" + sample("broadcast_once.py")
                + "\" workload=broadcast nodes=3 topology=line rate=0 time=1ms settle=1s\n"
                  "cut n2 n3\nrequest broadcast 7 to n1\nuntil kind == drop\n");
    }
};

TEST_F(ChallengeTest, ListsTheChallengesAndRefusesOthers)
{
    EXPECT_EQ(boost::json::parse(cli("challenge --json").out).as_array().size(), 14U);
    EXPECT_THAT(cli("challenge 3e").out, testing::HasSubstr("under 20 messages per operation"));
    expectComplaint("challenge 3f -- true", "expected a challenge (1, 2, 3a,");
}

TEST_F(ChallengeTest, TheSamplesMeetTheTargetsOfTheirWorkloads)
{
    for (const auto& [id, program] : {std::pair{"1", "echo.py"},
                                      {"2", "ids.py"},
                                      {"3a", "broadcast_once.py"},
                                      {"5a", "logs.py"},
                                      {"6c", "registers.py"}}) {
        const auto outcome =
            cli(std::string("challenge ") + id
                + " --json --set time=1s --set rate=100 --set settle=200ms -- " + sample(program));
        ASSERT_EQ(outcome.status, 0) << id << outcome.out << outcome.err;
        const auto report = boost::json::parse(outcome.out);
        EXPECT_EQ(report.at("challenge"), id);
        EXPECT_EQ(report.at("targets").at(0).at("outcome"), "met") << id;
    }
}

TEST_F(ChallengeTest, AMissedTargetIsNamedAndFails)
{
    const auto outcome = cli(
        "challenge 3b --set nodes=2 --set loss=1 --set time=1s --set rate=50 --set settle=1ms -- "
        + sample("broadcast_once.py"));
    EXPECT_EQ(outcome.status, 1) << outcome.err;
    EXPECT_THAT(outcome.out,
                testing::HasSubstr("(with modified settings)\n  missed: pass every check: 'no "
                                   "value is lost' is violated\n"));
}

TEST_F(ChallengeTest, FollowsAValueThroughARecording)
{
    putLossyScenario();
    ASSERT_EQ(cli("run --allow-program " + at("lossy.scenario") + " --record " + at("r.lightcone"))
                  .status,
              1);
    const auto reported = cli("follow " + at("r.lightcone")).out;
    EXPECT_THAT(reported,
                testing::StartsWith("7 is missing on 1 of 3 nodes; it stopped between n2 and n3"));
    EXPECT_THAT(reported,
                testing::HasSubstr("      └─ ✗ n2 sent the value to n3, but the link was cut."));
    EXPECT_EQ(boost::json::parse(cli("follow --json " + at("r.lightcone")).out).at("cause"), 3);
    expectComplaint("follow --value 8 " + at("r.lightcone"), "no client has sent 8");
    expectComplaint("follow " + at("election.scenario"), "expected a run of programs");
}

TEST_F(ChallengeTest, FindsAndShrinksOnlyWithLeaveToStartTheProgram)
{
    putLossyScenario();
    const auto find = "find " + at("lossy.scenario") + " --broken ";
    expectComplaint(find, "--allow-program");
    expectComplaint(find + "--allow-program -o " + at("lossy.scenario"), "is the scenario itself");
    const auto outcome =
        cli(find + "--allow-program --seeds 2 --repeats 2 -o " + at("small.scenario"));
    EXPECT_EQ(outcome.status, 1) << outcome.err;
    EXPECT_THAT(outcome.out, testing::HasSubstr("to 2 nodes, 1 request, 1 fault"));
    EXPECT_THAT(outcome.out, testing::ContainsRegex("It failed in [12] of 2 runs."));
    EXPECT_THAT(outcome.out, testing::HasSubstr("small.scenario.lightcone"));
    EXPECT_THAT(cli("follow " + at("small.scenario.lightcone")).out,
                testing::HasSubstr("7 is missing on 1 of 2 nodes"));
    const auto again = "run --allow-program " + at("small.scenario");
    const auto failing = cli(again);
    EXPECT_EQ(failing.status, 1);
    EXPECT_THAT(failing.out, testing::ContainsRegex("failed [12] of 2 runs"));
    const auto repaired = cli(again + " --set settle=3s --set timeout=60s --set 'command="
                              + sample("broadcast.py") + "'");
    EXPECT_EQ(repaired.status, 0) << repaired.out;
    EXPECT_THAT(repaired.out, testing::EndsWith("passed 2 of 2 runs\n"));
}

} // namespace
} // namespace lightcone::cli
