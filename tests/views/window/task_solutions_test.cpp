// The solution of every shipped task, played through the window's own controls.

#include "engine/faults/actions/act.h"
#include "engine/scenario/parser/exercises.h"
#include "engine/session/library/library.h"
#include "engine/session/stepping/choice_names.h"
#include "tests/support/sample.h"
#include "tests/views/window/dialog_input.h"
#include "tests/views/window/stepping_window.h"
#include "views/common/theme/text.h"
#include "views/pages/lesson/lesson_player.h"

#include <QPushButton>

#include <gmock/gmock.h>

#include <fstream>

namespace lightcone::window {
namespace {

/// Returns the lessons that have a task. A sample has only those with manual stepping.
std::vector<std::string> lessonsWithTasks()
{
    std::vector<std::string> manual;
    std::vector<std::string> others;
    for (const auto& entry : session::loadLibrary(LIGHTCONE_SOURCE_DIR "/resources/scenarios")) {
        std::ifstream file(entry.file);
        const std::string text(std::istreambuf_iterator<char>(file), {});
        if (text.find("\n#   solution:") != std::string::npos) {
            (text.find("; deliver ") != std::string::npos ? manual : others)
                .push_back(entry.folder + "/" + entry.file.stem().string());
        }
    }
    if (test::sampleStride() == 1) {
        std::ranges::copy(others, std::back_inserter(manual));
    }
    return manual;
}

class ShippedTask : public SteppingWindow, public testing::WithParamInterface<std::string>
{
protected:
    [[nodiscard]] const lessons::LessonMachine& machine() const
    {
        return window().lesson().machine();
    }

    bool clickButtonWith(const std::string& text) const
    {
        for (auto* button : window().findChildren<QAbstractButton*>()) {
            if (button->isVisible() && button->isEnabled()
                && button->text().simplified().remove(u'&').contains(q(text))) {
                QTest::mouseClick(button, Qt::LeftButton);
                return true;
            }
        }
        return false;
    }

    void awaitRest() const
    {
        ASSERT_TRUE(testing_support::waitUntil([this] {
            return run().snapshot().commands >= run().session().commandsQueued()
                && !run().snapshot().running && !machine().isInTransition();
        }));
        settle();
    }

    void answerDialog(const char* command, const std::string& text) const
    {
        typeIntoNextDialog(window(), q(text));
        window().actions()[command]->trigger();
        QCoreApplication::processEvents();
    }

    /// Clicks the oldest message of that type and route, or that timer, in the list of choices.
    void takeFromList(const faults::actions::Act& act)
    {
        const auto* message = std::get_if<faults::actions::MessageAction>(&act);
        const auto* timer = std::get_if<faults::actions::TimerAction>(&act);
        const auto isMeant = [&](const session::Choice& choice) {
            if (timer != nullptr) {
                return choice.name == timer->timer
                    && choice.node == idOf(timer->node.source.text.c_str());
            }
            const auto& name = message->name.value();
            return choice.message && (*run().trace())[choice.message].payload->name() == name.type
                && choice.from == idOf(name.from.source.text.c_str())
                && choice.node == idOf(name.to.source.text.c_str());
        };
        stepper().setOptions({.showsRoutineMessages = true, .showsRoutineTimers = true});
        settle();
        std::map<EventId, panels::stepping::ChoiceRow*> rows;
        for (auto* row : window().findChildren<panels::stepping::ChoiceRow*>()) {
            if (row->isVisible() && isMeant(stepper().entries().at(row->index()).choice)) {
                rows[stepper().entries()[row->index()].choice.message] = row;
            }
        }
        const auto number = message != nullptr ? message->name.value().number : 1;
        ASSERT_GE(rows.size(), number) << listedChoices();
        const bool drops =
            message != nullptr && message->verb == faults::actions::Verb::DropMessage;
        take(*std::next(rows.begin(), number - 1)->second, drops ? "Drop" : "");
    }

    /// Returns true if a request of a scenario line, or of the user, has no response yet.
    [[nodiscard]] bool hasOpenRequest() const
    {
        const auto& trace = *run().trace();
        std::set<EventId> open;
        trace::forEach(trace, EventId(1), EventId(run().eventCount()),
                       [&](EventId id, const trace::Event& event) {
                           if (event.kind == trace::Kind::Request && event.cause
                               && trace[event.cause].kind == trace::Kind::Act) {
                               open.insert(id);
                           } else if (event.kind == trace::Kind::Reply) {
                               open.erase(event.cause);
                           }
                       });
        return !open.empty();
    }

    void chooseControl(const std::string& setting)
    {
        for (const auto& control : machine().offers().controls) {
            for (const auto& choice : control.choices) {
                if (control.setting + "=" + choice.value == setting) {
                    ASSERT_TRUE(clickButtonWith(choice.label)) << choice.label;
                    return;
                }
            }
        }
        FAIL() << "no control has " << setting;
    }

