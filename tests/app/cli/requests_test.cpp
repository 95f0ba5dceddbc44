#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

namespace lightcone::cli {

namespace {

using testing::HasSubstr;

TEST_F(CliTest, SaysWhichRequestsWereNotDoneAndWhy)
{
    put("refused.scenario",
        "# A cluster of nobody\ncluster raft nodes=3 seed=7\nuntil count(role == leader) == 1\n"
        "request put x 1\nrequest changeMembers {}\nuntil replied\nrequest get x\n");
    const auto outcome = cli("run " + at("refused.scenario"));
    EXPECT_EQ(outcome.status, 0) << "what is expected decides: " << outcome.out;
    EXPECT_THAT(outcome.out,
                HasSubstr("  refused: " + at("refused.scenario")
                          + ":5: request changeMembers {}: a cluster needs at least one voter (n"));
    EXPECT_THAT(outcome.out,
                HasSubstr("  no response: " + at("refused.scenario")
                          + ":7: request get x: no node had responded when the run ended (#"));
    EXPECT_THAT(outcome.out, HasSubstr("passed: "));

    const auto rows = boost::json::parse(cli("run --json " + at("refused.scenario")).out);
    const auto& unserved = rows.at(0).at("unserved").as_array();
    ASSERT_EQ(unserved.size(), 2U);
    EXPECT_EQ(unserved[0].at("line"), 5);
    EXPECT_EQ(unserved[0].at("outcome"), "refused");
    EXPECT_EQ(unserved[0].at("operations"), 1);
    EXPECT_FALSE(unserved[0].at("by").as_string().empty());
    EXPECT_EQ(unserved[1].at("text"), "request get x");
    EXPECT_EQ(unserved[1].at("outcome"), "open");
    EXPECT_TRUE(unserved[1].at("by").is_null());
    const auto served = boost::json::parse(cli("run --json " + at("election.scenario")).out);
    EXPECT_TRUE(served.at(0).at("unserved").as_array().empty());
}

TEST_F(CliTest, PrintsRemarksAndTheValuesBehindAFailure)
{
    const std::string late = "cluster raft nodes=3\nrun 20ms\nat 5ms pause n2\n";
    put("late.scenario", late);
    const auto outcome = cli("run " + at("late.scenario"));
    EXPECT_EQ(outcome.status, 0);
    EXPECT_THAT(
        outcome.out,
        HasSubstr("  note: " + at("late.scenario")
                  + ":3: 'pause n2' ran late: it was scheduled for 5 ms, but ran at 20 ms (#"));

    put("false.scenario", late + "expect all(up)\n");
    EXPECT_THAT(cli("run " + at("false.scenario")).out, HasSubstr("at 20 ms: n2.up is false\n"));
    const auto row = boost::json::parse(cli("run --json " + at("false.scenario")).out).at(0);
    EXPECT_EQ(row.at("remarks").at(0).at("line"), 3);
    EXPECT_TRUE(row.at("failures").at(0).at("text").as_string().ends_with("n2.up is false"));
}

TEST_F(CliTest, AFilterThatCannotBeJudgedNamesTheValueAndShowsNothing)
{
    put("texts.scenario",
        "cluster raft nodes=3 seed=7\nuntil count(role == leader) == 1\nrequest put x 5\n"
        "until replied\nrequest put x five\nuntil replied\n");
    const auto outcome = cli("show " + at("texts.scenario") + " --where 'msg.value < 9'");
    EXPECT_EQ(outcome.status, 2);
    EXPECT_EQ(outcome.out, "");
    EXPECT_THAT(outcome.err,
                HasSubstr("--where: column 1: expected a number for '<', found \"five\" in "
                          "msg.value of event "));
    const auto numbers = cli("show " + at("texts.scenario")
                             + " --where 'kind == request and msg.value == 5 and msg.value < 9'");
    EXPECT_EQ(numbers.status, 0) << numbers.err;
    EXPECT_EQ(std::count(numbers.out.begin(), numbers.out.end(), '\n'), 1) << numbers.out;
}

} // namespace

} // namespace lightcone::cli
