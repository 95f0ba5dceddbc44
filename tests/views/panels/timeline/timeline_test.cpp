#include "tests/engine/render/sample.h"
#include "tests/support/views/fake_session.h"
#include "tests/support/waiting.h"
#include "tests/views/real_run.h"
#include "views/panels/timeline/timeline.h"

#include <QAction>
#include <QSignalSpy>
#include <QTest>

#include <gtest/gtest.h>

namespace lightcone::panels::timeline {
namespace {

using testing_support::FakeSession;

class TimelineWidgetTest : public testing::Test
{
protected:
    TimelineWidgetTest()
    {
        theme.setMode(common::theme::ThemeMode::Dark);
        auto made = std::make_unique<FakeSession>();
        session = made.get();
        timeline = std::make_unique<Timeline>(theme, cursor, run);
        timeline->resize(1000, 420);
        timeline->show();
        canvas().chooseSteps(false);
        run.open(std::move(made));
        settle();
    }

    Canvas& canvas() { return timeline->canvas(); }

    void settle()
    {
        ASSERT_TRUE(test::comesTrue([&] {
            run.pollSoon();
            QCoreApplication::processEvents(QEventLoop::AllEvents, 5);
            return canvas().isUpToDate();
        }));
        QCoreApplication::processEvents();
        ASSERT_TRUE(canvas().isUpToDate());
    }

    /// A point at which an item of that kind can be clicked.
    QPoint find(render::HitTarget::Kind kind, EventId event = {})
    {
        const auto& drawing = canvas().renderedTimeline()->drawing;
        for (int y = 20; y < canvas().height(); y += 2) {
            for (int x = 60; x < canvas().width(); x += 2) {
                const auto subject = drawing.hitTest({double(x), double(y)}, 2);
                if (subject.kind == kind && (!event || subject.event == event)) {
                    return {x, y};
                }
            }
        }
        return {-1, -1};
    }

    common::theme::Theme theme;
    common::run::RunView run;
    common::theme::Cursor& cursor = run.cursor();
    FakeSession* session = nullptr;
    std::unique_ptr<Timeline> timeline;
};

TEST_F(TimelineWidgetTest, ThePictureHasALaneForEachNodeAndClient)
{
    const auto& lanes = canvas().renderedTimeline()->lanes;
    EXPECT_EQ(lanes.size(), run.trace()->about().members.size() + 1);
    EXPECT_EQ(canvas().renderedTimeline()->events, run.eventCount());
    EXPECT_FALSE(canvas().renderedTimeline()->image.isNull());
}

TEST_F(TimelineWidgetTest, ArrowKeysStepByEventAndWithControlByTheNodesEvents)
{
    cursor.setEvent(EventId(1), (*run.trace())[EventId(1)].at);
    QTest::keyClick(&canvas(), Qt::Key_Right);
    EXPECT_EQ(cursor.event(), EventId(2));
    QTest::keyClick(&canvas(), Qt::Key_Left);
    EXPECT_EQ(cursor.event(), EventId(1));
    cursor.setNode(NodeId(2));
    for (int i = 0; i < 3; ++i) {
        QTest::keyClick(&canvas(), Qt::Key_Right, Qt::ControlModifier);
        EXPECT_EQ((*run.trace())[cursor.event()].node, NodeId(2));
    }
    QTest::keyClick(&canvas(), Qt::Key_End);
    EXPECT_EQ(cursor.event().value, run.eventCount());
    EXPECT_TRUE(cursor.followsEnd());
    QTest::keyClick(&canvas(), Qt::Key_Home);
    EXPECT_EQ(cursor.event(), EventId(1));
    EXPECT_FALSE(cursor.followsEnd());
    QTest::keyClick(&canvas(), Qt::Key_Left);
    EXPECT_EQ(cursor.event(), EventId{}) << "before the first event";
}

TEST_F(TimelineWidgetTest, AClickSelectsTheNearerEndOfAMessage)
{
    EventId send;
    EventId deliver;
    const auto& trace = *run.trace();
    for (std::uint64_t i = 1; i <= run.eventCount() && !deliver; ++i) {
        if (trace[EventId(i)].kind == trace::Kind::Deliver
            && trace[trace[EventId(i)].cause].kind == trace::Kind::Send) {
            deliver = EventId(i);
            send = trace[deliver].cause;
        }
    }
    canvas().showInterval(trace[send].at, trace[deliver].at);
    settle();
    const auto& items = canvas().renderedTimeline()->drawing.items;
    std::optional<render::LineItem> arrow;
    for (const auto& item : items) {
        if (item.hitTarget.kind == render::HitTarget::Kind::Message && item.hitTarget.event == send
            && std::holds_alternative<render::LineItem>(item.shape)) {
            arrow = std::get<render::LineItem>(item.shape);
        }
    }
    ASSERT_TRUE(arrow);
    const auto on = [&](double share) {
        return QPoint(int(arrow->from.x + (arrow->to.x - arrow->from.x) * share),
                      int(arrow->from.y + (arrow->to.y - arrow->from.y) * share));
    };
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, on(0.75));
    EXPECT_EQ(cursor.event(), deliver);
    EXPECT_EQ(cursor.node(), trace[deliver].node);
    settle();
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, on(0.4));
    EXPECT_EQ(cursor.event(), send);
}

