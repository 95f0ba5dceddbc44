#include "tests/support/waiting.h"
#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/dialogs/general/fault_dialogs.h"
#include "views/dialogs/general/run_until_dialog.h"
#include "views/pages/compare/compare_page.h"
#include "views/pages/compare/node_diff.h"
#include "views/window/main_window.h"
#include "views/window/parts/notice_bar.h"

#include <QAbstractItemModelTester>
#include <QCoreApplication>
#include <QLabel>
#include <QPushButton>
#include <QScreen>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <gtest/gtest.h>

namespace lightcone::window {
namespace {

TEST(Fuzzy, PrefersBeginningsOfWordsAndRuns)
{
    EXPECT_FALSE(fuzzyScore("xyz", "Crash n3"));
    ASSERT_TRUE(fuzzyScore("cn3", "Crash n3"));
    EXPECT_GT(*fuzzyScore("sb", "Step back"), *fuzzyScore("sb", "Disable"));
    EXPECT_GT(*fuzzyScore("step", "Step"), *fuzzyScore("step", "Save the epilogue"));
    EXPECT_TRUE(fuzzyScore("", "anything"));
}

TEST(Fuzzy, ListsTheBestFirst)
{
    CommandModel model({{"Go to event", "Timeline", "Ctrl+G", {}},
                        {"Crash n3", "Faults", {}, {}},
                        {"Compare branches", "Timeline", {}, {}}});
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    EXPECT_EQ(model.rowCount({}), 3);
    model.setFilterText("crn");
    ASSERT_GE(model.rowCount({}), 1);
    EXPECT_EQ(model.index(0).data().toString(), "Crash n3");
    model.setFilterText("timeline go");
    ASSERT_EQ(model.rowCount({}), 1);
    EXPECT_EQ(model.index(0).data(CommandModel::KeysRole).toString(), "Ctrl+G");
}

TEST_F(Opened, CursorFollowsTheEndUntilTheUserStepsBack)
{
    transport.goToEnd();
    EXPECT_EQ(cursor.event(), EventId(18));
    session->grow(3);
    settle();
    EXPECT_EQ(cursor.event(), EventId(21));
    transport.stepBack();
    EXPECT_EQ(cursor.event(), EventId(20));
    session->grow(3);
    settle();
    EXPECT_EQ(cursor.event(), EventId(20));
    transport.stepForward();
    EXPECT_EQ(cursor.event(), EventId(21));
}

TEST_F(Opened, StepAtTheEndRunsTheEngine)
{
    transport.goToEnd();
    transport.stepForward();
    EXPECT_EQ(last(), "step 1");
    transport.play();
    EXPECT_EQ(last(), "play");
    settle();
    EXPECT_TRUE(transport.isPlaying());
    transport.pause();
    EXPECT_EQ(last(), "pause");
}

TEST_F(Opened, OpenQuestionBlocksTheEngine)
{
    session->change([](auto& snapshot) { snapshot.question = {3, "Who leads?", {"n1", "n2"}}; });
    settle();
    session->log.clear();
    transport.goToEnd();
    EXPECT_EQ(transport.whyCannotPlay(), QStringLiteral("Answer the question first."));
    transport.play();
    transport.stepForward();
    EXPECT_TRUE(session->log.empty());
    session->change([](auto& snapshot) { snapshot.question.reset(); });
    settle();
    EXPECT_TRUE(transport.whyCannotPlay().isEmpty());
    transport.play();
    EXPECT_FALSE(session->log.empty());
}

TEST_F(Opened, PlayingInThePastMovesOnlyTheCursor)
{
    transport.setPace(9); // ×1
    transport.goTo(EventId(5));
    transport.play();
    EXPECT_TRUE(session->log.empty());
    EXPECT_TRUE(
        QTest::qWaitFor([&] { return cursor.event() > EventId(5); }, test::longestWait.count()));
    // At the end the engine continues.
    EXPECT_TRUE(QTest::qWaitFor([&] { return last() == "play"; }, test::longestWait.count()));
}

TEST_F(Opened, StepsByTheEventsOfTheSelectedNode)
{
    cursor.setNode(NodeId(2));
    transport.goTo(EventId(3));
    transport.goToNextOfNode();
    EXPECT_EQ(cursor.event(), EventId(8));
    transport.goToNextOfNode();
    EXPECT_EQ(cursor.event(), EventId(9));
    transport.goToPreviousOfNode();
    EXPECT_EQ(cursor.event(), EventId(8));
}

TEST_F(Opened, SpeedsCoverTheWholeRange)
{
    EXPECT_DOUBLE_EQ(common::run::PlaybackController::paceAt(0).factor, 0.001);
    EXPECT_EQ(
        common::run::PlaybackController::paceAt(common::run::PlaybackController::paceCount - 1)
            .kind,
        session::Pace::Kind::Unbounded);
    for (int place = 1; place + 1 < common::run::PlaybackController::paceCount; ++place) {
        if (place != common::run::PlaybackController::defaultPace) {
            EXPECT_GT(common::run::PlaybackController::paceAt(place).factor,
                      common::run::PlaybackController::paceAt(place - 1).factor);
        }
    }
    EXPECT_EQ(common::run::PlaybackController::paceAt(transport.pace()), session::lessonPace);
}

TEST_F(Opened, ASpeedThatAnEarlierVersionStoredStays)
{
    const auto file = folder.filePath(QStringLiteral("old.ini"));
    const auto read = [&](int stored) {
        QSettings(file, QSettings::IniFormat).setValue("run/pace", stored);
        return common::run::PlaybackController::paceText(
            Settings(file).pace(common::run::PlaybackController::defaultPace));
    };
    EXPECT_EQ(read(3), "×1/100 speed");
    EXPECT_EQ(read(9), "×1 speed");
    EXPECT_EQ(read(13), "as fast as possible");
    EXPECT_EQ(read(5), "lesson speed") << "it was the default";
}

TEST_F(Opened, LiveRunHasNoSpeed)
{
    transport.goToEnd();
    EXPECT_FALSE(transport.followsRealNodes());
    session->change(
        [](auto& snapshot) { snapshot.branches.back().abilities = session::realNodeAbilities; });
    settle();
    EXPECT_TRUE(transport.followsRealNodes());
    transport.stepBack();
    EXPECT_FALSE(transport.followsRealNodes()) << "what is past can be replayed at any speed";
    transport.goToEnd();
    session->change([](session::Snapshot& snapshot) {
        for (auto& branch : snapshot.branches) {
            branch.abilities = session::whatIfAbilities;
        }
    });
    settle();
    EXPECT_FALSE(transport.followsRealNodes()) << "a simulation from there has a pace";
}

TEST_F(Opened, EqualNodesAreLeftOut)
{
    session::StatePtr one;
    session::StatePtr other;
    const auto branch = session->snapshot().current;
    session->stateAt(branch, EventId(10), [&](session::StatePtr state) { one = state; });
    session->stateAt(branch, EventId(12), [&](session::StatePtr state) { other = state; });
    const auto diffs = pages::compare::diffOf(*one, *other);
    ASSERT_EQ(diffs.size(), 1U);
    EXPECT_EQ(diffs[0].node, NodeId(1));
    EXPECT_FALSE(diffs[0].changes.empty());
}

TEST_F(Opened, APartitionIsALineOfTheScenarioLanguage)
{
    dialogs::general::PartitionDialog dialog(run.trace()->about(), NodeId(3), nullptr);
    EXPECT_EQ(dialog.scenarioLine(), "partition {n1 n2} {n3}");
    dialog.findChildren<QComboBox*>().last()->setCurrentIndex(0);
    EXPECT_EQ(dialog.scenarioLine(), "");
}

TEST_F(Opened, ASlowLinkIsALineOfTheScenarioLanguage)
{
    dialogs::general::LinkDialog dialog(run.trace()->about(), NodeId(1), NodeId(2), nullptr);
    EXPECT_EQ(dialog.scenarioLine(), "link n1 n2 latency=50ms");
    dialog.findChild<QCheckBox*>()->setChecked(true);
    dialog.findChildren<QDoubleSpinBox*>().first()->setValue(5);
    EXPECT_EQ(dialog.scenarioLine(), "link n1 -> n2 latency=50ms loss=5%");
}

TEST_F(Opened, RunUntilShowsWhereTheQuestionIsWrong)
{
    auto* dialog = new dialogs::general::RunUntilDialog(theme, cursor, run, {}, "n1 (", nullptr);
    const QSignalSpy started(dialog, &dialogs::general::RunUntilDialog::started);
    session->syntaxError = "expected a comparison";
    QPushButton* go = nullptr;
    for (auto* each : dialog->findChildren<QPushButton*>()) {
        go = each->isDefault() ? each : go;
    }
    ASSERT_NE(go, nullptr);
    go->click();
    EXPECT_EQ(started.count(), 0);
    bool shown = false;
    for (const auto* label : dialog->findChildren<QLabel*>()) {
        shown = shown || label->text().startsWith("  ^\nexpected a comparison");
    }
    EXPECT_TRUE(shown);
    session->syntaxError.clear();
    go->click();
    EXPECT_EQ(started.count(), 1);
    EXPECT_EQ(last(), "until n1 (");
}

TEST_F(Opened, SettingsKeepTheNewestFilesFirst)
{
    QFile one(folder.filePath("a.scenario"));
    QFile two(folder.filePath("b.scenario"));
    ASSERT_TRUE(one.open(QIODevice::WriteOnly) && two.open(QIODevice::WriteOnly));
    settings.addRecent(one.fileName());
    settings.addRecent(two.fileName());
    settings.addRecent(one.fileName());
    EXPECT_EQ(settings.recent(), QStringList({one.fileName(), two.fileName()}));
    two.remove();
    EXPECT_EQ(settings.recent(), QStringList({one.fileName()}));
}

TEST_F(Opened, TheWindowActsOnTheSelectedNode)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    settle();
    cursor.setNode(NodeId(1));
    settle();
    window.actions()["crash"]->trigger();
    EXPECT_EQ(last(), "act crash n1 @18");
    cursor.setNode(NodeId(3));
    settle();
    EXPECT_EQ(window.actions()["crash"]->text(), "Restart");
    window.actions()["crash"]->trigger();
    EXPECT_EQ(last(), "act restart n3 @18");
}

TEST_F(Opened, TheWindowOffersOnlyWhatCanBeDone)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    settle();
    EXPECT_FALSE(window.actions()["undo"]->isEnabled());
    EXPECT_TRUE(window.actions()["compare"]->isEnabled());
    session->undoable = true;
    session->fork(EventId(4), "what if");
    session->refused["crash n1"] = "n1 is down already";
    cursor.setNode(NodeId(1));
    settle();
    EXPECT_TRUE(window.actions()["undo"]->isEnabled());
    EXPECT_FALSE(window.actions()["crash"]->isEnabled());
    EXPECT_EQ(window.actions()["crash"]->toolTip(), "n1 is down already");
}

