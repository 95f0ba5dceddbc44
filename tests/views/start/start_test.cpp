#include "views/start/new_run_dialog.h"
#include "views/start/start_page.h"

#include <QCoreApplication>
#include <QSignalSpy>
#include <QTest>

#include <gtest/gtest.h>

namespace lightcone::start {
namespace {

std::vector<Path> paths()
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

    theme::Theme theme;
    QAction open{QStringLiteral("Open…")};
    StartPage page{theme, std::vector<Way>{{&open, "Open", "A file"}}};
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
    ASSERT_NE(shown.page.next(), nullptr);
    EXPECT_EQ(shown.page.next()->title, "A crash");
    const auto cards = shown.page.findChildren<PathCard*>();
    ASSERT_EQ(cards.size(), 2) << "a protocol without lessons has no card";
    QTest::mouseClick(cards[1], Qt::LeftButton);
    ASSERT_EQ(lessons.topLevelItemCount(), 1);
    EXPECT_EQ(lessons.topLevelItem(0)->text(1), "A round");
}

TEST(StartPage, OpensALessonByKeyAndByMouse)
{
    Page shown;
    const QSignalSpy wanted(&shown.page, &StartPage::fileWanted);
    auto& lessons = shown.page.lessons();
    lessons.setFocus();
    QTest::keyClick(&lessons, Qt::Key_Return);
    ASSERT_EQ(wanted.count(), 1);
    EXPECT_EQ(wanted.last().first().toString(), "/s/raft/a_crash.scenario");
    const auto first = lessons.visualItemRect(lessons.topLevelItem(0)).center();
    QTest::mouseClick(lessons.viewport(), Qt::LeftButton, {}, first);
    ASSERT_EQ(wanted.count(), 2);
    EXPECT_EQ(wanted.last().first().toString(), "/s/raft/an_election.scenario");
}

TEST(StartPage, EscapeLeaves)
{
    Page shown;
    const QSignalSpy left(&shown.page, &StartPage::leaveWanted);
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
    EXPECT_EQ(shown.page.next(), nullptr);
    shown.page.setPaths({});
    EXPECT_EQ(shown.page.lessons().topLevelItemCount(), 0);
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
    EXPECT_EQ(dialog.scenario(), "cluster raft seed=1\n");
    dialog.seed().setValue(7);
    dialog.latency().setText(QStringLiteral("exp 3ms"));
    dialog.mistakes().setCurrentIndex(1);
    dialog.settings().item(0, 1)->setText(QStringLiteral("4"));
    EXPECT_EQ(dialog.scenario(),
              "cluster raft seed=7 latency=\"exp 3ms\" mistake=forgetsVote nodes=4 preVote=false "
              "checkQuorum=false\n");
    EXPECT_EQ(dialog.settings().item(1, 1)->text(), "false");
    EXPECT_EQ(dialog.findChild<QLabel*>("needs")->text(),
              "For this mistake, the run gets: preVote=false checkQuorum=false");
    dialog.settings().item(1, 1)->setText(QStringLiteral("true"));
    EXPECT_TRUE(dialog.scenario().endsWith("nodes=4 preVote=true checkQuorum=false\n"))
        << "what the person has typed wins";
    dialog.choose(QStringLiteral("paxos"));
    EXPECT_EQ(dialog.scenario(), "cluster paxos seed=7 latency=\"exp 3ms\"\n");
}

} // namespace
} // namespace lightcone::start
