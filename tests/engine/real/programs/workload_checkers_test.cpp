#include "engine/real/programs/maelstrom/services.h"
#include "engine/real/programs/run.h"
#include "engine/real/programs/workloads/workload.h"
#include "engine/real/programs/world/periodic_faults.h"
#include "tests/engine/real/programs/in_chinese.h"

#include <boost/json/parse.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <set>
#include <string>

namespace lightcone::real::programs {
namespace {

using analysis::history::OperationStatus;
using testing::HasSubstr;

/// Gives a judge operations one after the other.
class Trial
{
public:
    explicit Trial(std::string_view workload)
        : m_checker(findWorkload(workload)->makeChecker({}))
    {
    }

    void ask(const std::string& asked, const std::string& answer, std::uint32_t node = 1,
             OperationStatus ending = OperationStatus::Ok, bool last = false)
    {
        WorkloadOperation operation;
        operation.process = ++m_count;
        operation.node = NodeId(node);
        operation.requestBody = boost::json::parse(asked).as_object();
        operation.responseBody = boost::json::parse(answer).as_object();
        operation.isFinalRead = last;
        operation.request = EventId(2 * m_count);
        m_checker->onInvoked(operation);
        operation.ending = ending;
        operation.reply = EventId(2 * m_count + 1);
        m_checker->onCompleted(operation);
    }

    void readLast(const std::string& answer, std::uint32_t node)
    {
        ask(R"({"type":"read"})", answer, node, OperationStatus::Ok, true);
    }

