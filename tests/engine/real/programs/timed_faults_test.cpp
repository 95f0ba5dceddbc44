#include "engine/trace/event_text.h"
#include "tests/engine/real/programs/rehearsal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lightcone::real::programs {
namespace {

TEST(TimedFaultsOfPrograms, EndOnlyThemselvesAndRepeat)
{
    Rehearsal run("workload=echo nodes=3 rate=0 time=1s\n"
                  "isolate n1 for 500ms\ncut n1 n2 for 100ms every 200ms times 2\n"
                  "at 600ms link n2 latency=5ms for 100ms\n");
    const auto& trace = *run.run([](Rehearsal&, const Message&) { }).trace;
    std::vector<std::string> acts;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        if (trace[id].kind == trace::Kind::Act) {
            acts.emplace_back(trace::textOf(trace[id]));
        } else if (trace[id].kind == trace::Kind::Heal || trace[id].kind == trace::Kind::Link) {
            acts.back() += "*";
        }
    }
    EXPECT_THAT(acts,
                testing::ElementsAre("isolate n1", "cut n1 n2", "end cut n1 n2", "cut n1 n2",
                                     "end cut n1 n2", "heal n1**", "link n2 latency=5ms**",
                                     "link n2 reset**"));
}

} // namespace
} // namespace lightcone::real::programs
