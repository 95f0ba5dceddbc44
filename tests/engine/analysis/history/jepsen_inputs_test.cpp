#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/history/jepsen/jepsen.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>

/// Histories in the forms that people have.
namespace lightcone::analysis::history {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

std::vector<std::string> readBack(const std::string& text)
{
    const auto history = readJepsen(text);
    if (!history) {
        return {history.error().text()};
    }
    std::vector<std::string> all;
    for (const auto& operation : history->operations()) {
        all.push_back(plainTextOf(history->nameOf(operation.process)) + ": " + describe(operation)
                      + (operation.ending == OperationStatus::Ok ? "" : " ?"));
    }
    return all;
}

TEST(JepsenInputs, ProcessesMayHaveNames)
{
    const std::string text = "{:process \"w 1\" :type :invoke :f :write :value 1}\n"
                             "{:process :client-2 :type :invoke :f :read}\n"
                             "{:process \"w 1\" :type :ok :f :write :value 1}\n"
                             "{:process #uuid \"ab\" :type :invoke :f :read}\n"
                             "{:process :client-2 :type :ok :f :read :value 1}\n"
                             "{:process :nemesis :type :invoke :f :kill}\n"
                             "{:process \"nemesis\" :type :info :f :read}\n"
                             "{:process :checker :type :invoke :f :compare}\n"
                             "{:process 3 :type :info :f :crash}\n";
    EXPECT_THAT(readBack(text),
                ElementsAre("w 1: write 1", ":client-2: read gave 1", "#uuid \"ab\": read ?"));
    const auto history = readJepsen(text);
    EXPECT_EQ(history->nemesisEvents().size(), 4U);
    std::ostringstream out;
    writeJepsen(out, *history);
    EXPECT_THAT(out.str(), HasSubstr("{:process \"w 1\", :type :invoke, :f :write"));
    EXPECT_EQ(readBack(out.str()), readBack(text));
    EXPECT_THAT(readBack("{:process \"w1\" :type :ok :f :read}"),
                ElementsAre("line 1, column 1: expected an :invoke of process \"w1\" before its "
                            ":ok"));
    EXPECT_THAT(readBack("{:process nil :type :invoke :f :read}"),
                ElementsAre("line 1, column 11: expected a process number or name, found nil"));
}

TEST(JepsenInputs, ReadsJson)
{
    const std::string lines =
        "{\"process\": 0, \"type\":\"invoke\",\"f\":\"write\",\"value\":[\"x\\/y\",\"a:b\"]}\n"
        "{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"value\":[\"x\\/y\",\"a:b\"]}\n"
        "{\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"kill\",\"value\":null}\n"
        "{\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"value\":[\"x\\/y\",null]}\n"
        "{\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"value\":[\"x\\/y\",1.5e3]}\n";
    const auto expected = ElementsAre("0: write x/y a:b", "1: read x/y gave 1.5e3");
    EXPECT_THAT(readBack(lines), expected);
    auto array = "[ " + lines + "]";
    EXPECT_THAT(readBack(array), expected);
    EXPECT_THAT(readBack("{\"process\":0,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}"),
                ElementsAre("0: read ?"));
    EXPECT_THAT(readBack("[{\"process\":0,"), ElementsAre(HasSubstr("expected '}'")));
}

TEST(JepsenInputs, ReadsTheLinesOfJepsensLogs)
{
    const std::string log =
        "2026-01-02 03:04:05,678{GMT}\tINFO\t[main] jepsen.cli: Test options: {:a 1}\r\n"
        "0\t:invoke\t:read\tnil\r\n"
        "INFO  jepsen.util - 1\t:invoke\t:cas\t[0 3]\r\n"
        ":nemesis\t:info\t:start\t:partitioned\r\n"
        "0\t:ok\t:read\t0\r\n"
        "1\t:info\t:cas\t:timed-out\r\n"
        "2\t:invoke\t:write\t4\r\n"
        "2\t:fail\t:write\t4\tjava.net.SocketException: broken pipe (write failed)\r\n";
    EXPECT_THAT(readBack(log), ElementsAre("0: read gave 0", "1: cas 0 3 ?", "2: write 4 ?"));
    const auto history = readJepsen(log);
    EXPECT_EQ(history->nemesisEvents().size(), 1U);
    EXPECT_EQ(history->operations()[1].line, 3U);
    EXPECT_EQ(history->operations()[1].lineEnded, 6U);
}

TEST(JepsenInputs, ReadsWhatClojurePrints)
{
    EXPECT_THAT(readBack("(#jepsen.history.Op{:process 0, :type :invoke, :f :read, :value nil}\r\n"
                         " ; a comment\r\n"
                         " #jepsen.history.Op{:process 0, :type :info, :f :read, :value nil, "
                         ":exception #error {:cause \"closed\" :via [{:type java.io.IOException "
                         ":at [clojure.core$fn__1234 invoke \"core.clj\" 12]}]}, :error "
                         "#object[java.lang.Object 0x1f3 \"java.lang.Object@1f3\"]})"),
                ElementsAre("0: read ?"));
    EXPECT_THAT(readBack("{:process 0 :type :invoke :f :write :value "
                         "#jepsen.independent.Tuple[:k 1]}"),
                ElementsAre("0: write :k 1 ?"));
}

// An operation without a key does not turn a keyed history into a single register.
TEST(JepsenInputs, OperationsThatSayNothingNeedNoKey)
{
    const std::string keyed = "{:process 0, :type :invoke, :f :write, :value [\"x\" 1]}\n"
                              "{:process 0, :type :ok, :f :write, :value [\"x\" 1]}\n"
                              "{:process 1, :type :invoke, :f :write, :value [\"y\" 2]}\n"
                              "{:process 1, :type :ok, :f :write, :value [\"y\" 2]}\n"
                              "{:process 0, :type :invoke, :f :read, :value [\"x\" nil]}\n"
                              "{:process 0, :type :ok, :f :read, :value [\"x\" 1]}\n";
    const std::string silent = "{:process 2, :type :invoke, :f :read, :value nil}\n"
                               "{:process 2, :type :info, :f :read, :value nil}\n"
                               "{:process 3, :type :invoke, :f :write, :value 7}\n"
                               "{:process 3, :type :fail, :f :write, :value 7}\n";
    const auto history = readJepsen(keyed + silent);
    ASSERT_TRUE(history) << history.error().text();
    EXPECT_TRUE(history->keyed());
    const auto result =
        checkers::checkLinearizability(*history, checkers::simplestModelFor(*history));
    EXPECT_EQ(result->status, checkers::VerdictStatus::Holds);
    EXPECT_EQ(result->keys.size(), 2U);
    std::ostringstream out;
    writeJepsen(out, *history);
    EXPECT_EQ(readBack(out.str()), readBack(keyed + silent));
}

TEST(JepsenInputs, AnOperationThatLacksItsKeyIsNamed)
{
    const std::string keyed = "{:process 0, :type :invoke, :f :read, :value [\"x\" nil]}\n"
                              "{:process 0, :type :ok, :f :read, :value [\"x\" nil]}\n";
    EXPECT_THAT(
        readBack(keyed + "{:process 1, :type :invoke, :f :write, :value 7}\n"),
        ElementsAre(
            "line 3, column 1: expected [key value] as the :value of this operation, because "
            "other operations in the history have keys, found 7"));
    // The response has the key, but the invocation does not.
    EXPECT_THAT(readBack(keyed
                         + "{:process 1, :type :invoke, :f :read, :value nil}\n"
                           "{:process 1, :type :ok, :f :read, :value [\"y\" 3]}\n"),
                ElementsAre("0: read x gave nothing", "1: read y gave 3"));
}

// A register can hold pairs. A read without a key shows that the client uses no keys.
TEST(JepsenInputs, PairsMayBeValues)
{
    EXPECT_THAT(readBack("{:process 0 :type :invoke :f :write :value [1 2]}\n"
                         "{:process 0 :type :ok :f :write :value [1 2]}\n"
                         "{:process 0 :type :invoke :f :cas :value [[1 2] [3 4]]}\n"
                         "{:process 0 :type :ok :f :cas :value [[1 2] [3 4]]}\n"
                         "{:process 0 :type :invoke :f :read}\n"
                         "{:process 0 :type :ok :f :read :value (3 4)}\n"),
                ElementsAre("0: write [1 2]", "0: cas [1 2] [3 4]", "0: read gave [3 4]"));
}

TEST(JepsenInputs, AVerdictNeedsAnAnswer)
{
    const auto whyNot = [](const std::string& text) {
        return checkers::whyNothingToCheck(*readJepsen(text)).value_or("it can be judged");
    };
    const std::string write = "{:process 0 :type :invoke :f :write :value 1}\n";
    EXPECT_EQ(whyNot(""), "expected client operations, found none");
    EXPECT_EQ(whyNot("{:process :nemesis :type :info :f :kill}"),
              "expected client operations, found only 1 from the nemesis");
    EXPECT_THAT(whyNot(write), HasSubstr("expected at least one completed operation, found 1"));
    EXPECT_THAT(whyNot(write + "{:process 0 :type :info :f :write :value 1}"),
                HasSubstr("there is nothing to check"));
    EXPECT_THAT(whyNot(write + "{:process 0 :type :fail :f :write :value 1}"),
                HasSubstr("there is nothing to check"));
    const auto written = readJepsen(write + "{:process 0 :type :ok :f :write :value 1}");
    EXPECT_FALSE(checkers::whyNothingToCheck(*written));
    EXPECT_FALSE(checkers::observesAnyValue(*written));
}

/// The error for one operation with this question and this answer; empty if there is none.
std::string errorOfAnswer(const std::string& f, const std::string& asked, const std::string& answer)
{
    const auto history =
        readJepsen("{:process 4 :type :invoke :f :" + f + " :value " + asked
                   + "}\n{:process 4 :type :ok :f :" + f + " :value " + answer + "}");
    return history ? "" : history.error().text();
}

struct Exchange
{
    const char* f;
    const char* asked;
    const char* answer;
};

TEST(JepsenInputs, AnAnswerToAnotherQuestionIsNamed)
{
    EXPECT_EQ(
        errorOfAnswer("write", "3", "4"),
        "line 2, column 1: expected the response to :write 3, which process 4 began at line 1, "
        "found 4");
    for (const auto& [f, asked, answer] :
         std::vector<Exchange>{{"txn", "[[:r :a nil]]", "[[:w :a 2]]"},
                               {"txn", "[[:r :a nil]]", "[[:r :b 2]]"},
                               {"txn", "[[:w :a 1]]", "[[:w :a 2]]"},
                               {"txn", "[[:r :a nil] [:w :b 1]]", "[[:w :b 1]]"},
                               {"txn", "[[:r :a nil] [:w :b 1]]", "[[:w :b 1] [:r :a 1]]"},
                               {"txn", "[[:w :b 1]]", "[[:w :b 1] [:w :c 1]]"},
                               {"txn", "[[:r :a nil]]", "nil"},
                               {"txn", "[1 [[:r :a nil]]]", "[2 [[:r :a 1]]]"},
                               {"txn", "[1 [[:r :a nil]]]", "[1 [[:r :b 1]]]"},
                               {"read", "[:a nil]", "[:b nil]"},
                               {"read", "nil :key :a", "1 :key :b"},
                               {"write", "[:a 1]", "[:b 1]"},
                               {"write", "[:a 1]", "[:a \"1\"]"},
                               {"write", "nil", "1"},
                               {"cas", "[1 2]", "[1 3]"},
                               {"cas", "[1 2]", "false"},
                               {"cas", "[:a [1 2]]", "[:b [1 2]]"},
                               {"append", "[:a 1]", "[:a 2]"},
                               {"delete", "[:a nil]", "[:b nil]"},
                               {"acquire", "[:a nil]", "[:b nil]"}}) {
        EXPECT_THAT(errorOfAnswer(f, asked, answer),
                    testing::AllOf(testing::StartsWith("line 2"), HasSubstr("line 1")))
            << f << " " << asked << " " << answer;
    }
}

TEST(JepsenInputs, AnAnswerMayBeShortOrSpelledOtherwise)
{
    for (const auto& [f, asked, answer] :
         std::vector<Exchange>{{"txn", "[[:r :a nil] [:w :b 1]]", "([:read :a 5] [:write :b 1])"},
                               {"txn", "[[:w :b 1]]", "nil"},
                               {"txn", "[1 [[:r :a nil]]]", "[1 [[:r :a 1]]]"},
                               {"read", "[:a nil]", "5"},
                               {"write", "1", "nil"},
                               {"write", "[:a 1]", ":ok"},
                               {"write", "[:a 1]", "1"},
                               {"cas", "[1 2]", "true"},
                               {"append", "\"c\"", "\"abc\""},
                               {"delete", "[:a nil]", "[:a 7]"}}) {
        EXPECT_EQ(errorOfAnswer(f, asked, answer), "");
    }
}

TEST(JepsenInputs, ALogIsKnownWhereverItsFirstOperationStands)
{
    const std::string operations = "7 :invoke :write 2\n7 :ok :write 2\n";
    for (const std::string line : {"2027-03-04 05:06:07,890 INFO setting up\n",
                                   "[main] WARN still waiting\n", "Reading package lists...\n"}) {
        std::string log;
        while (log.size() < 2 * describe::TextSource::blockSize) {
            log += line;
        }
        EXPECT_THAT(readBack(log + operations), ElementsAre("7: write 2"));
    }
    EXPECT_THAT(readBack("INFO  jepsen.db - no node came up\n"),
                ElementsAre(testing::StartsWith("line 1: this log has no operations")));
    EXPECT_THAT(readBack("7 :invoke :read nil\n7 :ok :read [1 2"),
                ElementsAre(testing::StartsWith("line 2: expected an EDN value")));
    // A map that quotes a log's line is no log.
    EXPECT_THAT(readBack("{:process 1 :type :invoke :f :read :note \"after 7 :ok :write 2\"}"),
                ElementsAre("1: read ?"));
}

TEST(JepsenInputs, ValuesThatDifferLookDifferent)
{
    const auto why = [](const std::string& written, const std::string& read) {
        const auto history = *readJepsen("0 :invoke :write " + written + "\n0 :ok :write " + written
                                         + "\n0 :invoke :read nil\n0 :ok :read " + read);
        return checkers::violationText(
            history,
            checkers::checkLinearizability(history, checkers::ObjectModel::Register)->keys.at(0));
    };
    EXPECT_EQ(why("12", "\"12\""), "read gave \"12\", where the register could only have held 12");
    EXPECT_EQ(why("\":a\"", ":a"), "read gave :a, where the register could only have held \":a\"");
    EXPECT_THAT(why("nil", "\"nothing\""), HasSubstr("gave \"nothing\", "));
    EXPECT_THAT(why("\"a\"", "\"a \""), HasSubstr("gave \"a \", "));
    EXPECT_THAT(why("\"a\"", "\"\""), HasSubstr("gave \"\", "));
    EXPECT_THAT(why("\"a\"", "a"), HasSubstr("(they differ: a is not \"a\")"));
    const std::string side(80, 'x');
    EXPECT_THAT(why('"' + side + "1" + side + '"', '"' + side + "2" + side + '"'),
                HasSubstr("(they differ: …2xxx"));
}

} // namespace
} // namespace lightcone::analysis::history
