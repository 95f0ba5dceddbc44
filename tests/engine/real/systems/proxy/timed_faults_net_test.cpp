#include "engine/real/systems/proxy/run.h"
#include "engine/trace/event_text.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::systems {
namespace {

TEST(TimedFaultsOfSystems, EndOnlyThemselves)
{
    const auto plan = planOf(scenario::parser::parseScenario(
                                 "cluster redis replicas=2 sentinels=0\nlink n1 latency=20ms\n"
                                 "link n1 n2 latency=5ms for 50ms every 1s times 2\n")
                                 .value())
                          .value();
    const auto report = runToEnd(plan, [] { return false; });
    ASSERT_TRUE(report.passed()) << report.problem;
    const auto& trace = *report.states->trace();
    std::size_t ends = 0;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        ends += trace[id].kind == trace::Kind::Act
                && trace::textOf(trace[id]) == "end link n1 n2 latency=5ms"
            ? 1
            : 0;
    }
    EXPECT_EQ(ends, 2U);
    EXPECT_THAT(
        report.states->at(EventId(trace.size())).links,
        testing::AllOf(testing::SizeIs(4),
                       testing::Each(testing::Field(&trace::LinkState::model, "latency 20ms"))));
}

} // namespace
} // namespace lightcone::real::systems
