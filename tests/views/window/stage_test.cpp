// The stage of a free run: its panels, menus and dialogs.

#include "tests/views/real_run.h"
#include "tests/views/window/painting.h"
#include "tests/views/window/real_window.h"
#include "views/dialogs/exports/export_dialog.h"
#include "views/panels/charts/chart_frame.h"
#include "views/panels/charts/charts_view.h"
#include "views/panels/events/events_view.h"
#include "views/panels/timeline/canvas.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"
#include "views/window/parts/request_field.h"
#include "views/window/stage/filter_bar.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QMenuBar>
#include <QMessageBox>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QTabBar>
#include <QTest>
#include <QToolButton>
#include <QVBoxLayout>

namespace lightcone::window {

namespace {

using testing_support::waitUntil;

class FreeStage : public RealWindow
{
protected:
    void SetUp() override
    {
        resizeTo(1280, 800);
        window().activateWindow();
        ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
        window().open(write("free.scenario", "cluster raft nodes=5 clients=2\nload rate=20/s\n"));
        runFor(std::chrono::seconds(1));
        ASSERT_TRUE(
            waitUntil([&] { return nodes().board().isVisible() && window().isUpToDate(); }));
    }

    /// Layouts follow a change over several events.
    static void layOut()
    {
        for (int round = 0; round < 6; ++round) {
            QCoreApplication::processEvents();
        }
    }

    void resizeTo(int width, int height) const
    {
        window().setWindowState(Qt::WindowNoState);
        window().resize(width, height);
        layOut();
    }

    [[nodiscard]] panels::topology::Topology& nodes() const
    {
        return *window().findChild<panels::topology::Topology*>();
    }

    [[nodiscard]] QRect placeOf(const QWidget& widget) const
    {
        layOut();
        return widget.isVisible() ? QRect(widget.mapTo(&window(), QPoint()), widget.size())
                                  : QRect();
    }

    [[nodiscard]] QRect placeOf(PanelId id) const
    {
        return placeOf(*window().stage().panel(id).content);
    }

    [[nodiscard]] bool shows(PanelId id) const { return !placeOf(id).isEmpty(); }

    /// All tabs that can be seen, from the left and from the top.
    [[nodiscard]] std::string tabs() const
    {
        QStringList rows;
        for (const auto* bar : window().findChildren<QTabBar*>()) {
            QStringList titles;
            for (int i = 0; bar->isVisible() && i < bar->count(); ++i) {
                titles << bar->tabText(i).remove(QRegularExpression(" \\d+$"));
                EXPECT_TRUE(bar->rect().contains(bar->tabRect(i))) << titles.back().toStdString();
            }
            rows << titles.join(", ");
        }
        rows.removeAll(QString());
        rows.sort();
        return rows.join(" | ").toStdString();
    }

    void clickTab(const QString& title) const
    {
        for (auto* bar : window().findChildren<QTabBar*>()) {
            for (int i = 0; bar->isVisible() && i < bar->count(); ++i) {
                if (bar->tabText(i) == title) {
                    QTest::mouseClick(bar, Qt::LeftButton, {}, bar->tabRect(i).center());
                    return;
                }
            }
        }
        ADD_FAILURE() << "no tab " << title.toStdString();
    }

    void clickNode(NodeId node) const
    {
        const auto centre = nodes().layout().find(node)->centre();
        QTest::mouseClick(&nodes(), Qt::LeftButton, {}, QPointF(centre.x, centre.y).toPoint());
        layOut();
    }

    [[nodiscard]] QAbstractButton& button(const QString& text) const
    {
        const auto all = window().stage().findChildren<QAbstractButton*>();
        const auto found = std::ranges::find_if(all, [&](const QAbstractButton* each) {
            return each->text().trimmed() == text || each->objectName() == text;
        });
        check(found != all.end(), "a button of the stage");
        return **found;
    }

