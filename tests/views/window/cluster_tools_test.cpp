#include "engine/core/dice.h"
#include "tests/support/layout_defects.h"
#include "tests/views/window/journey_window.h"
#include "views/panels/topology/board_view.h"

#include <gmock/gmock.h>

/// The cluster's tools, and the choices in its picture, used with the mouse.
namespace lightcone::window {
namespace {

using namespace std::chrono_literals;
using panels::topology::FaultTool;
using panels::topology::Topology;
using render::HitTarget;
using testing_support::waitUntil;

class ClusterTools : public JourneyWindow
{
protected:
    [[nodiscard]] Topology& nodes() const { return child<Topology>(); }

    void openCluster(const std::string& text)
    {
        run().open(session::openScenario(text).value());
        ASSERT_TRUE(waitUntil([&] { return run().trace() != nullptr; }));
        advance(500ms);
    }

    void advance(Duration time = 20ms)
    {
        runFor(time);
        ASSERT_TRUE(waitUntil([&] {
            return run().state() && run().state()->event.value == run().eventCount()
                && run().snapshot().commands >= run().session().commandsQueued();
        }));
        QCoreApplication::processEvents();
    }

    void pick(FaultTool tool) const
    {
        auto& button = nodes().toolbar().buttonOf(tool);
        ASSERT_TRUE(button.isVisible());
        QTest::mouseClick(&button, Qt::LeftButton);
    }

    void clickAt(QPoint at) const { QTest::mouseClick(&nodes(), Qt::LeftButton, {}, at); }

    void moveMouseTo(QPoint at) const
    {
        QMouseEvent move(QEvent::MouseMove, at, nodes().mapToGlobal(at), Qt::NoButton, {}, {});
        QCoreApplication::sendEvent(&nodes(), &move);
    }

    /// Draws a wall that separates n2 and n3 from the other three nodes.
    void drawWall() const
    {
        const auto from = (cardOf("n1") + cardOf("n2")) / 2;
        const auto to = (cardOf("n3") + cardOf("n4")) / 2;
        QTest::mousePress(&nodes(), Qt::LeftButton, {}, from);
        QTest::mouseMove(&nodes(), to);
        QTest::mouseRelease(&nodes(), Qt::LeftButton, {}, to);
    }

    /// Returns the middle of each text that belongs to an element of that kind.
    [[nodiscard]] std::vector<std::pair<std::string, QPoint>> textsOf(HitTarget::Kind kind) const
    {
        std::vector<std::pair<std::string, QPoint>> texts;
        for (const auto& item : nodes().drawing().items) {
            const auto* text = std::get_if<render::TextItem>(&item.shape);
            if (text != nullptr && item.hitTarget.kind == kind) {
                texts.emplace_back(text->text, QPointF(text->at.x, text->at.y - 4).toPoint());
            }
        }
        return texts;
    }

    [[nodiscard]] QPoint placeOfNumber(HitTarget::Kind kind, std::size_t number) const
    {
        for (const auto& [text, at] : textsOf(kind)) {
            if (text == std::to_string(number)) {
                return at;
            }
        }
        ADD_FAILURE() << "the picture lacks the number " << number << " of\n" << listedChoices();
        return {};
    }

    [[nodiscard]] std::ptrdiff_t cutDirections() const
    {
        return std::ranges::count(run().state()->links, true, &trace::LinkState::cut);
    }

    [[nodiscard]] trace::Life lifeOf(const char* name) const
    {
        return run().state()->node(idOf(name))->life;
    }
};

TEST_F(ClusterTools, CrashTakesOneNodeWhichThenHasARestartButton)
{
    openCluster("cluster raft nodes=5\n");
    pick(FaultTool::Crash);
    clickAt({nodes().toolbar().x() + 4, nodes().height() - 20});
    EXPECT_EQ(nodes().toolbar().tool(), FaultTool::Crash) << "a miss keeps the tool";
    clickAt(cardOf("n2"));
    clickAt(cardOf("n3"));
    advance();
    EXPECT_EQ(lifeOf("n2"), trace::Life::Crashed);
    EXPECT_EQ(lifeOf("n3"), trace::Life::Up);
    EXPECT_EQ(run().cursor().node(), idOf("n3")) << "without a tool, a click selects";
    const auto buttons = textsOf(HitTarget::Kind::Restart);
    ASSERT_EQ(buttons.size(), 1U);
    clickAt(buttons[0].second);
    advance();
    EXPECT_EQ(lifeOf("n2"), trace::Life::Up);
    EXPECT_THAT(textsOf(HitTarget::Kind::Restart), testing::IsEmpty());
}

TEST_F(ClusterTools, EscapeReleasesAToolWhereverTheFocusIs)
{
    openCluster("cluster raft nodes=5\n");
    window().activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window()));
    window().actions()["cutLink"]->trigger();
    ASSERT_EQ(nodes().toolbar().tool(), FaultTool::Cut);
    child<panels::timeline::Canvas>().setFocus();
    QTest::keyClick(window().windowHandle(), Qt::Key_Escape);
    EXPECT_EQ(nodes().toolbar().tool(), FaultTool::None);
    EXPECT_FALSE(nodes().toolbar().buttonOf(FaultTool::Cut).isChecked());
}

