// How the window adapts to a desktop.

#include "tests/views/window/real_window.h"
#include "views/dialogs/exports/ask_save_path.h"
#include "views/pages/start/start_page.h"
#include "views/panels/timeline/canvas.h"
#include "views/panels/timeline/timeline.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"
#include "views/window/menus/command_palette.h"
#include "views/window/parts/window_geometry.h"

#include <QAccessible>
#include <QMessageBox>
#include <QNativeGestureEvent>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include <sys/stat.h>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;

class OnADesktop : public RealWindow
{
protected:
    void set(const char* group, const char* key, const QVariant& value) const
    {
        desktop->findChild<PortalSettings*>()->set(group, key, QDBusVariant(value));
    }

    void openRun() const
    {
        window().showNormal();
        window().resize(1280, 800);
        run().open(session::openScenario("cluster raft nodes=3\nrequest put x 7\n").value());
        runFor(std::chrono::seconds(1));
    }
};

TEST_F(OnADesktop, FollowsTheDarkModeUnlessAThemeIsChosen)
{
    const auto isDarkWith = [this](unsigned scheme) {
        set("org.freedesktop.appearance", "color-scheme", scheme);
        return QApplication::palette().color(QPalette::Window).lightness() < 128;
    };
    window().findChild<QAction*>("lookSystem")->trigger();
    EXPECT_TRUE(isDarkWith(1));
    EXPECT_FALSE(isDarkWith(0));
    window().findChild<QAction*>("lookLight")->trigger();
    EXPECT_FALSE(isDarkWith(1));
}

TEST_F(OnADesktop, ReadsTheFontsOfGnomeAndKde)
{
    const auto& portal = *desktop->findChild<PortalSettings*>();
    EXPECT_EQ(portal.textScale(), 1);
    set("org.gnome.desktop.interface", "font-name", "Some Sans 22");
    set("org.gnome.desktop.interface", "text-scaling-factor", 1.5);
    EXPECT_EQ(portal.textScale(), 3);
    set("org.kde.kdeglobals.General", "font", "Some Sans,16.5,-1,5,50");
    EXPECT_EQ(portal.textScale(), 1.5);
    set("org.kde.kdeglobals.General", "font", "Some Sans,9,-1,5,50");
    EXPECT_EQ(portal.textScale(), 1);
}

TEST(Magnifier, EnlargesNewWindowsAsFarAsTheScreenAllows)
{
    UiScaler magnifier;
    EXPECT_EQ(magnifier.nearestFactor(2, *QGuiApplication::primaryScreen()), 1)
        << "the screen of tests is only 800 pixels wide";
    magnifier.setFactor(1.5);
    QWidget widget;
    widget.show();
    EXPECT_EQ(widget.devicePixelRatioF(), 1.5);
}

TEST(Magnifier, KeepsAnEnlargedWindowOnTheScreen)
{
    QWidget widget;
    widget.setGeometry(100, 100, 600, 400);
    UiScaler magnifier;
    magnifier.setFactor(1.5);
    keepOnScreen(widget, *widget.screen());
    EXPECT_TRUE(QRect(0, 0, 534, 534).contains(widget.geometry()));
    EXPECT_EQ(widget.height(), 400);
}

TEST_F(OnADesktop, DrawsRarelyWhileItIsMinimised)
{
    ASSERT_TRUE(QTest::qWaitForWindowExposed(&window()));
    const auto shown = run().frameInterval();
    window().showMinimized();
    EXPECT_TRUE(waitUntil([&] { return run().frameInterval() >= 10 * shown; }));
    window().showNormal();
    EXPECT_TRUE(waitUntil([&] { return run().frameInterval() == shown; }));
}

TEST(SettingsFile, AnEqualPaceIsNotWrittenAgain)
{
    const QTemporaryDir folder;
    const auto file = folder.filePath("settings.ini");
    const auto inodeWith = [&](int pace) {
        Settings(file).setPace(pace);
        struct stat status = {};
        EXPECT_EQ(stat(qPrintable(file), &status), 0);
        return status.st_ino; // Qt replaces the file
    };
    const auto first = inodeWith(3);
    EXPECT_EQ(inodeWith(3), first);
    EXPECT_NE(inodeWith(4), first);
}

TEST_F(OnADesktop, ProposesTheFolderOfAFileOutsideTheLibrary)
{
    EXPECT_EQ(suggestedFile(write("mine.scenario", "")), folder.filePath("mine"));
    EXPECT_EQ(suggestedFile(LIGHTCONE_SOURCE_DIR "/resources/scenarios/raft/an_election.scenario"),
              QDir::home().filePath("an_election"));
}

