#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

#include <set>

namespace lightcone::cli {
namespace {

using testing::Contains;
using testing::HasSubstr;

class AnomaliesTest : public CliTest
{
protected:
    AnomaliesTest()
    {
        put("skew.edn",
            "{:process 0 :type :invoke :f :txn :value [[:r 1 nil] [:append 2 20]]}\n"
            "{:process 1 :type :invoke :f :txn :value [[:r 2 nil] [:append 1 10]]}\n"
            "{:process 0 :type :ok :f :txn :value [[:r 1 nil] [:append 2 20]]}\n"
            "{:process 1 :type :ok :f :txn :value [[:r 2 nil] [:append 1 10]]}\n");
    }

    static std::string sample(const std::string& name)
    {
        return LIGHTCONE_SOURCE_DIR "/resources/nodes/" + name;
    }

    static std::string mistaken(const std::string& name)
    {
        return LIGHTCONE_SOURCE_DIR "/tests/app/cli/mistaken_nodes.py " + name;
    }

    /// The anomalies of a run, and the rules of other breaches. `check` must find the same
    /// anomalies in its recording.
    std::set<std::string> violationsOf(const std::string& program, const std::string& settings,
                                       const std::string& lines = "") const
    {
        put("run.scenario",
            "cluster program command=\"python3 -B " + program
                + "\" firstNode=n0 concurrency=2n settle=300ms " + settings + "\n" + lines);
        const auto run = cli("run --allow-program --json --record " + at("run.lightcone") + " "
                             + at("run.scenario"));
        const auto result = boost::json::parse(run.out).at(0);
        std::set<std::string> found;
        std::multiset<std::string> explained;
        for (const auto& foundViolation : result.at("breaches").as_array()) {
            const auto* anomaly = foundViolation.as_object().if_contains("anomaly");
            found.emplace((anomaly != nullptr ? *anomaly : foundViolation.at("rule")).as_string());
            if (anomaly != nullptr) {
                explained.emplace(anomaly->as_string());
            }
        }
        EXPECT_EQ(run.status, found.empty() ? 0 : 1) << run.out << run.err;
        const auto again = boost::json::parse(cli("check --json " + at("run.lightcone")).out);
        std::multiset<std::string> checked;
        for (const auto& violation : again.at("breaches").as_array()) {
            checked.emplace(violation.at("anomaly").as_string());
        }
        EXPECT_EQ(checked, explained);
        return found;
    }