TEST_F(ClusterTools, AWallKeepsEarlierCutsAndRepairAllEndsEveryFault)
{
    openCluster("cluster raft nodes=5\n");
    pick(FaultTool::Cut);
    clickAt((cardOf("n1") + cardOf("n5")) / 2);
    advance();
    pick(FaultTool::Cut);
    clickAt(cardOf("n4"));
    clickAt(cardOf("n1"));
    advance();
    ASSERT_EQ(cutDirections(), 4);
    pick(FaultTool::Slow);
    clickAt((cardOf("n2") + cardOf("n3")) / 2);
    advance();
    EXPECT_EQ(std::ssize(run().state()->links), 6);
    pick(FaultTool::Partition);
    drawWall();
    advance();
    EXPECT_EQ(cutDirections(), 4 + 2 * 2 * 3);
    EXPECT_EQ(nodes().toolbar().tool(), FaultTool::None);
    clickButtonAtOnce("Repair all");
    ASSERT_TRUE(waitUntil([&] { return bool(lastEventOf(trace::Kind::Heal)); }));
    advance();
    EXPECT_THAT(run().state()->links, testing::IsEmpty());
}

TEST_F(ClusterTools, HoveringPreviewsAChoiceAndADoubleClickTakesOnlyThatOne)
{
    beginStepping("raft nodes=5 preVote=false");
    const auto numbered = [&](session::Choice::Kind kind) {
        std::size_t found = stepper().entries().size();
        for (std::size_t i = 0; i < stepper().entries().size(); ++i) {
            const auto& entry = stepper().entries()[i];
            found = entry.choice.kind == kind && entry.number > 0 ? i : found;
        }
        return found;
    };
    const auto timer = stepper().entries().at(numbered(session::Choice::Kind::Timer));
    clickAt(placeOfNumber(HitTarget::Kind::Choice, timer.number));
    settle();
    ASSERT_EQ(run().state()->flights.size(), 4U);
    EXPECT_EQ(run().state()->flights[0].from, timer.choice.node);

    const auto index = numbered(session::Choice::Kind::Message);
    const auto message = stepper().entries().at(index);
    ASSERT_NE(stepper().state().selected(), index);
    const auto at = placeOfNumber(HitTarget::Kind::Flight, message.number);
    const auto events = run().eventCount();
    moveMouseTo(at);
    settle();
    EXPECT_EQ(stepper().state().selected(), index);
    EXPECT_EQ(run().eventCount(), events);
    EXPECT_EQ(placeOfNumber(HitTarget::Kind::Flight, message.number), at);

    // A little behind the dot, the pointer is on the link, and still means the message.
    const QPointF back = cardOf(run().trace()->about().nameOf(message.choice.from).c_str()) - at;
    moveMouseTo(at + (back * 20 / std::hypot(back.x(), back.y())).toPoint());
    settle();
    EXPECT_EQ(stepper().state().selected(), index);

    const auto choices = stepper().state().moment()->choicesMade;
    clickAt(at);
    settle();
    QTest::mouseDClick(&nodes(), Qt::LeftButton, {}, at);
    settle();
    EXPECT_EQ(stepper().state().moment()->choicesMade, choices + 1);
    EXPECT_EQ((*run().trace())[lastEventOf(trace::Kind::Deliver)].cause, message.choice.message);
    EXPECT_EQ(cutDirections(), 0);
}

TEST_F(ClusterTools, TheFirstTapOnATimerPreviewsItAndTheSecondFiresIt)
{
    beginStepping("raft nodes=5 preVote=false");
    const auto* screen = QTest::createTouchDevice();
    const auto at = placeOfNumber(HitTarget::Kind::Choice, 3);
    const auto tap = [&] {
        for (const auto type : {QEvent::MouseButtonPress, QEvent::MouseButtonRelease}) {
            QMouseEvent event(type, at, nodes().mapToGlobal(at), Qt::LeftButton, {}, {}, screen);
            QCoreApplication::sendEvent(&nodes(), &event);
        }
        settle();
    };
    tap();
    const auto previewed = *stepper().state().selectedEntry();
    EXPECT_EQ(previewed.number, 3U);
    EXPECT_THAT(run().state()->flights, testing::IsEmpty());
    tap();
    ASSERT_EQ(run().state()->flights.size(), 4U);
    EXPECT_EQ(run().state()->flights[0].from, previewed.choice.node);
}