    /// The texts of all breaches.
    [[nodiscard]] std::string violations() const
    {
        const auto verdict = m_checker->verdict();
        expectFindingsInChinese(verdict);
        std::string text;
        for (const auto& violation : verdict.violations) {
            text += violation.rule + ": " + violation.text + "\n";
        }
        return text;
    }

private:
    std::unique_ptr<WorkloadChecker> m_checker;
    std::uint64_t m_count = 0;
};

TEST(WorkloadCheckers, CompareEchoes)
{
    Trial trial("echo");
    trial.ask(R"({"type":"echo","echo":"a"})", R"({"echo":"a"})");
    EXPECT_EQ(trial.violations(), "");
    trial.ask(R"({"type":"echo","echo":"a"})", R"({"echo":"b"})", 2);
    EXPECT_THAT(trial.violations(), HasSubstr("n2 was sent \"a\" and answered \"b\""));
}

TEST(WorkloadCheckers, FindADuplicateId)
{
    Trial trial("unique-ids");
    trial.ask(R"({"type":"generate"})", R"({"id":[1,2]})");
    trial.ask(R"({"type":"generate"})", R"({"id":[2,1]})", 2);
    EXPECT_EQ(trial.violations(), "");
    trial.ask(R"({"type":"generate"})", R"({"id":[1,2]})", 3);
    trial.ask(R"({"type":"generate"})", R"({})", 3);
    EXPECT_THAT(trial.violations(), HasSubstr("the id [1,2], which n1 had made at #3"));
    EXPECT_THAT(trial.violations(), HasSubstr("expected an \"id\""));
}

TEST(WorkloadCheckers, NameLostValuesInTheOrderOfTheirRequests)
{
    Trial trial("broadcast");
    trial.ask(R"({"type":"broadcast","message":29})", "{}");
    trial.ask(R"({"type":"broadcast","message":100})", "{}");
    trial.readLast(R"({"messages":[]})", 2);
    EXPECT_THAT(trial.violations(), testing::StartsWith("no value is lost: 29 is missing"));
}

TEST(WorkloadCheckers, FindAValueThatIsLost)
{
    Trial trial("broadcast");
    trial.ask(R"({"type":"broadcast","message":1})", "{}");
    trial.ask(R"({"type":"broadcast","message":2})", "{}", 1, OperationStatus::Unknown);
    trial.readLast(R"({"messages":[1]})", 1);
    trial.readLast(R"({"messages":[]})", 2);
    EXPECT_EQ(trial.violations(),
              "no value is lost: 1 is missing in the last read of n2, although n1 acknowledged "
              "it\n");
    trial.readLast(R"({"messages":[1]})", 2);
    EXPECT_EQ(trial.violations(), "") << "only the last read counts";
    trial.readLast(R"({"messages":[1,1,9]})", 2);
    EXPECT_THAT(trial.violations(), testing::Not(HasSubstr("twice"))) << "that is only a remark";
    EXPECT_THAT(trial.violations(), HasSubstr("returned 9, which no client has sent"));
    trial.readLast(R"({"value":[1]})", 2);
    EXPECT_THAT(trial.violations(), HasSubstr("expected a list \"messages\""));
}

// An addition with an unknown end may count or not.
TEST(WorkloadCheckers, CompareACounterWithTheSumOfItsAdditions)
{
    Trial trial("pn-counter");
    trial.ask(R"({"type":"add","delta":5})", "{}");
    trial.ask(R"({"type":"add","delta":-2})", "{}", 1, OperationStatus::Unknown);
    trial.ask(R"({"type":"add","delta":4})", "{}", 1, OperationStatus::Failed);
    trial.readLast(R"({"value":5})", 1);
    trial.readLast(R"({"value":3})", 2);
    EXPECT_EQ(trial.violations(), "");
    trial.readLast(R"({"value":4})", 2);
    EXPECT_THAT(trial.violations(),
                HasSubstr("n2 returned 4 at the end; the acknowledged additions give 5, and those "
                          "with an unknown end do not explain the difference"));
}

TEST(WorkloadCheckers, FindAStaleRead)
{
    Trial trial("lin-kv");
    trial.ask(R"({"type":"write","key":1,"value":3})", "{}");
    trial.ask(R"({"type":"cas","key":1,"from":3,"to":4})", "{}");
    trial.ask(R"({"type":"read","key":1})", R"({"value":4})");
    EXPECT_EQ(trial.violations(), "");
    trial.ask(R"({"type":"read","key":1})", R"({"value":3})");
    EXPECT_THAT(trial.violations(), HasSubstr("read 1 gave 3"));
}

TEST(Services, KeepValues)
{
    MaelstromServices services{Dice(1)};
    const auto ask = [&](std::size_t service, const std::string& request) {
        const auto answer =
            services.handleRequest(service, "n1", boost::json::parse(request).as_object());
        const auto* code = answer.if_contains("code");
        return code != nullptr ? std::to_string(code->as_int64())
                               : std::string(answer.at("type").as_string());
    };
    for (const std::size_t service : {0, 1}) {
        EXPECT_EQ(ask(service, R"({"type":"read","key":"x"})"), "20");
        EXPECT_EQ(ask(service, R"({"type":"cas","key":"x","from":0,"to":1})"), "20");
        EXPECT_EQ(ask(service, R"({"type":"cas","key":"x","to":1,"create_if_not_exists":true})"),
                  "cas_ok");
        EXPECT_EQ(ask(service, R"({"type":"read","key":"x"})"), "read_ok") << "one sees own writes";
        EXPECT_EQ(ask(service, R"({"type":"cas","key":"x","from":2,"to":3})"), "22");
        EXPECT_EQ(ask(service, R"({"type":"delete","key":"x"})"), "10");
    }
    EXPECT_EQ(ask(2, R"({"type":"write","key":"x","value":1})"), "write_ok");
    EXPECT_EQ(ask(3, R"({"type":"ts"})"), "ts_ok");
    EXPECT_EQ(ask(3, R"({"type":"read"})"), "10");
}

TEST(PeriodicFaults, AreParsed)
{
    const auto groups = readPartition("{n1 n2} {n3}", 3);
    ASSERT_TRUE(groups);
    EXPECT_EQ(groups->groups.size(), 2U);
    EXPECT_TRUE(readPartition("random", 3)->groups.empty());
    for (const auto* wrong : {"", "n1 n2", "{n1", "{n4}", "{n1} {n1}", "{x}"}) {
        EXPECT_FALSE(readPartition(wrong, 3)) << wrong;
    }
    EXPECT_EQ(readNodeFault(PeriodicFault::Kind::Crash, "n3", 3)->node, NodeId(3));
    EXPECT_FALSE(readNodeFault(PeriodicFault::Kind::Crash, "n0", 3));
}

TEST(Topologies, ConnectAllNodes)
{
    for (const auto* name : {"grid", "line", "total", "tree2", "tree3", "tree4"}) {
        for (const std::uint32_t nodes : {1U, 2U, 5U, 9U, 25U}) {
            const auto neighbours = neighboursOf(name, nodes);
            std::set<std::uint32_t> reached{0};
            for (std::uint32_t round = 0; round < nodes; ++round) {
                for (const auto node : std::set<std::uint32_t>(reached)) {
                    reached.insert(neighbours[node].begin(), neighbours[node].end());
                }
            }
            EXPECT_EQ(reached.size(), nodes) << name;
        }
    }
    EXPECT_TRUE(neighboursOf("ring", 3).empty());
}

} // namespace
} // namespace lightcone::real::programs