TEST_F(TimelineWidgetTest, TheWheelZoomsAtThePointer)
{
    canvas().fit();
    const double x = 500;
    const auto before = canvas().scale().at(x);
    canvas().zoom(x, 0.5);
    EXPECT_NEAR(double((canvas().scale().at(x) - before).count()), 0, 2000);
    const auto closer = canvas().scale().nanosecondsPerPixel;
    QWheelEvent wheel({x, 200}, canvas().mapToGlobal(QPointF(x, 200)), {}, {0, 120}, {}, {},
                      Qt::NoScrollPhase, false);
    QCoreApplication::sendEvent(&canvas(), &wheel);
    EXPECT_LT(canvas().scale().nanosecondsPerPixel, closer);
    EXPECT_NEAR(double((canvas().scale().at(x) - before).count()), 0, 2000);
}

TEST_F(TimelineWidgetTest, DraggingPansAndDraggingTheRulerScrubs)
{
    canvas().showInterval(Instant(Duration(0)), run.now());
    canvas().zoom(400, 0.25);
    settle();
    const auto first = canvas().scale().first;
    QTest::mousePress(&canvas(), Qt::LeftButton, {}, {500, 380});
    QTest::mouseMove(&canvas(), {480, 380});
    QTest::mouseMove(&canvas(), {450, 380});
    QTest::mouseRelease(&canvas(), Qt::LeftButton, {}, {450, 380});
    EXPECT_GT(canvas().scale().first, first);
    canvas().fit();
    settle();
    QTest::mousePress(&canvas(), Qt::LeftButton, {}, {int(canvas().scale().x(run.now())) + 2, 8});
    EXPECT_EQ(cursor.event().value, run.eventCount());
    QTest::mouseMove(&canvas(), {int(canvas().scale().gutter) + 1, 8});
    EXPECT_LT(cursor.event().value, run.eventCount());
    QTest::mouseRelease(&canvas(), Qt::LeftButton);
}

TEST_F(TimelineWidgetTest, AFilterSaysHowManyMatchAndAnErrorWhatIsWrong)
{
    QSignalSpy filtered(timeline.get(), &Timeline::filterChanged);
    timeline->filterBy("kind == send");
    settle();
    ASSERT_EQ(filtered.size(), 1);
    std::uint64_t sends = 0;
    for (std::uint64_t i = 1; i <= run.eventCount(); ++i) {
        sends += (*run.trace())[EventId(i)].kind == trace::Kind::Send ? 1 : 0;
    }
    ASSERT_TRUE(canvas().renderedTimeline()->found);
    EXPECT_EQ(canvas().renderedTimeline()->found->size(), sends);
    timeline->filterBy("kind == (send");
    EXPECT_EQ(filtered.size(), 1) << "what is not understood changes nothing";
    bool text = false;
    for (const auto* label : timeline->findChildren<QLabel*>()) {
        text = text || label->property("kind") == "bad";
    }
    EXPECT_TRUE(text);
    timeline->filterBy("msg.key > 3");
    settle();
    const auto labels = timeline->findChildren<QLabel*>();
    EXPECT_TRUE(std::ranges::any_of(labels, [](const QLabel* label) {
        return label->text().contains("found \"x\" in msg.key of event ");
    }));
    timeline->filterBy({});
    settle();
    EXPECT_FALSE(canvas().renderedTimeline()->found);
}

