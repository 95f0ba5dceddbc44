#include "views/pages/start/new_run_dialog.h"
#include "views/pages/start/start_page.h"

#include <QCoreApplication>
#include <QInputMethodEvent>
#include <QSignalSpy>
#include <QTest>

#include <gtest/gtest.h>

namespace lightcone::pages::start {
namespace {

std::vector<LessonPathInfo> paths()
{
    return {
        {"Raft",
         "One log.",
         {{"An election", "Who leads?", "/s/raft/an_election.scenario", 2, true},
          {"A crash", "Who leads next?", "/s/raft/a_crash.scenario", 3, false}}},
        {"Paxos", "One value.", {{"A round", "What wins?", "/s/paxos/round.scenario", 4, false}}},
        {"Beacon", "No lesson yet.", {}}};
}

struct Page
{
    Page()
    {
        page.resize(1280, 760);
        page.setPaths(paths());
        page.show();
        QCoreApplication::processEvents();
    }

    common::theme::Theme theme;
    QAction open{QStringLiteral("Open…")};
    StartPage page{theme, std::vector<StartOption>{{&open, "Open", "A file"}}};
};

TEST(StartPage, ShowsTheLessonsOfAPathWithProgress)
{
    Page shown;
    auto& lessons = shown.page.lessons();
    ASSERT_EQ(lessons.topLevelItemCount(), 2);
    EXPECT_EQ(lessons.topLevelItem(0)->text(0), "✓");
    EXPECT_EQ(lessons.topLevelItem(1)->text(0), "▶");
    EXPECT_EQ(lessons.topLevelItem(1)->text(2), "Who leads next?");
    EXPECT_EQ(lessons.topLevelItem(1)->text(3), "3 min");
    ASSERT_NE(shown.page.nextLesson(), nullptr);
    EXPECT_EQ(shown.page.nextLesson()->title, "A crash");
    const auto cards = shown.page.findChildren<LessonPathCard*>();
    ASSERT_EQ(cards.size(), 2) << "a protocol without lessons has no card";
    QTest::mouseClick(cards[1], Qt::LeftButton);
    ASSERT_EQ(lessons.topLevelItemCount(), 1);
    EXPECT_EQ(lessons.topLevelItem(0)->text(1), "A round");
}

TEST(StartPage, TenPathsLeaveRoomForTheLessons)
{
    Page shown;
    shown.page.setPaths(std::vector<LessonPathInfo>(10, paths().front()));
    QCoreApplication::processEvents();
    const auto& lessons = shown.page.lessons();
    EXPECT_GE(lessons.viewport()->height(), 6 * lessons.sizeHintForRow(0));
}

TEST(StartPage, OpensALessonByKeyAndByMouse)
{
    Page shown;
    const QSignalSpy expected(&shown.page, &StartPage::fileRequested);
    auto& lessons = shown.page.lessons();
    lessons.setFocus();
    QTest::keyClick(&lessons, Qt::Key_Return);
    ASSERT_EQ(expected.count(), 1);
    EXPECT_EQ(expected.last().first().toString(), "/s/raft/a_crash.scenario");
    const auto first = lessons.visualItemRect(lessons.topLevelItem(0)).center();
    QTest::mouseClick(lessons.viewport(), Qt::LeftButton, {}, first);
    ASSERT_EQ(expected.count(), 2);
    EXPECT_EQ(expected.last().first().toString(), "/s/raft/an_election.scenario");
}

TEST(StartPage, EscapeLeaves)
{
    Page shown;
    const QSignalSpy left(&shown.page, &StartPage::leaveRequested);
    QTest::keyClick(&shown.page.lessons(), Qt::Key_Escape);
    EXPECT_EQ(left.count(), 1);
}

TEST(StartPage, HasNothingToContinueAfterTheLastLesson)
{
    Page shown;
    auto done = paths();
    for (auto& path : done) {
        for (auto& lesson : path.lessons) {
            lesson.finished = true;
        }
    }
    shown.page.setPaths(done);
    EXPECT_EQ(shown.page.nextLesson(), nullptr);
    shown.page.setPaths({});
    EXPECT_EQ(shown.page.lessons().topLevelItemCount(), 0);
}

std::vector<LessonPathInfo> pathsWithTopics()
{
    return {
        {"Raft",
         "One log.",
         {{"An election", "No escape?", "/election", 2, false, true, {"leader election", "选举"}},
          {"Caps and hats", "Which?", "/hats", 3, false, false},
          {"Two sides", "Who answers?", "/sides", 3, false, false, {"CAP"}}}},
        {"Paxos", "One value.", {{"A round", "What wins?", "/round", 4}}}};
}

QStringList titlesOn(StartPage& page)
{
    QStringList titles;
    for (int row = 0; row < page.lessons().topLevelItemCount(); ++row) {
        titles << page.lessons().topLevelItem(row)->text(1);
    }
    return titles;
}

TEST(StartPage, CoreLessonsComeFirstAndTheOthersGoDeeper)
{
    Page shown;
    shown.page.setPaths(pathsWithTopics());
    EXPECT_EQ(titlesOn(shown.page),
              QStringList({"An election", "In depth", "Caps and hats", "Two sides"}));
    EXPECT_EQ(pathsWithTopics().front().minutes(), 2) << "a card counts the core lessons";
    const QSignalSpy expected(&shown.page, &StartPage::fileRequested);
    auto& lessons = shown.page.lessons();
    QTest::mouseClick(lessons.viewport(), Qt::LeftButton, {},
                      lessons.visualItemRect(lessons.topLevelItem(1)).center());
    EXPECT_EQ(expected.count(), 0);
}

TEST(StartPage, AnInputMethodComposesTheSearchWhileTheListHasTheFocus)
{
    Page shown;
    auto& page = shown.page;
    page.setPaths(pathsWithTopics());
    page.takeFocus();
    QInputMethodQueryEvent query(Qt::ImEnabled);
    QCoreApplication::sendEvent(&page.lessons(), &query);
    EXPECT_TRUE(query.value(Qt::ImEnabled).toBool());

    QInputMethodEvent composing(QStringLiteral("xuan ju"), {});
    QCoreApplication::sendEvent(&page.lessons(), &composing);
    EXPECT_EQ(page.focusWidget(), &page.lessons()) << "a move would end the composition";
    QInputMethodEvent composed;
    composed.setCommitString(QStringLiteral("选举"));
    QCoreApplication::sendEvent(&page.lessons(), &composed);
    EXPECT_EQ(page.search().text(), QStringLiteral("选举"));
    EXPECT_EQ(page.focusWidget(), &page.search());
    EXPECT_EQ(titlesOn(page), QStringList{"An election"});
}

TEST(StartPage, TypingSearchesAndTopicsRankFirst)
{
    Page shown;
    auto& page = shown.page;
    page.setPaths(pathsWithTopics());
    const QSignalSpy expected(&page, &StartPage::fileRequested);
    const QSignalSpy left(&page, &StartPage::leaveRequested);
    QTest::keyClicks(&page.lessons(), "cap");
    EXPECT_EQ(titlesOn(page), QStringList({"Two sides", "Caps and hats"}));
    page.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page));
    QTest::keyClick(&page.search(), Qt::Key_Down);
    QTest::keyClick(&page.search(), Qt::Key_Return);
    ASSERT_EQ(expected.count(), 1);
    EXPECT_EQ(expected.last().first().toString(), "/hats");
    for (const auto* typed : {"选举", "Leader-Elections", "election of the leader"}) {
        page.search().setText(typed);
        EXPECT_EQ(titlesOn(page), QStringList{"An election"}) << typed;
    }
    page.search().setText("gossip");
    EXPECT_TRUE(page.findChild<QLabel*>("heading")->text().startsWith("No lesson matches"));
    QTest::keyClick(&page.search(), Qt::Key_Return);
    QTest::keyClick(&page.search(), Qt::Key_Escape);
    EXPECT_EQ(titlesOn(page).size(), 4);
    EXPECT_EQ(left.count() + expected.count(), 1);
}

