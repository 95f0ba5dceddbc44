#include "engine/session/native/open.h"
#include "views/panels/strip/fault_strip.h"

#include <QApplication>
#include <QThread>

#include <benchmark/benchmark.h>
#include <fmt/format.h>

/// The time from a move of a fault until the strip has painted its run. The aim is 100 ms for
/// 20,000 events. The fault is early, so nearly all of the run is simulated again.
namespace lightcone::panels::strip {
namespace {

template <class Done>
void processEventsUntil(Done done)
{
    while (!done()) {
        QThread::usleep(500);
        QCoreApplication::processEvents();
    }
}

/// The argument is the run's length in seconds.
void followADrag(benchmark::State& state)
{
    using namespace std::chrono_literals;
    const std::chrono::seconds length(state.range(0));
    const common::theme::Theme theme;
    common::run::RunView run;
    FaultStrip strip(theme, run, nullptr);
    strip.resize(900, strip.height());
    strip.show();
    run.open(session::openScenario(
                 fmt::format("cluster raft nodes=5 clients=20\nload loop=open rate=30/s\n"
                             "at 1s crash n1 for 3s\nat 2s partition {{n2 n3}} {{n1 n4 n5}} for "
                             "3s\nat {}s stop\n",
                             length.count()))
                 .value());
    run.session().runFor(length);
    processEventsUntil(
        [&] { return run.now() >= Instant(length) && run.isFullyChecked() && strip.isUpToDate(); });

    auto& editor = strip.editor();
    editor.begin(strip.runStrip()->bars.at(0));
    int moves = 0;
    for ([[maybe_unused]] auto each : state) {
        editor.update(
            editor.original().moved(DragHandle::Whole, (++moves % 10 + 1) * 50ms, 50ms, run.now()));
        processEventsUntil([&] {
            return editor.result() && editor.result()->draft == editor.draft()
                && strip.isUpToDate();
        });
        if (!editor.preview()) {
            state.SkipWithError(editor.result()->error.c_str());
            break;
        }
        strip.repaint();
    }
    state.counters["events"] = static_cast<double>(run.eventCount());
}
BENCHMARK(followADrag)
    ->Arg(20)
    ->Arg(200)
    ->Iterations(10)
    ->UseRealTime()
    ->MeasureProcessCPUTime()
    ->Unit(benchmark::kMillisecond);

} // namespace
} // namespace lightcone::panels::strip

int main(int count, char** arguments)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    benchmark::Initialize(&count, arguments);
    const QApplication application(count, arguments);
    benchmark::RunSpecifiedBenchmarks();
}