    /// A task without manual stepping plays after each act. The test pauses such a task as a user
    /// can, with manual stepping, so that the time between two acts does not depend on the machine.
    void play(const std::string& line, bool isManualTask)
    {
        SCOPED_TRACE(line);
        const auto word = line.substr(0, line.find(' '));
        const auto rest = line.substr(std::min(line.size(), word.size() + 1));
        if (!stepper().isActive()) {
            ASSERT_FALSE(isManualTask) << "the task has left manual stepping";
            window().actions()["byHand"]->trigger();
            window().actions()["showSyncs"]->trigger();
        }
        if (word == "set") {
            chooseControl(rest);
        } else if (word == "run") {
            answerDialog("runFor", rest);
        } else if (line.starts_with("until replied")) {
            while (hasOpenRequest() && !machine().isSolved(0) && !HasFatalFailure()) {
                answerDialog("until", "kind == reply");
                awaitRest();
            }
        } else if (word == "until") {
            answerDialog("until", rest.substr(0, rest.rfind(" within ")));
        } else if (isManualTask && (word == "deliver" || word == "drop" || word == "fire")) {
            if (!session::finishesSync(line)) {
                takeFromList(faults::actions::parseAct(line).value());
            }
        } else if (word != "expect") {
            answerDialog("line", line);
        }
        awaitRest();
    }
};

TEST_P(ShippedTask, IsSolvedByItsSolution)
{
    window().setWindowState(Qt::WindowNoState);
    window().resize(1366, 768);
    window().open(q(LIGHTCONE_SOURCE_DIR "/resources/scenarios/" + GetParam() + ".scenario"));
    ASSERT_TRUE(testing_support::waitUntil([&] { return machine().isNarrating(); }));
    const auto tasks = machine().offers().tasks;
    for (std::size_t i = 0; i < tasks.size(); ++i) {
        window().actions()["toEnd"]->trigger();
        ASSERT_TRUE(testing_support::waitUntil(
            [&] { return machine().hasEnded() && clickButtonWith(tasks[i].text.substr(0, 20)); }));
        awaitRest();
        const bool isManualTask = stepper().isActive();
        for (const auto& line : tasks[i].solution) {
            if (!machine().isSolved(i)) {
                ASSERT_NO_FATAL_FAILURE(play(line, isManualTask));
            }
        }
        ASSERT_TRUE(testing_support::waitUntil([&] { return machine().isSolved(i); }))
            << visibleText();
        EXPECT_THAT(visibleText(), testing::HasSubstr("Solved"));
        if (i + 1 < tasks.size()) {
            if (!clickButtonWith("Back")) { // While a choice can be undone, the button is Undo.
                ASSERT_NO_FATAL_FAILURE(followLink(QStringLiteral("Back to the lesson")));
            }
        }
    }
}

using ManualTask = ShippedTask;

TEST_F(ManualTask, TheLargeButtonsTakeAndUndoChoices)
{
    window().open(q(LIGHTCONE_SOURCE_DIR "/resources/scenarios/paxos/build_a_duel.scenario"));
    ASSERT_TRUE(testing_support::waitUntil([&] { return machine().isNarrating(); }));
    window().actions()["toEnd"]->trigger();
    ASSERT_TRUE(testing_support::waitUntil([&] { return clickButtonWith("Start the task"); }));
    awaitRest();
    ASSERT_TRUE(clickButtonWith("Propose blue"));
    awaitRest();
    const auto choices = listedChoices();
    press(Qt::Key_Return);
    EXPECT_THAT(listedChoices(), testing::HasSubstr("Prepare"));
    ASSERT_TRUE(clickButtonWith("Take the choice"));
    awaitRest();
    for (int i = 0; i < 2; ++i) {
        QTest::mouseClick(window().findChild<QPushButton*>("back"), Qt::LeftButton);
        awaitRest();
    }
    EXPECT_EQ(listedChoices(), choices);
    EXPECT_TRUE(stepper().isActive());
    EXPECT_EQ(machine().attempt().task, 0U);
}

TEST_F(ManualTask, ASwitchKeepsManualSteppingAndSkippedQuestionsEarnNoScore)
{
    window().open(
        q(LIGHTCONE_SOURCE_DIR "/resources/scenarios/incidents/a_leader_with_one_link.scenario"));
    ASSERT_TRUE(testing_support::waitUntil([&] { return machine().isNarrating(); }));
    window().actions()["toEnd"]->trigger();
    ASSERT_TRUE(testing_support::waitUntil([&] { return machine().hasEnded(); }));
    awaitRest();
    EXPECT_THAT(visibleText(), testing::HasSubstr("Lesson complete."));
    ASSERT_TRUE(clickButtonWith("Prevent the outage"));
    awaitRest();
    ASSERT_NO_FATAL_FAILURE(play("set checkQuorum=true", false));
    EXPECT_TRUE(stepper().isActive());
}

INSTANTIATE_TEST_SUITE_P(Lessons, ShippedTask, testing::ValuesIn(lessonsWithTasks()),
                         [](const auto& info) {
                             return info.param.substr(info.param.find('/') + 1);
                         });

} // namespace
} // namespace lightcone::window