    // The settings of the challenges, for a shorter time.
    const std::string logs = "workload=kafka rate=1000 time=1500ms timeout=5s ";
    const std::string registers = "workload=txn-rw-register rate=1000 time=1500ms "
                                  "availability=total consistencyModels=";
    const std::string split = "at 500ms partition {n0} {n1}\nat +500ms heal\n";
};

TEST_F(AnomaliesTest, Challenge5aCatchesAPollThatBeginsTooLate)
{
    EXPECT_THAT(violationsOf(sample("logs.py"), logs + "nodes=1"), testing::IsEmpty());
    EXPECT_THAT(violationsOf(mistaken("polls_behind_the_offset"), logs + "nodes=1"),
                Contains("lost-write"));
}

TEST_F(AnomaliesTest, Challenge5bCatchesNodesThatKeepTheirOwnLogs)
{
    EXPECT_THAT(violationsOf(sample("logs.py"), logs + "nodes=2"), testing::IsEmpty());
    EXPECT_THAT(violationsOf(mistaken("owns_every_key"), logs + "nodes=2"),
                Contains("inconsistent-offsets"));
}

TEST_F(AnomaliesTest, Challenge5cCatchesOffsetsThatAreGivenWithoutAgreement)
{
    const auto slow = logs + "nodes=2 latency=5ms";
    EXPECT_THAT(violationsOf(sample("logs.py"), slow), testing::IsEmpty());
    EXPECT_THAT(violationsOf(mistaken("has_offsets_of_its_own"), slow),
                Contains(testing::EndsWith("poll-skip")));
}

TEST_F(AnomaliesTest, Challenge6aCatchesTransactionsThatAreNotIsolated)
{
    const auto alone = registers + "read-uncommitted nodes=1 ";
    EXPECT_THAT(violationsOf(sample("registers.py"), alone), testing::IsEmpty());
    EXPECT_THAT(violationsOf(mistaken("writes_before_it_reads"), alone + "timeout=5s keyCount=1"),
                Contains("cyclic-versions"));
}

TEST_F(AnomaliesTest, Challenge6bCatchesANodeThatNeedsTheOther)
{
    const auto two = registers + "read-uncommitted nodes=2 ";
    EXPECT_THAT(violationsOf(sample("registers.py"), two + "timeout=5s", split),
                testing::IsEmpty());
    EXPECT_THAT(violationsOf(mistaken("needs_the_first_node"), two + "timeout=1s", split),
                Contains("enough requests succeed"));
}

TEST_F(AnomaliesTest, Challenge6cCatchesAnIntermediateWrite)
{
    const auto two = registers + "read-committed nodes=2 timeout=5s";
    EXPECT_THAT(violationsOf(sample("registers.py"), two, split), testing::IsEmpty());
    EXPECT_THAT(violationsOf(mistaken("keeps_the_first_write"), two, split),
                testing::ElementsAre("G1b"));
    EXPECT_EQ(cli("check --consistency-models read-uncommitted " + at("run.lightcone")).status, 0);
}

TEST_F(AnomaliesTest, ListsInOneValueAreStrictSerializable)
{
    EXPECT_THAT(
        violationsOf(sample("lists.py"), "workload=txn-list-append rate=200 time=1s timeout=5s"),
        testing::IsEmpty());
}

TEST_F(AnomaliesTest, RequestsByHandShowAWriteSkew)
{
    const std::string lines = "partition {n0} {n1}\nrequest txn r 1 w 2 20 to n0\n"
                              "request txn r 2 w 1 10 to n1\nat +500ms heal\n";
    EXPECT_THAT(violationsOf(sample("registers.py"),
                             "workload=txn-rw-register nodes=2 rate=0 time=1s timeout=5s "
                             "consistencyModels=serializable",
                             lines),
                testing::ElementsAre("G2"));
    EXPECT_THAT(cli("show " + at("run.lightcone") + " --where 'kind == violation'").out,
                HasSubstr("(G2) G2: each of 2 transactions must come before the next"));
}

TEST_F(AnomaliesTest, ARecordingKeepsItsModels)
{
    for (const std::string models : {"repeatable-read", "read-atomic,strong-read-committed",
                                     "serializable,strong-session-snapshot-isolation"}) {
        EXPECT_THAT(
            violationsOf(
                sample("lists.py"),
                "workload=txn-list-append nodes=1 rate=100 time=300ms timeout=5s consistencyModels="
                    + models),
            testing::IsEmpty());
        const auto json = boost::json::parse(cli("check --json " + at("run.lightcone")).out);
        EXPECT_EQ(json.at("model"), models.c_str());
        EXPECT_EQ(json.at("modelAssumed"), false);
    }
}

TEST_F(AnomaliesTest, CheckExplainsACycleWithItsLines)
{
    const auto outcome = cli("check " + at("skew.edn"));
    EXPECT_EQ(outcome.status, 1) << outcome.err;
    EXPECT_EQ(
        outcome.out,
        "FAILED: txn-list-append, strict-serializable\n"
        "  G2: each of 2 transactions must come before the next, in a circle\n"
        "    T1: r 1 [], append 2 20 (lines 1 to 3)\n"
        "    T2: r 2 [], append 1 10 (lines 2 to 4)\n"
        "    1. T1 read key 1 without 10, which T2 appended\n"
        "    2. T2 read key 2 without 20, which T1 appended\n"
        "  checked 2 transactions on 2 keys against strict-serializable\n"
        "  assuming strict-serializable; choose another model with check --consistency-models\n"
        "  the strongest model that holds: strong-snapshot-isolation\n");
    EXPECT_EQ(cli("check - < " + at("skew.edn")).out, outcome.out);
    EXPECT_EQ(cli("check --consistency-models snapshot-isolation " + at("skew.edn")).status, 0);
    const auto json = boost::json::parse(cli("check --json " + at("skew.edn")).out);
    EXPECT_EQ(json.at("verdict"), "notGood");
    EXPECT_EQ(json.at("modelAssumed"), true);
    EXPECT_EQ(json.at("strongestModel"), "strong-snapshot-isolation");
    const auto& violation = json.at("breaches").at(0);
    EXPECT_EQ(violation.at("operations").at(1).at("lineEnded"), 4);
    EXPECT_EQ(violation.at("steps").at(1).at("to"), "T1");
}

TEST_F(AnomaliesTest, CheckRefusesWhatItDoesNotKnow)
{
    put("bank.edn",
        "{:process 0 :type :invoke :f :read :value nil}\n"
        "{:process 0 :type :ok :f :read :value {0 60, 1 40}}\n");
    expectComplaint("check " + at("bank.edn"), "bank.edn:2: unknown workload bank");
    expectComplaint("check --workload queue " + at("skew.edn"), "unknown workload queue");
    expectComplaint("check --consistency-models causal " + at("skew.edn"), "found 'causal'");
    expectComplaint("check --workload kafka " + at("skew.edn"), "of the workload kafka");
    expectComplaint("check --order time " + at("skew.edn"), "expected no --model");
    put("causal.scenario",
        "cluster program command=true workload=txn-list-append consistencyModels=causal\n");
    expectComplaint("run --allow-program " + at("causal.scenario"), "found 'causal'");
}

} // namespace
} // namespace lightcone::cli