TEST(StartPage, TheIndexListsTheTopicsInTheLanguageOfTheWindow)
{
    Page shown;
    auto& topics = shown.page.topics();
    const auto before = QLocale();
    QLocale::setDefault(QLocale("zh_CN"));
    shown.page.setPaths(pathsWithTopics());
    QLocale::setDefault(before);
    ASSERT_EQ(topics.count(), 3);
    EXPECT_EQ(topics.item(0)->text(), "选举");
    shown.page.setPaths(pathsWithTopics());
    shown.page.findChild<QPushButton*>("index")->click();
    ASSERT_TRUE(topics.isVisible());
    ASSERT_EQ(topics.count(), 2);
    QCoreApplication::processEvents();
    QTest::mouseClick(topics.viewport(), Qt::LeftButton, {},
                      topics.visualItemRect(topics.item(1)).center());
    QCoreApplication::processEvents();
    EXPECT_TRUE(shown.page.lessons().isVisible());
    EXPECT_EQ(titlesOn(shown.page), QStringList{"An election"});
}

TEST(NewRunDialog, RemembersTheSettingsOfEachProtocol)
{
    const std::vector<ProtocolInfo> protocols{{"raft", "Raft", {{"nodes", "", "5", ""}}, {}},
                                              {"paxos", "Paxos", {{"nodes", "", "5", ""}}, {}}};
    NewRunDialog dialog(protocols);
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.restoreSettings(
        {{"cluster paxos seed=3 nodes=7", "cluster raft seed=9 latency=\"exp 3ms\" nodes=3"}, 0});
    EXPECT_EQ(dialog.scenario(), "cluster paxos seed=3 nodes=7 clients=4\n");
    dialog.selectProtocol(QStringLiteral("raft"));
    dialog.settingsTable().item(0, 1)->setText(QStringLiteral("4"));
    EXPECT_EQ(dialog.savedSettings().clusters,
              QStringList({"cluster raft seed=9 latency=\"exp 3ms\" nodes=4",
                           "cluster paxos seed=3 nodes=7"}));
    for (auto* button : dialog.findChildren<QPushButton*>()) {
        if (button->text() == "&Defaults") {
            button->click();
        }
    }
    EXPECT_EQ(dialog.scenario(), "cluster raft seed=1 clients=4\n");
}

