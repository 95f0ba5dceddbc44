/// On real nodes, an outage needs a request that waited.

#include "tests/engine/explain/episodes/written_run.h"

namespace lightcone::explain::episodes {
namespace {

using testing::HasSubstr;
using testing::Not;

/// Clients are served steadily until 3 s.
class RealWaits : public testing::Test
{
protected:
    RealWaits()
    {
        run.begin();
        run.serve(1s);
    }

    void standStill(Duration at)
    {
        run.trace->record(
            EventId(run.trace->size() + 1),
            {{}, Instant(at), NodeId(1), {}, trace::Kind::Pause, trace::measuredPause});
    }

    WrittenRun run{trace::realNodesOrigin};
};

TEST_F(RealWaits, IdleClientsCostAFaultNothing)
{
    run.add(2990ms, trace::Kind::Crash, 2);
    EXPECT_THAT(run.narration(9s), Not(testing::ContainsRegex("Outage of|No responses")));
    run.serve(15s);
    EXPECT_THAT(run.narration(), Not(testing::ContainsRegex("Outage of|No responses")));
}

TEST_F(RealWaits, AStandstillCostsWhatARequestWaited)
{
    standStill(3s);
    run.add(8s, trace::Kind::Resume, 1);
    EXPECT_THAT(run.narration(), Not(testing::ContainsRegex("Outage of|No responses")));
    run.serveLate(8s, 2s);
    EXPECT_THAT(
        run.narration(),
        HasSubstr("3.0 s Process pause of 5 s on n1\n        No responses were seen for 2 s"));
    EXPECT_THAT(run.narration(), HasSubstr("n1 was paused"));
}

TEST_F(RealWaits, TheOldestRequestCountsAlsoIfItIsReadLast)
{
    standStill(3s);
    run.add(8s, trace::Kind::Resume, 1);
    run.serveLate(8s, 0s);
    run.serveLate(8010ms, 2s);
    run.serveLate(8020ms, 4s);
    EXPECT_THAT(run.narration(), HasSubstr("No responses were seen for 3.98 s"));
}

TEST_F(RealWaits, AnOldRequestIsNoOutageWhileOthersWereServed)
{
    standStill(3s);
    run.serve(3s);
    run.add(5s, trace::Kind::Resume, 1);
    run.serveLate(5s, 1900ms);
    EXPECT_THAT(run.narration(), Not(testing::ContainsRegex("Outage of|No responses")));
    EXPECT_THAT(run.narration(), HasSubstr("1.9 s"));
}

TEST_F(RealWaits, ACopyThatIsReadAfterTheAnswerProvesTheWait)
{
    standStill(3s);
    run.serveLate(6s, 0s);
    run.serve(6010ms);
    run.add(20s, trace::Kind::Resume, 1);
    run.add(20s, trace::Kind::Note, clientId(2).value, trace::ageNoteText(17s));
    EXPECT_THAT(run.narration(), HasSubstr("No responses were seen for 3 s"));
}

TEST_F(RealWaits, ARequestWaitsThroughALongStandstill)
{
    const auto request = run.add(3s, trace::Kind::Request, clientId(1).value);
    standStill(3s);
    run.add(33s, trace::Kind::Resume, 1);
    run.add(33s, trace::Kind::Reply, clientId(1).value, {}, request);
    EXPECT_THAT(run.narration(), HasSubstr("No responses were seen for 30"));
}

TEST_F(RealWaits, AClientThatNeverReturnsHasWaitedUntilItsLastTry)
{
    run.add(3s, trace::Kind::Crash, 2);
    run.add(3s, trace::Kind::Request, clientId(1).value);
    run.add(3s, trace::Kind::Send, clientId(1).value);
    run.add(8s, trace::Kind::Send, clientId(1).value);
    run.add(60s, trace::Kind::Restart, 2);
    EXPECT_THAT(run.narration(1h), HasSubstr("No responses were seen for 5 s"));
    EXPECT_THAT(run.narration(1h), HasSubstr("No requests are being observed."));
}

} // namespace
} // namespace lightcone::explain::episodes