TEST_F(OnADesktop, AsksBeforeAnAddedSuffixReplacesAFile)
{
    ASSERT_TRUE(QFile(folder.filePath("old.csv")).open(QIODevice::WriteOnly));
    const auto pathFor = [&](const QString& typed, QMessageBox::StandardButton answer) {
        QTimer person;
        QObject::connect(&person, &QTimer::timeout, &person, [&] {
            auto* modal = QApplication::activeModalWidget();
            if (auto* dialog = qobject_cast<QFileDialog*>(modal)) {
                chooseFile(*dialog, typed); // like the portal, it does not ask
            } else if (auto* box = qobject_cast<QMessageBox*>(modal)) {
                box->button(answer)->click();
            }
        });
        person.start(10);
        return dialogs::exports::askSavePath(&window(), "Save", folder.filePath("run"),
                                             "Runs (*.csv);;Chart (*.svg)");
    };
    EXPECT_EQ(pathFor("new", QMessageBox::No), folder.filePath("new.csv"));
    EXPECT_EQ(pathFor("old", QMessageBox::No), "");
    EXPECT_EQ(pathFor("old", QMessageBox::Yes), folder.filePath("old.csv"));
}

TEST_F(OnADesktop, APinchZoomsTheTimeline)
{
    openRun();
    auto& canvas = *window().findChild<panels::timeline::Canvas*>();
    ASSERT_TRUE(waitUntil([&] { return window().isUpToDate(); }));
    canvas.chooseSteps(false);
    ASSERT_TRUE(waitUntil([&] { return window().isUpToDate(); }));
    const auto span = [&] { return canvas.scale().last() - canvas.scale().first; };
    const auto before = span();
    const QPointF at = canvas.rect().center();
    QNativeGestureEvent pinch(Qt::ZoomNativeGesture, QPointingDevice::primaryPointingDevice(), 2,
                              at, at, at, 1, {});
    QApplication::sendEvent(&canvas, &pinch);
    EXPECT_LT(span(), before * 6 / 10);
}

TEST_F(OnADesktop, AScreenReaderReadsTheBoardByRows)
{
    openRun();
    auto* board =
        QAccessible::queryAccessibleInterface(window().findChild<panels::topology::BoardView*>());
    EXPECT_TRUE(waitUntil([&] {
        return board->text(QAccessible::Description)
            .contains(QRegularExpression("n2[^=]*x=7[^=]*n3"));
    })) << board->text(QAccessible::Description).toStdString();
}

TEST_F(OnADesktop, TheStartPageKeepsItsCardsAndTheFocusOnASmallScreen)
{
    window().showNormal();
    window().resize(960, 540);
    window().startPage().show();
    auto* page = window().findChild<pages::start::StartPage*>();
    pages::start::LessonPathInfo path{"Two-phase commit", "Summary", {}, {}};
    path.lessons.emplace_back();
    page->setPaths(std::vector(12, path));
    page->setMissingText(QStringLiteral("This text takes several lines. ").repeated(12));
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    QObject::connect(qApp, &QApplication::focusChanged, page, [this](QWidget*, const QWidget* now) {
        EXPECT_FALSE(window().centralWidget()->isAncestorOf(now));
    });
    for (int stop = 0; stop < 30; ++stop) {
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QApplication::processEvents();
    }
    QObject::disconnect(qApp, nullptr, page, nullptr);
    EXPECT_EQ(window().size(), QSize(960, 540));
    for (const auto* card : page->findChildren<pages::start::LessonPathCard*>()) {
        EXPECT_EQ(card->height(), card->sizeHint().height());
        EXPECT_TRUE(card->titleSize());
    }
}

TEST_F(OnADesktop, TheStartPageShowsTheSelectedLessonOnASmallScreen)
{
    window().showNormal();
    window().resize(960, 540);
    window().startPage().show();
    auto* page = window().findChild<pages::start::StartPage*>();
    pages::start::LessonPathInfo path{"Title", "Summary", {}, {}};
    path.lessons.resize(20);
    page->setPaths(std::vector(12, path));
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    auto& list = page->lessons();
    for (const auto key : {Qt::Key_Down, Qt::Key_End}) {
        QTest::keyClick(&list, key);
        QApplication::processEvents();
        const auto row = list.visualItemRect(list.currentItem());
        EXPECT_TRUE(list.viewport()->visibleRegion().contains(row.center()));
    }
}