TEST_F(ClusterTools, InSlowMotionAMessageGetsAFrameBetweenTwoOfTheRun)
{
    openCluster("cluster raft nodes=3 latency=10ms\n");
    const auto send = lastEventOf(trace::Kind::Send);
    const auto sent = run().timeOf(send);
    run().cursor().setEvent(send, sent);
    ASSERT_TRUE(waitUntil([&] { return run().state() && run().state()->event == send; }));
    const auto dotAt = [&]() -> QPointF {
        for (const auto& item : nodes().drawing().items) {
            const auto* dot = std::get_if<render::EllipseItem>(&item.shape);
            if (dot != nullptr && item.hitTarget.event == send) {
                return {dot->centre.x, dot->centre.y};
            }
        }
        return {};
    };
    const auto start = dotAt();
    // No event is processed before the next line, so the playback has not moved the cursor yet.
    window().actions()["play"]->trigger();
    run().cursor().setInstant(send, sent + 4ms);
    const auto between = dotAt();
    window().actions()["play"]->trigger();
    ASSERT_TRUE(waitUntil([&] { return dotAt() != between; }));
    EXPECT_NE(between, start);
    EXPECT_LT((between - (start + dotAt()) / 2).manhattanLength(), 0.5);
}

TEST_F(ClusterTools, TheDividerGivesTheNodesMoreRoom)
{
    openCluster("cluster raft nodes=5\n");
    const int edge = nodes().board().x();
    QTest::mousePress(&nodes(), Qt::LeftButton, {}, {edge - 4, 200});
    QTest::mouseMove(&nodes(), {edge + 76, 200});
    QTest::mouseRelease(&nodes(), Qt::LeftButton, {}, {edge + 76, 200});
    EXPECT_NEAR(nodes().board().x(), edge + 80, 1);
    EXPECT_EQ(cutDirections(), 0);
}

class ClusterUnderFaults : public ClusterTools, public testing::WithParamInterface<const char*>
{
protected:
    void actAtRandom(Dice& dice)
    {
        const auto& members = run().trace()->about().members;
        const auto anyNode = [&] {
            return cardOf(members[dice.below(members.size())].name.c_str());
        };
        const auto restarts = textsOf(HitTarget::Kind::Restart);
        switch (const auto kind = dice.below(8)) {
        case 0:
            return clickButtonAtOnce("Repair all");
        case 1:
            return clickAt(restarts.empty() ? anyNode() : restarts.front().second);
        case 2:
        case 3: {
            const auto& name = members[dice.below(members.size())].name;
            return run().act(kind == 2 ? "disk " + name + " slow=10"
                                       : "clock " + name + " skew=+9ms");
        }
        default:
            pick(static_cast<FaultTool>(kind - 3));
            clickAt(anyNode());
            clickAt(anyNode());
            nodes().toolbar().setTool(FaultTool::None);
        }
    }

    [[nodiscard]] std::vector<QRect> buttonPlaces() const
    {
        std::vector<QRect> places{nodes().geometry(), nodes().board().geometry()};
        for (const auto* button : nodes().toolbar().findChildren<QAbstractButton*>()) {
            if (button->isVisible()) {
                places.emplace_back(button->mapTo(&window(), QPoint()), button->size());
            }
        }
        return places;
    }
};

TEST_P(ClusterUnderFaults, MovesNoNodeAndCoversNoText)
{
    common::theme::Theme theme;
    const common::theme::FontMeasure measure(theme);
    for (const auto size : {QSize(1366, 768), QSize(1920, 1080)}) {
        window().resize(size);
        openCluster(std::string("cluster ") + GetParam() + " clients=3\n");
        const auto layout = nodes().layout();
        const auto buttons = buttonPlaces();
        window().actions()["traffic"]->trigger();
        Dice dice(static_cast<std::uint64_t>(size.width()));
        for (int step = 0; step < 14; ++step) {
            actAtRandom(dice);
            advance(dice.between(Duration(5ms), Duration(300ms)));
            SCOPED_TRACE(run().session().toScenarioText().value());
            ASSERT_EQ(nodes().layout().nodes, layout.nodes);
            ASSERT_EQ(*nodes().layout().find(clientId(1)), *layout.find(clientId(1)));
            ASSERT_EQ(buttonPlaces(), buttons);
            ASSERT_THAT(diagnosticsOf(nodes().drawing(), measure),
                        testing::Each(testing::Not(testing::HasSubstr("overlaps"))));
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Shipped, ClusterUnderFaults,
                         testing::Values("raft", "paxos", "two_phase_commit", "saga", "replication",
                                         "partitioning", "load_balancer"),
                         [](const auto& info) { return std::string(info.param); });

} // namespace
} // namespace lightcone::window
