#include "engine/render/sequence_diagram/sequence_diagram.h"
#include "engine/trace/origins.h"
#include "tests/engine/render/free_run.h"

#include <gmock/gmock.h>

namespace lightcone::render {
namespace {

TEST(AnAbsentRealNode, HasCrashedOnlyIfAnActCrashedIt)
{
    for (const auto* lines : {"cluster raft\nrun 1s\ncrash n2\nrun 1s\n",
                              "cluster load_balancer\nrun 1s\ncrash b2\nrun 1s\n"}) {
        FreeRun run(lines);
        const auto simulated = run.trace;
        for (const std::string word : {"crashed", "stopped", "down"}) {
            const auto real = simulated->fork({}, std::string(trace::realNodesOrigin));
            EventId end;
            trace::forEach(
                *simulated, EventId(1), run.state.event, [&](EventId id, trace::Event event) {
                    if (event.kind == trace::Kind::Crash) {
                        end = id;
                        event.cause = EventId(word == "crashed" ? id.value - 1 : 0);
                        event.detail = static_cast<std::uint8_t>(word == "stopped"
                                                                     ? trace::CrashReason::Stopped
                                                                     : trace::CrashReason::Hand);
                    }
                    real->record(id, std::move(event));
                });
            real->lanes().copy(simulated->lanes(), run.state.event);
            run.trace = real;
            auto diagram = sequenceDiagramOf(*real, {{end}, end}, {});
            addPicture(diagram, *real, end, nullptr, {});
            for (const auto& drawing : {run.nodes(), run.board(), run.whole(),
                                        drawSequenceDiagram(diagram, {}, SvgMeasure())}) {
                const auto texts = testing::PrintToString(allTexts(drawing));
                EXPECT_THAT(texts, testing::HasSubstr(word));
                EXPECT_EQ(texts.find("crash") != std::string::npos, word == "crashed") << texts;
            }
        }
    }
}

} // namespace
} // namespace lightcone::render
