// The message diagram in the window of a laptop.

#include "tests/support/layout_defects.h"
#include "tests/views/window/real_window.h"
#include "views/common/theme/painter.h"
#include "views/panels/timeline/canvas.h"

#include <QClipboard>
#include <QImage>

#include <gmock/gmock.h>

#include <fmt/format.h>

namespace lightcone::window {
namespace {

class MessageDiagramWindow : public RealWindow
{
protected:
    void start(const char* scenario, Duration length)
    {
        ASSERT_TRUE(window().startPage().startScenario(QString::fromUtf8(scenario)));
        run().session().pause();
        window().setWindowState(Qt::WindowNoState);
        window().resize(1366, 768);
        runFor(length);
        settle();
    }

    void settle() const
    {
        QCoreApplication::processEvents();
        ASSERT_TRUE(testing_support::waitUntil(
            [&] { return window().isUpToDate() && canvas().isUpToDate(); }));
    }

    [[nodiscard]] panels::timeline::Canvas& canvas() const
    {
        return *window().findChild<panels::timeline::Canvas*>();
    }

    /// Returns the y of each lane's name.
    [[nodiscard]] std::vector<double> laneYs() const
    {
        std::vector<double> ys;
        for (const auto& item : canvas().renderedTimeline()->drawing.items) {
            const auto* box = std::get_if<render::RectItem>(&item.shape);
            if (box != nullptr && box->rect.x == 0
                && item.hitTarget.kind == render::HitTarget::Kind::Lane) {
                ys.push_back(box->rect.centre().y);
            }
        }
        return ys;
    }

    [[nodiscard]] QImage copyPicture() const
    {
        auto& clipboard = *QGuiApplication::clipboard();
        clipboard.clear();
        window().actions()["copyFigure"]->trigger();
        EXPECT_TRUE(testing_support::waitUntil([&] { return !clipboard.image().isNull(); }));
        return clipboard.image();
    }
};

TEST_F(MessageDiagramWindow, AFreeRunHasRoomForItsRounds)
{
    start("cluster raft nodes=5 seed=1 preVote=false\n", std::chrono::milliseconds(400));
    EXPECT_THAT(
        allTexts(canvas().renderedTimeline()->drawing),
        testing::IsSupersetOf({testing::Matcher<std::string>("RequestVote, term 1"),
                               testing::Matcher<std::string>(testing::HasSubstr("3 of 5"))}));
}

TEST_F(MessageDiagramWindow, LanesFillTheHeightAndTrafficMovesNone)
{
    for (const std::size_t nodes : {3U, 5U}) {
        start(fmt::format("cluster raft nodes={} clients=4\nat 500ms load rate=100/s\n", nodes)
                  .c_str(),
              std::chrono::milliseconds(400));
        const auto before = laneYs();
        ASSERT_EQ(before.size(), nodes + 1);
        const double spacing = before[1] - before[0];
        EXPECT_GE(spacing, 24);
        EXPECT_NEAR(before.back(), canvas().height() - spacing, spacing / 2 + 1);
        runFor(std::chrono::milliseconds(400));
        settle();
        EXPECT_EQ(laneYs(), before);
        EXPECT_EQ(canvas().renderedTimeline()->maxScroll, 0);
    }
}

TEST_F(MessageDiagramWindow, CopiesTheVisibleRangeOnPaperWithOrWithoutClients)
{
    start("cluster two_phase_commit\nrun 1ms\nrequest transact [write a 1, write b 1]\n",
          std::chrono::milliseconds(100));
    settle();
    const auto whole = copyPicture();
    EXPECT_EQ(whole.pixelColor(0, 0), QColor(Qt::white));
    window().actions()["copyClients"]->trigger();
    EXPECT_LT(copyPicture().height(), whole.height());
}

} // namespace
} // namespace lightcone::window
