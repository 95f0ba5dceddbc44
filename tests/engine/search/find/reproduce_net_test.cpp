#include "engine/search/find/reproduce.h"
#include "engine/session/runner/recording.h"
#include "tests/engine/real/cluster/source/real_nodes.h"
#include "tests/engine/search/find/plans.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::search::find {
namespace {

TEST(Reproduce, ShrinksALiveRunThatWasContinuedAsASimulation)
{
    session::Nodes nodes({"raft", {{"nodes", "3"}, {"mistake", "forgetsClients"}}, true});
    const auto run = connect(nodes.plan(), {}).value();
    const auto last = [&] { return EventId(run->snapshot().branch().events); };
    const auto soon = [](const std::function<bool()>& holds) {
        return real::cluster::testing::eventually(holds, std::chrono::minutes(1));
    };
    ASSERT_TRUE(soon([&] { return !run->whyNot("isolate leader"); }));
    run->fork(last(), "what if");
    ASSERT_TRUE(
        soon([&] { return run->snapshot().branch().abilities == session::whatIfAbilities; }));
    ASSERT_TRUE(run->act("rule duplicate Put", last()));
    ASSERT_TRUE(run->act("request put x 1", last()));
    run->runFor(std::chrono::seconds(2));
    ASSERT_TRUE(soon([&] {
        const auto checks = run->snapshot().checks;
        return std::ranges::any_of(checks,
                                   [](const auto& each) { return each.verdict.isViolated(); });
    }));
    ASSERT_TRUE(soon([&] { return !run->snapshot().running; }));
    ASSERT_FALSE(run->toScenarioText());

    const real::cluster::testing::TemporaryDirectory directory;
    const auto file = (directory.path / "run.lightcone").string();
    ASSERT_TRUE(run->save(file, {}));
    for (const auto& trace :
         {run->snapshot().branch().trace, session::openRecording(file).value().trace}) {
        const auto lesson = reproduceInSimulation(trace, last()).value();
        EXPECT_EQ(lesson.violation.what, "once only");
        EXPECT_THAT(lesson.scenario, testing::HasSubstr("rule duplicate Put"));
        EXPECT_TRUE(shows(lesson.scenario, lesson.violation)) << lesson.scenario;
    }
}

} // namespace
} // namespace lightcone::search::find
