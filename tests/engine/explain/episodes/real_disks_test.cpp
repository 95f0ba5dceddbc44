/// The disk of a real node can be slow without any act.

#include "engine/analysis/requests/request_analysis.h"
#include "tests/engine/explain/episodes/written_run.h"

namespace lightcone::explain::episodes {
namespace {

class RealDisks : public testing::Test
{
protected:
    EventId write(Duration at)
    {
        const EventId id(run.trace->size() + 1);
        run.trace->record(id,
                          {{},
                           Instant(at),
                           NodeId(1),
                           {},
                           trace::Kind::Write,
                           static_cast<std::uint8_t>(node::Sync::Forced)});
        return id;
    }

    void work(Duration from, Duration to)
    {
        for (auto at = from; at < to; at += 50ms) {
            run.add(at, trace::Kind::Timer, 1);
        }
    }

    /// Why n2 heard nothing from n1 in that time.
    [[nodiscard]] std::string_view why(Duration from, Duration to) const
    {
        analysis::requests::RequestAnalysis facts(*run.trace);
        facts.readEvents(EventId(run.trace->size()));
        const auto cause = facts.whySilent(NodeId(2), {NodeId(1)}, Instant(from), Instant(to));
        return cause ? toText(cause->rootCauses.front().kind) : "unknown";
    }

    WrittenRun run{trace::realNodesOrigin};
};

TEST_F(RealDisks, ASyncThatOutlastsManyStepsIsSlow)
{
    const auto written = write(1s);
    work(1s, 1400ms);
    EXPECT_EQ(why(1s, 1400ms), "slowDisk") << "while it lasts";
    run.add(1400ms, trace::Kind::Sync, 1, {}, written);
    work(1400ms, 3s);
    EXPECT_EQ(why(1s, 1400ms), "slowDisk");
    EXPECT_EQ(why(2s, 3s), "unknown");
}

TEST_F(RealDisks, ASyncThatHoldsNoMessageBackExplainsNoSilence)
{
    write(1s);
    const auto step = run.add(1010ms, trace::Kind::Timer, 1);
    run.trace->record(EventId(step.value + 1),
                      {step, Instant(1010ms), NodeId(1), NodeId(2), trace::Kind::Send});
    work(1050ms, 1400ms);
    EXPECT_EQ(why(1s, 1400ms), "unknown");
}

TEST_F(RealDisks, AFrozenProcessIsNoSlowDisk)
{
    const auto written = write(1s);
    run.add(1900ms, trace::Kind::Timer, 1);
    run.add(1901ms, trace::Kind::Sync, 1, {}, written);
    EXPECT_EQ(why(1s, 1900ms), "unknown");
}

TEST_F(RealDisks, ADiskThatIsNeverIdleNeedNotBeSlow)
{
    auto written = write(1s);
    for (Duration at = 1s; at < 2s; at += 10ms) {
        run.add(at, trace::Kind::Timer, 1);
        run.add(at + 5ms, trace::Kind::Sync, 1, {}, std::exchange(written, write(at)));
    }
    EXPECT_EQ(why(1s, 2s), "unknown");
}

TEST_F(RealDisks, ASyncMayLieInAGap)
{
    write(1s);
    run.add(1001ms, trace::Kind::Gap, 1);
    work(2s, 3s);
    EXPECT_EQ(why(2s, 3s), "unknown");
}

} // namespace
} // namespace lightcone::explain::episodes
