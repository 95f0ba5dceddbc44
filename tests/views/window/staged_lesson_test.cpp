// A lesson with stage lines in the whole window.

#include "tests/support/layout_defects.h"
#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/panels/timeline/canvas.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"
#include "views/window/lesson/lesson_stage.h"

#include <QFile>
#include <QMenu>
#include <QTest>
#include <QToolButton>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using testing::Contains;
using testing::Not;
using testing_support::waitUntil;

class StagedWindow : public Opened
{
protected:
    StagedWindow()
    {
        services.open = [](const std::string& path, const Progress&) {
            return session::openFile(path);
        };
        window = std::make_unique<MainWindow>(
            WindowContext{theme, cursor, run, transport, settings, services});
        window->show();
        window->setWindowState(Qt::WindowNoState);
        window->resize(1280, 800);
        settle();
    }

    void open(const QByteArray& first, const QByteArray& second = {})
    {
        QFile file(folder.filePath(QStringLiteral("staged.scenario")));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write("# A lesson\ncluster raft nodes=3 preVote=false\n" + first
                   + "\nrun 10ms\nfire n1 election\nuntil all(leader == n1) within 1s\n"
                     "say \"One.\"\nrun 1ms\n"
                   + second + "\nsay \"Two.\"\nrun 1ms\nsay \"Three.\"\n");
        file.close();
        window->open(file.fileName());
        ASSERT_TRUE(waitUntil([&] {
            return lesson().player().phase() == pages::lesson::LessonPlayer::Phase::Reading
                && run.state() && run.state()->event == cursor.event()
                && !nodes().drawing().items.empty();
        }));
    }

    [[nodiscard]] LessonStage& lesson() const { return *window->findChild<LessonStage*>(); }
    [[nodiscard]] panels::topology::Topology& nodes() const
    {
        return *window->findChild<panels::topology::Topology*>();
    }
    [[nodiscard]] std::vector<std::string> drawn() const
    {
        return render::allTexts(nodes().drawing());
    }
    [[nodiscard]] QToolButton& everything() const
    {
        return *window->findChild<QToolButton*>(QStringLiteral("showEverything"));
    }
    [[nodiscard]] std::string pictures() const
    {
        return std::string(nodes().isVisible() && !drawn().empty() ? "nodes " : "")
            + (nodes().board().isVisible() ? "board " : "")
            + (window->stage().panel(PanelId::Timeline).content->isVisible() ? "timeline " : "");
    }

    std::unique_ptr<MainWindow> window;
};

TEST_F(StagedWindow, OnePictureHasTheStageUntilEverythingIsWanted)
{
    ASSERT_NO_FATAL_FAILURE(open("stage nodes\nhide roles\nrename node n1 \"Anna\""));
    EXPECT_EQ(pictures(), "nodes ");
    EXPECT_TRUE(waitUntil([&] { return nodes().layout().scale >= 1.8; }));
    EXPECT_THAT(drawn(), testing::AllOf(Contains("Anna"), Not(Contains("leader"))));
    EXPECT_EQ(nodes().tooltipOf({render::HitTarget::Kind::Node, {}, NodeId(1)}), u"Anna, term 1");
    const std::unique_ptr<QMenu> menu(nodes().nodeMenu(NodeId(2)));
    for (const auto* action : menu->actions()) {
        EXPECT_FALSE(action->text().contains(u"leader"));
        EXPECT_FALSE(action->text().contains(u"put"));
    }

    QTest::mouseClick(&everything(), Qt::LeftButton);
    EXPECT_TRUE(waitUntil([&] { return pictures() == "nodes board timeline "; }));
    EXPECT_THAT(drawn(), testing::IsSupersetOf({"n1", "leader"}));
    QTest::mouseClick(&everything(), Qt::LeftButton);
    EXPECT_EQ(pictures(), "nodes ");

    lesson().setNarrating(false);
    EXPECT_TRUE(waitUntil([&] { return pictures() == "nodes board timeline "; }));
    EXPECT_FALSE(everything().isVisible());
}

TEST_F(StagedWindow, TheTimelinesTooltipsHaveTheLessonsNames)
{
    ASSERT_NO_FATAL_FAILURE(open(
        "stage nodes timeline\nrename node n1 \"Anna\"\nrename message RequestVote \"choose me\""));
    EventId send(1);
    while ((*run.trace())[send].kind != trace::Kind::Send) {
        ++send.value;
    }
    const auto& canvas = *window->findChild<panels::timeline::Canvas*>();
    using Kind = render::HitTarget::Kind;
    for (const auto kind : {Kind::Message, Kind::Event}) {
        EXPECT_THAT(canvas.tooltipOf({kind, send}).toStdString(),
                    testing::AllOf(testing::StartsWith("Anna sends “choose me” to n2"),
                                   Not(testing::HasSubstr("RequestVote"))));
    }
    EXPECT_EQ(canvas.tooltipOf({Kind::Lane, {}, NodeId(1)}), u"<b>Anna</b>");
}

TEST_F(StagedWindow, TheTimelineHasTheButtonClocksOnceTheLessonShowsThem)
{
    ASSERT_NO_FATAL_FAILURE(open("stage nodes timeline", "show lamport"));
    const auto& clocks = *window->findChild<QToolButton*>(QStringLiteral("clocks"));
    const auto& canvas = *window->findChild<panels::timeline::Canvas*>();
    ASSERT_TRUE(waitUntil(
        [&] { return canvas.renderedTimeline() && !canvas.renderedTimeline()->types.empty(); }));
    const auto& filter = *window->findChild<QToolButton*>(QStringLiteral("openFilter"));
    EXPECT_FALSE(clocks.isVisible() || filter.isVisible());
    const auto place = canvas.geometry();
    lesson().handleSpaceKey();
    EXPECT_TRUE(waitUntil([&] { return clocks.isVisible(); }));
    settle();
    EXPECT_EQ(canvas.geometry(), place);
    QTest::mouseClick(&everything(), Qt::LeftButton);
    EXPECT_TRUE(filter.isVisible());
}

TEST_F(StagedWindow, TheStageFadesToTheNextStep)
{
    ASSERT_NO_FATAL_FAILURE(open("stage nodes", "stage timeline\ndraw value \"in {max(term)}\""));
    bool faded = false;
    const auto fades = [&] {
        return window->findChild<QWidget*>(QStringLiteral("fadingStage")) != nullptr;
    };
    QObject::connect(&run, &common::run::RunView::stagingChanged, window.get(),
                     [&] { faded = fades(); });
    lesson().handleSpaceKey();
    ASSERT_TRUE(waitUntil([&] { return pictures() == "timeline "; }));
    EXPECT_TRUE(faded);
    EXPECT_TRUE(waitUntil([&] { return !fades(); }));
    EXPECT_EQ(everything().parentWidget()->accessibleDescription(), u"in 1");
    window.reset();
}

TEST_F(StagedWindow, ALessonWithoutStageLinesShowsAllPictures)
{
    ASSERT_NO_FATAL_FAILURE(open({}));
    EXPECT_EQ(pictures(), "nodes board timeline ");
    EXPECT_FALSE(everything().isVisible());
}

} // namespace
} // namespace lightcone::window
