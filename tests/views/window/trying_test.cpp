// The column of a lesson and what it offers, used as with a mouse.

#include "tests/views/window/real_window.h"
#include "views/dialogs/exports/export_dialog.h"
#include "views/pages/lesson/lesson_column.h"
#include "views/pages/lesson/load_chart.h"
#include "views/panels/timeline/canvas.h"
#include "views/panels/timeline/timeline.h"
#include "views/panels/topology/topology.h"
#include "views/window/stage/filter_bar.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QInputDialog>
#include <QLineEdit>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSlider>
#include <QTest>
#include <QTimer>
#include <QToolButton>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;
using Phase = pages::lesson::LessonPlayer::Phase;

const std::string electionLesson = R"(# An election
# learned: A majority elects.
# try: Crash the leader and watch.
#   button: Crash it
#   do: crash leader; until count(role == leader and up) == 1 within 2s
#   then: Another one leads.
# try: Crash a follower.
#   do: crash n3; run 100ms
#   then: Nobody minds.
# try: Draw a wall.
# task: Leave no leader.
#   goal: count(role == leader and up) == 0
#   hint: Leaders can crash.
#   solution: crash leader; run 10ms
cluster raft nodes=3 seed=5
say "Three servers wait."
fire n1 election
until n1.role == leader within 1s
ask "What happens to n2?" choices "It crashes" | "It stays up, and this answer needs more than one line of the column" answer "It crashes"
  when kind == crash within 1s because "The script says so."
run 20ms
crash n2
run 5ms
restart n2
run 100ms
say "That was all."
)";

const std::string loadLesson = R"(# Load
# control: Network
#   set: latency
#   switch: 1ms "Near" | 20ms "Far"
# control: Rate
#   do: load loop=open rate={}/s
#   slider: 20 | 50 | 200
cluster raft nodes=3 seed=5 clients=4 latency=1ms
until any(role == leader) within 2s
load loop=open rate=20/s
run 500ms
say "Requests come."
)";

class TryingWindow : public RealWindow
{
protected:
    void open(const std::string& text, QSize size = {1280, 800})
    {
        window().setWindowState(Qt::WindowNoState);
        window().resize(size);
        window().open(write("lesson.scenario", text));
        ASSERT_TRUE(reaches(Phase::Reading));
    }

    [[nodiscard]] const pages::lesson::LessonPlayer& player() const { return window().lesson(); }
    [[nodiscard]] pages::lesson::LessonColumn& panel() const
    {
        return *window().findChild<pages::lesson::LessonColumn*>();
    }

    [[nodiscard]] bool reaches(Phase phase) const
    {
        return waitUntil([&] { return player().phase() == phase; });
    }

    [[nodiscard]] QLabel* label(const QString& text) const
    {
        for (auto* each : panel().findChildren<QLabel*>()) {
            if (each->isVisible() && each->text().contains(text)) {
                return each;
            }
        }
        return nullptr;
    }

    [[nodiscard]] bool comesToSay(const QString& text) const
    {
        return waitUntil([&] { return label(text) != nullptr; });
    }

    [[nodiscard]] QPushButton* button(const QString& text) const
    {
        for (auto* each : window().findChildren<QPushButton*>()) {
            if (each->isVisible() && each->isEnabled() && each->text().contains(text)) {
                return each;
            }
        }
        return nullptr;
    }

    void click(const QString& text) const
    {
        ASSERT_TRUE(waitUntil([&] { return button(text) != nullptr; })) << text.toStdString();
        QTest::mouseClick(button(text), Qt::LeftButton);
    }

    void follow(const QString& link) const
    {
        const auto target = QStringLiteral("href=\"%1\"").arg(link);
        ASSERT_TRUE(comesToSay(target)) << link.toStdString();
        emit label(target)->linkActivated(link);
    }

    /// Clicks on until the lesson is in that phase, or says that text.
    void goOnTo(Phase phase, const QString& text = {}) const
    {
        ASSERT_TRUE(waitUntil([&] {
            if (text.isEmpty() ? player().phase() == phase : label(text) != nullptr) {
                return true;
            }
            if (auto* next = player().isAwaitingAnswer() ? button("1   ") : button("Continue")) {
                next->click();
            }
            return false;
        }));
    }

