// Text in the scenario editor is never lost, and never differs from the run in silence.

#include "tests/views/window/recovery.h"
#include "views/panels/editor/scenario_pane.h"
#include "views/window/parts/notice_bar.h"

#include <QListWidget>
#include <QPlainTextEdit>
#include <QToolButton>

namespace lightcone::window::recovery_test {
namespace {

class TypedText : public Recovery
{
protected:
    using State = panels::editor::ScenarioDocument::State;

    void open(const std::string& text)
    {
        start(write("own.scenario", text));
        trigger("scenarioText");
        ASSERT_TRUE(shows(text));
    }

    void openAndMistype()
    {
        open(m_valid);
        runFor(500ms);
        type(m_mistyped);
        ASSERT_TRUE(becomes(State::Invalid));
    }

    void trigger(const char* action) const { window().actions()[action]->trigger(); }
    void type(const std::string& text) const
    {
        field().selectAll();
        field().insertPlainText(QString::fromStdString(text));
    }
    void click(const char* name) const
    {
        ASSERT_TRUE(waitUntil([&] { return link(name).isVisible(); })) << name;
        link(name).click();
    }

    [[nodiscard]] panels::editor::ScenarioPane& pane() const
    {
        return *window().findChild<panels::editor::ScenarioPane*>();
    }
    [[nodiscard]] QPlainTextEdit& field() const { return *pane().findChild<QPlainTextEdit*>(); }
    [[nodiscard]] QToolButton& link(const char* name) const
    {
        return *pane().findChild<QToolButton*>(name);
    }
    [[nodiscard]] std::string shownText() const { return field().toPlainText().toStdString(); }
    [[nodiscard]] bool shows(const std::string& text) const
    {
        return waitUntil([&] { return pane().isVisible() && shownText() == text; });
    }
    [[nodiscard]] bool becomes(State state) const
    {
        return waitUntil([&] { return pane().document().state() == state; });
    }
    [[nodiscard]] bool marks(const QString& start) const
    {
        const auto& list = *pane().findChild<QListWidget*>();
        return waitUntil([&] { return !list.findItems(start, Qt::MatchStartsWith).isEmpty(); });
    }
    [[nodiscard]] bool notices(const QString& part) const
    {
        const auto& label = *window().findChild<NoticeBar*>()->findChild<QLabel*>();
        return waitUntil([&] { return label.text().contains(part); });
    }
    [[nodiscard]] bool pausesAt(Duration time) const
    {
        return waitUntil([&] { return run().now() == Instant(time) && !run().snapshot().running; });
    }
    [[nodiscard]] std::string runText() const { return run().trace()->about().scenario; }

