// How the mouse, a finger and a presenter choose in manual stepping.

#include "engine/core/dice.h"
#include "tests/views/window/stepping_window.h"
#include "views/panels/stepping/choice_list_view.h"
#include "views/panels/strip/fault_strip.h"

#include <QCheckBox>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using panels::stepping::ChoiceRow;
using render::HitTarget;

class Choosing : public SteppingWindow
{
protected:
    /// Leaves two RequestVote messages of n1 in flight.
    void beginElection()
    {
        beginStepping("raft nodes=3 preVote=false");
        take("^election timer, n1");
    }

    [[nodiscard]] std::size_t choicesMade() const
    {
        return stepper().state().moment()->choicesMade;
    }

    [[nodiscard]] panels::timeline::Canvas& canvas() const
    {
        return child<panels::timeline::Canvas>();
    }

    [[nodiscard]] QLabel& preview() const
    {
        return *window().findChild<QLabel*>(QStringLiteral("preview"));
    }

    [[nodiscard]] std::map<std::size_t, QRect> placesOfRows() const
    {
        std::map<std::size_t, QRect> places;
        for (const auto* row : window().findChildren<ChoiceRow*>()) {
            if (row->isVisible()) {
                places[row->index()] = QRect(row->mapTo(&window(), QPoint()), row->size());
            }
        }
        return places;
    }

    /// Returns the centre of the diagram's mark for the message to that node.
    [[nodiscard]] QPoint markOfMessageTo(const char* node) const
    {
        for (const auto& item : canvas().renderedTimeline()->drawing.items) {
            const auto* box = std::get_if<render::RectItem>(&item.shape);
            if (box != nullptr && item.hitTarget.kind == HitTarget::Kind::Choice
                && item.hitTarget.event && item.hitTarget.node == idOf(node)) {
                return QPointF(box->rect.centre().x, box->rect.centre().y).toPoint();
            }
        }
        ADD_FAILURE() << "no mark for " << node;
        return {};
    }

    [[nodiscard]] EventId newestDrawnEvent() const
    {
        EventId newest;
        for (const auto& item : canvas().renderedTimeline()->drawing.items) {
            newest = std::max(newest, item.hitTarget.event);
        }
        return newest;
    }

    /// Presses and releases at a point of the window, on whichever widget is there by now.
    void pressAt(QPoint at, QEvent::Type type,
                 const QPointingDevice* device = QPointingDevice::primaryPointingDevice())
    {
        auto* widget = window().childAt(at);
        const QPointF own = widget->mapFrom(&window(), at);
        for (const auto each : {type, QEvent::MouseButtonRelease}) {
            QMouseEvent event(each, own, widget->mapToGlobal(own), Qt::LeftButton,
                              each == type ? Qt::LeftButton : Qt::NoButton, {}, device);
            QCoreApplication::sendEvent(widget, &event);
        }
        settle();
    }

    /// Returns the places of the message to n3 in the list and in the diagram.
    [[nodiscard]] std::array<QPoint, 2> placesOfMessageToN3() const
    {
        return {rowMatching(", n1 → n3$")->mapTo(&window(), QPoint(40, 10)),
                canvas().mapTo(&window(), markOfMessageTo("n3"))};
    }

    void undo()
    {
        window().actions()["undo"]->trigger();
        settle();
    }
};

class Hovering : public Choosing, public testing::WithParamInterface<const char*>
{
};

INSTANTIATE_TEST_SUITE_P(Protocols, Hovering, testing::Values("raft", "two_phase_commit"),
                         [](const auto& each) { return each.param; });

TEST_P(Hovering, PreviewsEachChoiceAndMovesNoRow)
{
    Dice dice(1);
    beginStepping(GetParam() + std::string(" clients=3"));
    for (int step = 0; step < 4 && !HasFailure(); ++step) {
        const auto places = placesOfRows();
        const auto events = run().eventCount();
        for (auto* row : window().findChildren<ChoiceRow*>()) {
            if (!row->isVisible() || dice.below(3) > 0) {
                continue;
            }
            hoverOver(*row, {20, 10});
            ASSERT_EQ(stepper().state().selected(), row->index());
            EXPECT_THAT(preview().accessibleName().toStdString(),
                        testing::HasSubstr(stepper().state().previewOf(row->index())->outcome));
            EXPECT_EQ(placesOfRows(), places);
        }
        EXPECT_EQ(run().eventCount(), events);
        stepper().select(stepper().state().list().proposed);
        press(Qt::Key_Return);
    }
}