    [[nodiscard]] int count(trace::Kind kind) const
    {
        int found = 0;
        for (std::uint64_t id = 1; id <= run().eventCount(); ++id) {
            found += (*run().trace())[EventId(id)].kind == kind ? 1 : 0;
        }
        return found;
    }

    [[nodiscard]] bool timePasses() const
    {
        const auto from = run().cursor().instant();
        return waitUntil([&] { return run().cursor().instant() > from; });
    }

    [[nodiscard]] QRect placeOf(const QWidget* widget) const
    {
        return {widget->mapTo(&window(), QPoint()), widget->size()};
    }

    /// The stage, the timeline's picture, Back and Continue.
    [[nodiscard]] QList<QRect> places() const
    {
        for (int round = 0; round < 5; ++round) {
            QCoreApplication::processEvents();
        }
        return {placeOf(window().findChild<panels::topology::Topology*>()),
                placeOf(window().findChild<panels::timeline::Canvas*>()),
                placeOf(panel().findChild<QWidget*>("back")),
                placeOf(panel().findChild<QWidget*>("continue"))};
    }
};

TEST_F(TryingWindow, PicturesHaveTheirRoomOnALaptopAndNeverMove)
{
    open(electionLesson);
    const auto first = places();
    EXPECT_EQ(window().size(), QSize(1280, 800));
    EXPECT_EQ(placeOf(&panel()).left(), 0);
    EXPECT_EQ(panel().width(), 330);
    EXPECT_GE(first[0].width(), 940);
    EXPECT_GE(first[0].height(), 340);
    EXPECT_GE(first[1].width(), 915) << "inside its card";
    EXPECT_GE(first[1].height(), 300) << "above the bar";
    goOnTo(Phase::Asking);
    EXPECT_EQ(places(), first);
    EXPECT_GT(button("It stays up")->height(), button("It crashes")->height());
    window().showWarning("Something went wrong.");
    EXPECT_EQ(places(), first);
    EXPECT_NE(label("Something went wrong."), nullptr);
    goOnTo(Phase::Over);
    EXPECT_EQ(places(), first);
    click("Crash it");
    goOnTo(Phase::Trying, "Another one leads.");
    EXPECT_EQ(places(), first);
    window().resize(1920, 1080);
    EXPECT_TRUE(waitUntil([&] { return panel().width() == 420; }));
}

TEST_F(TryingWindow, TheTimelineShowsStepsAndNoQuery)
{
    open(electionLesson);
    const auto& timeline = *window().findChild<panels::timeline::Timeline*>();
    EXPECT_TRUE(timeline.findChild<panels::timeline::Canvas*>()->showsSteps());
    auto* filter = window().findChild<FilterBar*>();
    EXPECT_FALSE(filter->findChild<QLineEdit*>()->isVisible());
    ASSERT_TRUE(filter->button().isVisible());
    filter->button().click();
    EXPECT_TRUE(filter->findChild<QLineEdit*>()->isVisible());
}

TEST_F(TryingWindow, ATextThatCitesASectionNamesThePaper)
{
    open("cluster raft nodes=3\nsay \"Plain.\"\nrun 1ms\nsay \"Cited (§3.4).\"\n");
    EXPECT_EQ(label("Diego Ongaro"), nullptr);
    goOnTo(Phase::Reading, "Cited");
    EXPECT_NE(label("Diego Ongaro"), nullptr);
}

TEST_F(TryingWindow, ALongTextScrolls)
{
    const auto words = QStringLiteral("Many words. ").repeated(200).toStdString();
    open("cluster raft nodes=3\nsay \"Short.\"\nrun 1ms\nsay \"" + words + "\"\n");
    const auto first = places();
    goOnTo(Phase::Reading, "Many words.");
    EXPECT_EQ(places(), first);
    const auto* bar = panel().findChild<QScrollArea*>()->verticalScrollBar();
    EXPECT_GT(bar->maximum(), bar->value());
    EXPECT_EQ(bar->value(), label("Many words.")->y()) << "it begins at the top";
}

