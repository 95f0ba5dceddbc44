#include "tests/app/cli/program.h"

namespace lightcone::cli {
namespace {

using testing::HasSubstr;

class ExperimentVerb : public CliTest
{
protected:
    ExperimentVerb() { put("a.scenario", plain + lines); }

    const std::string plain =
        "# <b>Who & when</b>\ncluster raft nodes=3\nat 330ms crash leader\nrun 280ms\n";
    const std::string lines = "vary electionTimeout=100,102,150,200 ms\nseeds 60\nmeasure until "
                              "any(up and role == leader)\n";
    const std::string verb = "experiment " + at("a.scenario");
};

TEST_F(ExperimentVerb, AnIndependentComputationAgrees)
{
    ASSERT_EQ(cli(verb + " -o " + at("a.json")).status, 0);
    EXPECT_EQ(std::system(("python3 " LIGHTCONE_SOURCE_DIR "/tests/app/cli/check_statistics.py <"
                           + at("a.json"))
                              .c_str()),
              0);
}

TEST_F(ExperimentVerb, ThreadsShardsAndFlagsGiveTheSameResult)
{
    for (const auto& words : {verb, std::string("experiment step_timeout --seeds 5")}) {
        const auto whole = cli(words + " --json --threads 1").out;
        EXPECT_EQ(cli(words + " --json --threads 5").out, whole);
        for (const std::string shard : {"1", "2", "3"}) {
            EXPECT_EQ(cli(words + " --to json --shard " + shard + "/3 -o " + at(shard)).status, 0);
        }
        EXPECT_EQ(cli("experiment --json --merge " + at("3") + " " + at("[12]")).out, whole);
    }
    expectComplaint("experiment --merge " + at("[12]"), "expected all shards");
    expectComplaint("experiment --merge " + at("[123]") + " " + at("2"), "each shard once");
    expectComplaint(verb + " --merge", "output of experiment --json");
    put("other", cli(verb + " --json").out);
    expectComplaint("experiment --merge " + at("1") + " " + at("other"),
                    "shards of one experiment");
    put("a.scenario", plain);
    EXPECT_EQ(cli(verb
                  + " --json --vary electionTimeout=100,102,150,200ms --seeds 60 --measure 'until "
                    "any(up and role == leader)'")
                  .out,
              read("other"));
}

TEST_F(ExperimentVerb, WritesEachFormatOfAResult)
{
    EXPECT_THAT(cli(verb).out,
                testing::AllOf(testing::StartsWith("For time until a query holds"),
                               testing::Not(HasSubstr("Sign test")),
                               testing::Not(HasSubstr("95 %"))));
    EXPECT_THAT(cli(verb + " --details").out,
                testing::AllOf(HasSubstr("Sign test"), HasSubstr("network latency 1ms..5ms")));
    EXPECT_EQ(std::ranges::count(cli(verb + " --to csv").out, '\n'), 241);
    EXPECT_THAT(cli(verb + " --to svg --chart distribution").out, HasSubstr(">75 %<"));
    EXPECT_THAT(cli(verb + " --to html").out,
                testing::AllOf(HasSubstr("&lt;b>Who &amp;"), HasSubstr("<svg"),
                               testing::Not(HasSubstr("<b>"))));
    put("worst.scenario", cli(verb + " --scenario-of worst").out);
    EXPECT_EQ(cli("run " + at("worst.scenario")).status, 0);
    expectComplaint(verb + " -o " + at("a.scenario"), "is the input");
    expectComplaint(verb + " --seeds 900000", "at most 1000000 runs");
    expectComplaint(verb + " --shard 4/3", "K/N");
    expectComplaint(verb + " --vary node=3", "nodes");
}

TEST_F(ExperimentVerb, GuardsADesign)
{
    const auto with = [&](const std::string& line) {
        put("a.scenario", plain + lines + line);
        return cli(verb);
    };
    EXPECT_EQ(with("expect result median < 200ms with electionTimeout=0.1s").status, 0);
    EXPECT_EQ(with("expect result better electionTimeout=200ms than electionTimeout=100ms").status,
              1);
    EXPECT_THAT(with("expect result worst < 9s"),
                testing::FieldsAre(1, testing::_, HasSubstr("a.scenario:8")));
    EXPECT_THAT(with("expect n1.up"),
                testing::FieldsAre(1, testing::StartsWith("An invariant is violated"), ""));
    EXPECT_EQ(with("measure from 5s").status, 3);
    const auto single = cli("run " + at("a.scenario"));
    EXPECT_THAT(single.out + single.err, HasSubstr("this is a single run"));
    EXPECT_THAT(
        cli("compare " + at("a.scenario") + " " + at("a.scenario") + " --right preVote=false").out,
        HasSubstr("a single seed"));
}

TEST_F(ExperimentVerb, AdviseAsksWhatWouldHaveHelped)
{
    put("b.scenario",
        "cluster raft nodes=3 clients=9 clientTimeout=50ms electionTimeoutLow=300ms "
        "electionTimeoutHigh=400ms\nat 800ms load loop=open arrivals=even rate=20/s\nat 1220ms "
        "crash leader\nat 2220ms stop\n");
    const auto advise = "advise " + at("b.scenario");
    EXPECT_THAT(cli(advise),
                testing::FieldsAre(
                    0,
                    testing::StartsWith("With election timeout = 150 ms (was 300 ms): outage down"),
                    ""));
    EXPECT_THAT(cli(advise + " --json").out, HasSubstr(R"("setting": "electionTimeout")"));
    EXPECT_THAT(cli(advise + " --scenario-of 1").out, HasSubstr("electionTimeoutLow=150ms"));
    expectComplaint(advise + " --at soon", "--at");
    expectComplaint("advise " + at("election.scenario"), "no incident");
}

} // namespace
} // namespace lightcone::cli