TEST_F(TimelineWidgetTest, ConeDimsUnrelatedEvents)
{
    cursor.setEvent(EventId(2), (*run.trace())[EventId(2)].at);
    settle();
    const auto dimmed = [&] {
        const auto& items = canvas().renderedTimeline()->drawing.items;
        return std::ranges::count_if(items, [](const auto& item) { return item.dimmed; });
    };
    EXPECT_EQ(dimmed(), 0);
    QTest::keyClick(&canvas(), Qt::Key_C);
    EXPECT_TRUE(cursor.showsCone());
    settle();
    EXPECT_GT(dimmed(), 0);
}

TEST_F(TimelineWidgetTest, EverythingPointedAtIsDescribed)
{
    for (const auto& item : canvas().renderedTimeline()->drawing.items) {
        using Kind = render::HitTarget::Kind;
        const auto kind = item.hitTarget.kind;
        if (kind == Kind::Message || kind == Kind::Event || kind == Kind::Fault
            || kind == Kind::Operation || kind == Kind::Bundle || kind == Kind::Lane) {
            EXPECT_FALSE(canvas().tooltipOf(item.hitTarget).isEmpty());
        }
    }
}

TEST_F(TimelineWidgetTest, ARunThatGrowsIsFollowedToItsEnd)
{
    cursor.setFollowsEnd(true);
    session->grow(2000);
    settle();
    cursor.setInstant(EventId(run.eventCount()), run.now());
    settle();
    const double x = canvas().scale().x(run.now());
    EXPECT_GE(x, canvas().scale().gutter);
    EXPECT_LE(x, canvas().scale().width);
    EXPECT_EQ(canvas().renderedTimeline()->events, run.eventCount());
}

TEST_F(TimelineWidgetTest, CursorStaysVisibleWhenResized)
{
    cursor.setFollowsEnd(true);
    cursor.setInstant(EventId(run.eventCount()), run.now());
    canvas().fit();
    settle();
    ASSERT_LE(canvas().scale().x(cursor.instant()), canvas().width());
    // A hidden widget gets its new size later, and no event for the old one.
    timeline->hide();
    timeline->resize(900, 420);
    timeline->show();
    settle();
    const double x = canvas().scale().x(cursor.instant());
    EXPECT_GE(x, canvas().scale().gutter);
    EXPECT_LE(x, canvas().width());
}

TEST_F(TimelineWidgetTest, ClosingTheRunEmptiesThePicture)
{
    run.open(nullptr);
    QCoreApplication::processEvents();
    EXPECT_FALSE(canvas().renderedTimeline());
    QTest::keyClick(&canvas(), Qt::Key_Right);
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, {300, 200});
    canvas().grab();
}

TEST_F(TimelineWidgetTest, BothThemesAtTwiceTheScaleArePainted)
{
    for (const auto mode : {common::theme::ThemeMode::Dark, common::theme::ThemeMode::Light}) {
        theme.setMode(mode);
        settle();
        const auto image = timeline->grab().toImage();
        const auto ground = theme.colorOf(render::ColorRole::Background);
        int other = 0;
        for (int y = 0; y < image.height(); y += 3) {
            for (int x = 0; x < image.width(); x += 3) {
                other += image.pixelColor(x, y) != ground ? 1 : 0;
            }
        }
        EXPECT_GT(other, 500);
    }
}