TEST_F(TryingWindow, PageKeysTellALessonInThePresentation)
{
    open(electionLesson);
    window().setPresenting(true);
    window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    EXPECT_TRUE(panel().isVisible());
    QTest::keyClick(&window(), Qt::Key_PageDown);
    EXPECT_EQ(player().phase(), Phase::Moving);
    QTest::keyClick(&window(), Qt::Key_PageUp);
    EXPECT_EQ(player().phase(), Phase::Reading);
    window().setPresenting(false);
    EXPECT_TRUE(panel().isVisible());
}

TEST_F(TryingWindow, ALinkLeadsToTheRefusalAndKeepsTheText)
{
    open("cluster raft nodes=3 seed=5 preVote=false\nsay \"Wait.\"\nrun 1ms\n"
         "fire n1 election\nfire n2 election\nrun 30ms\nsay \"One vote each.\" about n2\n");
    goOnTo(Phase::Reading, "Show n2's refusal");
    const auto text = run().cursor().event();
    follow("refusal");
    EXPECT_LT(run().cursor().event(), text);
    EXPECT_EQ((*run().trace())[run().cursor().event()].node, NodeId(2));
    EXPECT_TRUE(comesToSay("n2 refused: "));
    EXPECT_EQ(player().currentLine()->text, "One vote each.");
    follow("now");
    EXPECT_EQ(run().cursor().event(), text);
}

TEST_F(TryingWindow, ARefusalThatIsOverGetsNoLink)
{
    open("cluster raft nodes=1 spares=1\nsay \"Wait.\"\nuntil n1.role == leader\nstart n2\n"
         "request addServer n2\nuntil replied\nsay \"It has caught up.\" about n2\n");
    goOnTo(Phase::Reading, "It has caught up.");
    EXPECT_EQ(label("refusal"), nullptr);
}

TEST_F(TryingWindow, AnActAtAQuestionPlaysOnAndBackReturnsToIt)
{
    open(electionLesson);
    goOnTo(Phase::Asking);
    const auto asked = run().now();
    run().act("crash n3", run().cursor().event());
    EXPECT_TRUE(comesToSay("The run continues without the lesson."));
    EXPECT_TRUE(waitUntil([&] { return run().now() > asked + std::chrono::milliseconds(30); }));
    EXPECT_EQ(count(trace::Kind::Crash), 1) << "the script's crash is left out";
    click("Back");
    ASSERT_TRUE(reaches(Phase::Asking));
    EXPECT_EQ(count(trace::Kind::Crash), 0);
    goOnTo(Phase::Over);
    EXPECT_NE(label("Every answer was right."), nullptr);
}

TEST_F(TryingWindow, AnActOnTheWayBeginsABranchThere)
{
    open(electionLesson);
    const auto before = run().eventCount();
    click("Continue");
    ASSERT_TRUE(waitUntil([&] { return run().eventCount() > before; }));
    ASSERT_EQ(player().phase(), Phase::Moving);
    run().act("crash n3", run().cursor().event());
    ASSERT_TRUE(waitUntil([&] { return count(trace::Kind::Crash) == 1; }));
    EXPECT_TRUE(timePasses());
    EXPECT_EQ(count(trace::Kind::Ask), 0);
    click("Back");
    EXPECT_TRUE(comesToSay("Three servers wait."));
    goOnTo(Phase::Over);
    EXPECT_EQ(count(trace::Kind::Crash), 1);
    EXPECT_EQ(count(trace::Kind::Restart), 1);
}

TEST_F(TryingWindow, ExploringFreelyLeavesScriptAndQuestionBehind)
{
    open(electionLesson);
    goOnTo(Phase::Asking);
    const auto asked = run().now();
    click("Explore freely");
    EXPECT_TRUE(waitUntil([&] { return run().now() > asked + std::chrono::milliseconds(30); }));
    EXPECT_FALSE(panel().isVisible());
    EXPECT_FALSE(run().snapshot().question);
    EXPECT_EQ(count(trace::Kind::Crash), 0);
    click("Back to the lesson");
    EXPECT_TRUE(reaches(Phase::Asking));
}

