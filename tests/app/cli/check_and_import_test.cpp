#include "tests/app/cli/program.h"

#include <boost/json/parse.hpp>

#include <fmt/format.h>
#include <map>

namespace lightcone::cli {
namespace {

using testing::HasSubstr;

/// An operation that ends well, on two lines.
std::string answeredOperation(int process, std::string_view f, std::string_view asked,
                              std::string_view answer = {})
{
    return fmt::format("{{:process {0} :type :invoke :f :{1} :value {2}}}\n"
                       "{{:process {0} :type :ok :f :{1} :value {3}}}\n",
                       process, f, asked, answer.empty() ? asked : answer);
}

struct SharedHistory
{
    std::string text;
    std::string status; ///< "wrong": `check` refuses it
    std::vector<std::string> words; ///< that both print
};

std::vector<SharedHistory> sharedHistories()
{
    const auto done = [](auto... parts) { return answeredOperation(parts...); };
    const auto read = [&](std::string_view answer) { return done(1, "read", "nil", answer); };
    const auto add = done(0, "add", "1");
    const auto write = done(0, "write", "1");
    const auto send = done(0, "send", "[[:send 1 7]]", "[[:send 1 [0 7]]]");
    const auto append = done(0, "txn", "[[:append 1 1]]");
    const std::string idle = ": nothing in the history bears on it";
    const std::string assumed = "assuming strict-serializable";
    std::string invented;
    for (int i = 0; i < 150; ++i) {
        invented += fmt::format("{} ", 100 + i);
    }
    return {
        {write + read("1"), "holds", {}},
        {write + done(0, "write", "2") + read("1"),
         "broken",
         {"read gave 1, where the register could only have held 2"}},
        {write, "not judged", {"nothing was read"}},
        {done(0, "write", "1", "2"),
         "wrong",
         {"the response to :write 1, which process 0 began at line 1, found 2"}},
        {done(0, "echo", "1", "{:echo 1}"), "holds", {}},
        {done(0, "echo", "1", "{:echo 2}"), "broken", {"process 0 was sent 1 and answered 2"}},
        {done(0, "generate", "nil", "1"), "not judged", {"not checked: no id comes twice" + idle}},
        {done(0, "generate", "nil", "1") + done(1, "generate", "nil", "2"), "holds", {}},
        {add + read("[1]"), "holds", {}},
        {add + read("[]"), "broken", {"1 is missing in the last read of process 1"}},
        {add + read("[" + invented + "]"),
         "broken",
         {"returned 100, which", "1 is missing in the last read"}},
        {read("[]") + add, "not judged", {"no read was answered after the last addition"}},
        {done(0, "add", "1", "2") + read("[1]"),
         "wrong",
         {"the response to :add 1, which process 0 began at line 1, found 2"}},
        {add
             + "{:process 0 :type :invoke :f :add :value 2}\n{:process 0 :type :ok :f :read :value "
               "[1]}\n",
         "wrong",
         {"the completion of :add, which process 0 began at line 3, found :read"}},
        {add + "{:process 1 :type :invoke :f :add :value 2}\n{:process 1 :type :info :f :add}\n"
             + read("[1]"),
         "wrong",
         {"process 1 was retired by :info at line 4"}},
        {add + read("1"), "holds", {}},
        {add + read("2"), "broken", {"returned 2 at the end"}},
        {send + done(1, "poll", "[[:poll]]", "[[:poll {1 [[0 7]]}]]"),
         "holds",
         {"not checked: offsets rise between sends" + idle,
          "not checked: offsets rise within a poll" + idle}},
        {send, "broken", {"unseen: no poll has 7 of key 1"}},
        {append + done(1, "txn", "[[:append 2 1]]"),
         "not judged",
         {"no consistency model is known to hold",
          "not checked: transactions keep real time" + idle}},
        {append + done(1, "txn", "[[:r 1 nil]]", "[[:r 1 [1]]]"),
         "holds",
         {assumed, "the strongest model that holds: strict-serializable",
          "not checked: no lost update" + idle}},
        {append + done(1, "txn", "[[:r 1 nil]]"),
         "broken",
         {assumed,
          "the strongest models that hold: strong-session-serializable,strong-read-committed",
          "T1 ended before T2 began"}},
        {done(0, "txn", "[[:w 1 1]]") + done(0, "txn", "[[:r 1 nil]]"),
         "broken",
         {assumed, "as far as a register workload can show: serializable,strong-read-committed"}},
    };
}

std::map<std::string, std::string> statusesOfRules(const boost::json::value& rules)
{
    std::map<std::string, std::string> statuses;
    for (const auto& rule : rules.as_array()) {
        statuses.emplace(rule.at("name").as_string(), rule.at("standing").as_string());
    }
    return statuses;
}

TEST_F(CliTest, CheckAndImportGiveAHistoryTheSameVerdictAndWords)
{
    for (const auto& [text, status, words] : sharedHistories()) {
        SCOPED_TRACE(text);
        put("given.edn", text);
        const auto checked = cli("check " + at("given.edn"));
        const auto imported = cli("import " + at("given.edn"));
        for (const auto& part : words) {
            EXPECT_THAT(checked.out + checked.err, HasSubstr(part));
            EXPECT_THAT(imported.out, HasSubstr(part));
        }
        EXPECT_EQ(checked.status == 1, status == "broken");
        EXPECT_EQ(checked.status == 2, status == "wrong");
        EXPECT_EQ(imported.status, status == "broken" ? 1 : 0);
        const auto runs = boost::json::parse(cli("import --json " + at("given.edn")).out);
        const auto rules = statusesOfRules((runs.is_array() ? runs.at(0) : runs).at("rules"));
        ASSERT_FALSE(rules.empty());
        if (status == "wrong") {
            EXPECT_THAT(rules, testing::Each(testing::Pair(testing::_, "not judged")));
            continue;
        }
        const auto json = boost::json::parse(cli("check --json " + at("given.edn")).out);
        EXPECT_EQ(json.at("standing"), status.c_str());
        EXPECT_EQ(checked.out.starts_with("passed") || checked.out.starts_with("linearizable"),
                  status == "holds");
        if (const auto* own = json.as_object().if_contains("rules")) {
            EXPECT_EQ(rules, statusesOfRules(*own));
        } else {
            EXPECT_EQ(rules.at("Linearizability"), status);
        }
    }
}

TEST_F(CliTest, CheckAndImportTakeTheModelOfAFolderFromItsLog)
{
    std::filesystem::create_directories(folder / "run");
    put("run/history.edn",
        answeredOperation(0, "txn", "[[:w 1 1]]") + answeredOperation(0, "txn", "[[:r 1 nil]]"));
    put("run/jepsen.log",
        "2026-03-01 12:00:00,000{GMT}\tINFO\t[runner] jepsen.core: Command line:\n"
        "lein run test -w txn-rw-register --bin x --consistency-models PL-2.99\n");
    for (const std::string verb : {"check ", "import "}) {
        const auto outcome = cli(verb + at("run"));
        EXPECT_EQ(outcome.status, 0) << outcome.out;
        EXPECT_THAT(outcome.out, HasSubstr("txn-rw-register, repeatable-read"));
    }
    EXPECT_EQ(cli("check --consistency-models PL-SS " + at("run")).status, 1);
}

TEST_F(CliTest, CheckAndImportBeginWithTheSimplestAnomaly)
{
    put("given.edn",
        answeredOperation(0, "txn", "[[:append 1 1] [:r 2 [1]]]")
            + answeredOperation(1, "txn", "[[:append 2 1] [:r 1 [1]]]")
            + answeredOperation(2, "txn", "[[:append 3 1] [:r 3 nil]]"));
    for (const std::string verb : {"check ", "import "}) {
        const auto out = cli(verb + at("given.edn")).out;
        EXPECT_THAT(out, HasSubstr("G1c: "));
        EXPECT_LT(out.find("internal: "), out.find("G1c: ")) << out;
    }
}

} // namespace
} // namespace lightcone::cli