TEST_F(Choosing, AMouseThatOnlyCrossesACrashChangesNothing)
{
    beginElection();
    hoverRow("^Crash n1");
    QEvent leave(QEvent::Leave);
    QCoreApplication::sendEvent(&child<panels::stepping::ChoiceListView>(), &leave);
    press(Qt::Key_Return);
    EXPECT_EQ(run().state()->node(idOf("n1"))->life, trace::Life::Up);
    EXPECT_EQ(field("n2", "votedFor"), "n1");
}

TEST_F(Choosing, CrashesStayInReachAndInPlace)
{
    beginStepping("raft nodes=5 preVote=false");
    const auto placeOfCrash = [this] {
        const auto* chip = rowMatching("^Crash n4");
        const auto centre = chip->mapTo(&window(), chip->rect().center());
        EXPECT_EQ(window().childAt(centre), chip);
        return centre;
    };
    const auto before = placeOfCrash();
    for (const auto* choice :
         {"^election timer, n1", "^election timer, n2", "^election timer, n3", "^Crash n2"}) {
        take(choice);
        EXPECT_EQ(placeOfCrash(), before) << choice;
    }
    take("^Restart n2");
    EXPECT_EQ(run().state()->node(idOf("n2"))->life, trace::Life::Up);
}

TEST_F(Choosing, TheDiagramPreviewsUnderTheMouse)
{
    beginElection();
    const auto places = placesOfRows();
    hoverOver(canvas(), markOfMessageTo("n3"));
    EXPECT_EQ(stepper().state().selectedEntry()->choice.node, idOf("n3"));
    EXPECT_EQ(placesOfRows(), places);
    hoverOver(canvas(), {2, 2});
    EXPECT_EQ(stepper().state().selected(), stepper().state().list().proposed);
}

TEST_F(Choosing, ADoubleClickTakesOneChoice)
{
    beginElection();
    for (const auto at : placesOfMessageToN3()) {
        pressAt(at, QEvent::MouseButtonPress);
        EXPECT_EQ(field("n3", "votedFor"), "n1");
        pressAt(at, QEvent::MouseButtonDblClick);
        EXPECT_EQ(choicesMade(), 2U);
        undo();
    }
    auto* drop = hoverRow(", n1 → n2$")->findChild<QToolButton*>();
    const auto at = drop->mapTo(&window(), drop->rect().center());
    pressAt(at, QEvent::MouseButtonPress);
    pressAt(at, QEvent::MouseButtonDblClick);
    EXPECT_EQ(run().state()->flights.size(), 1U);
    EXPECT_EQ(field("n2", "term"), "0") << "the message was dropped";
}

TEST_F(Choosing, TheFirstTapPreviewsAndTheSecondTakes)
{
    const auto* screen = QTest::createTouchDevice();
    beginElection();
    for (const auto at : placesOfMessageToN3()) {
        pressAt(at, QEvent::MouseButtonPress, screen);
        EXPECT_EQ(choicesMade(), 1U);
        EXPECT_EQ(stepper().state().selectedEntry()->choice.node, idOf("n3"));
        pressAt(at, QEvent::MouseButtonDblClick, screen);
        EXPECT_EQ(field("n3", "votedFor"), "n1");
        undo();
    }
}

TEST_F(Choosing, RoutineTimersAreFoldedUnlessTheyAreNext)
{
    beginElection();
    take(", n1 → n2$");
    take(", n2 → n1$");
    ASSERT_EQ(field("n1", "role"), "leader");
    EXPECT_EQ(rowMatching("^heartbeat timer"), nullptr);
    EXPECT_NE(rowMatching("^election timer, n2"), nullptr);
    clickButton(child<panels::stepping::ChoiceListView>(), "Show");
    EXPECT_NE(rowMatching("^heartbeat timer"), nullptr);
    clickButton(child<panels::stepping::ChoiceListView>(), "Hide");
    while (hasDeliverableMessage() && !HasFatalFailure()) {
        press(Qt::Key_A);
    }
    ASSERT_NE(rowMatching("^heartbeat timer"), nullptr);
    EXPECT_EQ(rowMatching("^heartbeat timer")->index(), stepper().state().selected());
}