TEST_F(TryingWindow, PlayAtTheEndPlaysAndOpensNoOtherLesson)
{
    open(electionLesson);
    panel().setLesson({"An election", "Raft", 1, 2, "Another", "another.scenario", {}});
    goOnTo(Phase::Over);
    EXPECT_NE(label("Draw a wall."), nullptr) << "a try without lines is a text";
    const QSignalSpy next(&panel(), &pages::lesson::LessonColumn::nextLessonRequested);
    window().actions()["play"]->trigger();
    EXPECT_TRUE(timePasses());
    EXPECT_EQ(next.count(), 0);
    click("Pause");
    EXPECT_TRUE(comesToSay("The run waits until you act"));
    click("Back");
    EXPECT_TRUE(reaches(Phase::Over));
}

TEST_F(TryingWindow, ATryActsPlaysAndSaysWhatHappened)
{
    open(electionLesson);
    EXPECT_EQ(button("Crash it"), nullptr) << "not before the end";
    goOnTo(Phase::Over);
    const auto end = run().eventCount();
    click("Crash it");
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().branches.size() == 2; }));
    EXPECT_GE(run().eventCount(), end) << "it begins at the lesson's end";
    EXPECT_LT(run().eventCount(), run().snapshot().branch().events) << "and is shown step by step";
    EXPECT_EQ(label("Another one leads."), nullptr);
    goOnTo(Phase::Trying, "Another one leads.");
    EXPECT_EQ(count(trace::Kind::Crash), 2);
    click("Crash a follower.");
    goOnTo(Phase::Trying, "Nobody minds.");
    EXPECT_EQ(count(trace::Kind::Crash), 2);
    click("Crash it");
    click("Back"); // before it is there
    ASSERT_TRUE(reaches(Phase::Over));
    EXPECT_EQ(run().eventCount(), end);
    EXPECT_NE(label("Every answer was right."), nullptr);
}

TEST_F(TryingWindow, ATaskIsJudgedWhilePeopleAct)
{
    open(electionLesson);
    goOnTo(Phase::Over);
    click("Leave no leader.");
    EXPECT_TRUE(comesToSay("Not solved yet")) << "the time before the election does not count";
    EXPECT_NE(label("Right-click a node"), nullptr);
    EXPECT_EQ(label("Leaders can crash."), nullptr);
    follow("hint");
    EXPECT_NE(label("Leaders can crash."), nullptr);
    follow("solution");
    goOnTo(Phase::Trying, "That is one way to do it.");
    EXPECT_EQ(count(trace::Kind::Crash), 2);
    EXPECT_EQ(button("✓"), nullptr) << "watching solves nothing";
    follow("task");
    ASSERT_TRUE(waitUntil([&] { return count(trace::Kind::Crash) == 1; }));
    run().act("crash n3");
    EXPECT_TRUE(timePasses());
    EXPECT_NE(label("Not solved yet"), nullptr);
    run().act("crash n1");
    EXPECT_TRUE(comesToSay("✓  Solved"));
    click("Back");
    ASSERT_TRUE(reaches(Phase::Over));
    EXPECT_NE(button("✓  Leave no leader."), nullptr);
}

const std::string writingLesson = R"(# Writing
# task: Save y.
#   goal: all(store.y == 2)
#   solution: request put y 2; run 1ms; request put y 2; load rate=1/s; run 1s
cluster raft nodes=3 seed=5 clients=2 latency=1ms
fire n1 election
until all(commitIndex == 1) within 1s
say "n1 leads."
)";

TEST_F(TryingWindow, TheRequestsOfATaskAreSentWithAClick)
{
    open(writingLesson);
    goOnTo(Phase::Over);
    click("Save y.");
    ASSERT_TRUE(comesToSay("Not solved yet"));
    EXPECT_EQ(label("put y 2"), nullptr) << "they are part of the hint";
    follow("hint");
    ASSERT_TRUE(comesToSay("Send “put y 2”"));
    EXPECT_EQ(label("put y 2")->text().count("put y 2"), 1);
    EXPECT_NE(label("Set the traffic: rate=1/s"), nullptr);
    follow("send 0");
    EXPECT_TRUE(comesToSay("✓  Solved"));
}