    void pressKey(const QKeySequence& key) const
    {
        QTest::keySequence(window().focusWidget(), key);
        layOut();
    }
};

TEST_F(FreeStage, HasAColumnBesideThePicturesAndABarBelowThem)
{
    EXPECT_EQ(window().size(), QSize(1280, 800));
    EXPECT_EQ(tabs(), "Timeline, Events, Requests, Charts | What happened, Details");
    const auto column = placeOf(PanelId::Episodes);
    const auto pictures = placeOf(PanelId::Cluster);
    const auto timeline = placeOf(*window().findChild<panels::timeline::Canvas*>());
    const auto bar = placeOf(*window().findChild<QWidget*>("bar"));
    EXPECT_GT(column.height(), 540);
    EXPECT_GT(pictures.left(), column.right());
    EXPECT_GT(timeline.top(), pictures.bottom());
    EXPECT_GT(timeline.width(), 940);
    EXPECT_GT(timeline.height(), 195);
    EXPECT_EQ(bar.width(), window().width());
    EXPECT_GT(bar.top(), std::max(timeline.bottom(), column.bottom()));
    for (const auto* name : {"requestMenu", "trafficSwitch", "Repair all", "Play", "speed"}) {
        const auto& control = button(name);
        EXPECT_TRUE((nodes().isAncestorOf(&control) ? pictures : bar).contains(placeOf(control)))
            << name;
        EXPECT_GT(control.width(), control.fontMetrics().horizontalAdvance(control.text()) + 8)
            << name;
    }
}

TEST_F(FreeStage, KeepsItsControlsInASmallWindow)
{
    window().actions()["request"]->trigger();
    resizeTo(900, 560);
    EXPECT_EQ(window().size(), QSize(900, 560));
    for (const auto* text : {"Repair all", "Send", "Play", "speed"}) {
        EXPECT_TRUE(window().rect().contains(placeOf(button(text)))) << text;
    }
    EXPECT_GE(window().findChild<RequestField*>()->findChild<QLineEdit*>()->width(), 150);
}

TEST_F(FreeStage, ItsButtonsActOnTheRun)
{
    const auto cuts = [&] {
        return std::ranges::count_if(run().state()->links, &trace::LinkState::cut);
    };
    run().act("isolate n1");
    ASSERT_TRUE(waitUntil([&] { return cuts() > 0; }));
    button("Repair all").click();
    ASSERT_TRUE(waitUntil([&] { return cuts() == 0; }));
    window().actions()["undo"]->trigger();
    EXPECT_TRUE(waitUntil([&] { return run().state() && cuts() > 0; }));

    auto* speeds = static_cast<QToolButton&>(button("speed")).menu();
    emit speeds->aboutToShow();
    speeds->actions().front()->trigger();
    button("Play").click();
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().running; }));
    EXPECT_EQ(run().snapshot().pace.kind, session::Pace::Kind::Unbounded);
    button("Pause").click();
    EXPECT_TRUE(waitUntil([&] { return !run().snapshot().running; }));

    EXPECT_FALSE(button("Go to end").isVisible());
    window().actions()["stepBack"]->trigger();
    ASSERT_TRUE(button("Go to end").isVisible());
    button("Go to end").click();
    EXPECT_TRUE(run().cursor().followsEnd());
}

TEST_F(FreeStage, TheMenuListsSixSpeedsAndTheCurrentOne)
{
    auto* menu = static_cast<QToolButton&>(button("speed")).menu();
    const auto speeds = [&] {
        emit menu->aboutToShow();
        QStringList texts;
        for (const auto* action : menu->actions()) {
            if (action->isSeparator()) {
                break;
            }
            texts << (action->isChecked() ? "*" : "") + action->text();
        }
        return texts.join(", ").toStdString();
    };
    speeds();
    menu->actions().at(2)->trigger();
    EXPECT_EQ(speeds(),
              "as fast as possible, ×10 speed, *×1 speed, ×1/10 speed, lesson speed, "
              "×1/1000 speed");
    window().actions()["slower"]->trigger();
    EXPECT_EQ(speeds(),
              "as fast as possible, ×10 speed, ×1 speed, *×1/2 speed, ×1/10 speed, "
              "lesson speed, ×1/1000 speed");
}

