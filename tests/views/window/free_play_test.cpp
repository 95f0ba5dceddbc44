// The window outside of lessons, with real runs.

#include "engine/node/catalog.h"
#include "tests/views/window/real_window.h"
#include "views/panels/events/event_list.h"
#include "views/panels/events/events_view.h"
#include "views/panels/inspector/inspector.h"
#include "views/panels/timeline/canvas.h"
#include "views/panels/topology/board_view.h"
#include "views/panels/topology/topology.h"
#include "views/window/parts/help.h"
#include "views/window/parts/request_field.h"

#include <QDirIterator>
#include <QMetaEnum>
#include <QRegularExpression>
#include <QTest>

namespace lightcone::window {
namespace {

using namespace std::chrono_literals;
using testing_support::perform;
using testing_support::waitUntil;

/// Counts the events of one type in the whole program.
class EventCount final : public QObject
{
public:
    explicit EventCount(QEvent::Type type)
        : m_type(type)
    {
        qApp->installEventFilter(this);
    }

    int count = 0;

private:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        count += event->type() == m_type ? 1 : 0;
        return false;
    }

    QEvent::Type m_type;
};

class FreePlay : public RealWindow
{
protected:
    FreePlay()
    {
        window().setWindowState(Qt::WindowNoState);
        window().resize(1280, 800);
    }

    /// Whether a second comes in which nothing is painted and few timers fire.
    static bool comesToRest()
    {
        for (int attempt = 0; attempt < 20; ++attempt) {
            const EventCount paints(QEvent::Paint);
            const EventCount timers(QEvent::Timer);
            QTest::qWait(1000);
            if (paints.count == 0 && timers.count <= 6) {
                return true;
            }
        }
        return false;
    }

    [[nodiscard]] QString labelText(const char* name) const
    {
        const auto* label = window().findChild<QLabel*>(name);
        return label->isVisible() ? label->text() : QString();
    }

