#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

namespace lightcone::cli {
namespace {

using testing::HasSubstr;

class OperationsTest : public CliTest
{
protected:
    OperationsTest()
    {
        put("load.scenario",
            "# Under load\ncluster raft nodes=3 seed=7 clients=4\n"
            "until count(role == leader) == 1 within 2s\n"
            "load loop=open rate=200/s duration=1s mix=\"put:1 get:1\"\n"
            "at +500ms crash leader\nuntil replied within 10s\n");
        EXPECT_EQ(cli("run --record " + at("a.lightcone") + " " + at("load.scenario")).status, 0);
    }

    boost::json::array rows(const std::string& options) const
    {
        const auto outcome = cli("operations --json " + options + " " + at("a.lightcone"));
        EXPECT_EQ(outcome.status, 0) << outcome.err;
        return boost::json::parse(outcome.out).as_array();
    }
};

TEST_F(OperationsTest, EachSaysWhereItsTimeWent)
{
    const auto all = rows("");
    ASSERT_GT(all.size(), 100U);
    std::int64_t others = 0;
    for (const auto& row : all) {
        std::int64_t sum = 0;
        for (const auto& part : row.at("spent").as_object()) {
            sum += part.value().as_int64();
        }
        EXPECT_EQ(sum, row.at("latency").as_int64());
        others += row.at("spent").at("others").as_int64();
    }
    EXPECT_GT(others, 0); // a majority has to answer
    const auto stats = boost::json::parse(cli("stats --json " + at("a.lightcone")).out);
    EXPECT_EQ(all.size(), stats.at("operations").at("wanted").to_number<std::size_t>());
}

TEST_F(OperationsTest, TheSlowestComeFirst)
{
    const auto slowest = rows("--sort latency --limit 5");
    ASSERT_EQ(slowest.size(), 5U);
    for (std::size_t i = 1; i < slowest.size(); ++i) {
        EXPECT_GE(slowest[i - 1].at("latency").as_int64(), slowest[i].at("latency").as_int64());
    }
    EXPECT_GT(slowest[0].at("latency").as_int64(), 100'000'000); // there was no leader
    const auto behind = rows("--percentile 99");
    EXPECT_LE(behind.size(), 10U);
    EXPECT_GE(behind.size(), 1U);
}

TEST_F(OperationsTest, AQueryChooses)
{
    const auto one = rows("--where 'operation == c2#3'");
    EXPECT_THAT(cli("operations --limit 3 " + at("a.lightcone")).out, HasSubstr("c1#1"));
    ASSERT_GE(one.size(), 1U); // and those that were sent in the same batch
    const auto slow = rows("--where 'latency > 100ms'");
    EXPECT_EQ(slow.size(), rows("--longer 100ms").size());
    EXPECT_LT(slow.size(), rows("").size());
    EXPECT_TRUE(rows("--unanswered").empty());
}

TEST_F(OperationsTest, WrongOptionsAreNamed)
{
    expectComplaint("operations --sort speed " + at("a.lightcone"), "found 'speed'");
    expectComplaint("operations --percentile 101 " + at("a.lightcone"), "from 0 to 100");
    expectComplaint("operations --where 'latency >' " + at("a.lightcone"), "--where: ");
}

TEST_F(OperationsTest, AMomentIsFoundForwardsAndBackwards)
{
    const auto when = [&](const std::string& words) {
        const auto outcome = cli("when --json " + at("a.lightcone") + " " + words);
        EXPECT_EQ(outcome.status, 0) << outcome.err;
        return boost::json::parse(outcome.out).at("event").as_int64();
    };
    const auto first = when("'count(role == leader and up) == 1'");
    const auto next = when("'count(role == leader and up) == 1' --after " + std::to_string(first));
    EXPECT_GT(next, first); // after the crash
    EXPECT_EQ(when("'count(role == leader and up) == 1' --before '#" + std::to_string(next) + "'"),
              first);
    const auto never = cli("when " + at("a.lightcone") + " 'max(term) > 99'");
    EXPECT_EQ(never.status, 1);
    EXPECT_EQ(never.out, "never\n");
    expectComplaint("when " + at("a.lightcone") + " 'any(up)' --after x",
                    "--after: expected an event");
}

} // namespace
} // namespace lightcone::cli
