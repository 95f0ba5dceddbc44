// The start page over the whole window, with real runs.

#include "tests/views/real_run.h"
#include "tests/views/window/opened.h"
#include "views/dialogs/general/find_run_dialog.h"
#include "views/pages/compare/compare_page.h"
#include "views/pages/lesson/lesson_column.h"
#include "views/window/lesson/lesson_authoring.h"

#include <QFile>
#include <QMenuBar>
#include <QPushButton>
#include <QSpinBox>
#include <QTest>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;

const QString raftLessons = QStringLiteral(LIGHTCONE_SOURCE_DIR "/resources/scenarios/raft/");

class StartWindow : public Opened
{
protected:
    StartWindow()
    {
        theme.setReducedMotion(true);
        services.open = [](const std::string& path, const Progress&) {
            return session::openFile(path);
        };
        services.openText = [](const std::string& text) { return session::openScenario(text); };
        services.lessonGroups = [](const QString&) {
            return std::vector{panels::library::LessonGroup{
                "Consensus",
                "Raft",
                "A log.",
                {{"An election", "Who leads? One of five.", raftLessons + "an_election.scenario",
                  2},
                 {"A vote is kept",
                  "Why?",
                  raftLessons + "a_vote_is_kept.scenario",
                  1,
                  {"forgetsVote"}},
                 {"A split vote", "Who wins?", raftLessons + "a_split_vote.scenario", 1}}}};
        };
        window = std::make_unique<MainWindow>(
            WindowContext{theme, cursor, run, transport, settings, services});
        window->show();
        window->resize(1280, 800);
        settle();
    }

    StartCommands& start() { return window->startPage(); }

    std::unique_ptr<MainWindow> window;
};

TEST_F(StartWindow, CoversThePanelsUntilALessonOpens)
{
    start().show();
    settle();
    auto& page = start().page();
    EXPECT_EQ(page.geometry().bottomRight(), window->rect().bottomRight());
    EXPECT_EQ(page.lessons().topLevelItem(0)->text(2), "Who leads?");
    page.lessons().setFocus();
    for (int i = 0; i < 20; ++i) {
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        ASSERT_TRUE(page.isAncestorOf(QApplication::focusWidget())) << "the page hides it";
    }
    page.lessons().setFocus();
    QTest::keyClick(&page.lessons(), Qt::Key_Return);
    ASSERT_TRUE(waitUntil([&] { return !start().isShown() && window->lesson().isNarrating(); }));
    EXPECT_EQ(window->path(), raftLessons + "an_election.scenario");
}

TEST_F(StartWindow, RemembersTheLessonThatFollowed)
{
    window->open(raftLessons + "an_election.scenario");
    emit window->findChild<pages::lesson::LessonColumn*>()->nextLessonRequested();
    EXPECT_EQ(window->path(), raftLessons + "a_vote_is_kept.scenario");
    EXPECT_EQ(settings.recent().value(0), raftLessons + "a_vote_is_kept.scenario");
}

TEST_F(StartWindow, EscapeReturnsToTheOpenRun)
{
    const auto events = run.eventCount();
    window->actions()["startPage"]->trigger();
    ASSERT_TRUE(start().isShown());
    QTest::keyClick(&start().page().lessons(), Qt::Key_Escape);
    EXPECT_FALSE(start().isShown());
    EXPECT_EQ(run.eventCount(), events);
    EXPECT_TRUE(window->centralWidget()->isAncestorOf(window->focusWidget()));
}

TEST_F(StartWindow, RemembersFinishedLessons)
{
    EXPECT_EQ(start().page().nextLesson(), nullptr) << "nothing is read before the page is shown";
    settings.markFinished("/elsewhere/raft/an_election.scenario");
    start().refresh();
    ASSERT_NE(start().page().nextLesson(), nullptr);
    EXPECT_EQ(start().page().nextLesson()->title, "A vote is kept");
}

TEST_F(StartWindow, StartsARunFromItsSettings)
{
    ASSERT_TRUE(start().startScenario("cluster paxos seed=7\n"));
    ASSERT_TRUE(run.trace());
    EXPECT_EQ(run.trace()->about().card.id, "paxos");
    EXPECT_EQ(run.trace()->about().seed, 7);
}

