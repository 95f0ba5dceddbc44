/// The same lines get the same verdict, in the same words, from every source that can run them.
#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

#include <regex>

namespace lightcone::cli {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

struct ScriptCase
{
    std::string lines;
    int status = 0; ///< the exit status
    std::vector<std::string> text; ///< the outcome of each line, then failures and remarks
};

class EverySource : public CliTest
{
protected:
    /// Without what differs between two runs: times, and the numbers and words of events.
    static std::string withoutPlaces(const boost::json::value& text)
    {
        static const std::regex time(R"(\b[0-9.]+ (ns|µs|us|ms|s)\b)");
        static const std::regex event(R"((: at event #|: no event|: the nearest).*)");
        return std::regex_replace(std::regex_replace(std::string(text.as_string()), event, ""),
                                  time, "T");
    }

    void expectOn(const std::string& cluster, const ScriptCase& expected)
    {
        put("case.scenario", "cluster " + cluster + "\nrun 400ms\n" + expected.lines);
        const auto outcome = cli("run --allow-program --json " + at("case.scenario"));
        ASSERT_EQ(outcome.status, expected.status) << cluster << "\n"
                                                   << expected.lines << outcome.out << outcome.err;
        const auto run = boost::json::parse(outcome.out).at(0);
        std::vector<std::string> text;
        for (const auto& line : run.at("lines").as_array()) {
            text.emplace_back(line.at("outcome").as_string());
        }
        text.erase(text.begin());
        for (const auto* key : {"failures", "remarks"}) {
            for (const auto& each : run.at(key).as_array()) {
                // A busy machine makes lines late, and gives a workload remarks of its own.
                if (each.as_object().contains("line")) {
                    text.push_back(withoutPlaces(each.at("text")));
                }
            }
        }
        EXPECT_EQ(text, expected.text) << cluster << "\n" << expected.lines;
    }

