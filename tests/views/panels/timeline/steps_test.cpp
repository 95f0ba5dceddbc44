#include "engine/render/drawing/label.h"
#include "engine/render/timeline/recent.h"
#include "engine/trace/formats/lightcone_file.h"
#include "tests/support/layout_defects.h"
#include "tests/views/real_run.h"
#include "views/panels/timeline/timeline.h"

#include <QMenu>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <gmock/gmock.h>

namespace lightcone::panels::timeline {
namespace {

using render::HitTarget;
using testing_support::waitUntil;

/// n3 misses a write, and then asks for votes in vain.
class StepsInTheWindow : public testing::Test
{
protected:
    StepsInTheWindow()
    {
        timeline.resize(980, 420);
        timeline.show();
        testing_support::perform(run,
                                 "cluster raft nodes=3 seed=7\nrun 10ms\nfire n1 election\nrun "
                                 "100ms\nisolate n3\nrequest put x 1\nrun 60ms\ncrash n1\nheal\n"
                                 "fire n3 election\nrun 900ms");
        settle();
    }

    void settle()
    {
        ASSERT_TRUE(waitUntil([&] { return canvas.isUpToDate(); }));
    }

    void goTo(EventId event)
    {
        cursor.setEvent(event, (*run.trace())[event].at);
        settle();
    }

    [[nodiscard]] EventId refusal() const
    {
        for (EventId id(1); id.value <= run.eventCount(); id = EventId(id.value + 1)) {
            if ((*run.trace())[id].kind == trace::Kind::Send
                && render::reasonOf(*run.trace(), id)) {
                return id;
            }
        }
        throw std::logic_error("nobody refuses");
    }

    /// The label that stands for an event, or with none the first label of that kind.
    [[nodiscard]] QPoint labelOf(HitTarget::Kind kind, EventId event = {}) const
    {
        for (const auto& item : canvas.renderedTimeline()->drawing.items) {
            const auto* text = std::get_if<render::TextItem>(&item.shape);
            if (text != nullptr && item.hitTarget.kind == kind
                && (event ? item.hitTarget.event == event : item.hitTarget.count > 0)) {
                return QPointF(text->at.x + 12, text->at.y - 4).toPoint();
            }
        }
        throw std::logic_error("no such label");
    }

    [[nodiscard]] double xOf(EventId id) const
    {
        return canvas.scale().x(id, (*run.trace())[id].at);
    }

    QToolButton& button(const char* name) { return *timeline.findChild<QToolButton*>(name); }
    QAction& entry(const char* name) { return *timeline.findChild<QAction*>(name); }

