// The message diagram in the window of a laptop.

#include "tests/support/layout_defects.h"
#include "tests/views/window/real_window.h"
#include "views/common/theme/painter.h"
#include "views/panels/strip/fault_strip.h"
#include "views/panels/timeline/canvas.h"

#include <QClipboard>
#include <QImage>

#include <gmock/gmock.h>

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

    [[nodiscard]] bool showsStrip() const
    {
        return window().findChild<panels::strip::FaultStrip*>()->isVisible();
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

TEST_F(MessageDiagramWindow, AFreeRunGetsHalfOfTheHeightAndNamesItsRounds)
{
    start("cluster raft nodes=5 seed=1 preVote=false\n", std::chrono::milliseconds(400));
    EXPECT_GE(canvas().height(), window().height() / 2);
    EXPECT_THAT(allTexts(canvas().renderedTimeline()->drawing),
                testing::IsSupersetOf({"RequestVote, term 1", "✓ 3 of 5 votes"}));
}

TEST_F(MessageDiagramWindow, TheStripAppearsOnRequestOrWithATimedFault)
{
    start("cluster raft nodes=3\n", std::chrono::milliseconds(400));
    EXPECT_FALSE(showsStrip());
    auto& toggle = *window().actions()["faultStrip"];
    toggle.trigger();
    EXPECT_TRUE(showsStrip());
    toggle.trigger();
    EXPECT_FALSE(showsStrip());

    start("cluster raft nodes=3\nat 2s crash n1\n", std::chrono::milliseconds(400));
    EXPECT_TRUE(showsStrip());
}

TEST_F(MessageDiagramWindow, TheFirstRequestsOfTwoClientsMoveNoBox)
{
    start("cluster raft nodes=5 clients=4\nat 500ms request put x 1 from c1\n"
          "at 500ms request put y 1 from c2\n",
          std::chrono::milliseconds(400));
    const auto yOfLastNode = [this] {
        for (const auto& item : canvas().renderedTimeline()->drawing.items) {
            if (const auto* text = std::get_if<render::TextItem>(&item.shape);
                text != nullptr && text->text == "n5") {
                return text->at.y;
            }
        }
        return -1.0;
    };
    const auto before = yOfLastNode();
    runFor(std::chrono::milliseconds(200));
    settle();
    ASSERT_EQ(canvas().renderedTimeline()->lanes.size(), 7U);
    EXPECT_GT(before, 0);
    EXPECT_EQ(yOfLastNode(), before);
}

TEST_F(MessageDiagramWindow, TheStripAppearsWithALoad)
{
    start("cluster raft nodes=3\nload rate=5/s\n", std::chrono::milliseconds(600));
    EXPECT_TRUE(showsStrip());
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
