// F11: the layout of a lecture, its keys, and what works in it.

#include "tests/engine/lessons/shipped_puzzles.h"
#include "tests/support/layout_defects.h"
#include "tests/views/window/journey_window.h"
#include "views/pages/compare/compare_page.h"
#include "views/pages/lesson/lesson_column.h"
#include "views/panels/strip/fault_strip.h"

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using testing::HasSubstr;
using testing_support::waitUntil;

class Presenting : public JourneyWindow
{
protected:
    [[nodiscard]] QRect placeOf(const QWidget& widget) const
    {
        QCoreApplication::processEvents();
        return widget.isVisible() ? QRect(widget.mapTo(&window(), QPoint()), widget.size())
                                  : QRect();
    }

    [[nodiscard]] QLabel& title() const
    {
        return *window().findChild<QLabel*>("presentedSentence");
    }

    /// Presses F11, and waits in case the program replaces the window for another scale.
    void togglePresentation()
    {
        pressKeyOf("present");
        QCoreApplication::processEvents();
        QCoreApplication::processEvents();
        settle();
    }

    /// The title above the cluster and the choices, and below them the diagram at full width.
    void expectLecture() const
    {
        const auto cluster = placeOf(child<panels::topology::Topology>());
        const auto choices = placeOf(child<panels::stepping::SteppingView>());
        const auto diagram = placeOf(child<panels::timeline::Canvas>());
        EXPECT_TRUE(title().isVisible());
        EXPECT_LT(placeOf(title()).bottom(), cluster.top());
        EXPECT_GT(choices.left(), cluster.right());
        EXPECT_NEAR(choices.top(), cluster.top(), 8);
        EXPECT_GT(diagram.top(), std::max(cluster.bottom(), choices.bottom()));
        EXPECT_GT(diagram.width(), window().width() - 48);
        EXPECT_GT(diagram.height(), window().height() / 3);
    }

    void compareBranches()
    {
        QTimer answer;
        QObject::connect(&answer, &QTimer::timeout, &answer, [&answer] {
            if (const auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget())) {
                answer.stop();
                accept(*dialog);
            }
        });
        answer.start(1);
        pressKeyOf("compare");
    }

    [[nodiscard]] bool showsComparison() const
    {
        const auto* page = window().findChild<pages::compare::ComparePage*>();
        return page != nullptr && page->isVisible();
    }
};

TEST_F(Presenting, ACommitWhoseCoordinatorCrashesLeavesTheParticipantsInDoubt)
{
    startNewRun("two_phase_commit", Start::Manually);
    togglePresentation();
    expectLecture();
    const auto cluster = placeOf(child<panels::topology::Topology>());
    take("^transact .write a 1");
    for (int presses = 0; presses < 30 && field("p2", "phase") != "inDoubt"; ++presses) {
        press(Qt::Key_PageDown);
    }
    EXPECT_THAT(title().text().toStdString(), HasSubstr("p2 votes yes"));
    press(Qt::Key_Right);
    press(Qt::Key_Right);
    press(Qt::Key_Left); // The crash comes before the choice that was taken back.
    actOnNode("tm1", "Crash");
    EXPECT_TRUE(waitUntil([this] { return title().text().contains("tm1 crashed"); }));
    EXPECT_THAT(visibleText(), HasSubstr("p1, p2: in doubt"));
    EXPECT_GE(title().fontMetrics().height(), 1.5 * window().fontMetrics().height());
    EXPECT_THAT(allTexts(child<panels::topology::Topology>().drawing()),
                testing::Contains(HasSubstr("in doubt")).Times(testing::Ge(2)));
    EXPECT_EQ(placeOf(child<panels::topology::Topology>()), cluster);
}

TEST_F(Presenting, TheArrowsStepLikeThePageKeysAndEscLeaves)
{
    startNewRun("raft", Start::Manually);
    togglePresentation();
    std::vector<std::string> lists{listedChoices()};
    for (int step = 0; step < 3; ++step) {
        press(Qt::Key_PageDown);
        lists.push_back(listedChoices());
    }
    child<panels::timeline::Canvas>().setFocus();
    for (const std::size_t step : {2, 1, 0}) {
        press(Qt::Key_Left);
        EXPECT_EQ(listedChoices(), lists[step]);
    }
    for (const std::size_t step : {1, 2, 3}) {
        press(Qt::Key_Right);
        EXPECT_EQ(listedChoices(), lists[step]);
    }
    press(Qt::Key_Escape);
    EXPECT_FALSE(window().isPresenting());
}

