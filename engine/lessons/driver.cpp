#include "engine/lessons/driver.h"

#include "engine/session/sources/simulated/simulated_source.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace lightcone::lessons {
namespace {

session::BranchTree onlyBranchOf(const scenario::parser::PlanPtr& plan)
{
    session::BranchTree branches;
    branches.add("main",
                 std::make_unique<session::SimulatedSource>(
                     std::make_unique<session::TracedSimulation>(plan),
                     session::SimulatedSource::InheritedState{}));
    return branches;
}

} // namespace

LessonDriver::LessonDriver(const scenario::parser::PlanPtr& plan, Progress progress)
    : m_core(onlyBranchOf(plan))
    , m_progress(std::move(progress))
    , m_view(m_core.takeView())
{
    m_machine.setAnimated(false);
    m_machine.open(snapshot());
}

/// Ends the current command, and runs the engine until the command's work is done.
void LessonDriver::endCommand()
{
    m_core.endCommand();
    while (!m_progress.cancelled() && m_core.runSlice(m_progress.cancelled) == Duration{}) { }
}

void LessonDriver::reportToMachine()
{
    if (auto view = m_core.takeView()) {
        m_view = std::move(view);
    }
    m_problem = snapshot().problem.empty() ? m_problem : snapshot().problem;
    m_machine.updateSnapshot(snapshot());
    m_machine.engineReported(!m_progress.cancelled());
}

void LessonDriver::runUntilIdle()
{
    while (!m_progress.cancelled()) {
        const auto output = m_machine.takeOutput();
        if (output.commands.empty() && output.jobs.empty()) {
            return;
        }
        for (const auto& command : output.commands) {
            if (command.kind == LessonCommand::Kind::StepManually) {
                m_core.setStepping(command.allowed ? command.allowed->stepping()
                                                   : session::Stepping::Off);
            }
            sendToSession(m_core, command);
            endCommand();
        }
        reportToMachine();
        for (const auto& job : output.jobs) {
            if (m_compares || job.kind != LessonJob::Kind::Comparing) {
                m_machine.jobDone(job, job.run(m_progress));
            }
        }
    }
}

void LessonDriver::finish()
{
    m_machine.skipTo({.isEnd = true});
    runUntilIdle();
}

Result<void> LessonDriver::executeLine(std::string_view line)
{
    const auto name = m_view->current()->normalizeAct(line);
    if (!name) {
        return name.error();
    }
    const session::UserAct act{std::string(line), *name};
    // In a puzzle, a choice also completes the step that it starts.
    if (m_machine.attempt().allowed) {
        m_core.actTogether({act}, m_view->current()->last, true);
    } else {
        m_core.act(act, m_view->current()->last);
    }
    endCommand();
    m_machine.handleUserAct();
    m_problem.clear();
    reportToMachine();
    runUntilIdle();
    return m_problem.empty() ? Result<void>() : fail(m_problem);
}

void LessonDriver::runFor(Duration time)
{
    m_core.start({.kind = session::PlaybackGoal::Kind::Until, .time = time});
    endCommand();
    reportToMachine();
    runUntilIdle();
}

void LessonDriver::runTo(const LessonEnd& began, Duration after, std::uint64_t events)
{
    const auto runUntil = [this](Instant until) {
        if (const auto left = until - snapshot().branch().now; left > Duration{}) {
            runFor(left);
        }
    };
    const auto until = began.at + after;
    runUntil(events > 0 ? until - Duration(1) : until);
    while (snapshot().branch().events < began.event.value + events && !snapshot().finished
           && snapshot().branch().now <= until && !m_progress.cancelled()) {
        m_core.step(1);
        endCommand();
        reportToMachine();
        runUntilIdle();
    }
    runUntil(until);
}

void LessonDriver::applySetting(const scenario::parser::Setting& setting)
{
    const auto& controls = m_machine.offers().controls;
    const auto control =
        std::ranges::find(controls, setting.key, &scenario::parser::LessonControl::setting);
    if (control == controls.end()) {
        return;
    }
    const auto& choices = control->choices;
    const auto choice =
        std::ranges::find(choices, setting.value, &scenario::parser::ControlChoice::value);
    if (choice != choices.end()) {
        m_machine.choose(static_cast<std::size_t>(control - controls.begin()),
                         static_cast<std::size_t>(choice - choices.begin()));
        runUntilIdle();
    }
}

Result<TaskStatus> LessonDriver::replayAttempt(std::size_t task, const LessonVariation& variation)
{
    const auto& trial = m_machine.attempt();
    m_problem = "the lesson has no such task, or no text";
    m_machine.startTask(task);
    runUntilIdle();
    m_compares = false;
    for (const auto& setting : variation.settings) {
        applySetting(setting);
    }
    m_compares = true;
    const LessonEnd began{EventId(snapshot().branch().events), snapshot().branch().now};
    const auto isOpen = [&] {
        return trial.task == task && trial.problem.empty() && !m_progress.cancelled()
            && trial.status.state == TaskStatus::State::Open;
    };
    for (auto each = variation.acts.begin(); each != variation.acts.end() && isOpen(); ++each) {
        runTo(began, each->after, each->events);
        std::ignore = isOpen() ? executeLine(each->line) : Result<void>();
    }
    if (isOpen()) {
        runTo(began, variation.length, variation.events);
    }
    if (m_progress.cancelled()) {
        return fail("cancelled");
    }
    if (trial.task != task || !trial.problem.empty()) {
        return fail(trial.problem.empty() ? m_problem : trial.problem);
    }
    return trial.status;
}

} // namespace lightcone::lessons