TEST_F(StartWindow, BreaksALessonWithItsMistake)
{
    EXPECT_FALSE(window->actions()["breakIt"]->isEnabled());
    window->open(raftLessons + "a_vote_is_kept.scenario");
    ASSERT_TRUE(window->actions()["breakIt"]->isEnabled());
    window->actions()["breakIt"]->trigger();
    auto* both = window->findChild<pages::compare::ComparePage*>();
    ASSERT_NE(both, nullptr);
    ASSERT_TRUE(waitUntil([&] { return both->isUpToDate(); }));
    EXPECT_TRUE(both->compared().violatedChecks(0).empty());
    EXPECT_FALSE(both->compared().runs.aligned.fork) << "it is measured from the start";
    const auto* broken = both->findChild<QLabel*>("verdict");
    ASSERT_NE(broken, nullptr);
    EXPECT_TRUE(broken->text().contains("election safety")) << broken->text().toStdString();
    EXPECT_TRUE(broken->text().contains("n2 leads term 1, and so did n1"));
    const auto& trace = *both->side(1).trace();
    const auto shown = both->side(1).currentEvent();
    ASSERT_LT(shown.value, trace.size()) << "stops where the promise breaks";
    EXPECT_EQ(trace[shown].at, trace[both->compared().violatedChecks(1).at(0).recorded].at);
    EXPECT_TRUE(both->findChild<QLabel*>("mistake")->text().contains("does not persist its vote"));
    both->findChild<QPushButton*>("back")->click();
    EXPECT_FALSE(both->isVisible());
}

TEST_F(StartWindow, BreakItPlaysUpToTheBrokenPromise)
{
    window->open(raftLessons + "a_vote_is_kept.scenario");
    theme.setReducedMotion(false);
    window->actions()["breakIt"]->trigger();
    auto* both = window->findChild<pages::compare::ComparePage*>();
    const auto* verdict = both->findChild<QLabel*>("verdict");
    const auto broken = both->compared().violatedChecks(1).at(0).recorded;
    ASSERT_TRUE(both->isPlaying());
    int frames = 0;
    for (; frames < 1000 && both->isPlaying(); ++frames) {
        EXPECT_FALSE(verdict->isVisibleTo(both)) << "nothing is told before it happens";
        both->advancePlayback(std::chrono::milliseconds(100));
    }
    EXPECT_GT(frames, 20);
    EXPECT_LT(frames, 130);
    EXPECT_TRUE(waitUntil([&] { return verdict->isVisible(); }));
    for (std::size_t i = 0; i < 2; ++i) {
        EXPECT_EQ(both->side(i).run().cursor().instant(), (*both->side(1).trace())[broken].at);
    }
}

TEST_F(StartWindow, PresentsOnlyThePictures)
{
    const auto shown = [&](PanelId id) {
        return window->stage().panel(id).content->isVisibleTo(window.get());
    };
    window->setPresenting(true);
    EXPECT_TRUE(shown(PanelId::Cluster));
    EXPECT_FALSE(shown(PanelId::Episodes));
    EXPECT_TRUE(shown(PanelId::Timeline));
    EXPECT_TRUE(window->menuBar()->isHidden());
    window->setPresenting(false);
    EXPECT_TRUE(shown(PanelId::Episodes));
    EXPECT_TRUE(shown(PanelId::Timeline));
    EXPECT_FALSE(window->menuBar()->isHidden());
}

TEST_F(StartWindow, FollowsALessonWhileItIsWritten)
{
    auto* writer = window->findChild<LessonAuthoring*>();
    ASSERT_NE(writer, nullptr);
    const auto path = folder.filePath("mine.scenario");
    ASSERT_TRUE(writer->watchFile(path));
    ASSERT_TRUE(QFile::exists(path)) << "a new file begins with a template";
    EXPECT_EQ(run.trace()->about().members.size(), 3);
    const auto write = [&](const QByteArray& text) {
        QFile file(path);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly | QIODevice::Truncate));
        file.write(text);
    };
    write("cluster raft nodes=5\nsay \"Five.\"\n");
    EXPECT_TRUE(waitUntil([&] { return run.trace() && run.trace()->about().members.size() == 5; }));
    write("cluster raft nodes=\n");
    auto* notice = window->findChild<NoticeBar*>();
    EXPECT_TRUE(waitUntil([&] { return notice->isVisible(); }));
    EXPECT_EQ(run.trace()->about().members.size(), 5) << "an error leaves the run that worked";
}