    const std::string m_valid = "cluster raft nodes=3\n";
    const std::string m_mistyped = m_valid + "at 100ms crahs n1\n";
    const std::string m_fixed = m_valid + "at 100ms crash n1\n";
};

TEST_F(TypedText, QuittingOpeningAndReloadingAskFirst)
{
    openAndMistype();
    expectQuestion(QMessageBox::Cancel);
    EXPECT_FALSE(window().close());
    expectQuestion(QMessageBox::Cancel);
    trigger("reload");
    const auto other = write("other.scenario", "cluster paxos\n");
    expectQuestion(QMessageBox::Cancel);
    window().open(other);
    EXPECT_EQ(shownText(), m_mistyped);
    expectQuestion(QMessageBox::Discard);
    window().open(other);
    EXPECT_TRUE(shows("cluster paxos\n"));
    EXPECT_FALSE(files().hasUnsavedWork());
}

TEST_F(TypedText, CountsAsUnsavedInALessonAndWhileItIsSimulated)
{
    start(write("lesson.scenario", m_valid));
    trigger("scenarioText");
    ASSERT_TRUE(shows(m_valid));
    type(m_fixed);
    EXPECT_EQ(pane().document().state(), State::Running);
    EXPECT_TRUE(files().hasUnsavedWork());
    type(m_valid);
    EXPECT_FALSE(files().hasUnsavedWork());
}

TEST_F(TypedText, ASavedSessionBringsBackTheTextWithItsError)
{
    openAndMistype();
    expectFileDialog(at("saved.scenario"));
    trigger("saveScenario");
    EXPECT_FALSE(files().hasUnsavedWork());
    start(at("saved.scenario"));
    EXPECT_TRUE(shows(m_mistyped));
    EXPECT_TRUE(marks("Line 2: 'crahs'"));
    EXPECT_FALSE(files().hasUnsavedWork());
    click("discardText");
    EXPECT_TRUE(shows(m_valid));
    trigger("saveScenario");
    EXPECT_THAT(textOf(at("saved.scenario")), testing::Not(HasSubstr("crahs")));
}

TEST_F(TypedText, SavingWaitsForTheSimulation)
{
    open(m_valid);
    type(m_fixed);
    expectFileDialog(at("saved.scenario"));
    trigger("saveScenario");
    EXPECT_THAT(textOf(at("saved.scenario")), testing::StartsWith(m_fixed));
    EXPECT_FALSE(files().hasUnsavedWork());
}

TEST_F(TypedText, SurvivesACrash)
{
    openAndMistype();
    ASSERT_TRUE(copyComesWith("crahs"));
    expectOfferAndPress("recover");
    start();
    EXPECT_TRUE(shows(m_mistyped));
    EXPECT_TRUE(becomes(State::Invalid));
    EXPECT_TRUE(files().hasUnsavedText());
}

TEST_F(TypedText, ARecoveredTextRunsOnlyOnRequest)
{
    open(m_valid);
    type(m_fixed);
    desktop->autosave().flush();
    expectOfferAndPress("recover");
    start();
    ASSERT_TRUE(shows(m_fixed));
    EXPECT_EQ(pane().document().state(), State::Suspended);
    click("runText");
    ASSERT_TRUE(becomes(State::Current));
    EXPECT_EQ(runText(), m_fixed);
}

TEST_F(TypedText, AChangeOnDiskWaitsUntilTheTextIsDiscarded)
{
    openAndMistype();
    write("own.scenario", m_valid + "crash n3\n");
    ASSERT_TRUE(notices("has changed on disk"));
    EXPECT_EQ(shownText(), m_mistyped);
    click("discardText");
    EXPECT_TRUE(shows(m_valid + "crash n3\n"));
}

TEST_F(TypedText, AnErrorInTheFileIsNoUnsavedWork)
{
    open(m_valid);
    write("own.scenario", m_mistyped);
    ASSERT_TRUE(becomes(State::Invalid));
    EXPECT_FALSE(files().hasUnsavedWork());
    write("own.scenario", m_fixed);
    ASSERT_TRUE(becomes(State::Current));
    EXPECT_EQ(runText(), m_fixed);
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
}

TEST_F(TypedText, ReloadsKeepUnsavedActionsInOneBranch)
{
    open(m_valid);
    act("crash n2");
    for (const auto& text : {m_fixed, m_valid + "crash n3\n"}) {
        write("own.scenario", text);
        ASSERT_TRUE(waitUntil([&] { return runText() == text; }));
        EXPECT_EQ(run().snapshot().branches.size(), 2U);
    }
    EXPECT_TRUE(files().hasUnsavedWork());
}

TEST_F(TypedText, SurvivesForksSwitchesUndoAndPreviews)
{
    openAndMistype();
    const auto first = run().snapshot().current;
    fork(EventId(20), "second");
    EXPECT_EQ(shownText(), m_mistyped);
    act("crash n2");
    const auto acted = run().trace();
    trigger("undo");
    ASSERT_TRUE(waitUntil([&] { return run().trace() != acted; }));
    run().session().switchTo(first);
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().current == first; }));
    pane().showPreview(QString::fromStdString(m_fixed), 2);
    EXPECT_EQ(shownText(), m_mistyped);
    EXPECT_EQ(pane().document().state(), State::Invalid);
    EXPECT_FALSE(pane().document().keepsOldBranch());
}

TEST_F(TypedText, AnActionDuringAnErrorKeepsBothTheActionAndTheText)
{
    openAndMistype();
    trigger("scenarioText");
    act("crash n2");
    EXPECT_TRUE(shows(m_mistyped)) << "the pane opens again";
    EXPECT_TRUE(pane().document().keepsOldBranch());
    type(m_fixed);
    ASSERT_TRUE(becomes(State::Current));
    ASSERT_EQ(run().snapshot().branches.size(), 2U);
    EXPECT_THAT(run().session().toSessionText({}).value(), HasSubstr("crash n2"));
}

TEST_F(TypedText, ABranchSwitchSuspendsTheSimulation)
{
    open(m_valid);
    runFor(500ms);
    run().session().fork(EventId(20), "second");
    run().pollSoon();
    type(m_fixed);
    ASSERT_TRUE(becomes(State::Suspended));
    EXPECT_EQ(shownText(), m_fixed);
    EXPECT_EQ(runText(), m_valid);
}