TEST_F(Opened, ObserversSeeWhyActionsAreDisabled)
{
    const MainWindow window({theme, cursor, run, transport, settings, services});
    session->refused["heal"] = "n1: observers cannot inject faults";
    session->refused["request put x 1"] = "n1: requests are an operator's";
    session->grow(1);
    settle();
    for (const auto* id : {"crash", "partition", "isolate", "slowLink", "heal"}) {
        EXPECT_FALSE(window.actions()[id]->isEnabled()) << id;
        EXPECT_EQ(window.actions()[id]->toolTip(), "n1: observers cannot inject faults") << id;
    }
    const auto* send = window.findChild<QWidget*>(QStringLiteral("requestMenu"));
    ASSERT_NE(send, nullptr);
    EXPECT_FALSE(send->isEnabled());
    EXPECT_EQ(send->toolTip(), "n1: requests are an operator's");
    EXPECT_FALSE(window.actions()["send"]->isEnabled());
    EXPECT_TRUE(window.actions()["fork"]->isEnabled());
    session->change([](auto& snapshot) {
        snapshot.branches.back().abilities = session::recordingAbilities(true);
    });
    settle();
    EXPECT_FALSE(window.actions()["fork"]->isEnabled());
    session->change([](auto& snapshot) { snapshot.branches.back().abilities = {}; });
    session->refused.clear();
    session->grow(1);
    settle();
    EXPECT_TRUE(send->isEnabled());
    EXPECT_TRUE(window.actions()["partition"]->isEnabled());
    EXPECT_EQ(window.actions()["partition"]->toolTip(), "Partition (Ctrl+P)");
}

