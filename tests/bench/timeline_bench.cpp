// A frame of the timeline, layout and painting, at 1600×900 over one and over ten million events:
// five zooms, each ten times closer than the last, around the middle of the run. The target is
// 16 ms.

#include "engine/render/timeline/overview.h"
#include "engine/render/timeline/steps.h"
#include "tests/engine/render/sample.h"
#include "tests/support/random_runs.h"
#include "views/common/theme/painter.h"

#include <QApplication>

#include <benchmark/benchmark.h>
#include <map>

namespace lightcone {
namespace {

struct Scene
{
    explicit Scene(std::uint64_t events)
        : trace(render::sample::longRun(5, events))
        , index(trace)
        , spans(trace)
        , measure(theme)
        , painter(theme)
    {
        index.grow();
        spans.grow();
        options.lanes = render::allLanes(index);
        options.selected = EventId(events / 2);
        options.cursor = (*trace)[options.selected].at;
    }

    [[nodiscard]] render::TimeScale scale(int zoom) const
    {
        const auto whole = (*trace)[EventId(index.size())].at - Instant{};
        auto length = whole;
        for (int i = 0; i < zoom; ++i) {
            length /= 10;
        }
        render::TimeScale scale;
        scale.width = 1600;
        scale.height = 900;
        return scale.fitted(Instant{} + (whole - length) / 2, Instant{} + (whole + length) / 2);
    }

    common::theme::Theme theme;
    std::shared_ptr<trace::Trace> trace;
    render::TimelineIndex index;
    render::OverviewIndex spans;
    render::TimelineOptions options;
    common::theme::FontMeasure measure;
    common::theme::Painter painter;
};

Scene& scene(std::int64_t millions)
{
    static std::map<std::int64_t, Scene> scenes;
    return scenes.try_emplace(millions, static_cast<std::uint64_t>(millions) * 1'000'000)
        .first->second;
}

void layout(benchmark::State& state)
{
    auto& s = scene(state.range(0));
    const auto scale = s.scale(static_cast<int>(state.range(1)));
    std::size_t items = 0;
    for (auto _ : state) {
        items = render::drawTimeline(s.index, scale, s.options, s.measure).items.size();
        benchmark::DoNotOptimize(items);
    }
    state.counters["items"] = static_cast<double>(items);
}
BENCHMARK(layout)->ArgsProduct({{1, 10}, {0, 1, 2, 3, 4}})->Unit(benchmark::kMillisecond);

void frame(benchmark::State& state)
{
    auto& s = scene(state.range(0));
    const auto scale = s.scale(static_cast<int>(state.range(1)));
    for (auto _ : state) {
        const auto drawing = render::drawTimeline(s.index, scale, s.options, s.measure);
        const auto image = s.painter.renderImage(drawing, 1);
        benchmark::DoNotOptimize(image.constBits());
    }
}
BENCHMARK(frame)->ArgsProduct({{1, 10}, {0, 1, 2, 3, 4}})->Unit(benchmark::kMillisecond);

/// The same without arrows. Its target is the time of `frame` for the whole run.
void overview(benchmark::State& state)
{
    auto& s = scene(state.range(0));
    const auto scale = s.scale(static_cast<int>(state.range(1)));
    for (auto _ : state) {
        const auto image =
            s.painter.renderImage(render::drawOverview(s.spans, scale, {}, s.measure), 1);
        benchmark::DoNotOptimize(image.constBits());
    }
}
BENCHMARK(overview)->ArgsProduct({{1, 10}, {0, 1, 2, 3, 4}})->Unit(benchmark::kMillisecond);

/// The same on the axis "Steps", in the middle of the run.
void steps(benchmark::State& state)
{
    auto& s = scene(state.range(0));
    const render::StepAxisView view{.anchor = s.options.selected, .x = 800};
    for (auto _ : state) {
        const auto steps =
            render::drawStepTimeline(s.index, s.scale(0), view, s.options, s.measure);
        const auto image = s.painter.renderImage(steps.drawing, 1);
        benchmark::DoNotOptimize(image.constBits());
    }
}
BENCHMARK(steps)->Arg(1)->Arg(10)->Unit(benchmark::kMillisecond);

/// The layout of the newest steps of a Raft run under load, with its rounds and log entries. Each
/// frame shows one more event, as when the run plays. The argument is the number of events.
void stepsOfRaft(benchmark::State& state)
{
    constexpr std::uint64_t frames = 500;
    const auto events = static_cast<std::uint64_t>(state.range(0));
    const auto recording = test::recordText(fmt::format(
        "cluster raft nodes=5 clients=2\nload clients=2 rate=100\nrun {}ms\n", events / 2));
    if (recording.trace->size() < events) {
        state.SkipWithError("the run is too short");
        return;
    }
    const common::theme::Theme theme;
    const common::theme::FontMeasure measure(theme);
    render::TimelineIndex index(recording.trace);
    index.grow(EventId(events));
    render::TimelineOptions options{.steps = true, .states = recording.states};
    options.lanes = render::allLanes(index, options);
    std::uint64_t frame = 0;
    for (auto _ : state) {
        const render::StepAxisView view{.last = EventId(events - frames + frame++ % frames)};
        benchmark::DoNotOptimize(render::drawStepTimeline(index, {.width = 1600, .height = 900},
                                                          view, options, measure));
    }
}
BENCHMARK(stepsOfRaft)->Arg(20'000)->Arg(200'000)->Unit(benchmark::kMillisecond);

void takeIn(benchmark::State& state)
{
    for (auto _ : state) {
        render::TimelineIndex index(scene(1).trace);
        index.grow();
        benchmark::DoNotOptimize(index.size());
    }
}
BENCHMARK(takeIn)->Unit(benchmark::kMillisecond);

void takeInSpans(benchmark::State& state)
{
    for (auto _ : state) {
        render::OverviewIndex index(scene(1).trace);
        index.grow();
        benchmark::DoNotOptimize(index.size());
    }
}
BENCHMARK(takeInSpans)->Unit(benchmark::kMillisecond);

} // namespace
} // namespace lightcone

int main(int argc, char** argv)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    benchmark::Initialize(&argc, argv);
    benchmark::RunSpecifiedBenchmarks();
    return 0;
}