TEST_F(TimelineWidgetTest, ImpossibleOperationShowsItsCausalPast)
{
    testing_support::perform(run, testing_support::staleRead);
    ASSERT_EQ(run.linearizability()->verdict.status(), analysis::checkers::VerdictStatus::Violated);
    const auto request = run.linearizability()->verdict.earlier;
    const auto reply = run.linearizability()->verdict.event;
    const auto& trace = *run.trace();
    canvas().showInterval(trace[request].at, trace[reply].at);
    settle();
    const auto dimmed = [&] {
        return std::ranges::count_if(canvas().renderedTimeline()->drawing.items,
                                     [](const render::DrawingItem& item) { return item.dimmed; });
    };
    EXPECT_EQ(dimmed(), 0);
    const auto bar = find(render::HitTarget::Kind::Operation, request);
    ASSERT_GE(bar.x(), 0);
    const auto words =
        canvas().tooltipOf({render::HitTarget::Kind::Operation, request, clientId(1)});
    EXPECT_TRUE(words.contains("no order of the operations explains this response: get x gave 1"))
        << words.toStdString();
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, bar);
    EXPECT_EQ(cursor.event(), reply);
    canvas().fit();
    settle();
    EXPECT_GT(dimmed(), 0);
    // Events that the reply depends on are highlighted, others are dark: the write of 2 is not in
    // its past.
    for (const auto& item : canvas().renderedTimeline()->drawing.items) {
        if (item.hitTarget.kind == render::HitTarget::Kind::Operation
            && std::holds_alternative<render::RectItem>(item.shape)) {
            const auto client = trace[item.hitTarget.event].node;
            EXPECT_EQ(item.dimmed, client == clientId(2)) << item.hitTarget.event.value;
        }
    }
}

TEST_F(TimelineWidgetTest, OperationsSayWhenTheyMayHaveTakenEffect)
{
    testing_support::perform(run, testing_support::staleRead);
    const auto request = run.linearizability()->linearization->points.front().request;
    const render::HitTarget target{render::HitTarget::Kind::Operation, request};
    EXPECT_TRUE(canvas().tooltipOf(target).contains("may have taken effect"));
}

class TimelineOverviewTest : public TimelineWidgetTest
{
protected:
    TimelineOverviewTest()
    {
        testing_support::perform(run,
                                 "cluster raft nodes=5 seed=1 clients=3\nrun 1s\nload "
                                 "rate=20/s\nrun 3s\ncrash n3\nrun 5s\nrestart n3\nrun 4s\n");
        cursor.setInstant(EventId(run.eventCount()), run.now());
        settle();
    }

    void press(const char* name)
    {
        timeline->findChild<QAction*>(name)->trigger();
        settle();
    }

    [[nodiscard]] bool hasArrows()
    {
        return std::ranges::any_of(
            canvas().renderedTimeline()->drawing.items, [](const auto& item) {
                return item.hitTarget.kind == render::HitTarget::Kind::Message
                    || item.hitTarget.kind == render::HitTarget::Kind::Bundle;
            });
    }
};

TEST_F(TimelineOverviewTest, ASimulationOpensOnItsMessagesAndTheMenuChangesThat)
{
    EXPECT_TRUE(hasArrows());
    press("overview");
    EXPECT_FALSE(hasArrows());
    EXPECT_LE(canvas().scale().first, Instant{});
    EXPECT_GE(canvas().scale().last(), run.now());
    EXPECT_TRUE(canvas().pictureOptions().overview);
    press("messages");
    EXPECT_TRUE(hasArrows());
    EXPECT_LE(canvas().scale().first, cursor.instant());
    EXPECT_GE(canvas().scale().last(), cursor.instant());
    EXPECT_FALSE(canvas().pictureOptions().overview);
}

TEST_F(TimelineOverviewTest, ZoomingOutLeavesTheArrowsAndZoomingInBringsThemBack)
{
    for (const double factor : {2.0, 0.5}) {
        for (int i = 0; i < 9; ++i) {
            canvas().zoom(canvas().scale().x(run.now() - std::chrono::milliseconds(20)), factor);
        }
        settle();
        EXPECT_EQ(hasArrows(), factor < 1);
    }
    canvas().fit();
    EXPECT_TRUE(canvas().showsOverview());
}

