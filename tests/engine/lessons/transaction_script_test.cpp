#include "tests/engine/lessons/played_board.h"

namespace lightcone::render {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::EndsWith;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::Not;
using testing::StartsWith;

PlayedBoard transferWith(std::string_view settings, std::string_view lines)
{
    return PlayedBoard(fmt::format("cluster two_phase_commit latency=5ms clients=2 {} data=\"p1: "
                                   "a=100; p2: b=50; p3: c=7\"\nrun 10ms\n{}\n",
                                   settings, lines));
}

constexpr std::string_view leftInDoubt = "rule drop Commit to p2\nrequest transfer a b 10\n"
                                         "until p1.store.a == 90\ncrash tm1\nunrule\nrun 1400ms\n";

TEST(BoardOfTransactions, ShowsVotesDecisionLocksAndValues)
{
    const auto played = transferWith("", leftInDoubt);
    EXPECT_THAT(played.cellsOf("tm1"), ElementsAre("2 of 2", "commit"));
    EXPECT_THAT(played.cellsOf("p1"), ElementsAre("yes", "commit", "a 100→90"));
    EXPECT_THAT(played.cellsOf("p2"), ElementsAre("yes", "(in doubt)", "b", "(b 50→60)"));
    EXPECT_THAT(played.cellsOf("p3"), ElementsAre("c 7"));
    EXPECT_THAT(played.texts(), Contains("p2 has been in doubt for 1.41 s"));
    EXPECT_TRUE(played.board().showsAges);
    EXPECT_EQ(played.count(IconKind::Disk), 4U + 1); // and one in the key
}

TEST(BoardOfTransactions, LeadsToTheEventsThatWroteItsCells)
{
    const auto played = transferWith("", leftInDoubt);
    EXPECT_EQ(played.writerOf("tm1", "commit"), "write DecisionRecord");
    EXPECT_EQ(played.writerOf("tm1", "2 of 2"), "deliver VoteYes");
    EXPECT_EQ(played.writerOf("p1", "a 100→90"), "write CommitRecord");
    EXPECT_EQ(played.writerOf("p2", "yes"), "write PrepareRecord");
    EXPECT_EQ(played.writerOf("p2", "b"), "deliver Work");
    EXPECT_EQ(played.writerOf("p2", "b 50→60"), "deliver Work");
}

TEST(BoardOfTransactions, KeepsWhatTheNodesHaveForgottenAndCountsItsCost)
{
    const auto played = transferWith("",
                                     "request transfer a b 10\nuntil replied\nrun 50ms\n"
                                     "request transfer a b 5\nuntil replied\nrun 50ms");
    EXPECT_THAT(played.cellsOf("tm1"), ElementsAre("2 of 2", "commit"));
    EXPECT_THAT(played.cellsOf("p1"), ElementsAre("yes", "commit", "a 90→85"));
    EXPECT_THAT(played.texts(),
                IsSupersetOf({"transaction 2 · dashed: pending", "forgotten",
                              "messages: 8 · forced writes: 5"}));
    EXPECT_FALSE(played.board().showsAges);
}

TEST(BoardOfTransactions, ShowsANoAndAReadOnlyVote)
{
    const auto played = transferWith("", "request transact [add a 1, read b, take c 9]\nrun 90ms");
    EXPECT_THAT(played.cellsOf("p1"), ElementsAre("yes", "abort", "a 100"));
    EXPECT_THAT(played.cellsOf("p2"), ElementsAre("read-only", "b 50"));
    EXPECT_THAT(played.cellsOf("p3"), ElementsAre("no", "abort", "c 7"));
}

TEST(BoardOfTransactions, TellsARecordOnItsWayFromOneThatACrashTook)
{
    const std::string writing =
        "disk tm1 slow=40ms\nrequest transfer a b 10\nuntil tm1.phase == committing\nrun 5ms\n";
    EXPECT_THAT(transferWith("", writing).cellsOf("tm1"), ElementsAre("2 of 2", "(commit)"));
    EXPECT_THAT(transferWith("", writing).texts(), Contains("not on disk"));
    const auto lost = transferWith("", writing + "crash tm1");
    EXPECT_THAT(lost.cellsOf("tm1"), ElementsAre("2 of 2", "-(commit)"));
    EXPECT_THAT(lost.texts(), Contains("lost in the crash"));
}

TEST(BoardOfTransactions, ShowsWhoWaitsForWhom)
{
    auto played = transferWith("deadlocks=timeout",
                               "request transact [add a 1, add b 1] from c1\n"
                               "request transact [add b 1, add a 1] from c2\nrun 50ms");
    EXPECT_THAT(played.cellsOf("p1"), ElementsAre("a", "(a 100→101)", "(wants a)"));
    EXPECT_THAT(played.cellsOf("p2"), ElementsAre("(wants b)", "b", "(b 50→51)"));
    EXPECT_THAT(played.texts(), Contains("deadlock: T1 and T2 wait for each other"));
    played.options.coveredFields = {"phase"};
    EXPECT_THAT(played.texts(), Not(Contains(HasSubstr("deadlock"))));
    played.drawWithMixedUpCards();
    const auto one = transferWith("deadlocks=timeout lockTimeout=5s",
                                  "rule hold Commit\nrequest transfer a b 10 from c1\nrun 50ms\n"
                                  "request read b from c2\nrun 210ms");
    EXPECT_THAT(one.texts(), Contains("T2 has been blocked on b for 200 ms"));
}

TEST(BoardOfTransactions, HasAColumnForTheThirdPhase)
{
    const auto played = transferWith(
        "variant=threePhase", "rule drop PreCommit to p2\nrequest transfer a b 10\nrun 60ms");
    EXPECT_THAT(played.cellsOf("tm1"), ElementsAre("2 of 2", "(1 of 2)"));
    EXPECT_THAT(played.cellsOf("p1"), Contains("received"));
    EXPECT_THAT(played.cellsOf("p2"), Not(Contains("received")));
    EXPECT_THAT(transferWith("", "").texts(), Not(Contains("pre-commit")));
}

TEST(BoardOfTransactions, KeepsAnOperatorsWrongDecision)
{
    const auto played =
        transferWith("",
                     fmt::format("{}request heuristic 0 aborted from c2 to p2\nrun 20ms\n"
                                 "restart tm1\nrun 20ms\nexpect broken \"AC1: one decision\"\n"
                                 "expect broken \"acknowledged commits survive\"",
                                 leftInDoubt));
    EXPECT_THAT(played.cellsOf("p2"), ElementsAre("yes", "abort", "b 50"));
    EXPECT_THAT(played.texts(),
                IsSupersetOf({"manual decision", "p1 has committed, but p2 has aborted"}));
}

TEST(BoardOfTransactions, NeedsNoTraceAndMarksAnUnknownState)
{
    auto played = transferWith("", leftInDoubt);
    played.withTrace = false;
    EXPECT_THAT(played.cellsOf("p2"), ElementsAre("yes", "(in doubt)", "b", "(b 50→60)"));
    EXPECT_THAT(played.texts(), Not(Contains("?")));
    played.state.nodes.at(2).state = {};
    EXPECT_THAT(played.texts(), Contains("?").Times(4));
}

TEST(BoardOfTransactions, FoldsManyNodesAndTransactions)
{
    const PlayedBoard played("cluster two_phase_commit participants=30 clients=8 latency=5ms\n"
                             "load mix=\"write:1\" keys=9 rate=max\nrun 200ms\n");
    EXPECT_THAT(played.texts(), Contains(EndsWith(" more nodes")));
    EXPECT_THAT(played.texts(), Contains(HasSubstr(" more in progress")));
    const auto wide = transferWith("", "request transact [add a 1, add d 1, add g 1]\nrun 12ms");
    EXPECT_THAT(wide.cellsOf("p1"), Contains(StartsWith("(3 keys")));
}

} // namespace
} // namespace lightcone::render