TEST_F(TryingWindow, ATypedRequestLeavesTheChosenClientOrGoesToTheChosenNode)
{
    open(writingLesson);
    goOnTo(Phase::Over);
    const auto sent = [&](NodeId chosen, const QString& words) {
        QTimer typist;
        QObject::connect(&typist, &QTimer::timeout, &typist, [&] {
            if (auto* dialog = qobject_cast<QInputDialog*>(QApplication::activeModalWidget())) {
                dialog->setTextValue(words);
                dialog->accept();
            }
        });
        typist.start(1);
        const int before = count(trace::Kind::Request);
        emit window().findChild<panels::topology::Topology*>()->requestDialogRequested(chosen);
        EXPECT_TRUE(waitUntil([&] { return count(trace::Kind::Request) > before; }));
        auto id = run().eventCount();
        while (id > 1 && (*run().trace())[EventId(id)].kind != trace::Kind::Request) {
            --id;
        }
        const auto& request = (*run().trace())[EventId(id)];
        const auto& about = run().trace()->about();
        const auto sides = about.nameOf(request.node) + " " + about.nameOf(request.peer);
        click("Back");
        EXPECT_TRUE(reaches(Phase::Over));
        return sides;
    };
    EXPECT_EQ(sent(NodeId(2), "put y 2"), "c1 n2");
    EXPECT_EQ(sent(NodeId(2), "put y 2 to n3"), "c1 n3");
    EXPECT_EQ(sent(clientId(2), "put y 2 to n1"), "c2 n1");
}

TEST_F(TryingWindow, FiguresAreThoseThatTheLessonChooses)
{
    window().open(LIGHTCONE_SOURCE_DIR "/resources/scenarios/paxos/two_answers.scenario");
    ASSERT_TRUE(reaches(Phase::Reading));
    goOnTo(Phase::Over);
    click("Paxos's rule");
    ASSERT_TRUE(comesToSay("Answers other than green"));
    ASSERT_TRUE(waitUntil([&] {
        const auto& compared = player().attempt().comparison;
        return compared && compared->metrics;
    }));
    const auto figures = player().attempt().comparison.value().metrics.value();
    EXPECT_GT(figures[0].values.at(0).number, 0);
    EXPECT_EQ(figures[1].values.at(0).number, 0);
}

TEST_F(TryingWindow, AControlGoesOnFromTheSameTimeAndComparesBothChoices)
{
    open(loadLesson);
    goOnTo(Phase::Over);
    const auto end = run().now();
    const auto& compared = player().attempt().comparison;
    const auto figures = [&] {
        EXPECT_TRUE(waitUntil([&] { return compared && compared->metrics; }));
        return compared.value().metrics.value();
    };
    (void)places(); // lets the layout settle
    const auto place = placeOf(button("Far"));
    click("Far");
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().branch().name == "Network: Far"; }));
    EXPECT_GE(run().now(), end);
    EXPECT_EQ(run().trace()->about().seed, 5U);
    EXPECT_TRUE(timePasses());
    EXPECT_GT(figures()[1].values.at(1).number, figures()[0].values.at(1).number.value() + 20e6);
    ASSERT_TRUE(comesToSay("P99 latency (completed)"));
    EXPECT_TRUE(label("P99 latency (completed)")->text().contains("Near"));
    EXPECT_TRUE(button("Far")->isChecked());
    EXPECT_EQ(placeOf(button("Far")), place);
    auto* slider = panel().findChild<QSlider*>();
    QTest::mouseClick(slider, Qt::LeftButton, {}, {slider->width() - 2, 8});
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().branch().name == "Rate: 200"; }));
    EXPECT_GT(figures()[1].values.at(3).number, figures()[0].values.at(3).number);
    EXPECT_NE(player().scenario(), run().trace()->about().scenario);
    EXPECT_NE(run().trace()->about().scenario.find("latency=20ms"), std::string::npos);
    EXPECT_TRUE(timePasses());
    click("Back");
    ASSERT_TRUE(reaches(Phase::Over));
    EXPECT_TRUE(button("Near")->isChecked());
}