TEST_F(StartWindow, FindsARunThatBreaksAPromiseAndOpensIt)
{
    testing_support::perform(run, "cluster raft nodes=3 mistake=noConsistencyCheck\nrun 500ms");
    window->actions()["find"]->trigger();
    auto* dialog = window->findChild<dialogs::general::FindRunDialog*>();
    auto* search = dialog->findChild<QPushButton*>("search");
    auto* watch = dialog->findChild<QPushButton*>("watch");
    auto* question = dialog->findChild<QLineEdit*>("question");
    const auto choices = dialog->findChildren<QComboBox*>();
    auto* strategy = *std::ranges::find(choices, QString("Strategy:"), &QComboBox::accessibleName);
    const auto says = [&](const char* part) {
        return waitUntil(
            [&] { return dialog->findChild<QLabel*>("outcome")->text().contains(part); });
    };
    question->setText("n1.term > 1000000");
    search->click();
    search->click(); // stops it
    EXPECT_TRUE(says("Nothing was found"));
    EXPECT_FALSE(watch->isEnabled());
    strategy->setCurrentIndex(static_cast<int>(search::find::Strategy::All));
    search->click();
    EXPECT_TRUE(says("No such run exists within this budget"));
    strategy->setCurrentIndex(0);
    question->clear();
    search->click();
    ASSERT_TRUE(says("Found a run that violates"));
    watch->click();
    EXPECT_NE(run.session().toScenarioText().value().find("say \""), std::string::npos);
    ASSERT_EQ(run.snapshot().branches.size(), 2U);
    EXPECT_TRUE(waitUntil([&] {
        if (!run.snapshot().running) { // The lesson pauses the run when it begins to tell.
            run.session().play({session::Pace::Kind::Unbounded, 1});
        }
        return std::ranges::any_of(run.snapshot().checks,
                                   [](const auto& each) { return each.verdict.isViolated(); });
    }));
    const auto first = run.snapshot().branches.front();
    run.session().switchTo(first.id);
    EXPECT_TRUE(waitUntil([&] { return run.trace() == first.trace && window->isUpToDate(); }));
    EXPECT_EQ(run.session().toScenarioText().value().find("say \""), std::string::npos);
}

TEST_F(StartWindow, FindsARunThatLosesAnAcknowledgedWrite)
{
    testing_support::perform(run, "cluster replication acknowledge=async\nrun 1s");
    window->actions()["find"]->trigger();
    auto* dialog = window->findChild<dialogs::general::FindRunDialog*>();
    dialog->findChild<QComboBox*>("anomaly")->setCurrentIndex(
        static_cast<int>(search::find::Anomaly::LostWrite));
    EXPECT_FALSE(dialog->findChild<QLineEdit*>("question")->isEnabled());
    dialog->findChild<QPushButton*>("search")->click();
    const auto* outcome = dialog->findChild<QLabel*>("outcome");
    EXPECT_TRUE(waitUntil([&] { return outcome->text().contains("were lost in a failover"); }))
        << outcome->text().toStdString();
}

TEST_F(StartWindow, ASearchSaysThatItStoppedLongRuns)
{
    testing_support::perform(run, "cluster raft nodes=3 heartbeat=1ms\nrun 120s");
    window->actions()["find"]->trigger();
    auto* dialog = window->findChild<dialogs::general::FindRunDialog*>();
    for (auto* box : dialog->findChildren<QSpinBox*>()) {
        box->setValue(box->minimum()); // no faults, and one second
    }
    dialog->findChild<QPushButton*>("search")->click();
    const auto* outcome = dialog->findChild<QLabel*>("outcome");
    ASSERT_TRUE(waitUntil([&] { return outcome->text().contains("Nothing was found"); }));
    EXPECT_TRUE(outcome->text().contains("Runs stopped at the limit of 500"))
        << outcome->text().toStdString();
}

} // namespace
} // namespace lightcone::window
