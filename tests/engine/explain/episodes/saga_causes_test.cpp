#include "tests/engine/explain/episodes/causes_of.h"

namespace lightcone::explain::episodes {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

TEST(SagaCauses, ASagaIsNotUndoneWhileItsUndoingWaits)
{
    const ExplainedRun run("cluster saga\ncrash hotels\nrequest start trip\nrun 3s\n");
    EXPECT_THAT(namesOf(flattened(run.story.episodes)), testing::Not(testing::Contains("undone")));
    EXPECT_THAT(namesAbove(run, "undoWaits"), ElementsAre("crash"));
    EXPECT_THAT(textOf(run), HasSubstr("its compensation waited for hotels"));
}

TEST(SagaCauses, ASagaIsUndoneAfterItsClientHasLeft)
{
    const ExplainedRun run("cluster saga\ncrash hotels\nrequest start trip\n"
                           "run 8s\nrestart hotels\nrun 1s\n");
    EXPECT_THAT(namesAbove(run, "undone"), ElementsAre("crash"));
}

TEST(SagaCauses, AWithdrawnStepNamesTheCut)
{
    const ExplainedRun run("cluster saga mode=choreographed\ncut hotels -> cards\n"
                           "request start trip\nrun 2s\nheal\nrun 1s\n");
    EXPECT_THAT(namesAbove(run, "undone"), ElementsAre("cut"));
    EXPECT_THAT(textOf(run), HasSubstr("the link from hotels to cards was cut"));
}

TEST(SagaCauses, WhatHoldsUpTheUndoingIsNotWhyASagaFailed)
{
    const ExplainedRun run("cluster saga\nrule drop Compensate to flights\n"
                           "request start trip {price=99999}\nrun 2s\nunrule\nrun 1s\n");
    EXPECT_THAT(namesAbove(run, "undoWaits"), ElementsAre("rule"));
    EXPECT_THAT(namesAbove(run, "undone"), ElementsAre(""));
    EXPECT_THAT(textOf(run), HasSubstr("cards declined its step"));
    EXPECT_THAT(textOf(run), HasSubstr("its compensation waited for flights"));
}

TEST(SagaCauses, AServiceThatTheSagaHasLeftIsNotBlamed)
{
    const ExplainedRun run("cluster saga mode=choreographed clientTimeout=3s\n"
                           "cut mail -> flights\nrequest start trip\nrun 100ms\n"
                           "crash hotels\nrun 2s\n");
    EXPECT_THAT(namesAbove(run, "outage"), ElementsAre("cut"));
    EXPECT_THAT(textOf(run), HasSubstr("mail had to tell flights"));
}

TEST(SagaCauses, ASemanticLockHasTheCauseOfItsHolder)
{
    const ExplainedRun run("cluster saga mode=choreographed semanticLock=true\n"
                           "cut cards -> flights\nrequest start trip\nrun 200ms\n"
                           "request start trip\nrun 1s\n");
    EXPECT_THAT(namesAbove(run, "undone"), ElementsAre("cut"));
    EXPECT_THAT(textOf(run), HasSubstr("saga 1 held a semantic lock on flights"));
}

} // namespace
} // namespace lightcone::explain::episodes