TEST_F(Opened, ActionsContinueARecording)
{
    const MainWindow window({theme, cursor, run, transport, settings, services});
    session->change([](auto& snapshot) {
        snapshot.branches.back().abilities = session::recordingAbilities(true);
    });
    cursor.setNode(NodeId(1));
    transport.goToEnd();
    settle();
    EXPECT_EQ(transport.whyCannotPlay(), QStringLiteral("This is the end of the trace."));
    for (const auto* id : {"crash", "partition", "send", "fork", "saveScenario"}) {
        EXPECT_TRUE(window.actions()[id]->isEnabled()) << id;
    }
    session->change([](auto& snapshot) { snapshot.branches.back().abilities = {}; });
    settle();
    EXPECT_TRUE(transport.whyCannotPlay().isEmpty()) << "what it became is no recording any more";
}

TEST_F(Opened, ScenarioThatHasNotStartedIsComparedAsAWhole)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    const auto lesson = [](const char* name) {
        return QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios/%1.scenario")
            .arg(QLatin1String(name));
    };
    const auto path = lesson("raft/an_election");
    auto opened = session::openFile(path.toStdString());
    ASSERT_TRUE(opened) << opened.error().text();
    run.open(std::move(*opened));
    window.setPath(path);
    settle();
    ASSERT_EQ(run.eventCount(), 0U);
    EXPECT_TRUE(window.actions()["compare"]->isEnabled());
    window.compareWith({{}, lesson("paxos/one_proposer"), QStringLiteral("One proposer"), {}});
    auto* compared = window.findChild<pages::compare::ComparePage*>();
    ASSERT_NE(compared, nullptr);
    EXPECT_GT(compared->side(0).trace()->size(), 100U);
    EXPECT_GT(compared->side(1).trace()->size(), 50U);
    EXPECT_TRUE(testing_support::waitUntil([&] { return compared->isUpToDate(); }));
}

