#include "engine/real/systems/proxy/run.h"
#include "engine/session/library/library.h"
#include "engine/session/runner/recording.h"
#include "tests/support/sample.h"

#include <gmock/gmock.h>

/// Real clusters of etcd behind the proxies.
namespace lightcone::real::systems {
namespace {

RunReport runOnEtcd(const std::string& text)
{
    const auto plan = planOf(scenario::parser::parseScenario(text).value()).value();
    auto report = runToEnd(plan, [] { return false; });
    EXPECT_EQ(report.problem, "");
    for (const auto& line : report.lines) {
        EXPECT_THAT(line.status,
                    testing::AnyOf(scenario::interpreter::LineReport::Status::Done,
                                   scenario::interpreter::LineReport::Status::Passed))
            << line.text << ": " << line.verdict.sentence();
    }
    for (const auto& finding : report.verdicts) {
        EXPECT_LE(finding.status(), analysis::checkers::VerdictStatus::Holds) << finding.text;
    }
    EXPECT_EQ(report.traffic.unknownBytes, 0U);
    return report;
}

class EtcdLesson : public testing::TestWithParam<std::string>
{
};

TEST_P(EtcdLesson, HoldsOnTheRealThing)
{
    const auto file = LIGHTCONE_SOURCE_DIR "/resources/scenarios/etcd/" + GetParam() + ".scenario";
    const auto report = runOnEtcd(session::scenarioTextOf(file).value());
    ASSERT_TRUE(report.history);
    const auto& verdict = report.history->verdict;
    if (GetParam().starts_with("a_cut_link")) {
        EXPECT_THAT(verdict.text, testing::StartsWith("nothing was read"));
    } else {
        EXPECT_EQ(verdict.status(),
                  GetParam() == "a_stale_read" ? analysis::checkers::VerdictStatus::Violated
                                               : analysis::checkers::VerdictStatus::Holds);
    }
}

std::vector<std::string> etcdLessonNames()
{
    std::vector<std::string> names;
    for (const auto& entry :
         session::loadLibrary(LIGHTCONE_SOURCE_DIR "/resources/scenarios/etcd")) {
        names.push_back(entry.file.stem().string());
    }
    return names;
}

INSTANTIATE_TEST_SUITE_P(Shipped, EtcdLesson, testing::ValuesIn(test::sampleOf(etcdLessonNames())),
                         [](const auto& each) { return each.param; });

// A member that misreads an append after a lost one ends with a panic, or has another log.
TEST(EtcdCluster, GoesOnWhenAppendsAreLost)
{
    const auto report = runOnEtcd(R"(cluster etcd nodes=3 clients=4
rule drop AppendEntries chance 20%
load rate=max mix="put:2 get:1 cas:1" keys=3
until max(commitIndex) > 150 within 60s
load stop
unrule
until replied within 30s
request put last 1
until all(store.last == 1) within 30s
expect count(store.k1 == n1.store.k1) == 3
expect history linearizable
)");
    EXPECT_GT(report.traffic.lost, 10U);
}

TEST(EtcdCluster, SendsASnapshotToAMemberThatIsFarBehind)
{
    runOnEtcd(R"(cluster etcd nodes=3 clients=32 snapshotThreshold=100
crash (role == follower)
load rate=max mix="put:1" keys=3
until max(commitIndex) > 5400 within 300s
load stop
until replied within 30s
rule drop InstallSnapshot times 1
restart (crashed)
until kind == drop and msg is InstallSnapshot within 60s
until kind == deliver and msg is InstallSnapshot within 60s
request put last 1
until all(store.last == 1 and lastApplied > 5400) within 60s
)");
}

} // namespace
} // namespace lightcone::real::systems
