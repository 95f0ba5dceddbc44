#include "tests/app/cli/program.h"

#include <string>

namespace lightcone::cli {

namespace {

class MemoryEnd : public CliTest
{
protected:
    void SetUp() override
    {
        if (cli("--version", addressSpace).status != 0) {
            GTEST_SKIP() << "a sanitizer needs more address space";
        }
        put("long.scenario", "cluster raft nodes=3\nrun 1s\n\nrun 1000000m\nexpect any(up)\n");
    }

    void expectEnd(const std::string& limits, const std::string& words,
                   const std::string& pattern) const
    {
        const auto outcome = cli(words, limits);
        EXPECT_EQ(outcome.status, 2) << words;
        EXPECT_THAT(outcome.err,
                    testing::MatchesRegex("lightcone-cli [^\n]*" + pattern
                                          + " MiB of memory that this process may use\n"))
            << words;
    }

    const std::string addressSpace = "ulimit -v 130000; ";
    /// The program needs about 35 MiB before it runs a line, and keeps 16 MiB in reserve.
    const std::string resident = "ulimit -v 1000000; ulimit -m 72200; ";
};

TEST_F(MemoryEnd, HasFileLineAndLimitWhenAnAllocationFails)
{
    expectEnd(addressSpace, "run " + at("long.scenario"), "long.scenario:4: .* 126");
}

// As with a control group, no allocation fails at this limit.
TEST_F(MemoryEnd, ComesBeforeTheKernelsKillInEachVerb)
{
    for (const auto& verb : std::vector<std::string>{
             "run", "lesson", "sweep --crash n1", "find --broken", "show", "state --at 1",
             "when --query 'any(up)'", "follow", "replay", "export -o " + at("x.svg"), "operations",
             "explain", "stats", "check", "compare " + at("election.scenario")}) {
        expectEnd(resident, verb + " " + at("long.scenario"), "long.scenario:4: .* 70");
    }
    EXPECT_FALSE(std::filesystem::exists(at("x.svg")));
    EXPECT_EQ(cli("run " + at("election.scenario"), resident).status, 0);
}

TEST_F(MemoryEnd, ComesInAnExperiment)
{
    put("wide.scenario", "cluster raft clients=50\nload loop=open rate=3000/s\nrun 20s\nseeds 2\n");
    const auto words = "experiment " + at("wide.scenario") + " --threads ";
    expectEnd(resident, words + "1", "wide.scenario:3: .* [67][0-9]");
    EXPECT_THAT(cli(words + "2", resident).err, testing::EndsWith("may use, or fewer --threads\n"));
}

TEST_F(MemoryEnd, ComesOnceFromTheThreadsOfASearch)
{
    put("wide.scenario",
        "cluster raft nodes=5 clients=8\nload clients=8 rate=max length=4000\nrun 1ms\n");
    const auto search = "find " + at("wide.scenario")
        + " --broken --settle 1000s --strategy random --steps 3000000 --threads ";
    expectEnd(addressSpace, search + "4", "wide.scenario:3: .* 126");
    expectEnd(resident, search + "2", "wide.scenario:3: .* [67][0-9]");
    expectEnd(addressSpace, search + "1000", "wide.scenario:3: .* 126");
}

} // namespace

} // namespace lightcone::cli