TEST_F(Opened, WindowFillsASmallScreen)
{
    const MainWindow window({theme, cursor, run, transport, settings, services});
    const auto room = window.screen()->availableSize();
    const bool small = room.width() < 1400 || room.height() < 900;
    EXPECT_EQ(window.windowState().testFlag(Qt::WindowMaximized), small);
    const auto minimum = window.minimumSizeHint();
    EXPECT_LE(window.width(), std::max(room.width(), minimum.width()));
    EXPECT_LE(window.height(), std::max(room.height(), minimum.height()));
}

TEST_F(Opened, SuccessMessagesAreNotShownAsProblems)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    const auto* notice = window.findChild<NoticeBar*>();
    ASSERT_NE(notice, nullptr);
    EXPECT_TRUE(notice->isHidden());
    window.showNotice(QStringLiteral("Saved."));
    EXPECT_FALSE(notice->isHidden());
    EXPECT_EQ(notice->property("kind"), QStringLiteral("told"));
    window.showWarning(QStringLiteral("The disk is full."));
    EXPECT_EQ(notice->property("kind"), QStringLiteral("problem"));
    EXPECT_EQ(notice->findChild<QLabel*>()->text(), QStringLiteral("The disk is full."));
}

TEST_F(Opened, PanelOfNodesAppearsForRealNodes)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    const auto& panel = window.stage().panel(PanelId::Nodes);
    settle();
    EXPECT_FALSE(panel.offered);
    session->change([](session::Snapshot& now) { now.nodes.emplace_back().name = "n1"; });
    settle();
    EXPECT_TRUE(panel.offered);
    window.resetLayout();
    EXPECT_TRUE(panel.offered);

    window.revealPanel(PanelId::Nodes);
    session->change([](session::Snapshot& now) { now.nodes.clear(); });
    settle();
    EXPECT_FALSE(panel.offered);
    EXPECT_TRUE(window.stage().isShown(PanelId::Timeline)) << "it takes the place, not the charts";
}

TEST_F(Opened, ThePaletteKnowsNodesRequestsAndPanels)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    settle();
    QStringList texts;
    for (const auto& command : window.commands()) {
        texts << command.text;
    }
    for (const auto* expected : {"crash n2", "request put x 1", "Checks", "Fork here"}) {
        EXPECT_TRUE(texts.contains(QString::fromLatin1(expected))) << expected;
    }
}

TEST_F(Opened, TitleCountsUnjudgedInvariantsSeparately)
{
    MainWindow window({theme, cursor, run, transport, settings, services});
    session->change([](session::Snapshot& now) {
        now.checks[0] = {now.checks[0].card,
                         analysis::checkers::Verdict::notChecked("n2 was killed"), EventId(9)};
        now.checks[1] = {now.checks[1].card, analysis::checkers::Verdict::violated("two leaders"),
                         EventId(9)};
    });
    settle();
    QStringList texts;
    for (const auto& command : window.commands()) {
        texts << command.text;
    }
    EXPECT_TRUE(texts.contains("Checks 1/2, 1?"));
}

TEST_F(Opened, OnlyRealNodesAreCalledLive)
{
    const MainWindow window({theme, cursor, run, transport, settings, services});
    const auto saysLive = [&](const session::Abilities& can) {
        session->change([&](auto& snapshot) { snapshot.branches.back().abilities = can; });
        settle();
        return std::ranges::any_of(window.findChildren<QLabel*>(), [](const QLabel* label) {
            return label->text().endsWith("· live") || label->text().startsWith("Live");
        });
    };
    EXPECT_TRUE(saysLive(session::realNodeAbilities));
    EXPECT_FALSE(saysLive(session::whatIfAbilities));
    EXPECT_FALSE(saysLive(session::recordingAbilities(false)));
}

} // namespace
} // namespace lightcone::window