TEST_F(TryingWindow, AControlComesWithItsTextAndDrawsTheLessonsFigures)
{
    open(R"(# Sizes
# control: Servers
#   set: nodes
#   switch: 3 "Three" | 5 "Five" | 1 "One"
#   from: "Switch"
#   figure: "Still running" more count(up) of 5
#   span: 1s
cluster raft nodes=3 seed=5
say "First."
run 1ms
crash n3
say "Switch now."
run 1ms
say "Last."
)");
    EXPECT_EQ(button("Five"), nullptr);
    goOnTo(Phase::Reading, "Switch now.");
    click("Five");
    ASSERT_TRUE(comesToSay("4 of 5"));
    EXPECT_NE(label("2 of 5"), nullptr);
    EXPECT_NE(label("Still running"), nullptr);
    EXPECT_NE(label("in full plus 1"), nullptr);
    EXPECT_EQ(label("Slowest"), nullptr);
    click("Back");
    ASSERT_TRUE(reaches(Phase::Reading));
    EXPECT_EQ(player().currentLine()->text, "Switch now.");
}

TEST_F(TryingWindow, ATaskSaysWhatIsMissingAndHasButtons)
{
    open(R"(# Writing
# task: Save y.
#   goal: all(store.y == 2)
#   else: Nobody has y yet.
#   never: kind == crash
#   else: A server has crashed.
#   button: Write y
#   do: request put y 2
#   soluton: request put y 2
cluster raft nodes=3 seed=5 latency=1ms
fire n1 election
until all(commitIndex == 1) within 1s
say "n1 leads."
)");
    EXPECT_TRUE(comesToSay("Line 9 of this lesson"));
    goOnTo(Phase::Over);
    click("Save y.");
    EXPECT_TRUE(comesToSay("Nobody has y yet."));
    run().act("crash n3");
    EXPECT_TRUE(comesToSay("A server has crashed."));
    EXPECT_EQ(button("Write y"), nullptr);
    follow("task");
    EXPECT_TRUE(comesToSay("Nobody has y yet."));
    run().act("request put y 2", EventId(run().eventCount() - 3));
    EXPECT_TRUE(comesToSay("changes earlier events"));
    follow("task");
    EXPECT_TRUE(comesToSay("Nobody has y yet."));
    click("Write y");
    EXPECT_TRUE(comesToSay("✓  Solved"));
}

TEST_F(TryingWindow, ATaskCanNeedAControlAndItsSolutionUsesTheLessonsWords)
{
    open(R"(# Far
# try: Wait.
#   do: run 1ms
# task: Get a slow answer.
#   goal: kind == reply and latency > 30ms
#   button: Write y
#   do: request put y 2
#   solution: set latency=20ms; crash n3; request put y 2; until replied within 1s
# control: Network
#   set: latency
#   switch: 1ms "Near" | 20ms "Far"
cluster raft nodes=3 seed=5 latency=1ms
stage timeline
rename node n1 "A"
rename node n3 "Cleo"
fire n1 election
until all(commitIndex == 1) within 1s
say "A is a leader." about n1
)");
    ASSERT_TRUE(comesToSay(">A</b> is a leader."));
    goOnTo(Phase::Over);
    click("Get a slow answer.");
    EXPECT_TRUE(comesToSay("click “Show everything”")) << "no nodes are drawn";
    EXPECT_EQ(button("Wait."), nullptr);
    follow("solution");
    goOnTo(Phase::Trying, "That is one way to do it.");
    for (const auto* step : {"Network: Far", "Crash Cleo", "Write y", "Wait for the result"}) {
        EXPECT_NE(label(step), nullptr) << step;
    }
    const auto comesToChoose = [this](const QString& choice) {
        return waitUntil([&] {
            return button(choice) != nullptr && button(choice)->isChecked()
                && !player().isInTransition();
        });
    };
    EXPECT_TRUE(comesToChoose("Far"));
    follow("task");
    ASSERT_TRUE(comesToChoose("Near"));
    EXPECT_TRUE(waitUntil([&] {
        const auto* status = label("Not solved yet");
        const auto* request = button("Write y");
        return status != nullptr && request != nullptr
            && status->y() > request->parentWidget()->y();
    })) << "what changes stands below the buttons";
    click("Far");
    ASSERT_TRUE(comesToChoose("Far"));
    click("Write y");
    EXPECT_TRUE(comesToSay("✓  Solved"));
}