TEST_F(OnADesktop, ARunOnASmallScreenHidesNeitherTheFocusNorANode)
{
    window().showNormal();
    window().resize(960, 540);
    run().open(session::openScenario("cluster raft nodes=5\nrequest put x 7\n").value());
    runFor(std::chrono::milliseconds(500));
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    ASSERT_TRUE(waitUntil([&] { return window().isUpToDate(); }));
    auto* nodes = window().findChild<panels::topology::Topology*>();
    for (int stop = 0; stop < 60; ++stop) {
        const auto selected = run().cursor().node();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QApplication::processEvents();
        const auto* focused = QApplication::focusWidget();
        EXPECT_FALSE(focused->visibleRegion().isEmpty())
            << focused->metaObject()->className() << qPrintable(focused->accessibleName());
        EXPECT_TRUE(run().cursor().node() == selected || focused == nodes);
    }
}

TEST_F(OnADesktop, TheScenarioIsATabOnASmallScreen)
{
    openRun();
    window().showNormal();
    auto& stage = window().stage();
    const auto* text = stage.panel(PanelId::Scenario).content;
    stage.reveal(PanelId::Scenario);
    for (const int width : {960, 1280, 960}) {
        window().resize(width, 540);
        ASSERT_TRUE(waitUntil([&] { return stage.width() == width; }));
        EXPECT_TRUE(stage.isShown(PanelId::Scenario));
        EXPECT_EQ(stage.isShown(PanelId::Timeline), width == 1280);
        EXPECT_TRUE(waitUntil([&] { return text->width() > 300; })) << text->width();
    }
}

TEST_F(OnADesktop, TabMarksThePanesThatDrawThemselves)
{
    openRun();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    for (auto* pane : std::array<QWidget*, 3>{window().stage().panel(PanelId::Episodes).content,
                                              window().findChild<panels::topology::Topology*>(),
                                              window().findChild<panels::timeline::Canvas*>()}) {
        const auto hasColouredEdge = [&] {
            return pane->grab().toImage().pixelColor(0, pane->height() / 2).hsvSaturation() > 128;
        };
        pane->setFocus();
        EXPECT_TRUE(hasColouredEdge()) << pane->metaObject()->className();
        pane->clearFocus();
        EXPECT_FALSE(hasColouredEdge()) << pane->metaObject()->className();
    }
}

TEST_F(OnADesktop, ANewWindowKeepsTheOverview)
{
    openRun();
    window().findChild<panels::timeline::Timeline*>()->showOverview();
    const QPointer old = &window();
    window().actions()["chinese"]->trigger(); // replaces the window, as another text size does
    ASSERT_TRUE(waitUntil([&] { return !old && window().isUpToDate(); }));
    EXPECT_TRUE(window().findChild<panels::timeline::Canvas*>()->showsOverview());
}

TEST_F(OnADesktop, ThePaletteLiesAboveTheStartPage)
{
    window().showNormal();
    window().startPage().show();
    window().actions()["palette"]->trigger();
    const auto* field = window().findChild<CommandPalette*>()->findChild<QLineEdit*>();
    for (const int width : {1280, 960}) {
        window().resize(width, 540);
        QApplication::processEvents();
        EXPECT_EQ(window().childAt(field->mapTo(&window(), field->rect().center())), field);
    }
}

TEST_F(OnADesktop, ThePaletteLiesInTheWindowAndKeepsItsKeys)
{
    openRun();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    auto* nodes = window().findChild<panels::topology::Topology*>();
    const auto open = [&] {
        nodes->setFocus();
        QTest::keyClick(window().windowHandle(), Qt::Key_K, Qt::ControlModifier);
        return QPointer(window().findChild<CommandPalette*>());
    };
    const auto isClosed = [&](const QPointer<CommandPalette>& palette) {
        return waitUntil([&] { return palette.isNull(); }) && nodes->hasFocus();
    };
    auto palette = open();
    ASSERT_TRUE(palette && !palette->isWindow());
    auto* field = palette->findChild<QLineEdit*>();
    nodes->setFocus();
    EXPECT_TRUE(waitUntil([&] { return field->hasFocus(); }));
    bool triggered = false;
    QObject::connect(window().actions()["fill"], &QAction::triggered, palette.data(),
                     [&] { triggered = true; });
    for (const auto key : {Qt::Key_O, Qt::Key_Tab, Qt::Key_F9, Qt::Key_Space}) {
        QTest::keyClick(window().windowHandle(), key);
    }
    EXPECT_EQ(field->text(), "o ");
    EXPECT_FALSE(triggered);
    QTest::keyClick(window().windowHandle(), Qt::Key_Escape);
    EXPECT_TRUE(isClosed(palette));

    palette = open();
    QTest::mouseClick(window().windowHandle(), Qt::LeftButton, {}, {20, 400});
    EXPECT_TRUE(isClosed(palette));
}

} // namespace
} // namespace lightcone::window
