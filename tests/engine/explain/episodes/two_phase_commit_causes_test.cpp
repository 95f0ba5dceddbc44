#include "tests/engine/explain/episodes/causes_of.h"

namespace lightcone::explain::episodes {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

TEST(TwoPhaseCommitCauses, AbortsStandUnderTheCutAndNotUnderALaterCrash)
{
    const ExplainedRun run(
        "cluster two_phase_commit seed=3 clients=7\nload loop=open rate=20/s keys=50\n"
        "run 1s\ncut tm1 -> p2\ncrash tm1\nrun 1s\nrestart tm1\nrun 3s\n");
    EXPECT_THAT(namesAbove(run, "abortedInSilence"), ElementsAre("cut"));
    EXPECT_THAT(textOf(run), HasSubstr("tm1 waited for p2 to read and write"));
}

TEST(TwoPhaseCommitCauses, ADeathAtALockHasTheCauseOfTheHoldersDoubt)
{
    const ExplainedRun run(
        "cluster two_phase_commit participants=2 clientTimeout=3s\n"
        "rule drop Commit to p2\nrequest transact [write a 1, write b 2]\nrun 100ms\n"
        "clock p1 skew=1ms\nrequest write b 1\nrun 1s\n");
    EXPECT_THAT(namesAbove(run, "inDoubt"), ElementsAre("rule"));
    EXPECT_THAT(namesAbove(run, "abortedByLock"), ElementsAre("rule"));
    EXPECT_THAT(textOf(run), HasSubstr("transaction 1 held a lock on p2; p2 was in doubt"));
}

TEST(TwoPhaseCommitCauses, ConflictsOfHealthyTransactionsNameNoFault)
{
    const ExplainedRun run("cluster two_phase_commit clients=8\nload keys=2\n"
                           "clock p1 skew=1ms\nrun 2s\n");
    EXPECT_THAT(namesAbove(run, "abortedByLock"), ElementsAre(""));
}

TEST(TwoPhaseCommitCauses, ANoOfTheDataIsNotTheFaultThatDelayedIt)
{
    const ExplainedRun run("cluster two_phase_commit\npause p1\nrequest transfer a b 9999\n"
                           "run 300ms\nresume p1\nrun 1s\n");
    EXPECT_THAT(namesAbove(run, "failed"), ElementsAre(""));
    EXPECT_THAT(textOf(run), HasSubstr("the data on p1 did not allow the change"));
}

TEST(TwoPhaseCommitCauses, AFastClockIsNamedBesideTheDelayThatItCouldNotWaitFor)
{
    const ExplainedRun run(
        "cluster two_phase_commit seed=4 clients=30\nload loop=open rate=20/s keys=300\n"
        "at 1s clock tm1 drift=5\nat 2s link tm1 p2 latency=12ms\nat 4s stop\n");
    EXPECT_THAT(faultNamesBehind(run, "abortedInSilence"), ElementsAre("clock", "link"));
}

TEST(TwoPhaseCommitCauses, ALostPartNamesTheCrash)
{
    const ExplainedRun run(
        "cluster two_phase_commit participants=2\nrequest transact [write a 1, write b 2]\n"
        "until kind == send and from == p2 and msg is Worked within 1s\n"
        "crash p1\nrestart p1\nrun 1s\n");
    EXPECT_THAT(textOf(run),
                HasSubstr("p1 had lost its part of the transaction, because p1 had gone down"));
}

TEST(TwoPhaseCommitCauses, ParticipantsThatAbortAloneNameTheCrashOfTheCoordinator)
{
    const ExplainedRun run("cluster two_phase_commit participants=2 variant=threePhase\n"
                           "request transact [write a 1, write b 2]\n"
                           "until kind == send and from == p2 and msg is VoteYes within 1s\n"
                           "crash tm1\nrun 1s\nrestart tm1\nrun 2s\n");
    EXPECT_THAT(namesAbove(run, "inDoubt"), ElementsAre("crash"));
    EXPECT_THAT(namesAbove(run, "abortedByCrash"), ElementsAre("crash"));
}

} // namespace
} // namespace lightcone::explain::episodes