TEST_F(Presenting, AFreeRunKeepsItsBarAndItsToolsAndEscFirstReleasesATool)
{
    testing_support::perform(run(), "cluster raft nodes=3\nrun 500ms");
    togglePresentation();
    EXPECT_TRUE(child<panels::strip::FaultStrip>().isVisible());
    clickButton(window(), "Crash");
    press(Qt::Key_Escape);
    EXPECT_TRUE(window().isPresenting());
    clickButton(window(), "Crash");
    QTest::mouseClick(&child<panels::topology::Topology>(), Qt::LeftButton, {}, cardOf("n2"));
    EXPECT_TRUE(waitUntil([this] { return bool(lastEventOf(trace::Kind::Crash)); }));
}

TEST_F(Presenting, TheFieldsForFindAndForARequestAppearOnDemand)
{
    testing_support::perform(run(), "cluster raft nodes=3\nrun 500ms");
    togglePresentation();
    for (const auto* command : {"filter", "request"}) {
        pressKeyOf(command);
        const auto* field = qobject_cast<QLineEdit*>(window().focusWidget());
        ASSERT_NE(field, nullptr) << command;
        EXPECT_TRUE(waitUntil([&] { return !field->visibleRegion().isEmpty(); })) << command;
        press(Qt::Key_Escape);
        EXPECT_FALSE(field->isVisible()) << command;
        EXPECT_TRUE(window().isPresenting());
    }
}

TEST_F(Presenting, APuzzleHasItsTextBesideTheClusterAndTheWholeWidthForItsDiagram)
{
    window().open(q(lessons::pathOfPuzzle("two_leaders")));
    ASSERT_TRUE(waitUntil([this] { return stepper().isActive() && stepper().hasCurrentList(); }));
    togglePresentation();
    ASSERT_TRUE(waitUntil([this] { return stepper().isActive() && stepper().hasCurrentList(); }));
    expectLecture();
    const auto text = placeOf(child<pages::lesson::LessonColumn>());
    EXPECT_FALSE(text.isEmpty());
    EXPECT_LT(text.right(), placeOf(child<panels::topology::Topology>()).left());
    for (const auto* label : child<pages::lesson::LessonColumn>().findChildren<QLabel*>()) {
        if (label->property("kind") == "lessonText") {
            EXPECT_TRUE(waitUntil([&] {
                return label->visibleRegion().boundingRect() == label->rect();
            })) << "the goal is in view";
        }
    }
    const auto events = run().eventCount();
    press(Qt::Key_Right);
    EXPECT_GT(run().eventCount(), events);
    EXPECT_TRUE(window().lesson().isNarrating());
}

TEST_F(Presenting, BranchesAreComparedWithoutLeaving)
{
    startNewRun("raft", Start::Manually);
    togglePresentation();
    for (const auto key : {Qt::Key_Right, Qt::Key_Right, Qt::Key_Left, Qt::Key_D}) {
        press(key);
    }
    ASSERT_EQ(run().snapshot().branches.size(), 2U);
    compareBranches();
    ASSERT_TRUE(waitUntil([this] { return showsComparison(); }));
    EXPECT_TRUE(window().isPresenting());
    const auto& side = child<pages::compare::ComparePage>().side(0);
    const auto last = side.currentEvent();
    for (int presses = 0; presses < 3; ++presses) {
        press(Qt::Key_PageUp);
    }
    EXPECT_LT(side.currentEvent(), last);

    // Another language replaces the window, as another scale does.
    window().actions()["english"]->trigger();
    QCoreApplication::processEvents();
    EXPECT_TRUE(waitUntil([this] { return showsComparison(); }));
    press(Qt::Key_Escape);
    EXPECT_TRUE(waitUntil([this] { return !showsComparison(); }));
    EXPECT_TRUE(window().isPresenting());
}

} // namespace
} // namespace lightcone::window