TEST(NewRunDialog, WritesWhatTheCardProposesButDoesNotRememberIt)
{
    NewRunDialog dialog({{"partitioning", "Partitioning", {{"retry", "", "60ms", ""}}, {}}});
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.restoreSettings({});
    EXPECT_FALSE(dialog.hasTraffic());
    dialog.findChild<QRadioButton*>("underLoad")->click();
    dialog.findChild<QComboBox*>("regions")->setCurrentText("Three continents");
    dialog.findChild<QLineEdit*>("clientPatience")->setText("2s");
    EXPECT_EQ(dialog.settingsTable().item(0, 1)->text(), "400ms");
    const auto scenario = dialog.scenario();
    EXPECT_EQ(scenario.toStdString(),
              "cluster partitioning seed=1 clientPatience=2s tokens=6 retry=400ms "
              "clientTimeout=900ms cpuTime=10us nodeBandwidth=80MB/s clients=42\n"
              "regions threeContinents\nload loop=open rate=20/s arrivals=even keys=64 mix=\"put:1 "
              "get:1\"\n");
    const auto remembered = dialog.savedSettings();
    EXPECT_EQ(
        remembered.clusters,
        QStringList("cluster partitioning seed=1 clientPatience=2s geography=threeContinents"));
    dialog.findChild<QComboBox*>("regions")->setCurrentIndex(0);
    dialog.restoreSettings(remembered);
    EXPECT_EQ(dialog.scenario(), scenario);
}

TEST(NewRunDialog, HasListsForChoicesAndRunsWhatIsBeingTyped)
{
    NewRunDialog dialog({{"raft",
                          "Raft",
                          {{"nodes", "", "5", ""}, {"preVote", "", "true", "", {"true", "false"}}},
                          {}}});
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    dialog.show();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&dialog));
    dialog.showAllSettings(true);
    auto& table = dialog.settingsTable();
    table.setCurrentCell(1, 1);
    ASSERT_NE(table.findChild<QComboBox*>(), nullptr);
    QTest::keyClick(table.findChild<QComboBox*>(), Qt::Key_Down);
    table.setCurrentCell(0, 1);
    QTest::keyClicks(table.findChild<QLineEdit*>(), "7");
    QSignalSpy expected(&dialog, &NewRunDialog::runRequested);
    QTest::keyClick(table.findChild<QLineEdit*>(), Qt::Key_R, Qt::AltModifier);
    ASSERT_TRUE(expected.wait(120'000));
    EXPECT_EQ(expected.front().front().toString(),
              "cluster raft seed=1 nodes=7 preVote=false clients=4\n");
}

TEST(NewRunDialog, WritesWhatDiffersFromTheDefaults)
{
    NewRunDialog dialog(
        {{"raft",
          "Raft",
          {{"nodes", "How many.", "5", "from 1 to 99"}, {"preVote", "", "true", ""}},
          {{"forgetsVote", "Votes are not written."}}},
         {"paxos", "Paxos", {}, {}}});
    dialog.setAttribute(Qt::WA_DeleteOnClose, false);
    EXPECT_EQ(dialog.scenario(), "cluster raft seed=1 clients=4\n");
    dialog.seed().setValue(7);
    dialog.latency().setText(QStringLiteral("exp 3ms"));
    dialog.bugComboBox().setCurrentIndex(1);
    dialog.settingsTable().item(0, 1)->setText(QStringLiteral("4"));
    EXPECT_EQ(dialog.scenario(),
              "cluster raft seed=7 latency=\"exp 3ms\" mistake=forgetsVote nodes=4 preVote=false "
              "checkQuorum=false clients=4\n");
    EXPECT_EQ(dialog.settingsTable().item(1, 1)->text(), "false");
    EXPECT_EQ(dialog.findChild<QLabel*>("needs")->text(),
              "Added to trigger this bug: preVote=false checkQuorum=false");
    dialog.settingsTable().item(1, 1)->setText(QStringLiteral("true"));
    EXPECT_TRUE(dialog.scenario().endsWith("nodes=4 preVote=true checkQuorum=false clients=4\n"))
        << "what the person has typed wins";
    dialog.selectProtocol(QStringLiteral("paxos"));
    EXPECT_EQ(dialog.scenario(), "cluster paxos seed=7 latency=\"exp 3ms\" clients=4\n");
}

} // namespace
} // namespace lightcone::pages::start