TEST_F(FreeStage, EveryPictureFillsTheWindowAboveTheBar)
{
    const auto before = placeOf(PanelId::Timeline);
    const auto expectFills = [&](const QWidget& picture) {
        const auto place = placeOf(picture);
        EXPECT_TRUE(place.width() > 1220 && place.height() > 620)
            << place.width() << " " << place.height();
        EXPECT_FALSE(shows(PanelId::Episodes));
        EXPECT_TRUE(button("Play").isVisible());
    };
    nodes().setFocus();
    pressKey(Qt::Key_F9);
    expectFills(nodes());
    EXPECT_FALSE(nodes().board().isVisible());
    pressKey(Qt::Key_Escape);
    EXPECT_TRUE(nodes().board().isVisible());

    nodes().findChild<panels::topology::BoardView*>()->setFocus();
    pressKey(Qt::Key_F9);
    expectFills(nodes().board());
    pressKey(Qt::Key_F9);
    EXPECT_EQ(placeOf(PanelId::Timeline), before);

    for (const auto id : {PanelId::Charts, PanelId::Timeline}) {
        window().revealPanel(id);
        const auto& content = *window().stage().panel(id).content;
        qobject_cast<Pane*>(content.parentWidget())->maximizeButton().click();
        expectFills(content);
        pressKey(Qt::Key_F9);
    }
    EXPECT_EQ(placeOf(PanelId::Timeline), before);

    pressKey(Qt::Key_F9);
    pressKey(Qt::CTRL | Qt::Key_L);
    EXPECT_EQ(window().focusWidget()->accessibleName(), "Client request");
    EXPECT_TRUE(window().focusWidget()->isVisible());
}

TEST_F(FreeStage, ListsStandBesideTheTimeline)
{
    clickTab("Events");
    EXPECT_TRUE(shows(PanelId::Events) && !shows(PanelId::Timeline));
    pressKey(Qt::SHIFT | Qt::Key_F9);
    EXPECT_GT(placeOf(PanelId::Events).left(), placeOf(PanelId::Timeline).right());
    EXPECT_GT(placeOf(PanelId::Timeline).width(), 500);
    EXPECT_EQ(tabs(), "Events, Requests, Charts | Timeline | What happened, Details");
    window().actions()["beside"]->trigger();
    EXPECT_TRUE(shows(PanelId::Timeline) && !shows(PanelId::Events));

    window().actions()["byHand"]->trigger();
    EXPECT_TRUE(shows(PanelId::Timeline) && shows(PanelId::Stepping));
}

TEST_F(FreeStage, ASelectionShowsItsDetailsUntilItIsClearedOrActedOn)
{
    clickNode(NodeId(2));
    EXPECT_TRUE(shows(PanelId::Details) && !shows(PanelId::Episodes));
    pressKey(Qt::Key_Escape);
    EXPECT_TRUE(shows(PanelId::Episodes));

    clickNode(NodeId(3));
    ASSERT_TRUE(shows(PanelId::Details));
    window().actions()["crash"]->trigger();
    EXPECT_TRUE(waitUntil([&] { return shows(PanelId::Episodes); }));

    run().cursor().setNode(NodeId(1));
    EXPECT_TRUE(shows(PanelId::Episodes)) << "a list that selects stays";

    auto& canvas = *window().findChild<panels::timeline::Canvas*>();
    QTest::keyClick(&canvas, Qt::Key_Down);
    EXPECT_TRUE(shows(PanelId::Details));

    clickTab("What happened");
    clickTab("Details");
    QTest::keyClick(&nodes(), Qt::Key_Escape);
    EXPECT_TRUE(shows(PanelId::Details)) << "the user has chosen that tab";
}

TEST_F(FreeStage, AWideWindowShowsTheDetailsBesideTheRest)
{
    resizeTo(1920, 1080);
    EXPECT_TRUE(shows(PanelId::Episodes));
    EXPECT_GT(placeOf(PanelId::Details).left(), placeOf(PanelId::Timeline).right());
    EXPECT_GT(placeOf(PanelId::Timeline).width(), 1000);
    resizeTo(1280, 800);
    EXPECT_TRUE(shows(PanelId::Episodes) && !shows(PanelId::Details));
}

