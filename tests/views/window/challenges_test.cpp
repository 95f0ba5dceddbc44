#include "engine/real/programs/run.h"
#include "engine/real/support/hosting/saving.h"
#include "tests/views/real_run.h"
#include "tests/views/window/real_window.h"
#include "views/dialogs/general/program_dialogs.h"
#include "views/pages/programs/seed_search_dialog.h"
#include "views/panels/inspector/checks_view.h"
#include "views/window/commands/opening/start_commands.h"
#include "views/window/parts/program_panels.h"

#include <QTabBar>
#include <QTreeWidget>

#include <gmock/gmock.h>

#include <algorithm>

namespace lightcone::window {

namespace {

class ChallengeWindow : public RealWindow
{
protected:
    /// All that the row above the panels says, with the names of its buttons for screen readers.
    [[nodiscard]] std::string row() const
    {
        QStringList texts;
        const auto* strip = window().findChild<pages::programs::ResultStrip*>();
        for (const auto* label : strip->findChildren<QLabel*>()) {
            texts << (label->isVisible() ? label->text() : QString());
        }
        for (const auto* chip : strip->findChildren<QPushButton*>("target")) {
            texts << chip->accessibleName();
        }
        return texts.join('|').toStdString();
    }

    [[nodiscard]] testing::AssertionResult says(const std::string& words) const
    {
        return testing_support::waitUntil([&] { return row().find(words) != std::string::npos; })
            ? testing::AssertionSuccess()
            : testing::AssertionFailure() << row();
    }

    void press(const QString& text) const
    {
        const auto offers = window().findChildren<QPushButton*>("offer");
        const auto offer = std::ranges::find(offers, text, &QPushButton::text);
        ASSERT_NE(offer, offers.end()) << text.toStdString();
        (*offer)->click();
    }

    /// Opens a scenario whose program loses 7 and 8 on their way to n3.
    void openLossyRun() const
    {
        const auto file =
            write("lossy.scenario",
                  "cluster program command=\"python3 -B broadcast_once.py\" "
                  "folder=\"" LIGHTCONE_SOURCE_DIR "/resources/nodes\" "
                  "workload=broadcast nodes=3 topology=line rate=0 time=1ms "
                  "settle=1s timeout=60s\ncut n2 n3\nrequest broadcast 7 to n1\n"
                  "until kind == drop\nrequest broadcast 8 to n2\nuntil kind == drop\n");
        QTimer::singleShot(0, &window(), [this] {
            window().findChild<dialogs::general::ConsentDialog*>()->accept();
        });
        window().open(file);
        ASSERT_TRUE(
            testing_support::waitUntil([&] { return panel().isVisible() && panel().valueTree(); }));
    }

    [[nodiscard]] pages::programs::FollowValuePanel& panel() const
    {
        return *window().findChild<pages::programs::FollowValuePanel*>();
    }
    [[nodiscard]] real::programs::ValueTree story() const
    {
        return panel().valueTree().value_or(real::programs::ValueTree{});
    }