TEST_F(TryingWindow, AnOpenLessonIsFollowedAndStaysAtItsStep)
{
    open(electionLesson);
    goOnTo(Phase::Reading, "The script says so.");
    auto edited = electionLesson;
    edited.replace(edited.find("The script says so."), 19, "It was planned.");
    edited.insert(edited.find("fire n1"), "say \"A new text.\"\n");
    write("lesson.scenario", edited);
    ASSERT_TRUE(comesToSay("It was planned."));
    EXPECT_NE(label("Right: It crashes"), nullptr);
    EXPECT_EQ(player().outline().texts().size(), 4U);
}

TEST_F(TryingWindow, APageWithoutSolutionsIsTheLessonAlsoWhileASolutionIsShown)
{
    open(electionLesson);
    goOnTo(Phase::Over);
    const common::theme::Theme theme;
    const auto page = [&](const QString& name, bool solutions) {
        window().actions()["export"]->trigger();
        const QPointer dialog = window().findChildren<dialogs::exports::ExportDialog*>().last();
        dialog->addOffers(
            dialogs::exports::ExportOfferFactory(theme, run())
                .webPageOffers(QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources"), {}));
        dialog->selectOffer(QStringLiteral("Web page"));
        dialog->findChild<QCheckBox*>()->setChecked(solutions);
        dialog->findChildren<QLineEdit*>().last()->setText(folder.filePath(name));
        dialog->findChild<QDialogButtonBox*>()->buttons().front()->click();
        EXPECT_TRUE(waitUntil([&] { return !dialog || !dialog->isVisible(); }));
        return QString::fromStdString(language::readText(folder.filePath(name).toStdString()));
    };
    EXPECT_TRUE(page("with.html", true).contains("crash leader"));
    const auto lesson = page("without.html", false);
    EXPECT_TRUE(lesson.contains("Leaders can crash.") && !lesson.contains("crash leader"));
    click("Leave no leader.");
    follow("solution");
    goOnTo(Phase::Trying, "That is one way to do it.");
    EXPECT_TRUE(page("later.html", false) == lesson);
}

TEST_F(TryingWindow, ACaptionIsMeasuredOverASecond)
{
    open("cluster raft nodes=3 seed=5 latency=1ms\nuntil any(role == leader)\nsay \"Calm.\"\n"
         "load loop=open arrivals=even rate=130/s\nrun 2003ms\nsay \"Busy.\"\n");
    goOnTo(Phase::Reading, "Busy.");
    const auto words = panel().findChild<pages::lesson::LoadChart*>()->accessibleName();
    EXPECT_TRUE(words.contains("Responses per second: 130")) << words.toStdString();
    EXPECT_TRUE(words.contains("over the last 1")) << words.toStdString();
}

TEST_F(TryingWindow, OffersAreTranslatedAlsoAfterAChangeOfLanguageInATry)
{
    write("lesson.zh_CN.txt", "Crash it\n= 崩溃\nAnother one leads.\n= 换了领导者。\n");
    open(electionLesson);
    goOnTo(Phase::Over);
    click("Crash a follower.");
    goOnTo(Phase::Trying, "Nobody minds.");
    const QPointer old = &window();
    window().actions()["chinese"]->trigger();
    ASSERT_TRUE(waitUntil([&] { return old != &window(); }));
    click("崩溃");
    EXPECT_TRUE(waitUntil([&] {
        panel().findChild<QPushButton*>("continue")->click();
        return label("换了领导者。") != nullptr;
    }));
    EXPECT_EQ(count(trace::Kind::Crash), 2) << "it begins from the lesson, not from the other try";
}

} // namespace
} // namespace lightcone::window
