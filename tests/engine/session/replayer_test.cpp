#include "engine/faults/actions/stored_act.h"
#include "engine/session/replay/past_act_reader.h"
#include "engine/session/replay/past_acts.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/session/replay/what_if.h"
#include "engine/trace/event_text.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

/// The reader of past acts, and the faults of a replay.
namespace lightcone::session {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

struct ReplayedScenario
{
    explicit ReplayedScenario(const std::string& lines)
        : run(RunPrefix::from(
              recordScenario(preparePlan(scenario::parser::parseScenario(
                                             "cluster raft nodes=5 seed=1\n" + lines)
                                             .value())
                                 .value())
                  .value()))
        , view(ResumableRun::fromRun(run, {}).value().view)
        , events(actEventsIn(run.trace(), {}, run.last()))
    {
    }

    /// Omits the act with this index.
    [[nodiscard]] WhatIfRun without(std::size_t act) const
    {
        return runWithout(run, events.at(act)).value();
    }

    /// Returns "2 s crash n3" for each act of the what-if after its fork.
    [[nodiscard]] std::vector<std::string> actsWithout(std::size_t act) const
    {
        const auto whatIf = without(act);
        const auto& trace = whatIf.run.trace();
        std::vector<std::string> acts;
        for (const auto id : actEventsIn(trace, whatIf.fork, whatIf.run.last())) {
            acts.push_back(toText(trace[id].at) + " " + trace::textOf(trace[id]));
        }
        return acts;
    }

    RunPrefix run;
    SimulationView view;
    std::vector<EventId> events;
};

TEST(PastActs, NameTheNodesAndMessagesThatTheyHit)
{
    const ReplayedScenario past("at 1s crash n4\nrestart (true)\nrule hold AppendEntries to n2\n"
                                "run 300ms\ndrop AppendEntries from leader to n2 number 2\n");
    PastActReader reader(past.view);
    EXPECT_EQ(toText(reader.pinnedAct(past.events[1]).value()), "restart n4")
        << "the query selects among the crashed nodes";
    EXPECT_THAT(toText(reader.pinnedAct(past.events[3]).value()),
                testing::MatchesRegex("drop AppendEntries from n. to n2 number 2"));
    EXPECT_FALSE(reader.pinnedAct(EventId(1)));
}

TEST(PastActs, KnowWhichFaultsTheyEnd)
{
    const ReplayedScenario past(
        "at 1s clock n1 drift=2\ncpu n2 slow=1ms for 1s\nat 3s clock n1 skew=+0s drift=1\n"
        "isolate n3\nclose n1 n2\nrun 1s\n");
    const auto acts =
        readPastActs(past.view, {}, past.run.last(), PositionPolicy::WithoutActs).value();
    ASSERT_EQ(acts.size(), 6U);
    EXPECT_EQ(acts[0].lastsUntil, acts[3].event);
    EXPECT_EQ(acts[1].lastsUntil, acts[2].event);
    EXPECT_TRUE(acts[2].endsOnlyItsFault());
    EXPECT_TRUE(acts[3].isRepair);
    EXPECT_FALSE(acts[3].endsOnlyItsFault()) << "a written repair ends all faults of its kind";
    EXPECT_EQ(acts[4].lastsUntil, neverUndone);
    EXPECT_FALSE(acts[5].lastsUntil);
}

TEST(PastActs, EachPolicyDelaysALineThatFollowedAStep)
{
    const ReplayedScenario past("at 1s until kind == deliver\npause n1\n");
    const auto& trace = past.run.trace();
    const EventId before(past.events[0].value - 1);
    const auto at = trace[before].at;
    EXPECT_EQ(LineClock(LineTimePolicy::OneNanosecond).timeAfter(trace, before, at),
              at + Duration(1));
    EXPECT_EQ(LineClock(LineTimePolicy::NextMicrosecond).timeAfter(trace, before, at),
              std::chrono::floor<std::chrono::microseconds>(at) + std::chrono::microseconds(1));
    LineClock growing(LineTimePolicy::GrowingNanoseconds);
    EXPECT_EQ(growing.timeAfter(trace, before, at), at + Duration(1));
    EXPECT_EQ(growing.timeAfter(trace, before, at), at + Duration(2));
    EXPECT_EQ(LineClock(LineTimePolicy::OneNanosecond).timeAfter(trace, before, at, before), at);
}

TEST(Replayer, OmitsACrashWithItsCloseAndItsEnd)
{
    const ReplayedScenario past("at 1s crash n2 for 1s\nclose n2\nat 3s pause n1\nrun 1s\n");
    for (const std::size_t act : {0, 1}) {
        EXPECT_THAT(past.actsWithout(act), ElementsAre("3 s pause n1"));
        EXPECT_THAT(past.without(act).skipped, IsEmpty());
        EXPECT_EQ(toText(past.without(act).omitted), "crash n2");
    }
}

TEST(Replayer, OmitsAllRepetitionsOfAFault)
{
    const ReplayedScenario past(
        "at 1s cut n1 n2 for 300ms every 1s times 4\nat 2500ms pause n3\nat 5s stop\n");
    EXPECT_THAT(past.actsWithout(2), ElementsAre("2.5 s pause n3")) << "from the second one";
    EXPECT_THAT(past.without(2).skipped, IsEmpty());
}

TEST(Replayer, OmitsTheEndOfAnOmittedFaultThatOverlapped)
{
    const ReplayedScenario past(
        "at 1s network loss=30% for 3s\nat 2s network latency=20ms for 1s\nat 5s stop\n");
    EXPECT_THAT(past.actsWithout(1), ElementsAre("4 s network reset"));
    EXPECT_THAT(past.without(1).skipped, IsEmpty());
    EXPECT_THAT(past.actsWithout(0), ElementsAre("2 s network latency=20ms", "3 s network reset"));
}

TEST(Replayer, EndsTheRightOneOfTwoEqualFaults)
{
    const ReplayedScenario past("at 1s isolate n2 for 4s\nat 2s isolate n2 for 1s\nat 6s stop\n");
    EXPECT_THAT(past.actsWithout(0), ElementsAre("2 s isolate n2", "3 s heal n2"));
}

TEST(Replayer, TheEndOfAForSparesAFaultThatOverlapsOnlyInTheReplay)
{
    const ReplayedScenario past("at 1s disk n2 slow=10\nat 2s disk n2 ok\n"
                                "at 3s disk n2 slow=5 for 1s\nat 5s disk n2 ok\nrun 1s\n");
    EXPECT_THAT(past.actsWithout(1),
                ElementsAre("3 s disk n2 slow=5", "4 s end disk n2 slow=5", "5 s disk n2 ok"));
}

TEST(Replayer, RepeatsAFaultOnAllLinksOfANode)
{
    const ReplayedScenario past(
        "at 1s pause n5\nat 2s link (id == n1) latency=50ms for 1s\nat 4s stop\n");
    EXPECT_THAT(past.actsWithout(0), ElementsAre("2 s link n1 latency=50ms", "3 s link n1 reset"));
}

} // namespace
} // namespace lightcone::session