TEST_F(FreeStage, APanelThatMovesKeepsTheTheme)
{
    window().actions()["lookDark"]->trigger();
    window().actions()["beside"]->trigger();
    window().actions()["lookLight"]->trigger();
    window().actions()["beside"]->trigger();
    for (const auto id : {PanelId::Events, PanelId::Requests, PanelId::Charts, PanelId::InFlight}) {
        window().revealPanel(id);
        const auto image = window()
                               .grab(placeOf(id))
                               .toImage()
                               .scaled(1, 1, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
        EXPECT_GT(image.pixelColor(0, 0).lightness(), 220) << static_cast<int>(id);
    }
}

TEST_F(FreeStage, GrowingCountsMoveNoPicture)
{
    const auto before = placeOf(PanelId::Cluster);
    for (int i = 0; i < 10; ++i) {
        window().stage().setTitle(PanelId::Checks, QString("Checks %1/%1").arg(1 << (3 * i)));
        window().stage().setTitle(PanelId::InFlight, QString("In flight %1").arg(1 << (3 * i)));
        EXPECT_EQ(placeOf(PanelId::Cluster), before);
    }
}

TEST_F(FreeStage, TheLibraryHasATabOnlyWhileItIsUsed)
{
    const auto usual = tabs();
    window().actions()["library"]->trigger();
    EXPECT_TRUE(shows(PanelId::Library));
    clickTab("What happened");
    layOut();
    EXPECT_EQ(tabs(), usual);
}

TEST_F(FreeStage, HasOneFilterThatSaysWhereItIsWrong)
{
    window().actions()["beside"]->trigger();
    pressKey(QKeySequence::Find);
    auto fields = window().findChildren<QLineEdit*>();
    fields.removeIf([](const QLineEdit* each) { return !each->isVisible(); });
    EXPECT_EQ(fields.size(), 1);

    auto& bar = *window().findChild<FilterBar*>();
    const auto enter = [&](const char* query) {
        bar.findChild<QLineEdit*>()->setText(query);
        QTest::keyClick(bar.findChild<QLineEdit*>(), Qt::Key_Return);
    };
    const auto& events = window().findChild<panels::events::EventsView*>()->model();
    const auto& canvas = *window().findChild<panels::timeline::Canvas*>();
    enter("kind == reply");
    EXPECT_EQ(events.filter(), "kind == reply");
    EXPECT_TRUE(waitUntil([&] { return canvas.isUpToDate() && canvas.renderedTimeline()->found; }));

    enter("kind == (");
    EXPECT_EQ(events.filter(), "kind == reply");
    EXPECT_TRUE(window().findChild<QLabel*>("findError")->isVisible());

    QTest::keyClick(&bar, Qt::Key_Escape);
    EXPECT_FALSE(bar.findChild<QLineEdit*>()->isVisible());
    EXPECT_EQ(events.filter(), "");

    window().actions()["cone"]->trigger();
    auto* cone = bar.findChild<QToolButton*>("cone");
    EXPECT_TRUE(cone->isVisible()) << "it says why events are dimmed";
    cone->click();
    EXPECT_FALSE(run().cursor().showsCone());
}

TEST_F(FreeStage, MenusAreShortAndThePaletteHasEveryCommand)
{
    const std::function<int(QMenu*)> entriesOf = [&](QMenu* menu) {
        emit menu->aboutToShow();
        int count = 0;
        for (const auto* action : menu->actions()) {
            count += action->isSeparator() ? 0 : 1;
            count += action->menu() != nullptr ? entriesOf(action->menu()) : 0;
        }
        return count;
    };
    int entries = 0;
    for (const auto* title : window().menuBar()->actions()) {
        entries += entriesOf(title->menu());
    }
    EXPECT_LE(entries, 63);

    QStringList listed;
    for (const auto& command : window().commands()) {
        listed << command.text;
    }
    for (const auto& group : window().actions().groups()) {
        for (const auto* action : group.actions) {
            EXPECT_TRUE(listed.contains(ActionRegistry::plainText(*action)) || !action->isEnabled()
                        || action->objectName() == "palette")
                << action->objectName().toStdString();
        }
    }
}

TEST_F(FreeStage, KeysWorkWithoutAMenuEntry)
{
    pressKey(Qt::CTRL | Qt::Key_J);
    EXPECT_TRUE(run().cursor().showsCone());
    pressKey(Qt::CTRL | Qt::SHIFT | Qt::Key_G);
    EXPECT_TRUE(shows(PanelId::Charts));
    pressKey(Qt::CTRL | Qt::SHIFT | Qt::Key_O);
    EXPECT_TRUE(shows(PanelId::Requests));
}

TEST_F(FreeStage, AComparisonTakesItsPlaceAndItsKeys)
{
    auto* page = new QLineEdit;
    window().showPage(page);
    EXPECT_EQ(placeOf(*page).width(), 1280);
    EXPECT_FALSE(shows(PanelId::Episodes) || shows(PanelId::Timeline));
    const auto event = run().cursor().event();
    pressKey(Qt::SHIFT | Qt::Key_F8);
    pressKey(Qt::Key_F5);
    EXPECT_EQ(run().cursor().event(), event);
    EXPECT_FALSE(run().snapshot().running);
    for (const auto& command : window().commands()) {
        EXPECT_FALSE(command.text.contains("crash", Qt::CaseInsensitive))
            << command.text.toStdString();
    }

    delete page;
    EXPECT_TRUE(shows(PanelId::Episodes) && shows(PanelId::Timeline));
    EXPECT_FALSE(window().actions()["redo"]->isEnabled());
    pressKey(Qt::SHIFT | Qt::Key_F8);
    EXPECT_LT(run().cursor().event(), event);

    const QPointer another = new QWidget;
    window().showPage(another);
    window().open(write("other.scenario", "cluster paxos\n"));
    EXPECT_TRUE(another.isNull() && shows(PanelId::Timeline));
}

TEST_F(FreeStage, ChartsAreWrittenByTheExportDialog)
{
    window().revealPanel(PanelId::Charts);
    auto& charts = *window().findChild<panels::charts::ChartsView*>();
    ASSERT_TRUE(waitUntil([&] { return charts.isUpToDate(); }));
    emit charts.panels().front()->exportRequested();
    auto* dialog = window().findChild<dialogs::exports::ExportDialog*>();
    ASSERT_NE(dialog, nullptr);
    const auto path = folder.filePath("one.png");
    dialog->findChildren<QLineEdit*>().last()->setText(path);
    dialog->findChild<QDialogButtonBox*>()->buttons().front()->click();
    EXPECT_EQ(QImage(path).width(), 2 * charts.panels().front()->width());
}

TEST_F(FreeStage, NoDialogIsTallerThanTheScreen)
{
    const auto room = window().screen()->availableGeometry();
    const auto fits = [&](const QWidget& dialog) {
        layOut();
        return dialog.height() < room.height() && dialog.geometry().bottom() <= room.bottom();
    };
    for (const auto* id : {"newRun", "keys", "questions", "contents", "export", "until", "find",
                           "connect", "startCluster", "ownNodes"}) {
        window().actions()[id]->trigger();
        auto* dialog = window().findChildren<QDialog*>().last();
        dialog->resize(dialog->width(), 3 * room.height());
        EXPECT_TRUE(fits(*dialog)) << id;
        delete dialog;
    }

    QDialog form(&window());
    auto* rows = new QVBoxLayout(&form);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok, &form);
    rows->addWidget(buttons);
    form.show();
    for (int i = 0; i < 100; ++i) {
        rows->insertWidget(0, new QLineEdit(&form));
    }
    EXPECT_TRUE(fits(form));
    EXPECT_NE(form.findChild<QScrollArea*>(), nullptr);
    EXPECT_TRUE(buttons->isVisible() && form.rect().contains(buttons->geometry()));
    EXPECT_EQ(buttons->parentWidget(), &form);

    const auto lines = QStringLiteral("A reason.\n").repeated(300);
    QMessageBox box(QMessageBox::Warning, {}, lines, QMessageBox::Ok, &window());
    box.show();
    EXPECT_TRUE(fits(box));
    EXPECT_EQ(box.detailedText(), lines);
}

} // namespace

} // namespace lightcone::window
