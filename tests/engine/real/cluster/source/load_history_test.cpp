#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/analysis/history/jepsen/jepsen.h"
#include "engine/kv/operation.h"
#include "engine/real/cluster/source/load_history.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <sstream>
#include <string>
#include <variant>

namespace lightcone::session {
namespace {

using analysis::history::OperationStatus;
using real::cluster::LoadOperation;
using testing::HasSubstr;

class LoadHistoryTest : public testing::Test
{
protected:
    LoadOperation begin(kv::Operation asked, std::uint32_t client)
    {
        return begin(node::makePayload(std::move(asked)), client);
    }

    LoadOperation begin(node::PayloadPtr body, std::uint32_t client)
    {
        LoadOperation operation;
        operation.client = client;
        operation.number = ++numbers;
        operation.body = std::move(body);
        operation.begun = ++now;
        history.recordInvocation(operation);
        return operation;
    }

    static kv::Put put(std::string value) { return {"x", std::move(value)}; }

    void end(LoadOperation operation, node::Answer answer, kv::Result result = {},
             std::uint32_t tries = 1)
    {
        operation.ended = ++now;
        operation.answered.answer = answer;
        operation.answered.tries = tries;
        if (answer == node::Answer::Done) {
            operation.answered.body =
                node::makePayload(std::variant<kv::Result>(std::move(result)));
        }
        history.recordCompletion(operation);
    }

    struct Ticking
    {
        Instant at{};
        Instant operator++() { return at += Duration(1); }
    };

    const analysis::history::Operation& last() { return history.history().operations().back(); }

    real::cluster::LoadHistory history;
    Ticking now;
    std::uint64_t numbers = 0;
};

TEST_F(LoadHistoryTest, AWriteInAnExpiredSessionIsUnknown)
{
    auto write = begin(put("5"), 0);
    write.ended = ++now;
    write.answered.body = node::makePayload(node::Refusal{std::string(node::lostSession)});
    history.recordCompletion(write);
    std::ostringstream text;
    analysis::history::writeJepsen(text, history.history());
    EXPECT_THAT(text.str(), testing::AllOf(HasSubstr(":type :info"), HasSubstr(":error :expired")));
}

TEST_F(LoadHistoryTest, RecordsRequestsAndAnswers)
{
    end(begin(put("5"), 0), node::Answer::Done);
    EXPECT_EQ(last().ending, OperationStatus::Ok);
    end(begin(kv::Get{"x"}, 0), node::Answer::Done, {kv::Outcome::Found, "5"});
    EXPECT_EQ(analysis::history::describe(last()), "get x gave 5");
    end(begin(kv::Cas{"x", {}, "6"}, 0), node::Answer::Done, {kv::Outcome::Mismatch, "5"});
    EXPECT_TRUE(last().missed);
    end(begin(kv::Delete{"x"}, 0), node::Answer::Done);
    EXPECT_TRUE(last().deleted);
    end(begin(kv::Get{"x"}, 0), node::Answer::Done, {kv::Outcome::NotFound, {}});
    EXPECT_EQ(last().value, std::nullopt);
    const auto checked = analysis::checkers::checkLinearizability(
        history.history(), analysis::checkers::ObjectModel::Kv);
    ASSERT_TRUE(checked);
    EXPECT_EQ(checked->status, analysis::checkers::VerdictStatus::Holds);
}

TEST_F(LoadHistoryTest, IgnoresOtherRequests)
{
    end(begin(node::makePayload(node::Text{"commit"}), 0), node::Answer::Done);
    EXPECT_TRUE(history.history().operations().empty());
}

TEST_F(LoadHistoryTest, RevealsAStaleRead)
{
    end(begin(put("5"), 0), node::Answer::Done);
    end(begin(kv::Get{"x"}, 1), node::Answer::Done, {kv::Outcome::Found, "4"});
    const auto checked = analysis::checkers::checkLinearizability(
        history.history(), analysis::checkers::ObjectModel::Kv);
    ASSERT_TRUE(checked);
    EXPECT_EQ(checked->status, analysis::checkers::VerdictStatus::Violated);
}

/// A refusal means that nothing happened, unless an earlier attempt may have reached another node.
TEST_F(LoadHistoryTest, RefusalAfterSeveralAttemptsIsUnknown)
{
    end(begin(put("1"), 0), node::Answer::Refused);
    EXPECT_EQ(last().ending, OperationStatus::Failed);
    end(begin(put("2"), 0), node::Answer::Refused, {}, 2);
    EXPECT_EQ(last().ending, OperationStatus::Unknown);
    end(begin(put("3"), 0), node::Answer::Unknown);
    EXPECT_EQ(last().ending, OperationStatus::Unknown);
}

TEST_F(LoadHistoryTest, ProcessHasOneOperationAtATime)
{
    const auto first = begin(put("1"), 0);
    const auto second = begin(put("2"), 0); // an open loop does not wait
    EXPECT_NE(history.history().operations()[0].process, history.history().operations()[1].process);
    end(first, node::Answer::Unknown);
    end(second, node::Answer::Done);
    const auto retired = history.history().operations()[0].process;
    for (int i = 0; i < 5; ++i) {
        end(begin(put("3"), 0), node::Answer::Done);
        EXPECT_NE(last().process, retired);
    }
    history.recordFault(++now, "kill n1");
    std::ostringstream out;
    analysis::history::writeJepsen(out, history.history());
    const auto read = analysis::history::readJepsen(out.str());
    ASSERT_TRUE(read) << read.error().text();
    EXPECT_EQ(read->operations().size(), 7U);
    ASSERT_EQ(read->nemesisEvents().size(), 1U);
    EXPECT_THAT(read->nemesisEvents().front().text, HasSubstr("\"kill n1\""));
}

} // namespace
} // namespace lightcone::session
