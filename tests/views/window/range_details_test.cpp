#include "engine/analysis/metrics/metrics_collector.h"
#include "engine/trace/duration_text.h"
#include "tests/views/window/real_window.h"
#include "views/common/run/selection.h"

#include <QLabel>
#include <QTextDocumentFragment>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using namespace std::chrono_literals;

using SelectedRangeDetails = RealWindow;

TEST_F(SelectedRangeDetails, ShowTheLengthAndTheLatenciesOfStats)
{
    window().open(write("run.scenario",
                        "cluster raft nodes=3 clients=8\nat 1s load loop=open rate=40/s\nat 2s "
                        "network latency=20ms for 500ms\nat 4s stop\n"));
    runFor(4s);
    window().revealPanel(PanelId::Details);
    const auto* label = window().findChild<QLabel*>("rangeSummary");
    const auto text = [&] {
        return QTextDocumentFragment::fromHtml(label->text()).toPlainText().toStdString();
    };

    const Instant from(1500ms);
    const Instant to(3s);
    run().selection().selectRange(from, to);
    ASSERT_TRUE(testing_support::waitUntil([&] { return label->text().contains("p99"); }));
    const auto latency = analysis::metrics::totalsBetween(
                             run().trace(), trace::eventAt(*run().trace(), from - 1ns), from, to)
                             .latency;
    for (const auto& [name, value] : {std::pair<std::string, Duration>("length", to - from),
                                      {"median latency", latency.quantile(0.5)},
                                      {"p90 latency", latency.quantile(0.9)},
                                      {"p99 latency", latency.quantile(0.99)},
                                      {"max latency", latency.most()}}) {
        EXPECT_THAT(text(), testing::HasSubstr(name + "\n" + trace::durationText(value)));
    }

    run().selection().selectRange(Instant(100ms), Instant(600ms));
    ASSERT_TRUE(testing_support::waitUntil([&] { return label->text().contains("no requests"); }));
    EXPECT_THAT(text(), testing::HasSubstr("length\n500 ms"));
}

} // namespace
} // namespace lightcone::window