    [[nodiscard]] int storyTabs() const
    {
        int count = 0;
        for (const auto* bar : window().findChildren<QTabBar*>()) {
            for (int i = 0; bar->isVisible() && i < bar->count(); ++i) {
                count += bar->tabText(i) == "Follow a value" ? 1 : 0;
            }
        }
        return count;
    }
};

TEST_F(ChallengeWindow, AChallengeRunsFromTheStartPageAndAgainWhenItsProgramChanges)
{
    write("mine.py", "raise SystemExit('not written yet')\n");
    window().startPage().show();
    auto& page = window().startPage().page();
    page.selectPath(0);
    ASSERT_EQ(page.lessons().topLevelItemCount(), 14);
    emit page.lessons().itemClicked(page.lessons().topLevelItem(0), 0);
    ASSERT_TRUE(testing_support::waitUntil(
        [&] { return window().findChild<dialogs::general::ProgramDialog*>() != nullptr; }));
    auto* dialog = window().findChild<dialogs::general::ProgramDialog*>();
    dialog->findChild<QLineEdit*>("command")->setText("python3 -B '" + folder.filePath("mine.py")
                                                      + "'");
    dialog->findChild<QLineEdit*>("folder")->setText(LIGHTCONE_SOURCE_DIR "/resources/nodes");
    dialog->accept();
    ASSERT_TRUE(says("Challenge 1: Echo|Not solved yet."));
    EXPECT_THAT(row(), testing::HasSubstr("Missed: pass every check"));

    write("mine.py", "import sys\nsys.path.insert(0, '.')\nimport echo\n");
    ASSERT_TRUE(says("All targets are met."));
    EXPECT_TRUE(says("availability: 100%"));
    window().startPage().show();
    ASSERT_NE(page.nextLesson(), nullptr);
    EXPECT_EQ(page.nextLesson()->file, "challenge:2");
}

TEST_F(ChallengeWindow, ALostBroadcastIsFollowedToItsCauseAndShrunk)
{
    openLossyRun();
    EXPECT_EQ(story().headline, "7 is missing on 1 of 3 nodes; it stopped between n2 and n3");
    EXPECT_EQ((*run().trace())[run().cursor().event()].kind, trace::Kind::Drop);
    EXPECT_EQ(window().findChild<ProgramPanels*>()->highlight().messages.size(), 3U);
    EXPECT_TRUE(says("messages per operation: 0.8"));

    auto* checks = window().findChild<panels::inspector::ChecksView*>()->findChild<QTreeView*>();
    emit checks->clicked(checks->model()->index(2, 0));
    EXPECT_TRUE(testing_support::waitUntil([&] { return story().subject == 8; }));

    press("Shrink");
    ASSERT_TRUE(testing_support::waitUntil([&] {
        const auto* dialog = window().findChild<pages::programs::SeedSearchDialog*>();
        return dialog != nullptr && !dialog->isWorking();
    }));
    window().findChild<pages::programs::SeedSearchDialog*>()->accept();
    ASSERT_TRUE(says("The shrunk run fails"));
    EXPECT_THAT(
        row(),
        testing::ContainsRegex("to 2 nodes, 1 request, 1 fault. It failed in [1-8] of 8 runs."));
    ASSERT_TRUE(testing_support::waitUntil([&] { return story().steps.size() == 3; }));
    EXPECT_LT(run().eventCount(), 60U);
    EXPECT_TRUE(testing_support::waitUntil([&] { return storyTabs() == 1; }));

    press("Run again");
    EXPECT_TRUE(says("The shrunk run failed"));
    EXPECT_THAT(row(), testing::HasSubstr("Failed reruns at the time of the search:"));
}

TEST_F(ChallengeWindow, AScenarioWithRepeatsRunsSoOften)
{
    const auto file =
        write("small.scenario",
              "cluster program command=\"python3 -B broadcast_once.py\" "
              "folder=\"" LIGHTCONE_SOURCE_DIR "/resources/nodes\" workload=broadcast "
              "nodes=1 rate=0 time=1ms settle=1ms timeout=60s repeats=3\n"
              "request broadcast 7 to n1\n");
    QTimer::singleShot(
        0, &window(), [this] { window().findChild<dialogs::general::ConsentDialog*>()->accept(); });
    window().open(file);
    EXPECT_TRUE(says("The shrunk run passed 3 of 3"));
}

TEST_F(ChallengeWindow, ARecordingShowsItsTargetsAndFigures)
{
    const auto settings = real::programs::settingsOf(
        scenario::parser::parseScenario("cluster program command=\"python3 -B broadcast_once.py\" "
                                        "folder=\"" LIGHTCONE_SOURCE_DIR
                                        "/resources/nodes\" challenge=3a "
                                        "rate=0 time=1ms settle=1ms\nrequest broadcast 7 to n0\n")
            .value());
    const auto ended = real::programs::run(settings.value(), [] { return false; });
    const auto file = folder.filePath("3a.lightcone");
    real::support::hosting::save(*ended.states, EventId(ended.trace->size()), file.toStdString())
        .value();
    window().open(file);
    ASSERT_TRUE(says("Challenge 3a: Single-node broadcast|All targets are met, but not with the "
                     "challenge's settings."));
    EXPECT_TRUE(says("stable latency: median 0 ms"));
    press("Follow a value");
    EXPECT_TRUE(testing_support::waitUntil([&] { return story().subject == 7; }));
}

} // namespace

} // namespace lightcone::window
