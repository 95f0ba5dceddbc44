#include "engine/session/core/session_core.h"
#include "engine/session/sources/simulated/simulated_source.h"
#include "tests/engine/session/ring_plan.h"

#include <gtest/gtest.h>

namespace lightcone::session {
namespace {

/// Drives a core on the test's own thread, in the shortest slices.
class CoreInSlices : public testing::Test
{
protected:
    static BranchTree oneBranch()
    {
        BranchTree branches;
        branches.add("main",
                     std::make_unique<SimulatedSource>(
                         std::make_unique<TracedSimulation>(ringPlan("cluster ring\nrun 1s")),
                         SimulatedSource::InheritedState{}));
        return branches;
    }

    /// Returns the number of slices that the last command took.
    int settle()
    {
        core.endCommand();
        int slices = 1;
        while (core.runSlice([] { return true; }) == Duration{}) {
            ++slices;
        }
        if (auto changed = core.takeView()) {
            view = std::move(changed);
        }
        return slices;
    }

    [[nodiscard]] std::uint64_t events() const { return view->snapshot.branch().events; }

    SessionCore core{oneBranch()};
    SessionViewPtr view;
};

TEST_F(CoreInSlices, StepsBranchesAndUndoes)
{
    core.step(100);
    EXPECT_GT(settle(), 1);
    const auto stepped = events();
    EXPECT_GE(stepped, 100U);
    EXPECT_EQ(core.takeView(), nullptr) << "nothing has changed";

    core.act({"crash n2", "crash n2"}, EventId(stepped));
    settle();
    EXPECT_GT(events(), stepped);
    EXPECT_EQ(view->current()->states->at(EventId(events())).node(NodeId(2))->life,
              trace::Life::Crashed);
    core.undo();
    settle();
    EXPECT_EQ(events(), stepped);

    core.act({"crash n1", "crash n1"}, EventId(20));
    settle();
    EXPECT_EQ(view->snapshot.branches.size(), 2U);
    EXPECT_NE(view->toSessionText({}).value().find("crash n1"), std::string::npos);
}

TEST_F(CoreInSlices, RunsAVariantInManySlices)
{
    core.runVariant({"cluster ring\nrun 100ms\ncrash n1", "a try"}, 1);
    EXPECT_GT(settle(), 10);
    EXPECT_EQ(view->snapshot.variants, 1U);
    EXPECT_EQ(view->snapshot.branch().name, "a try");
    EXPECT_GE(view->snapshot.branch().now, Instant(std::chrono::milliseconds(100)));
}

} // namespace
} // namespace lightcone::session
