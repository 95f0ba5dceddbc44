// Ctrl+F and Ctrl+K.

#include "tests/views/window/journey_window.h"
#include "views/common/run/queries/search_query.h"
#include "views/panels/events/events_view.h"
#include "views/window/menus/command_palette.h"
#include "views/window/stage/filter_bar.h"

#include <QLabel>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using testing_support::waitUntil;

class Finding : public JourneyWindow
{
protected:
    void openCluster()
    {
        run().open(session::openScenario("cluster raft nodes=5\nat 600ms request put x 1\n"
                                         "at 700ms request put x 10\n")
                       .value());
        while (run().now() < Instant(std::chrono::seconds(1)) && !HasFatalFailure()) {
            const auto before = run().now();
            run().session().runFor(std::chrono::seconds(1));
            ASSERT_TRUE(
                waitUntil([&] { return run().now() > before && !run().snapshot().running; }));
        }
    }

    [[nodiscard]] FilterBar& bar() const { return *window().findChild<FilterBar*>(); }

    /// Presses a key in the field, and returns the event to which the cursor moves.
    EventId moveWith(Qt::KeyboardModifiers modifiers = {})
    {
        const auto before = run().cursor().event();
        QTest::keyClick(bar().findChild<QLineEdit*>(), Qt::Key_Return, modifiers);
        EXPECT_TRUE(waitUntil([&] { return run().cursor().event() != before; }));
        return run().cursor().event();
    }

    void find(const char* text)
    {
        pressKeyOf("filter");
        QTest::keyClicks(bar().findChild<QLineEdit*>(), QString::fromUtf8(text));
    }

    /// Returns the events for which the search of this text holds.
    [[nodiscard]] std::vector<EventId> matchesOf(const char* text) const
    {
        analysis::query::EventFilter filter(common::run::searchQueryOf(text, run()).value(),
                                            run().trace());
        std::vector<EventId> matches;
        while (filter.processedCount() < run().eventCount()) {
            if (filter.matchNext()) {
                matches.emplace_back(filter.processedCount());
            }
        }
        return matches;
    }

    /// Types into Ctrl+K, and returns the palette's entries.
    const CommandModel& typeCommand(const char* text)
    {
        pressKeyOf("palette");
        const auto* palette = window().findChildren<CommandPalette*>().last();
        QTest::keyClicks(palette->findChild<QLineEdit*>(), QString::fromUtf8(text));
        return *static_cast<const CommandModel*>(palette->findChild<QListView*>()->model());
    }
};

TEST(SearchWords, AWordWithADigitStandsAlone)
{
    using common::run::containsWord;
    EXPECT_TRUE(containsWord("AppendEntries x=10, x=1", "X=1"));
    EXPECT_FALSE(containsWord("AppendEntries x=10", "x=1"));
    EXPECT_FALSE(containsWord("max=1", "x=1"));
    EXPECT_TRUE(containsWord("k3=57", "k3="));
    EXPECT_FALSE(containsWord("n12", "n1"));
    EXPECT_TRUE(containsWord("投票给n1", "n1"));
    EXPECT_TRUE(containsWord("RequestVote", "vote"));
}

TEST_F(Finding, WordsFindWhatAQueryFinds)
{
    ASSERT_NO_FATAL_FAILURE(openCluster());
    const auto messages = matchesOf("msg is RequestVote and (node == n5 or peer == n5)");
    ASSERT_FALSE(messages.empty());
    EXPECT_THAT(matchesOf("RequestVote n5"), testing::IsSupersetOf(messages));
    for (const auto event : matchesOf("requestvote n5")) {
        const auto& found = (*run().trace())[event];
        EXPECT_TRUE(found.node == NodeId(5) || found.peer == NodeId(5)) << event.value;
    }
    const auto first = matchesOf("x=1");
    EXPECT_THAT(first, testing::IsSupersetOf(matchesOf("kind == request and time < 700ms")));
    EXPECT_LT((*run().trace())[first.back()].at, Instant(std::chrono::milliseconds(700)));
    const auto commit = matchesOf("applies == commits and time > 600ms and time < 700ms");
    ASSERT_EQ(commit.size(), 1U);
    EXPECT_THAT(first, testing::Contains(commit.front())) << "the step's box shows the entry";
    EXPECT_EQ(matchesOf("Vote"), matchesOf("msg is Vote"));
    EXPECT_FALSE(common::run::searchQueryOf("kind == dorp", run()).has_value());
}

TEST_F(Finding, EnterGoesFromMatchToMatchAndWrapsAround)
{
    ASSERT_NO_FATAL_FAILURE(openCluster());
    const auto matches = matchesOf("x=1");
    ASSERT_GT(matches.size(), 2U);
    const auto place = bar().geometry();
    find("x=1");
    EXPECT_EQ(moveWith(), matches[0]);
    EXPECT_EQ(moveWith(), matches[1]);
    EXPECT_EQ(moveWith(Qt::ShiftModifier), matches[0]);
    EXPECT_EQ(moveWith(Qt::ShiftModifier), matches.back());
    EXPECT_EQ(bar().geometry(), place);
    const auto& events = window().findChild<panels::events::EventsView*>()->model();
    EXPECT_TRUE(waitUntil([&] { return events.rowCount() == std::ssize(matches); }));
}

TEST_F(Finding, AFilterEndsWithItsRun)
{
    ASSERT_NO_FATAL_FAILURE(openCluster());
    find("kind == send");
    moveWith();
    ASSERT_NO_FATAL_FAILURE(openCluster());
    EXPECT_EQ(bar().query(), "");
    EXPECT_FALSE(bar().findChild<QLineEdit*>()->isVisible());
    EXPECT_EQ(window().findChild<panels::events::EventsView*>()->model().filter(), "");
}

TEST_F(Finding, ThePaletteCutsTheTypedLink)
{
    ASSERT_NO_FATAL_FAILURE(openCluster());
    EXPECT_EQ(typeCommand("cut n2").at(3).text, "cut n2 n5");
    QTest::keyClick(window().focusWidget(), Qt::Key_Escape);
    EXPECT_EQ(typeCommand("cut n2 n5").at(0).text, "cut n2 n5");
    QTest::keyClick(window().focusWidget(), Qt::Key_Return);
    ASSERT_TRUE(waitUntil([&] { return bool(lastEventOf(trace::Kind::Cut)); }));
    const auto& cut = (*run().trace())[lastEventOf(trace::Kind::Cut)];
    EXPECT_THAT((std::array{cut.node, cut.peer}),
                testing::UnorderedElementsAre(NodeId(2), NodeId(5)));
}

TEST_F(Finding, ThePaletteListsCommandsBeforeLessons)
{
    ASSERT_NO_FATAL_FAILURE(openCluster());
    for (const auto* typed : {"cut link", "partition", "crash"}) {
        const auto& entries = typeCommand(typed);
        std::vector<bool> areLessons;
        areLessons.reserve(static_cast<std::size_t>(entries.rowCount()));
        for (int row = 0; row < entries.rowCount(); ++row) {
            areLessons.push_back(bool(entries.at(row).rank));
        }
        ASSERT_FALSE(areLessons.empty()) << typed;
        EXPECT_FALSE(areLessons.front()) << typed;
        EXPECT_TRUE(std::ranges::is_sorted(areLessons)) << typed;
        QTest::keyClick(window().focusWidget(), Qt::Key_Escape);
    }
}

} // namespace
} // namespace lightcone::window
