#include "engine/analysis/checkers/workloads/histories.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fmt/format.h>

namespace lightcone::analysis::checkers {
namespace {

using testing::HasSubstr;

/// An operation that ends well, on two lines.
std::string done(int process, const char* f, const char* asked, const char* answer = nullptr)
{
    return fmt::format("{{:process {0} :type :invoke :f :{1} :value {2}}}\n"
                       "{{:process {0} :type :ok :f :{1} :value {3}}}\n",
                       process, f, asked, answer != nullptr ? answer : asked);
}

TEST(HistoryFiles, TellTheirWorkloadAndAreJudgedByIt)
{
    struct Pair
    {
        std::string workload;
        std::string before;
        std::string right;
        std::string wrong;
    };
    const auto reads = [](const char* answer) { return done(1, "read", "nil", answer); };
    const std::vector<Pair> pairs{
        {"echo", "", done(0, "echo", "\"a\"", "{:echo \"a\"}"),
         done(0, "echo", "\"a\"", "{:echo \"b\"}")},
        {"unique-ids", done(0, "generate", "nil", "340282366920938463463374607431768211455N"),
         done(1, "generate", "nil", "340282366920938463463374607431768211454N"),
         done(1, "generate", "nil", "340282366920938463463374607431768211455N")},
        {"broadcast", done(0, "broadcast", "1") + done(0, "broadcast", "2"), reads("[2 1]"),
         reads("[2]")},
        {"g-set", done(0, "add", "1") + done(0, "add", "2"), reads("#{1 2}"), reads("#{1}")},
        {"pn-counter", done(0, "add", "5") + done(0, "add", "-2"), reads("3"), reads("5")},
        {"kafka", done(0, "send", "[[:send 1 7]]", "[[:send 1 [0 7]]]"),
         done(1, "poll", "[[:poll]]", "[[:poll {1 [[0 7]]}]]"),
         done(1, "poll", "[[:poll]]", "[[:poll {}]]")},
        {"txn-list-append", done(0, "txn", "[[:append :x 1]]"),
         done(1, "txn", "[[:r :x nil]]", "[[:r :x [1]]]"), done(1, "txn", "[[:r :x nil]]")},
    };
    for (const auto& each : pairs) {
        SCOPED_TRACE(each.workload);
        const auto right = checkHistoryText(each.before + each.right).value();
        EXPECT_EQ(right.workload, each.workload);
        EXPECT_TRUE(right.verdict.violations.empty()) << right.verdict.violations.front().text;
        EXPECT_EQ(right.verdict.undecided, "");
        const auto wrong = checkHistoryText(each.before + each.wrong).value();
        ASSERT_EQ(wrong.verdict.violations.size(), 1U);
        EXPECT_GT(wrong.lines.at(wrong.verdict.violations.front().event.value), 0U);
    }
}

TEST(HistoryFiles, OfRegistersAreSearchedForAnOrderUnlessAModelIsNamed)
{
    const auto text = done(0, "txn", "[[:w :x 1]]") + done(1, "txn", "[[:r :x nil]]");
    EXPECT_EQ(workloadOf(describe::TextSource::of(text), {}).value(), "lin-kv");
    const auto named = checkHistoryText(text, {"", Isolation::Serializable}).value();
    EXPECT_EQ(named.workload, "txn-rw-register");
    EXPECT_TRUE(named.verdict.violations.empty());
    EXPECT_EQ(checkHistoryText(text, {"txn-rw-register"})->verdict.violations.size(), 1U);
}

TEST(HistoryFiles, GiveTheSameAnomalyInEachFormWithItsLines)
{
    const std::vector<std::pair<std::string, std::size_t>> forms{
        {"; no process, as Elle writes\n{:type :invoke :value [[:append 1 2]]}\n"
         "{:type :ok :value [[:append 1 2]]}\n{:type :invoke :value [[:r 1 nil]]}\n"
         "{:type :ok :value [[:r 1 nil]]}\n",
         5},
        {R"([{"process":0,"type":"invoke","value":[["append",1,2]]},)"
         R"({"process":0,"type":"ok","value":[["append",1,2]]},)"
         R"({"process":"nemesis","type":"info","f":"start"},)"
         R"({"process":1,"type":"invoke","value":[["r",1,null]]},)"
         R"({"process":1,"type":"ok","value":[["r",1,[]]]}])",
         1},
        {"0\t:invoke\t:txn\t[[:append 1 2]]\n0\t:ok\t:txn\t[[:append 1 2]]\n"
         "1\t:invoke\t:txn\t[[:r 1 nil]]\n1\t:ok\t:txn\t[[:r 1 nil]]\n",
         4},
    };
    for (const auto& [text, line] : forms) {
        const auto checked = checkHistoryText(text);
        ASSERT_TRUE(checked) << checked.error().text();
        ASSERT_EQ(checked->verdict.violations.size(), 1U) << text;
        const auto& violation = checked->verdict.violations.front();
        EXPECT_EQ(violation.explanation.anomaly, "G-single-realtime");
        EXPECT_EQ(checked->lines.at(violation.event.value), line);
    }
}

TEST(HistoryFiles, AreUndecidedWithoutALastRead)
{
    const auto early = checkHistoryText(done(1, "read", "nil", "[]") + done(0, "broadcast", "1"));
    EXPECT_EQ(early->verdict.undecided, "no read was answered after the last addition");
    const auto unread = checkHistoryText(done(0, "add", "1") + done(0, "add", "1"));
    EXPECT_EQ(unread->workload, "pn-counter");
    EXPECT_NE(unread->verdict.undecided, "");
}

TEST(HistoryFiles, OfEveryWorkloadAreRefusedWhereAnAnswerDoesNotFit)
{
    struct Operation
    {
        const char* workload;
        const char* f;
        const char* asked;
        const char* right;
        const char* wrong = nullptr; ///< none: any answer is the judge's
    };
    for (const auto& each : std::vector<Operation>{
             {"echo", "echo", "1", "{:echo 1}"},
             {"unique-ids", "generate", "nil", "7"},
             {"broadcast", "broadcast", "1", "{:type \"broadcast_ok\"}", "2"},
             {"g-set", "add", "[0 1]", "(0 1)", "[0 2]"},
             {"g-counter", "add", "1", "nil", "2"},
             {"pn-counter", "read", "nil", "0"},
             {"kafka", "send", "[[:send 1 7]]", "[[:send 1 [0 7]]]", "[[:send 1 [0 8]]]"},
             {"kafka", "send", "[[:send 1 7]]", "[[:send \"1\" [0 7]]]", "[[:send 2 [0 7]]]"},
             {"kafka", "poll", "[[:poll]]", "[[:poll {}]]"},
             {"txn-rw-register", "txn", "[[:r 1 nil]]", "[[:r 1 2]]"},
             {"txn-list-append", "txn", "[[:r 1 nil]]", "[[:r 1 [2]]]"}}) {
        const auto line = [&](const char* type, const char* f, const char* value) {
            return fmt::format("{{:process 4 :type :{} :f :{} :value {}}}\n", type, f, value);
        };
        const auto invoke = line("invoke", each.f, each.asked);
        EXPECT_TRUE(checkHistoryText(invoke + line("ok", each.f, each.right), {each.workload}))
            << invoke;
        std::vector<std::tuple<std::string, std::size_t, const char*>> wrong{
            {line("ok", "other", each.right), 2, "began at line 1, found :other"},
            {line("fail", "other", each.asked), 2, "began at line 1, found :other"},
            {line("info", each.f, each.asked) + invoke, 3, "retired by :info at line 2"}};
        if (each.wrong != nullptr) {
            wrong.emplace_back(line("ok", each.f, each.wrong), 2, "began at line 1, found ");
        }
        for (const auto& [rest, at, message] : wrong) {
            const auto checked = checkHistoryText(invoke + rest, {each.workload});
            ASSERT_FALSE(checked) << invoke << rest;
            EXPECT_EQ(checked.error().line, at);
            EXPECT_THAT(checked.error().message, HasSubstr(message));
        }
    }
}

TEST(HistoryFiles, AreRefusedWithTheLineOfWhatIsWrong)
{
    const auto append = done(0, "txn", "[[:append 1 2]]");
    const std::string begins = "{:process 0 :type :invoke :value [[:r 1 nil]]}\n";
    const std::vector<std::tuple<std::string, std::size_t, std::string>> cases{
        {done(0, "read", "nil", "{0 60, 1 40}"), 2, "unknown workload bank"},
        {done(0, "transfer", "{:from 0 :to 1 :amount 5}"), 1, "unknown workload bank"},
        {append + done(0, "txn", "[[:w 1 3]]"), 3, "an operation of the workload txn-list-append"},
        {append + begins + begins, 4, "while its operation at line 3 is still pending"},
        {append + "{:process 0 :type :ok}", 3, "expected an :invoke of process 0"},
        {append + "{:process 0 :type :maybe}", 3, "expected :type"},
        {append + "7", 3, "expected an operation's map"},
    };
    for (const auto& [text, line, message] : cases) {
        const auto checked = checkHistoryText(text);
        ASSERT_FALSE(checked) << text;
        EXPECT_EQ(checked.error().line, line) << text;
        EXPECT_THAT(checked.error().message, HasSubstr(message));
    }
    EXPECT_THAT(checkHistoryText(begins, {"txn-list-append"}).error().message,
                HasSubstr("at least one completed operation"));
    EXPECT_THAT(checkHistoryText(append, {"queue"}).error().message,
                HasSubstr("unknown workload queue"));
}

} // namespace
} // namespace lightcone::analysis::checkers