    static std::vector<ScriptCase> cases()
    {
        const std::string twoAreUp = "count(up) is 2, n1.up is true, n3.up is true, n2.up is false";
        return {
            {"expect always count(up) >= 2\ncrash n2\nexpect count(up) == 2\n",
             0,
             {"held", "done", "held"}},
            {"crash n2\nexpect count(up) == 3\n",
             1,
             {"done", "failed", "'expect count(up) == 3' does not hold at T: " + twoAreUp}},
            {"expect always count(up) == 3\ncrash n2\n",
             1,
             {"failed", "done", "'expect always count(up) == 3' was broken at T: " + twoAreUp}},
            {"expect never kind == crash\ncrash n2\n",
             1,
             {"failed", "done", "'expect never kind == crash' was broken at T"}},
            {"crash n2\nuntil count(up) == 3 within 20ms\nsay \"a\"\n",
             1,
             {"done", "failed", "not reached",
              "'until count(up) == 3 within 20ms' was not true in time at T: " + twoAreUp}},
            {"expect eventually count(up) == 0 within 5s\nstop\n", 3, {"not judged", "done"}},
            {"expect broken\n", 1, {"failed", "'expect broken' does not hold at T"}},
            {"at 1ms say \"late\"\nrule drop any from n1 to n3 chance 0\n",
             0,
             {"done", "done", "'say \"late\"' ran late: it was scheduled for T, but ran at T",
              "'rule drop any from n1 to n3 chance 0' did nothing: no message matched the rule, or "
              "its probability never triggered it"}},
        };
    }
};

TEST_F(EverySource, ASimulationSaysWhatTheTableSays)
{
    for (const auto& each : cases()) {
        expectOn("raft nodes=3", each);
    }
}

TEST_F(EverySource, ProgramsSayWhatTheTableSays)
{
    for (const auto& each : cases()) {
        expectOn("program command=\"python3 -B " LIGHTCONE_SOURCE_DIR
                 "/resources/nodes/echo.py\" nodes=3 workload=echo time=600ms rate=100 settle=1ms",
                 each);
    }
}

TEST_F(EverySource, ARealSystemSaysWhatTheTableSays)
{
    for (const auto& each : cases()) {
        expectOn("etcd nodes=3 heartbeat=20ms electionTimeout=200ms", each);
    }
}

TEST_F(EverySource, AFileSaysWhatItsSimulationSaid)
{
    put("case.scenario", "cluster raft nodes=3\nrun 10ms\ncrash n2\nrun 10ms\n");
    ASSERT_EQ(cli("export " + at("case.scenario") + " --to json -o " + at("run.json")).status, 0);
    const auto outcome = cli("import --json " + at("run.json")
                             + " --expect 'count(up) == 3' --expect 'never kind == crash' --expect "
                               "'always count(up) <= 3'");
    ASSERT_EQ(outcome.status, 1) << outcome.err;
    const auto run = boost::json::parse(outcome.out).at(0);
    std::vector<std::string> text;
    for (const auto& each : run.at("expectations").as_array()) {
        text.push_back(std::string(each.at("standing").as_string()) + " "
                       + withoutPlaces(each.at("why")));
    }
    EXPECT_THAT(
        text,
        ElementsAre("failed " + cases()[1].text[2], "failed " + cases()[3].text[2], "holds "));
}

TEST_F(EverySource, ALogThatCannotShowACrashDoesNotDenyIt)
{
    put("case.scenario", "cluster raft nodes=3\nrun 500ms\ncrash n2\nrun 10ms\n");
    ASSERT_EQ(cli("export " + at("case.scenario") + " --to shiviz -o " + at("run.log")).status, 0);
    for (const std::string line : {"never kind == crash", "always count(up) == 3"}) {
        const auto outcome = cli("import --json " + at("run.log") + " --expect '" + line + "'");
        EXPECT_EQ(outcome.status, 0) << outcome.err;
        EXPECT_EQ(boost::json::parse(outcome.out).at(0).at("expectations").at(0).at("standing"),
                  "not judged");
    }
}

TEST_F(EverySource, ARuleOnReadsNeedsARead)
{
    const auto freshReadsAfter = [&](const std::string& request) {
        put("case.scenario", "cluster raft\nrun 1s\nrequest " + request + "\nrun 1s\n");
        const auto run = boost::json::parse(cli("run --json " + at("case.scenario")).out).at(0);
        for (const auto& rule : run.at("invariants").as_array()) {
            if (rule.at("name") == "fresh reads") {
                return std::string(rule.at("standing").as_string());
            }
        }
        return std::string();
    };
    EXPECT_EQ(freshReadsAfter("put x 1"), "not judged");
    EXPECT_EQ(freshReadsAfter("get x"), "holds");
}

TEST_F(EverySource, ARuleIsNotJudgedWithSettingsUnderWhichItPromisesNothing)
{
    const auto statusWith = [&](const std::string& settings, const char* name) {
        put("case.scenario",
            "cluster replication " + settings + "\nrun 1s\nrequest get x\nrun 1s\n");
        const auto run = boost::json::parse(cli("run --json " + at("case.scenario")).out).at(0);
        const auto& rules = run.at("invariants").as_array();
        const auto* rule =
            std::ranges::find_if(rules, [&](const auto& each) { return each.at("name") == name; });
        return std::string(rule->at("standing").as_string());
    };
    EXPECT_EQ(statusWith("strategy=quorum", "the latest write is seen"), "holds");
    EXPECT_EQ(statusWith("strategy=quorum r=1", "the latest write is seen"), "not judged");
    EXPECT_EQ(statusWith("reads=any maxStaleness=1s", "bounded staleness"), "holds");
    EXPECT_EQ(statusWith("reads=any", "bounded staleness"), "not judged");
}

TEST_F(EverySource, NothingHoldsThatWasNotExamined)
{
    put("case.scenario",
        "cluster raft\nrun 10ms\nexpect history linearizable\nexpect never kind == crash\n");
    const auto idle = cli("run " + at("case.scenario"));
    EXPECT_EQ(idle.status, 3);
    EXPECT_THAT(idle.out, HasSubstr("not checked expect history linearizable"));
    EXPECT_THAT(idle.out, HasSubstr("is not checked: no read or write was answered"));
    EXPECT_THAT(idle.out, HasSubstr("not checked expect never kind == crash"));
    EXPECT_THAT(cli("show " + at("case.scenario") + " --where 'kind == expect'").out,
                testing::ContainsRegex("not judged +expect history linearizable"));

    put("case.scenario", "cluster raft\nstop\n");
    const auto rule = boost::json::parse(cli("run --json " + at("case.scenario")).out)
                          .at(0)
                          .at("invariants")
                          .at(0);
    EXPECT_EQ(rule.at("standing"), "not judged");
    EXPECT_TRUE(rule.at("holds").is_null());
    const auto checked = boost::json::parse(cli("run --json " + at("election.scenario")).out)
                             .at(0)
                             .at("invariants")
                             .at(0);
    EXPECT_EQ(checked.at("standing"), "holds");
    EXPECT_GT(checked.at("examined").to_number<int>(), 10);
}

} // namespace
} // namespace lightcone::cli