TEST_F(Choosing, ASwitchHidesPreviewsAndFutureSteps)
{
    beginElection();
    take(", n1 → n2$");
    press(Qt::Key_PageUp);
    const auto outcome = stepper().state().previewOf(stepper().state().selected())->outcome;
    const auto showsFuture = [&] {
        return std::pair(preview().accessibleName().contains(q(outcome)),
                         newestDrawnEvent() > run().cursor().event());
    };
    ASSERT_EQ(showsFuture(), std::pair(true, true));
    press(Qt::Key_P);
    EXPECT_EQ(showsFuture(), std::pair(false, false));
    EXPECT_TRUE(window().actions()["hideFuture"]->isChecked());
    EXPECT_EQ(stepper().state().highlighted(), std::nullopt) << "the recorded choice is a secret";
    EXPECT_FALSE(std::ranges::contains(pendingMarksOf(stepper().state()), true,
                                       &render::PendingMark::isSelected));
    for (const bool steps : {false, true}) {
        canvas().chooseSteps(steps);
        settle();
        EXPECT_LE(newestDrawnEvent(), run().cursor().event());
    }

    // The diagram now ends with the choices of the cursor's moment.
    pressAt(canvas().mapTo(&window(), markOfMessageTo("n2")), QEvent::MouseButtonPress);
    EXPECT_EQ(field("n2", "votedFor"), "n1");
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
    press(Qt::Key_PageUp);
    child<panels::stepping::SteppingView>().findChild<QCheckBox*>()->click();
    settle();
    EXPECT_EQ(showsFuture(), std::pair(true, true));
}

TEST_F(Choosing, TheSwitchAlsoHidesLaterFaultsInTheBar)
{
    beginElection();
    take(", n1 → n2$");
    run().act("crash n3");
    settle();
    auto& strip = child<panels::strip::FaultStrip>();
    ASSERT_TRUE(testing_support::waitUntil(
        [&] { return strip.runStrip() && !strip.runStrip()->bars.empty(); }));
    run().cursor().setEvent(EventId(1), Instant{});
    settle();
    const auto showsCrash = [&] {
        const auto picture = strip.QWidget::grab().toImage();
        const auto centre = strip.runStrip()->bars.front().rect.centre();
        return picture.pixel(QPointF(centre.x, centre.y).toPoint())
            != picture.pixel(picture.width() - 1, 0);
    };
    EXPECT_TRUE(showsCrash());
    press(Qt::Key_P);
    EXPECT_FALSE(showsCrash());
}

TEST_F(Choosing, APresentationShowsAllMessagesOfASplitVote)
{
    beginStepping("raft nodes=5 preVote=false");
    take("^election timer, n1");
    take("^election timer, n2");
    // The size of the list in a presentation on a laptop.
    const common::theme::Theme theme;
    panels::stepping::SteppingView view(theme, run());
    view.setPresented(true);
    view.resize(390, 226);
    view.show();
    settle();
    std::size_t whole = 0;
    for (const auto* row : view.findChildren<ChoiceRow*>()) {
        const bool isWhole = row->isVisible() && row->visibleRegion().boundingRect() == row->rect();
        whole += isWhole && stepper().entries().at(row->index()).isSingleMessage() ? 1 : 0;
    }
    EXPECT_EQ(whole, 8U);
}

TEST_F(Choosing, APresentationKeepsPendingMessagesAndThePreviewSmall)
{
    beginStepping("raft nodes=5 preVote=false");
    take("^election timer, n1");
    press(Qt::Key_A);
    window().actions()["present"]->trigger();
    ASSERT_TRUE(testing_support::waitUntil([&] { return window().isUpToDate(); }));
    settle();
    std::set<EventId> marked;
    const double end = canvas().scale().steps->positions.back().x;
    for (const auto& item : canvas().renderedTimeline()->drawing.items) {
        const auto* box = std::get_if<render::RectItem>(&item.shape);
        if (box != nullptr && item.hitTarget.kind == HitTarget::Kind::Choice) {
            EXPECT_LE(box->rect.x + box->rect.width - end, canvas().width() / 5.0);
            marked.insert(item.hitTarget.event);
        }
    }
    for (const auto& vote : run().state()->flights) {
        EXPECT_TRUE(marked.contains(vote.message)) << "each vote can be clicked";
    }
    EXPECT_LT(preview().height(), 2 * preview().fontMetrics().height());
    const auto places = placesOfRows();
    hoverRow(", n4 → n1$");
    EXPECT_EQ(placesOfRows(), places);
}

} // namespace
} // namespace lightcone::window