TEST_F(TypedText, DiscardingCanBeUndone)
{
    openAndMistype();
    click("discardText");
    ASSERT_TRUE(shows(m_valid));
    EXPECT_FALSE(files().hasUnsavedWork());
    field().undo();
    EXPECT_EQ(shownText(), m_mistyped);
    EXPECT_TRUE(becomes(State::Invalid));
}

TEST_F(TypedText, AFaultInThePastKeepsLaterFaultsAndTheEnd)
{
    open(m_valid);
    act("crash n2");
    runFor(2s);
    ASSERT_TRUE(shows(m_valid + "at 300ms crash n2\n"));
    type(m_fixed + "at 300ms crash n2\n");
    ASSERT_TRUE(becomes(State::Current));
    EXPECT_EQ(run().now(), Instant(2300ms));
    EXPECT_EQ(run().snapshot().branches.size(), 1U);
}

TEST_F(TypedText, ARunThatPlayedPastItsLastLineKeepsItsLength)
{
    open(m_valid + "run 1s\n");
    runFor(3s);
    type(m_fixed + "run 1s\n");
    ASSERT_TRUE(becomes(State::Current));
    EXPECT_EQ(run().now(), Instant(3s));
}

TEST_F(TypedText, OneClickMovesALineOfAnOpenedScenarioIntoTimeOrder)
{
    for (const std::string last : {"at 500ms stop\n", "at 500ms crash n2\n"}) {
        open(m_valid + last + "at 100ms crash n1\n");
        ASSERT_TRUE(marks("Line 3: 'crash n1'"));
        EXPECT_EQ(field().extraSelections().at(0).cursor.blockNumber(), 2);
        click("moveLine");
        ASSERT_TRUE(becomes(State::Current));
        EXPECT_EQ(runText(), m_fixed + last);
        EXPECT_EQ(pane().findChild<QListWidget*>()->count(), 0);
        EXPECT_FALSE(link("moveLine").isVisible());
        expectQuestion(QMessageBox::Discard);
        EXPECT_TRUE(window().close());
    }
}

TEST_F(TypedText, MarksFollowThePlayingRunAndTheLinesOfActions)
{
    open(m_valid + "at 1s restart n1\nat 2s crash n3\n");
    act("crash n2");
    runFor(1s);
    EXPECT_TRUE(marks("Line 3: cannot restart"));
    EXPECT_TRUE(marks("Line 4: this line and the lines below it never run"));
    EXPECT_FALSE(link("moveLine").isVisible());
}

TEST_F(TypedText, AHugeRateIsRefusedAtOnce)
{
    // The first line fails, so a missing refusal cannot fill the memory.
    const auto huge = m_valid + "resume n1\nload loop=open rate=100000000/s\nrun 1000s\n";
    open(huge);
    trigger("toEnd");
    EXPECT_TRUE(notices("MiB of memory"));
    type(huge + "\n");
    EXPECT_TRUE(marks("Line 3: the run would have about"));
}

TEST_F(TypedText, GoToEndRunsTheScenarioOnce)
{
    open(m_valid + "load loop=open rate=20/s\nat 1s crash leader for 1s\nrun 3s\n");
    trigger("toEnd");
    ASSERT_TRUE(pausesAt(4s));
    EXPECT_EQ(run().cursor().event().value, run().eventCount());
    trigger("toStart");
    trigger("toEnd");
    ASSERT_TRUE(
        waitUntil([&] { return run().snapshot().commands == run().session().commandsQueued(); }));
    EXPECT_TRUE(pausesAt(4s));
}

TEST_F(TypedText, GoToEndCanBePaused)
{
    open(m_valid + "run 6000m\n");
    trigger("toEnd");
    ASSERT_TRUE(waitUntil([&] { return run().snapshot().running; }));
    trigger("play");
    EXPECT_TRUE(waitUntil([&] { return !run().snapshot().running; }));
    EXPECT_LT(run().now(), Instant(6000min));
}

TEST_F(TypedText, GoToEndPassesTheTextsOfAUsersScenario)
{
    start(write("own.scenario", m_valid + "say \"a\"\nrun 1s\nsay \"b\"\nrun 1s\ncrash n1\n"));
    trigger("toEnd");
    EXPECT_TRUE(pausesAt(2s));
}

} // namespace
} // namespace lightcone::window::recovery_test