    common::theme::Theme theme;
    common::run::RunView run;
    common::theme::Cursor& cursor = run.cursor();
    Timeline timeline{theme, cursor, run};
    Canvas& canvas = timeline.canvas();
};

TEST_F(StepsInTheWindow, TheMenuChoosesTheAxisAndLongStretchesAreShownInTime)
{
    EXPECT_TRUE(entry("steps").isChecked() && canvas.renderedTimeline()->scale.steps);
    canvas.fit();
    settle();
    EXPECT_TRUE(entry("time").isChecked() && !canvas.renderedTimeline()->scale.steps);
    const auto at = (*run.trace())[refusal()].at;
    canvas.showInterval(at, at);
    EXPECT_TRUE(entry("steps").isChecked());
    entry("time").trigger();
    canvas.showInterval(at, at);
    EXPECT_FALSE(entry("steps").isChecked()) << "the user's choice stays";
}

TEST_F(StepsInTheWindow, AClickOnARefusalSelectsItsStepAndSaysWhy)
{
    const auto send = refusal();
    const auto why = QString::fromStdString(render::reasonOf(*run.trace(), send)->text);
    goTo(send);
    const auto before = xOf(send);
    const auto label = labelOf(HitTarget::Kind::Event, (*run.trace())[send].cause);
    EXPECT_TRUE(canvas.tooltipOf(canvas.subjectAt(label)).contains("refused: " + why));
    QTest::mouseClick(&canvas, Qt::LeftButton, {}, label);
    settle();
    EXPECT_EQ(cursor.event(), (*run.trace())[send].cause);
    EXPECT_NEAR(xOf(send), before, 0.01) << "a click moves nothing";
    EXPECT_TRUE(
        canvas.accessibleName().contains(QStringLiteral("event %1").arg(cursor.event().value)))
        << canvas.accessibleName().toStdString();
}

TEST_F(StepsInTheWindow, TheButtonClocksStampsTheEventsAndBringsTheStepsBack)
{
    const auto hasVector = [&] {
        return std::ranges::any_of(
            allTexts(canvas.renderedTimeline()->drawing), [](const auto& text) {
                return QString::fromStdString(text).contains(QRegularExpression("^\\d+,\\d+,\\d+"));
            });
    };
    entry("time").trigger();
    settle();
    const auto choices = button("clocks").menu()->actions();
    choices.at(2)->trigger();
    settle();
    EXPECT_TRUE(canvas.showsSteps() && hasVector());
    choices.at(0)->trigger();
    settle();
    EXPECT_FALSE(hasVector());
}

TEST_F(StepsInTheWindow, PansAndUnfolds)
{
    const auto send = refusal();
    goTo(send);
    const auto before = xOf(send);
    canvas.pan(-60);
    settle();
    EXPECT_NEAR(xOf(send), before + 60, 0.01);
    canvas.goToEnd();
    settle();
    const auto hidden = canvas.subjectAt(labelOf(HitTarget::Kind::Fold));
    const auto showsHiddenMessage = [&] {
        return std::ranges::any_of(canvas.renderedTimeline()->drawing.items, [&](const auto& item) {
            return item.hitTarget.kind == HitTarget::Kind::Message
                && item.hitTarget.event > hidden.event && item.hitTarget.event < hidden.last
                && (*run.trace())[item.hitTarget.event].cause > hidden.event;
        });
    };
    EXPECT_FALSE(showsHiddenMessage());
    QTest::mouseClick(&canvas, Qt::LeftButton, {}, labelOf(HitTarget::Kind::Fold));
    settle();
    EXPECT_TRUE(showsHiddenMessage());
}

TEST_F(StepsInTheWindow, ALessonShowsWhatItsExportShows)
{
    const auto send = refusal();
    const render::Highlight highlight{.nodes = {NodeId(3)}, .messages = {send}};
    timeline.setLesson(true);
    timeline.setHighlight(highlight);
    goTo(send);
    render::TimelineIndex index(run.trace());
    index.grow();
    const render::RecentStepsOptions recent{double(canvas.width()), double(canvas.height()), send,
                                            cursor.instant(), highlight};
    const auto exported = render::drawRecentSteps(index, recent, common::theme::FontMeasure(theme));
    EXPECT_EQ(allTexts(canvas.renderedTimeline()->drawing), allTexts(exported));
}

TEST_F(StepsInTheWindow, ZoomingAloneLeadsToTheOverviewAndBackToTheSteps)
{
    const auto zoomUntil = [&](double factor, auto hasArrived) {
        for (int notch = 0; notch < 20 && !hasArrived(); ++notch) {
            canvas.zoom(xOf(refusal()), factor);
            settle();
        }
        return hasArrived();
    };
    goTo(refusal());
    EXPECT_TRUE(zoomUntil(1.5, [&] { return canvas.renderedTimeline()->isOverview; }));
    EXPECT_GE(canvas.scale().last(), run.now());
    EXPECT_TRUE(zoomUntil(1 / 1.5, [&] { return canvas.scale().steps != nullptr; }));
    EXPECT_GT(xOf(refusal()), canvas.scale().gutter);
    EXPECT_LT(xOf(refusal()), canvas.width());
}

class PaintCounter final : public QObject
{
public:
    int paints = 0;
    bool eventFilter(QObject*, QEvent* event) override
    {
        paints += event->type() == QEvent::Paint ? 1 : 0;
        return false;
    }
};

TEST_F(StepsInTheWindow, GlidesToTheNextStepAndThenDrawsNothing)
{
    timeline.resize(600, 420);
    timeline.setLesson(true);
    goTo(EventId((*run.trace())[refusal()].cause.value - 1));
    const auto before = canvas.renderedTimeline();
    goTo(refusal());
    SlideAnimation glide;
    glide.start(before, *canvas.renderedTimeline());
    EXPECT_GT(glide.offset(), 0) << "the new box needs room";
    EXPECT_TRUE(waitUntil([&] { return glide.offset() == 0; }));
    QTest::qWait(50);
    PaintCounter counter;
    canvas.installEventFilter(&counter);
    QTest::qWait(150);
    EXPECT_EQ(counter.paints, 0);
}

TEST_F(StepsInTheWindow, ARecordingOpensOnItsWholeRun)
{
    const QTemporaryDir folder;
    const auto path = folder.filePath("run.lightcone").toStdString();
    ASSERT_TRUE(trace::formats::saveLightcone(path, *run.trace(), EventId(run.eventCount())));
    run.open(session::openFile(path).value());
    ASSERT_TRUE(waitUntil([&] { return run.eventCount() > 0 && canvas.isUpToDate(); }));
    ASSERT_TRUE(run.isRecorded());
    EXPECT_GE(xOf(EventId(1)), canvas.scale().gutter);
    EXPECT_LE(xOf(EventId(run.eventCount())), canvas.width());
}

} // namespace
} // namespace lightcone::panels::timeline
