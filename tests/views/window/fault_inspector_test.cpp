#include "tests/views/window/strip_fixture.h"
#include "views/panels/strip/fault_inspector.h"
#include "views/window/commands/timeline_commands.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QContextMenuEvent>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

#include <gmock/gmock.h>

namespace lightcone::window {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using testing_support::waitUntil;

class FaultInspecting : public Strip
{
protected:
    /// Returns nullptr if no inspector is open.
    [[nodiscard]] QWidget* inspector() const
    {
        const auto all = window().findChildren<panels::strip::FaultInspector*>();
        const auto open = std::ranges::find_if(all, &QWidget::isVisible);
        return open != all.end() ? *open : nullptr;
    }

    template <class Widget>
    [[nodiscard]] Widget& field(const char* name) const
    {
        auto* found = inspector() ? inspector()->findChild<Widget*>(QLatin1String(name)) : nullptr;
        if (found == nullptr || !found->isVisible()) {
            throw std::runtime_error(std::string("the inspector does not show ") + name);
        }
        return *found;
    }

    void clickPlus() const
    {
        QTest::mouseClick(view().findChild<QToolButton*>("addFault"), Qt::LeftButton);
    }
    void clickBar(std::size_t index) const
    {
        const auto& rect = view().runStrip()->bars.at(index).segments.front();
        drag(view(), {rect.centre().x, rect.centre().y}, {rect.centre().x, rect.centre().y});
    }
    void choose(const char* name, const QString& text) const
    {
        auto& box = field<QComboBox>(name);
        const int row = box.findText(text);
        ASSERT_GE(row, 0) << text.toStdString();
        for (int presses = 0; presses < box.count() && box.currentIndex() != row; ++presses) {
            QTest::keyClick(&box, box.currentIndex() < row ? Qt::Key_Down : Qt::Key_Up);
        }
    }
    void type(const char* name, const QString& text) const
    {
        auto& edit = field<QLineEdit>(name);
        edit.setFocus();
        QTest::keyClick(&edit, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(&edit, text);
    }
    void key(Qt::Key key) const { QTest::keyClick(window().focusWidget(), key); }
    void enter() const
    {
        key(Qt::Key_Return);
        settle();
    }

    [[nodiscard]] std::string scenarioText() const { return run().trace()->about().scenario; }
    [[nodiscard]] std::vector<std::string> faultLines() const
    {
        std::vector<std::string> lines;
        for (const auto& bar : view().runStrip()->bars) {
            lines.push_back(toText(bar.act) + " " + toText(bar.from) + "-"
                            + (bar.to ? toText(*bar.to) : ""));
        }
        return lines;
    }
    [[nodiscard]] std::string inspectorTexts() const
    {
        QStringList texts;
        for (const auto* label : inspector()->findChildren<QLabel*>()) {
            texts += label->isVisible() ? QStringList{label->text()} : QStringList{};
        }
        return texts.join(u'|').toStdString();
    }
};

TEST_F(FaultInspecting, ThreeKindsArePlacedAtExactTimesInThreeProtocols)
{
    for (const auto* protocol : {"raft nodes=3", "two_phase_commit", "load_balancer"}) {
        open("", protocol);
        const auto node = run().trace()->about().members.back().name;
        const auto add = [&](const char* kind, const char* start, const char* duration) {
            clickPlus();
            choose("faultKind", kind);
            choose("faultTarget", QString::fromStdString(node));
            type("faultStart", start);
            type("faultDuration", duration);
            enter();
            EXPECT_EQ(inspector(), nullptr);
        };
        add("Packet loss", "2.75 s", "0.5s");
        add("Crash", "512 ms", "300 ms");
        add("Slow disk", "1.234s", "1 s");
        EXPECT_THAT(faultLines(),
                    ElementsAre("crash " + node + " 512 ms-812 ms",
                                "disk " + node + " slow=10 1.234 s-2.234 s",
                                "link " + node + " loss=20% 2.75 s-3.25 s"));
        EXPECT_EQ(run().now(), Instant(4s));
        EXPECT_EQ(run().snapshot().branches.size(), 1U);
        EXPECT_EQ(run().snapshot().undoStep.name, "Add the slow disk of " + node);
        files().markSaved();
    }
}

TEST_F(FaultInspecting, EveryKindCanBeAddedAndIsShownAsThatKind)
{
    open("", "load_balancer");
    clickPlus();
    QStringList kinds;
    for (int row = 0; row < field<QComboBox>("faultKind").count(); ++row) {
        kinds << field<QComboBox>("faultKind").itemText(row);
    }
    key(Qt::Key_Escape);
    EXPECT_TRUE(kinds.contains("Slow down"));
    const auto original = run().trace();
    for (const auto& kind : kinds) {
        SCOPED_TRACE(kind.toStdString());
        clickPlus();
        choose("faultKind", kind);
        type("faultStart", "1s");
        enter();
        ASSERT_EQ(inspector(), nullptr) << inspectorTexts();
        ASSERT_EQ(faultLines().size(), 1U);
        EXPECT_TRUE(view().runStrip()->bars.front().to);
        clickBar(0);
        EXPECT_EQ(field<QComboBox>("faultKind").currentText(), kind);
        key(Qt::Key_Escape);
        window().actions()["undo"]->trigger();
        ASSERT_TRUE(waitUntil([&] { return run().trace() == original; }));
        settle();
    }
}

TEST_F(FaultInspecting, AClickSelectsAndShowsTheValuesAndAChangeIsPreviewed)
{
    open("at 1s link n1 n2 latency=50ms loss=20% for 1.5s\n");
    const auto old = run().trace();
    clickBar(0);
    EXPECT_EQ(run().cursor().instant(), Instant(1s));
    EXPECT_EQ(field<QLineEdit>("faultDuration").text(), "1.5 s");
    type("faultStart", "2 s");
    settle();
    EXPECT_NE(view().editor().preview(), nullptr);
    key(Qt::Key_Escape);
    EXPECT_FALSE(inspector() || view().editor().isActive());
    EXPECT_EQ(run().trace(), old);

    clickBar(0);
    type("faultStart", "2 s");
    drag(view(), onAnswers(3s), onAnswers(3s)); // a click elsewhere applies the change
    EXPECT_THAT(scenarioText(), HasSubstr("at 2s link n1 n2 latency=50ms loss=20% for 1.5s"));
    clickBar(0);
    QTest::mouseClick(&field<QPushButton>("faultDelete"), Qt::LeftButton);
    settle();
    EXPECT_THAT(faultLines(), ElementsAre());
    EXPECT_EQ(run().snapshot().undoStep.name, "Delete the combined link fault of n1–n2");
}

TEST_F(FaultInspecting, TheKeyboardAloneMakesARepeatedPartition)
{
    open("at 1s crash n1 for 200ms\n", "raft nodes=5");
    view().setFocus();
    press({Qt::Key_Down, Qt::Key_Return});
    QTest::keyClicks(window().focusWidget(), "Net");
    key(Qt::Key_Tab);
    auto& group = field<QComboBox>("faultGroup");
    ASSERT_EQ(window().focusWidget(), &group);
    key(Qt::Key_Down);
    for (const auto each : {Qt::Key_Down, Qt::Key_Space, Qt::Key_Return}) {
        QTest::keyClick(group.view(), each);
    }
    group.hidePopup();
    for (const auto each : {Qt::Key_Tab, Qt::Key_Tab, Qt::Key_Tab, Qt::Key_Down, Qt::Key_Tab}) {
        key(each);
    }
    QTest::keyClicks(window().focusWidget(), "500ms");
    for (const auto* each : inspector()->findChildren<QWidget*>()) {
        const bool isField = each->isVisible() && each->objectName().startsWith("fault")
            && (each->inherits("QComboBox") || each->inherits("QLineEdit"));
        EXPECT_TRUE(!isField || !each->accessibleName().isEmpty());
    }
    enter();
    EXPECT_THAT(scenarioText(), HasSubstr("partition {n1 n2} for 200ms every 500ms times 3"));
    EXPECT_EQ(window().focusWidget(), &view());

    ASSERT_EQ(view().runStrip()->bars.at(0).segments.size(), 3U);
    drag(view(), onBar(0, 1600ms), onBar(0, 2600ms));
    EXPECT_THAT(scenarioText(), HasSubstr("at 2s partition {n1 n2} for 200ms every 500ms times 3"));
}

TEST_F(FaultInspecting, ErrorsStayInTheInspector)
{
    open("at 500ms crash n1 for 1s\nat 2s crash n1 for 1s\n");
    const auto old = run().trace();
    clickBar(1);
    type("faultStart", "5 s");
    enter();
    EXPECT_EQ(field<QLineEdit>("faultStart").accessibleDescription(),
              "expected a time from 0 s to 4 s");
    type("faultStart", "1 s");
    enter();
    EXPECT_THAT(field<QLabel>("faultNote").text().toStdString(), HasSubstr("n1"));
    EXPECT_EQ(run().trace(), old);
    choose("faultTarget", "n2");
    enter();
    EXPECT_THAT(faultLines(), ElementsAre("crash n1 500 ms-1.5 s", "crash n2 1 s-2 s"));
}

TEST_F(FaultInspecting, ALaneProposesItsNodeAndARoundTime)
{
    open("");
    for (const bool showsMessages : {false, true}) {
        if (showsMessages) {
            canvas().chooseSteps(false);
            canvas().showMessages(Instant(1s), Instant(1100ms));
            settle();
        }
        QMenu menu;
        window().findChild<TimelineCommands*>()->fillContextMenu(menu, onLane(1, 1050ms).toPoint());
        ASSERT_EQ(entriesOf(menu).front(), "Add a fault here…");
        menu.actions().front()->trigger();
        EXPECT_EQ(field<QComboBox>("faultTarget").currentText(), "n2");
        EXPECT_EQ(field<QLineEdit>("faultStart").text(), "1.05 s");
        key(Qt::Key_Escape);
        settle();
    }
}

TEST_F(FaultInspecting, ADragWritesRoundNumbers)
{
    open("at 997.947733ms crash n1\nat 1.941571581s restart n1\n");
    drag(view(), onBar(0, 1500ms), onBar(0, 2503ms));
    EXPECT_EQ(view().runStrip()->bars.at(0).from, Instant(2s));
    EXPECT_EQ(view().runStrip()->bars.at(0).to, Instant(2943600us));
}

TEST_F(FaultInspecting, ASlowBackendMovesOnlyToOtherBackends)
{
    open("at 1s request slow 10 from c8 to b1\nat 2s request slow 1 from c8 to b1\n",
         "load_balancer");
    QMenu menu;
    view().addFaultCommands(menu, view().runStrip()->bars.at(0));
    EXPECT_THAT(entriesOf(menu), testing::Contains("Move to b2"));
    EXPECT_THAT(entriesOf(menu), testing::Not(testing::Contains("Move to a1")));
    const auto& members = view().runStrip()->members;
    const auto agent =
        std::ranges::find(members, run().trace()->about().names().find("a1").value());
    const auto lane = onLane(static_cast<std::size_t>(agent - members.begin()), 1s);
    drag(view(), onBar(0, 1500ms),
         {onBar(0, 2500ms).x(), view().mapFromGlobal(canvas().mapToGlobal(lane)).y()});
    EXPECT_THAT(faultLines(), ElementsAre("request slow 10 from c8 to b1 2 s-3 s"));
}

TEST_F(FaultInspecting, ASecondDragMayFollowTheFirstAtOnce)
{
    // The second bar is in the second row until the first edit has been drawn.
    for (const bool waitsForTheEdit : {false, true}) {
        open("at 500ms crash n1 for 1s\nat 1s pause n2 for 1s\n");
        const auto from = onBar(1, 1750ms);
        const auto to = onBar(1, 1250ms);
        hold(view(), onBar(0, 1s), onBar(0, 3s));
        mouse(view(), QEvent::MouseButtonRelease, {});
        if (waitsForTheEdit) {
            settle();
        }
        mouse(view(), QEvent::MouseButtonPress, from);
        mouse(view(), QEvent::MouseMove, to);
        mouse(view(), QEvent::MouseButtonRelease, to);
        EXPECT_TRUE(
            waitUntil([&] { return scenarioText().find("at 500ms pause") != std::string::npos; }));
        settle();
        EXPECT_THAT(faultLines(), ElementsAre("pause n2 500 ms-1.5 s", "crash n1 2.5 s-3.5 s"));
        EXPECT_FALSE(run().selection().range());
        files().markSaved();
    }
}

TEST_F(FaultInspecting, AScenarioOpensWithItsPlannedFaultsButALessonDoesNot)
{
    const std::string text =
        "cluster raft nodes=3\nat 1s crash leader for 2s\nat 5s isolate n2 for 1s\nat 8s stop\n";
    window().open(write("planned.scenario", text));
    ASSERT_TRUE(waitUntil([&] { return view().runStrip() && view().isUpToDate(); }));
    EXPECT_THAT(faultLines(), ElementsAre("crash leader 1 s-3 s", "isolate n2 5 s-6 s"));
    EXPECT_GE(view().runStrip()->scale.last(), Instant(8s));
    EXPECT_GE(outlinesAt(onBar(1, 5500ms)), 1);
    clickBar(1);
    EXPECT_THAT(inspectorTexts(), HasSubstr("Planned in line 3"));
    EXPECT_EQ(inspector()->findChild<QPushButton*>(), nullptr);
    key(Qt::Key_Escape);

    runFor(2s);
    settle();
    clickBar(0);
    EXPECT_EQ(field<QLineEdit>("faultDuration").text(), "2 s");
    type("faultStart", "1.5 s");
    enter();
    EXPECT_THAT(faultLines(), ElementsAre(testing::EndsWith("1.5 s-3.5 s"), "isolate n2 5 s-6 s"));
    files().markSaved();

    window().open(
        write("lesson.scenario", "cluster raft\nsay \"Wait.\"\nat 1s crash n1\nrun 2s\n"));
    window().revealPanel(PanelId::Episodes);
    ASSERT_TRUE(waitUntil([&] { return view().runStrip() && view().isUpToDate(); }));
    EXPECT_THAT(faultLines(), ElementsAre());
}

TEST_F(FaultInspecting, AFaultOfARunThatCannotBeEditedIsReadOnly)
{
    window().open(
        write("history.edn",
              "{:type :invoke :f :write :value 1 :process 0 :time 0}\n"
              "{:type :ok :f :write :value 1 :process 0 :time 1000000}\n"
              "{:type :info :f :kill :value [\"n1\"] :process :nemesis :time 1000000000}\n"
              "{:type :info :f :kill :value {\"n1\" :killed} :process :nemesis :time 1000000000}\n"
              "{:type :invoke :f :write :value 2 :process 0 :time 3000000000}\n"
              "{:type :ok :f :write :value 2 :process 0 :time 3001000000}\n"));
    ASSERT_TRUE(waitUntil([&] { return run().eventCount() > 0; }));
    settle();
    clickBar(0);
    ASSERT_NE(inspector(), nullptr);
    EXPECT_THAT(inspectorTexts(), HasSubstr("cannot be edited"));
    EXPECT_THAT(inspectorTexts(), HasSubstr("1 s"));
    EXPECT_EQ(inspector()->findChild<QPushButton*>(), nullptr);
    EXPECT_FALSE(view().findChild<QToolButton*>("addFault")->isVisible());
}

} // namespace
} // namespace lightcone::window