TEST_F(TimelineOverviewTest, TheOverviewFollowsAGrowingRun)
{
    timeline->showOverview();
    const auto before = run.now();
    run.session().runFor(std::chrono::seconds(10));
    ASSERT_TRUE(QTest::qWaitFor(
        [&] {
            run.pollSoon();
            return run.now() >= before + std::chrono::seconds(10);
        },
        test::longestWait.count()));
    settle();
    EXPECT_LE(canvas().scale().first, Instant{});
    EXPECT_GE(canvas().scale().last(), run.now());
}

TEST_F(TimelineOverviewTest, AClickSelectsAFaultAndADoubleClickShowsItsMessages)
{
    press("overview");
    const auto bar = find(render::HitTarget::Kind::Fault) + QPoint(40, 8);
    EXPECT_TRUE(canvas().tooltipOf(canvas().subjectAt(bar)).startsWith("n3 is down<br>4 s – 9 s"));
    QTest::mouseClick(&canvas(), Qt::LeftButton, {}, bar);
    EXPECT_EQ((*run.trace())[cursor.event()].kind, trace::Kind::Crash);
    settle();
    QTest::mouseDClick(&canvas(), Qt::LeftButton, {}, bar);
    settle();
    EXPECT_TRUE(hasArrows());
    EXPECT_LE(canvas().scale().first, cursor.instant());
    EXPECT_LT(canvas().scale().last(), cursor.instant() + std::chrono::seconds(1));
}

TEST_F(TimelineOverviewTest, ALongEpisodeShowsItsFirstMessages)
{
    const Instant from(std::chrono::seconds(4));
    timeline->showOverview();
    timeline->showMessages(from, run.now());
    settle();
    EXPECT_TRUE(hasArrows());
    EXPECT_LE(canvas().scale().first, from);
    EXPECT_LT(canvas().scale().last(), from + std::chrono::seconds(3));
}

TEST_F(TimelineWidgetTest, EqualNodesShareALaneUntilAllAreAskedFor)
{
    testing_support::perform(run, "cluster raft nodes=25 seed=1\nrun 3s\n");
    cursor.setInstant(EventId(run.eventCount()), run.now());
    cursor.setNode(NodeId(19));
    settle();
    EXPECT_LE(canvas().renderedTimeline()->lanes.size(), 7U);
    EXPECT_EQ(std::ranges::count(canvas().renderedTimeline()->lanes, NodeId(19)), 1);
    EXPECT_TRUE(canvas().hasHiddenParts());
    canvas().showEverything();
    settle();
    EXPECT_EQ(canvas().renderedTimeline()->lanes.size(), 25U);
}

/// A run of one node with that many notes.
trace::TracePtr noted(std::uint64_t events)
{
    trace::RunInfo about;
    about.members.push_back({NodeId(1), "n1", ""});
    auto made = std::make_shared<trace::Trace>(about);
    for (std::uint64_t number = 1; number <= events; ++number) {
        trace::Event event;
        event.kind = trace::Kind::Note;
        event.node = NodeId(1);
        event.at = Instant(std::chrono::milliseconds(number));
        made->record(EventId(number), event);
    }
    return made;
}

TEST(TimelineRenderer, DetectsAnotherRun)
{
    common::theme::Theme theme;
    TimelineRenderer preparer;
    RenderedTimelinePtr last;
    QObject::connect(&preparer, &TimelineRenderer::pictureReady, &theme,
                     [&](const RenderedTimelinePtr& picture) { last = picture; });
    const auto picture = [&](const trace::TracePtr& trace, std::uint64_t serial) {
        RenderRequest order;
        order.trace = trace;
        order.version = 1;
        order.scale.width = 400;
        order.scale.height = 200;
        order.painter = std::make_shared<common::theme::Painter>(theme);
        order.measure = std::make_shared<common::theme::FontMeasure>(theme);
        order.serial = serial;
        preparer.submit(std::move(order));
        return QTest::qWaitFor([&] { return last && last->serial == serial; },
                               test::longestWait.count());
    };
    ASSERT_TRUE(picture(noted(20'000), 1));
    EXPECT_EQ(last->events, 20'000U);
    ASSERT_TRUE(picture(noted(3), 2));
    EXPECT_EQ(last->events, 3U);
}

} // namespace
} // namespace lightcone::panels::timeline
