#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

namespace lightcone::cli {
namespace {

using testing::HasSubstr;

class FindTest : public CliTest
{
protected:
    FindTest() { put("raft.scenario", "# Raft\ncluster raft nodes=3\n"); }

    /// Searches in the plain cluster.
    [[nodiscard]] Outcome find(const std::string& options) const
    {
        return cli("find " + at("raft.scenario") + " " + options);
    }
};

TEST_F(FindTest, WritesAScenarioThatFails)
{
    const auto outcome = find("--broken --set mistake=forgetsClients --steps 300000 --json -o "
                              + at("found.scenario"));
    ASSERT_EQ(outcome.status, 1) << outcome.out << outcome.err;
    const auto parsed = boost::json::parse(outcome.out);
    const auto& found = parsed.at("found").as_array();
    ASSERT_FALSE(found.empty());
    EXPECT_EQ(std::string(found[0].at("file").as_string()), at("found.scenario"));
    EXPECT_EQ(read("found.scenario"), std::string(found[0].at("scenario").as_string()));
    const auto run = cli("run " + at("found.scenario"));
    EXPECT_EQ(run.status, 1) << run.out;
    EXPECT_THAT(run.out, HasSubstr("violated: " + std::string(found[0].at("broken").as_string())));
    const auto correct = cli("run " + at("found.scenario") + " --set mistake=none");
    EXPECT_EQ(correct.status, 0) << correct.out;
}

TEST_F(FindTest, EndsWithStatus0WithoutAFinding)
{
    const auto outcome = find("--where 'count(up) > 3' --steps 20000");
    EXPECT_EQ(outcome.status, 0) << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("nothing found: "));
}

TEST_F(FindTest, PrintsTheScenario)
{
    const auto outcome = find("--where 'any(crashed)' --steps 1000000");
    EXPECT_EQ(outcome.status, 1) << outcome.err;
    EXPECT_THAT(outcome.out, HasSubstr("\nexpect never any(crashed)\n"));
}

TEST_F(FindTest, SaysWhatItAddsForAMistake)
{
    const auto outcome = find("--broken --set mistake=countsUnwritten");
    EXPECT_EQ(outcome.status, 1) << outcome.err;
    EXPECT_THAT(
        outcome.out,
        HasSubstr("for the injected bug countsUnwritten, the search adds grouped=true --disks 2"));
    const auto kept = boost::json::parse(
        find(
            "--broken --set mistake=countsUnwritten --set grouped=false --disks 0 --steps 1 --json")
            .out);
    const auto& remarks = kept.at("remarks").as_array();
    ASSERT_EQ(remarks.size(), 2U);
    EXPECT_THAT(remarks[0].as_string().c_str(), HasSubstr("has no effect with grouped=false"));
    EXPECT_THAT(remarks[1].as_string().c_str(), HasSubstr("needs --disks greater than 0"));
}

TEST_F(FindTest, RunWarnsOfAMistakeThatCannotAct)
{
    const auto outcome = cli("run " + at("raft.scenario") + " --set mistake=countsUnwritten");
    EXPECT_EQ(outcome.status, 0);
    EXPECT_THAT(outcome.out + outcome.err, HasSubstr("it needs grouped=true"));
}

TEST_F(FindTest, SaysThatTimeOutsWereNotVaried)
{
    const std::string options = "--broken --strategy all --settle 50ms --seed 7";
    EXPECT_THAT(find(options).out, HasSubstr("were not varied: they come from --seed 7\n"));
    EXPECT_EQ(boost::json::parse(find(options + " --json").out).at("timeoutsOfSeed"), 7);
}

TEST_F(FindTest, NamesTheRandomChoicesOfAProtocolThatWereNotVaried)
{
    put("raft.scenario", "cluster load_balancer algorithm=random\n");
    const std::string options = "--broken --strategy all --settle 1ms";
    EXPECT_THAT(find(options).out, HasSubstr("the protocol's own random choices"));
    EXPECT_EQ(boost::json::parse(find(options + " --json").out).at("notVaried").as_array().size(),
              3U);
}

TEST_F(FindTest, FindsWhatClientsSufferWithoutABrokenInvariant)
{
    put("raft.scenario", "cluster replication acknowledge=async\n");
    for (const auto& [flag, line] : {std::pair{"--loses-write", "expect no write lost"},
                                     {"--not-linearizable", "expect history linearizable"}}) {
        const auto outcome =
            find(std::string(flag) + " --steps 3000000 --json -o " + at("found.scenario"));
        ASSERT_EQ(outcome.status, 1) << outcome.out << outcome.err;
        EXPECT_EQ(boost::json::parse(outcome.out).at("found").at(0).at("what"), line);
        const auto again = cli("run " + at("found.scenario"));
        EXPECT_EQ(again.status, 1);
        EXPECT_THAT(again.out + again.err, HasSubstr(std::string(line) + "' does not hold"));
    }
}

TEST_F(FindTest, OneNarrowLinkDoesNotStopAMajority)
{
    put("raft.scenario",
        "cluster paxos nodes=3 clients=2\nload rate=40/s mix=put:1 length=400\nrun 1s\n");
    const auto outcome = find("--eventually 'kind == reply and answer == done' --leave-faults "
                              "--narrow 1 --crashes 0 --cuts 0 --pauses 0 --lost 0 --late 0 "
                              "--doubled 0 --reordered 0 --requests 0 --steps 100000");
    EXPECT_EQ(outcome.status, 0) << outcome.out << outcome.err;
}

TEST_F(FindTest, TellsHowTheNetworkChanges)
{
    put("raft.scenario",
        "cluster raft nodes=3\nnetwork latency=300ms\nrequest put x 1\nuntil kind == reply and "
        "answer == done within 1s\n");
    EXPECT_THAT(find("--shrink").out, HasSubstr("Each link now has latency=300ms."));
}

TEST_F(FindTest, LeavesFaultsInPlaceIfAsked)
{
    put("raft.scenario", "cluster raft nodes=2\nat 5ms cut n1 n2\n");
    const std::string options = "--eventually 'any(role == leader)' --steps 1";
    const auto repaired = find(options);
    EXPECT_EQ(repaired.status, 0);
    EXPECT_THAT(repaired.out, HasSubstr("--leave-faults leaves them in place"));
    const auto left = find(options + " --leave-faults");
    EXPECT_EQ(left.status, 1);
    EXPECT_THAT(left.out, HasSubstr("in the scenario as it is written"));
    expectComplaint("find " + at("raft.scenario") + " --broken --leave-faults",
                    "expected --eventually");
}

TEST_F(FindTest, NamesALineThatIsNeverReached)
{
    put("raft.scenario", "cluster raft nodes=2\nuntil count(up) == 3 within 9ms\npause n1\n");
    expectComplaint("find " + at("raft.scenario") + " --broken --strategy all",
                    "raft.scenario:3:1: 'pause n1' is never reached");
}

TEST_F(FindTest, WrongWordsAreOneSentence)
{
    const auto scenario = at("raft.scenario");
    expectComplaint("find --broken", "expected one scenario file");
    expectComplaint("find " + scenario, "expected either --where QUERY or --broken");
    expectComplaint("find " + scenario + " --broken --where 'any(up)'", "expected either");
    expectComplaint("find " + scenario + " --where 'any(upp)'", "upp");
    expectComplaint("find " + scenario + " --broken --time 0s", "--time: ");
    expectComplaint("find " + scenario + " --broken --steps 0", "--steps: ");
    expectComplaint("find " + scenario + " --broken --ask putt", "'putt' is not a request");
    expectComplaint("find " + scenario + " --broken -o " + scenario, "is the scenario itself");
    expectComplaint("find " + scenario + " --broken --steps 9 -o /nowhere/x --set "
                        + "mistake=forgetsVote --where 'any(up)'",
                    "expected either");
}

} // namespace
} // namespace lightcone::cli
