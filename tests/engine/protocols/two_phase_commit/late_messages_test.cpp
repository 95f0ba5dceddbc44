#include "tests/engine/protocols/two_phase_commit/cluster.h"

#include <gtest/gtest.h>

// Messages that were overtaken, duplicated, or sent before a restart.
namespace lightcone::protocols::two_phase_commit {
namespace {

/// The second step of transaction 1 on p1, after a step elsewhere.
Work secondStep(std::uint64_t boot)
{
    return {1, 1, 3, boot, 1, {Add{"a", 1}}};
}

// A copy of work from before a crash does not mean that the part was given up: the yes is on disk.
TEST(TwoPhaseCommitLateMessages, WorkOfAnEarlierLifeDoesNotTakeBackAYes)
{
    auto p1 = prepared(withMoney(Variant::PresumedCommit));
    p1.start();
    p1.receive(1, secondStep(1));
    ASSERT_EQ(p1.effects().size(), 1U);
    EXPECT_EQ(std::get<node::Reason>(p1.effects().front()).text, "it has voted already");
    p1.receive(1, Prepare{1, 1, both(), 1});
    EXPECT_TRUE(p1.sentTo<VoteYes>(1).has_value());
}

TEST(TwoPhaseCommitLateMessages, WorkAfterAReadOnlyVoteIsNoFailure)
{
    Process p1(2);
    const Work work{1, 1, 1, 0, 1, {Read{"a"}}};
    p1.receive(1, work);
    p1.receive(1, Prepare{1, 1, {NodeId(3)}, 1});
    ASSERT_TRUE(p1.sentTo<VoteReadOnly>(1).has_value());
    p1.receive(1, work);
    ASSERT_EQ(p1.effects().size(), 1U);
    EXPECT_EQ(std::get<node::Reason>(p1.effects().front()).text, "transaction 1 is over");
    EXPECT_TRUE(p1.machine().locks().empty());
}

TEST(TwoPhaseCommitLateMessages, ParticipantDoesNotGiveUpAfterItsVote)
{
    auto tm = collecting();
    tm.receive(2, VoteYes{1});
    tm.receive(2, WorkFailed{1, Reason::LockTimeout});
    EXPECT_EQ(tm.machine().phase(), Phase::Collecting);
    tm.receive(3, VoteYes{1});
    EXPECT_EQ(tm.machine().phase(), Phase::Committing);
}

// p2 gave up before a crash, repeated the work after it, and has voted yes when the coordinator
// hears that it had given up. With presumed commit, p2 would commit alone if it were not told.
TEST(TwoPhaseCommitLateMessages, ParticipantThatGaveUpIsToldAfterPrepare)
{
    auto tm = collecting(withMoney(Variant::PresumedCommit));
    tm.receive(3, WorkFailed{1, Reason::LockTimeout});
    EXPECT_TRUE(tm.sentTo<Abort>(3).has_value());
    tm.receive(2, Ack{1, false});
    tm.receive(3, AskDecision{1});
    EXPECT_TRUE(tm.sentTo<Abort>(3).has_value());
    EXPECT_FALSE(tm.sentTo<Commit>(3).has_value());
    tm.receive(3, Ack{1, false});
    EXPECT_TRUE(tm.machine().transactions().empty());
}

// "Whichever is in doubt" may be another transaction when a copy of the request arrives.
TEST(TwoPhaseCommitLateMessages, ACopyOfAnOperatorsRequestDecidesNothingMore)
{
    Process p1(2);
    for (const TransactionId id : {1, 2}) {
        p1.receive(1, Work{id, id, 1, 0, 1, {Add{id == 1 ? "a" : "d", 1}}});
        p1.receive(1, Prepare{id, 1, both(), 1});
    }
    const auto first = p1.ask(Heuristic{0, Outcome::Aborted});
    ASSERT_EQ(p1.answer<Resolved>(first)->transaction, 1U);
    p1.askAgain(first, Heuristic{0, Outcome::Aborted});
    EXPECT_EQ(p1.answer<Resolved>(first)->transaction, 1U);
    EXPECT_FALSE(p1.machine().branches().at(2).heuristic.has_value());
    const auto second = p1.ask(Heuristic{0, Outcome::Committed});
    EXPECT_EQ(p1.answer<Resolved>(second)->transaction, 2U);
    p1.askAgain(first, Heuristic{0, Outcome::Aborted});
    EXPECT_TRUE(p1.replies().empty()) << "a refusal would deny the first decision";
}

TEST(TwoPhaseCommitLateMessages, ARetryOfAGuessAfterACrashDecidesNothingMore)
{
    Process p1(2, withMoney(Variant::PresumedAbort));
    for (const TransactionId id : {1, 2}) {
        p1.receive(1, Work{id, id, 1, 0, 1, {Add{id == 1 ? "a" : "d", 1}}});
        p1.receive(1, Prepare{id, 1, both(), 1});
    }
    const auto first = p1.ask(Heuristic{0, Outcome::Aborted});
    p1.start();
    p1.askAgain(first, Heuristic{0, Outcome::Aborted});
    EXPECT_FALSE(p1.machine().branches().at(2).heuristic);
    // The second transaction was in doubt, so the retry could have decided it.
    EXPECT_TRUE(p1.answer<Resolved>(p1.ask(Heuristic{2, Outcome::Aborted})));
    EXPECT_EQ(p1.machine().branches().at(2).heuristic, Outcome::Aborted);
}

TEST(TwoPhaseCommitLateMessages, ALoggedAbortStaysTheAnswerAfterACrash)
{
    for (const bool logs : {true, false}) {
        auto parameters = withMoney(Variant::PresumedAbort);
        parameters.logsAborts = logs;
        Process tm(1, parameters);
        const auto id = tm.ask(Transfer{"a", "b", 1});
        tm.fire(Timer::Work, 1);
        const auto reason = tm.answer<Aborted>(id).value().reason;
        tm.start();
        tm.askAgain(id, Transfer{"a", "b", 1});
        EXPECT_EQ(tm.sent<Work>().empty(), logs);
        if (logs) {
            EXPECT_EQ(tm.answer<Aborted>(id).value().reason, reason);
        }
    }
}

// The reports from before the crash were true then. The participants may have committed since.
TEST(TwoPhaseCommitLateMessages, ReportsFromBeforeACrashDoNotCount)
{
    auto p1 = prepared(withMoney(Variant::ThreePhase));
    p1.fire(Timer::Inquiry, 1);
    const auto round = p1.sentTo<AskState>(3)->round;
    p1.start();
    ASSERT_TRUE(p1.sentTo<AskState>(3).has_value());
    EXPECT_NE(p1.sentTo<AskState>(3)->round, round);
    p1.receive(3, StateReport{1, round, Standing::Uncertain});
    p1.receive(1, StateReport{1, round, Standing::Recovered});
    EXPECT_EQ(p1.machine().branches().size(), 1U) << "still in doubt";
}

// An abort overtakes the request for the vote, and the participant crashes in between.
TEST(TwoPhaseCommitLateMessages, AfterAnAbortNobodyVotesYes)
{
    for (const auto variant :
         {Variant::PresumedNothing, Variant::PresumedAbort, Variant::PresumedCommit}) {
        auto p1 = working(withMoney(variant));
        p1.receive(1, Abort{1});
        p1.receive(1, Prepare{1, 1, both(), 1});
        EXPECT_TRUE(p1.sentTo<VoteNo>(1).has_value());
        p1.start();
        p1.receive(1, Work{1, 1, 1, 0, 1, {Add{"a", 1}}});
        p1.receive(1, Prepare{1, 1, both(), 1});
        EXPECT_TRUE(p1.sentTo<VoteNo>(1).has_value());
        EXPECT_TRUE(p1.machine().locks().empty());
    }
}

} // namespace
} // namespace lightcone::protocols::two_phase_commit