    /// n2 has missed an entry, and asks for votes.
    void loseAnElection() const
    {
        perform(run(), R"(cluster raft nodes=3 preVote=false checkQuorum=false
run 10ms
fire n1 election
until all(leader == n1)
run 100ms
isolate n2
request put x 1 to n1
until replied
crash n1
heal
fire n2 election
run 20ms)");
    }
};

TEST_F(FreePlay, ALaptopShowsStageTimelineAndEventsTogether)
{
    perform(run(), "cluster raft nodes=5\nrun 500ms");
    window().actions()["beside"]->trigger();
    const auto* stage = window().findChild<panels::topology::Topology*>();
    ASSERT_TRUE(waitUntil([&] { return stage->board().isVisible(); }));
    QCoreApplication::processEvents();
    EXPECT_EQ(window().size(), QSize(1280, 800));
    EXPECT_GE(stage->width(), 900);
    EXPECT_GE(window().findChild<panels::timeline::Canvas*>()->height(), window().height() / 2);
    EXPECT_FALSE(window().findChild<panels::library::LibraryView*>()->isVisible());
    for (const QWidget* each :
         std::initializer_list<QWidget*>{window().findChild<panels::timeline::Canvas*>(),
                                         window().findChild<panels::events::EventList*>()}) {
        const QRect place(each->mapTo(&window(), QPoint()), each->size());
        EXPECT_TRUE(each->isVisible() && window().rect().contains(place));
        EXPECT_GE(place.width(), 380);
        EXPECT_GE(place.height(), 190);
    }
    window().actions()["library"]->trigger();
    EXPECT_TRUE(window().findChild<panels::library::LibraryView*>()->isVisible());
}

TEST_F(FreePlay, AWindowAtRestDrawsNothingAndHardlyWakes)
{
    perform(run(), "cluster raft nodes=5\nrun 500ms");
    EXPECT_TRUE(comesToRest());
    const EventCount paints(QEvent::Paint);
    window().actions()["stepBack"]->trigger();
    EXPECT_TRUE(waitUntil([&] { return paints.count > 0; }));
    window().startPage().show();
    window().startPage().page().setPaths({{"Raft", "One log", {{"An election", "Who?", "/e"}}}});
    EXPECT_TRUE(comesToRest()) << "on the start page";
}

TEST_F(FreePlay, OneClickSaysWhyANodeDidNotWin)
{
    loseAnElection();
    run().cursor().setNode(NodeId(2));
    window().revealPanel(PanelId::Details);
    ASSERT_TRUE(waitUntil([&] { return labelText("reasons").contains("n2 → n3"); }));
    const auto text = labelText("reasons");
    EXPECT_TRUE(text.contains("refused: its log")) << text.toStdString();
    const auto link = QRegularExpression("href=\"(\\d+)\"").match(text).captured(1);
    emit window().findChild<QLabel*>("reasons")->linkActivated(link);
    const auto step = run().cursor().event();
    ASSERT_TRUE(run().trace()->reasons().find(step));

    const auto& model = window().findChild<panels::events::EventsView*>()->model();
    const auto cell = model.index(model.rowOf(step), panels::events::EventModel::Content);
    EXPECT_TRUE(cell.data().toString().contains("refused: its log"));
    EXPECT_TRUE(cell.data().toString().contains("RequestVote")) << "queries name its type";
    EXPECT_TRUE(
        cell.data(panels::events::EventModel::BriefRole).toString().contains("refused: its log"));
}

TEST_F(FreePlay, AHealthyLeadersDetailsHaveNoRedLine)
{
    // Its election has left votes that came late, and a request that it could not serve yet.
    perform(run(),
            "cluster raft nodes=5\nrequest put x 1 to n1\nrun 10ms\nfire n1 election\n"
            "until all(leader == n1)\nrun 300ms");
    run().cursor().setNode(NodeId(1));
    window().revealPanel(PanelId::Details);
    ASSERT_TRUE(waitUntil([&] { return !labelText("reasons").isEmpty(); }));
    const auto* details = window().findChild<panels::inspector::Inspector*>();
    QCoreApplication::processEvents();
    EXPECT_GT(details->findChild<QLabel*>("reasons")->y(), details->findChild<QTreeView*>()->y());
    common::theme::Theme theme;
    theme.setMode(common::theme::ThemeMode::Light);
    window().actions()["lookLight"]->trigger();
    const auto red = theme.colorOf(render::ColorRole::Bad).name();
    for (const auto* label : details->findChildren<QLabel*>()) {
        EXPECT_FALSE(label->isVisible() && label->text().contains(red))
            << label->text().toStdString();
    }
}

TEST_F(FreePlay, AScreenReaderHearsTheSelectedEvent)
{
    loseAnElection();
    auto* list = window().findChild<panels::events::EventList*>();
    QTest::keyClick(list, Qt::Key_Home);
    QTest::keyClick(list, Qt::Key_Down);
    EXPECT_TRUE(list->accessibleDescription().startsWith("Event 2 at "))
        << list->accessibleDescription().toStdString();
}

TEST_F(FreePlay, TheAnswerAppearsBesideTheRequest)
{
    ASSERT_TRUE(window().startPage().startScenario("cluster raft nodes=3 clients=3\n"));
    runFor(1s);
    run().act("load clients=2 rate=100/s"); // its answers are not meant
    auto* field = window().findChild<RequestField*>()->findChild<QLineEdit*>();
    window().actions()["request"]->trigger();
    for (const auto* request : {"put y 42", "get y"}) {
        field->setText(request);
        QTest::keyClick(field, Qt::Key_Return);
        EXPECT_TRUE(waitUntil([&] { return labelText("answer") == "Play to get the response"; }));
        runFor(300ms);
        EXPECT_TRUE(labelText("answer").startsWith("Response: "));
    }
    EXPECT_TRUE(labelText("answer").contains("42")) << labelText("answer").toStdString();
    EXPECT_TRUE(field->isVisible());
    run().session().undo();
    EXPECT_TRUE(waitUntil([&] { return labelText("answer").isEmpty(); }));
}

TEST_F(FreePlay, F1ListsEveryKeyThatTheSourcesName)
{
    window().actions()["keys"]->trigger();
    QStringList listed;
    for (const auto* label : window().findChild<ShortcutsDialog*>()->findChildren<QLabel*>()) {
        if (label->textInteractionFlags().testFlag(Qt::TextSelectableByMouse)) {
            listed += label->text().split(QStringLiteral("  "));
        }
    }
    const QHash<QString, QString> shownAs{
        {"Left", "←"}, {"Right", "→"},           {"Up", "↑"},   {"Down", "↓"}, {"Return", "Enter"},
        {"A", "A–I"},  {"Backtab", "Shift+Tab"}, {"/", "Alt+/"}};
    const QRegularExpression use("(?:case |== |!= )Qt::(Key_\\w+)");
    int seen = 0;
    QDirIterator files(LIGHTCONE_SOURCE_DIR "/views", {"*.cpp"}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        QFile file(files.next());
        ASSERT_TRUE(file.open(QIODevice::ReadOnly));
        for (const auto& found : use.globalMatch(QString::fromUtf8(file.readAll()))) {
            const int key = QMetaEnum::fromType<Qt::Key>().keyToValue(found.captured(1).toLatin1());
            const auto name = QKeySequence(key).toString();
            EXPECT_TRUE(listed.contains(shownAs.value(name, name)))
                << name.toStdString() << " of " << file.fileName().toStdString();
            ++seen;
        }
    }
    EXPECT_GT(seen, 50);
}

} // namespace
} // namespace lightcone::window
