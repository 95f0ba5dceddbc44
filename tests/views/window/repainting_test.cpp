// A playing run paints only what has changed. The screen must equal a picture painted at once.

#include "tests/support/sample.h"
#include "tests/views/window/real_window.h"
#include "views/common/theme/damage.h"
#include "views/panels/timeline/timeline.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"

#include <QScreen>
#include <QTest>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;

/// Clipping can move an antialiased edge by a part of a pixel.
int stalePixels(const QImage& shown, const QImage& fresh)
{
    EXPECT_EQ(shown.size(), fresh.size());
    int count = 0;
    for (int y = 0; y < fresh.height(); ++y) {
        for (int x = 0; x < fresh.width(); ++x) {
            count += std::abs(qGray(shown.pixel(x, y)) - qGray(fresh.pixel(x, y))) > 24 ? 1 : 0;
        }
    }
    return count;
}

class Repainting : public RealWindow, public testing::WithParamInterface<std::string>
{
};

TEST_P(Repainting, LeavesNoStalePixels)
{
    window().showNormal();
    window().resize(1280, 800);
    window().actions()["lookDark"]->trigger();
    common::theme::Theme dark;
    dark.setMode(common::theme::ThemeMode::Dark);
    common::theme::Painter painter(dark);
    run().open(
        session::openScenario("cluster " + GetParam() + " clients=3 loss=5%\nload rate=50/s\n")
            .value());
    runFor(std::chrono::seconds(2));
    auto& nodes = *window().findChild<panels::topology::Topology*>();
    const auto& canvas = window().findChild<panels::timeline::Timeline*>()->canvas();
    for (std::uint64_t back = 40; back > 0; --back) {
        const EventId event(run().eventCount() - back);
        run().cursor().setEvent(event, run().timeOf(event));
        ASSERT_TRUE(waitUntil([&] {
            return run().state() && run().state()->event == event && canvas.isUpToDate()
                && !nodes.board().isAnimating();
        }));
        QCoreApplication::processEvents();
        const QRect place(nodes.mapTo(&window(), QPoint()), nodes.size());
        const auto screen = window().screen()->grabWindow(window().winId()).toImage().copy(place);
        ASSERT_EQ(stalePixels(screen, window().grab(place).toImage()), 0) << event.value;
        // The background is cached, so compare it with a picture that is painted from scratch.
        const auto fresh = painter.renderImage(nodes.drawing(), 1);
        const auto below = fresh.rect().adjusted(2, 50, -2, -2); // without toolbar and focus frame
        ASSERT_EQ(stalePixels(screen.copy(below), fresh.copy(below)), 0) << event.value;
        const auto& lanes = *canvas.renderedTimeline();
        ASSERT_EQ(stalePixels(lanes.image, painter.renderImage(lanes.drawing, 1)), 0)
            << event.value;
    }
}

INSTANTIATE_TEST_SUITE_P(Protocols, Repainting,
                         testing::ValuesIn(test::sampleOf({"partitioning", "load_balancer",
                                                           "raft"})),
                         [](const auto& each) { return each.param; });

TEST(Damage, HoldsOnlyWhatHasChangedOrIsNowCovered)
{
    const auto disc = [](double x) {
        return render::DrawingItem{render::EllipseItem{{x, 20}, 5, 5}};
    };
    const render::Drawing before{400, 40, {disc(20), disc(100), disc(300), disc(304)}};
    EXPECT_TRUE(common::theme::damageBetween(before, before).isEmpty());
    const auto damage = common::theme::damageBetween(
        before, {400, 40, {disc(20), disc(200), disc(304), disc(300)}});
    for (const int x : {20, 100, 150, 200, 302}) {
        EXPECT_EQ(damage.contains(QPoint(x, 20)), x != 20 && x != 150) << x;
    }
}

} // namespace
} // namespace lightcone::window
