#include "engine/session/editing/run_editor.h"

#include "engine/session/editing/draft.h"
#include "engine/session/replay/past_act_reader.h"
#include "engine/session/replay/resumable_run.h"
#include "engine/session/runner/simulation_states.h"
#include "engine/session/saving/session_metadata.h"
#include "engine/session/sources/simulated/joined_states.h"
#include "engine/trace/hash.h"

#include <array>
#include <fmt/format.h>

namespace lightcone::session {
namespace {

Result<scenario::parser::PlanPtr> planOfText(const std::string& text,
                                             scenario::parser::Protocols known)
{
    auto parsed = scenario::parser::parseScenario(text);
    return parsed ? preparePlan(std::move(*parsed), {}, known) : parsed.error();
}

/// Resumes the run under `plan`, from the last keyframe that the plan's changes do not affect.
/// Returns nullptr if there is no such keyframe.
std::unique_ptr<TracedSimulation> resumeWithPlan(const SimulationView& view,
                                                 const scenario::parser::PlanPtr& plan)
{
    for (EventId event(view.events); event && event >= view.inherited;) {
        const auto frame = view.keyframes->before(event);
        if (!frame->last()) {
            break;
        }
        if (auto run = frame->withPlan(plan)) {
            return std::make_unique<TracedSimulation>(*view.trace, std::move(run),
                                                      view.trace->about().origin);
        }
        event = EventId(frame->last().value - 1);
    }
    return nullptr;
}

/// Returns the states of a resumed simulation. The states from before the resumption come from
/// `before`.
std::shared_ptr<const trace::StateSource>
statesAfter(std::shared_ptr<const trace::StateSource> before, const SimulationView& view)
{
    auto own = std::make_shared<const SimulationStates>(view);
    if (!view.inherited) {
        return own;
    }
    return std::make_shared<const JoinedStates>(std::move(before),
                                                EventId(view.inherited.value + 1), std::move(own));
}

/// Advances the simulation while `goesOn` accepts the time of the next event, without stopping at a
/// lesson's questions. The reported progress reaches 100 % at the time `end`.
template <class Condition>
Result<void> advanceWhile(TracedSimulation& simulation, Instant end, const Progress& progress,
                          Condition goesOn)
{
    constexpr std::uint64_t stepsBetweenReports = 256;
    const auto& run = simulation.run();
    for (std::uint64_t steps = 0;
         !run.isStopped() && goesOn(simulation.nextAt().value_or(Instant::max())); ++steps) {
        if (steps % stepsBetweenReports == 0) {
            progress.report(static_cast<double>(std::min(run.now(), end).time_since_epoch().count())
                            / static_cast<double>(end.time_since_epoch().count() + 1));
            if (progress.cancelled()) {
                return fail("cancelled");
            }
        }
        const auto before = run.last();
        if (!simulation.advance()) {
            break;
        }
        simulation.closeQuestion();
        if (isMemoryLow(before, run.last())) {
            return fail(fmt::format("out of memory after {} events", run.last().value));
        }
    }
    return {};
}

/// Finds the first line of a draft that fails, or that would delay a later line.
class ConflictFinder
{
public:
    ConflictFinder(ScenarioDraft& scenarioDraft, const ScenarioRunner& run)
        : m_run(run)
        , m_lines(scenarioDraft.scriptedLines())
        , m_due(m_lines.size(), Instant::max())
    {
        for (auto i = m_lines.size(); i-- > 1;) {
            const auto& line = *m_lines[i];
            const bool isTimed =
                line.as<faults::actions::Act>() != nullptr || startOfLine(*line.line, {});
            m_due[i - 1] = isTimed && line.begin <= scenarioDraft.end() ? line.begin : m_due[i];
        }
    }

    /// Returns the conflicting line, or nullptr if there is no conflict so far. `next` is the time
    /// of the run's next event.
    DraftLine* before(Instant next)
    {
        for (; m_index < m_lines.size(); ++m_index) {
            auto* line = m_lines[m_index];
            const auto is = m_run.lines()[m_index].status;
            if (is == LineStatus::NotReached || (is == LineStatus::Waiting && line->waits())) {
                return next > m_due[m_index] ? line : nullptr;
            }
            if (is == LineStatus::Failed && line->as<scenario::parser::Expect>() == nullptr
                && line->as<scenario::parser::Ask>() == nullptr) {
                return line;
            }
        }
        return nullptr;
    }

    /// Returns why the line that before() found has failed; empty if that line is only late.
    [[nodiscard]] std::string failure() const
    {
        return m_run.lines()[m_index].status == LineStatus::Failed
            ? m_run.report()[m_index].verdict.text
            : "";
    }

private:
    using LineStatus = scenario::interpreter::LineState::Status;

    const ScenarioRunner& m_run;
    std::vector<DraftLine*> m_lines;
    std::vector<Instant> m_due; ///< the time by which each line must have finished
    std::size_t m_index = 0;
};

Result<void> resolveConflict(ScenarioDraft& scenarioDraft, DraftLine* line,
                             const std::string& failure)
{
    if (line == nullptr || line->isEdited) {
        return fail(failure);
    }
    if (!failure.empty() || line->waits() || std::exchange(line->needsTime, true)) {
        scenarioDraft.commentOut(*line,
                                 failure.empty() ? "this line would delay a later one" : failure);
    }
    return {};
}

/// Simulates the plan from the start, so that all keyframes contain this plan.
Result<EditedRun> runWholePlan(const RunPrefix& old, const scenario::parser::PlanPtr& plan,
                               Instant end, bool toLastLine, const Progress& progress)
{
    TracedSimulation simulation(plan);
    const auto& run = simulation.run();
    const auto done = advanceWhile(simulation, old.end, progress, [&](Instant next) {
        return next <= end || (toLastLine && !run.isOver());
    });
    if (!done) {
        return done.error();
    }
    if (!run.isStopped()) {
        simulation.waitUntil(std::max(end, run.now()));
    }
    const auto other =
        trace::firstDifference(old.trace(), old.last(), *simulation.trace(), run.last());
    return EditedRun{plan->scenario.text, ResumableRun{}.resultOf(simulation),
                     other ? EventId(other->value - 1) : run.last()};
}

std::vector<scenario::parser::Statement> waitsOf(const scenario::parser::Scenario& scenario)
{
    std::vector<scenario::parser::Statement> waits;
    for (const auto& line : scenario.lines) {
        if (isWaitingLine(line)) {
            waits.push_back(line.statement);
        }
    }
    return waits;
}

/// Returns true if a `run` or an `until` follows the last scripted act.
bool endsWithWait(const scenario::parser::Scenario& scenario)
{
    const auto last =
        std::find_if(scenario.lines.rbegin(), scenario.lines.rend(), [](const auto& line) {
            return isWaitingLine(line)
                || (std::holds_alternative<faults::actions::Act>(line.statement)
                    && !isManualLine(line));
        });
    return last != scenario.lines.rend() && isWaitingLine(*last);
}

} // namespace

struct RunEditor::OriginalRun
{
    RunPrefix run;
    SimulationView view;
    ScenarioDraft draft;

    [[nodiscard]] Result<scenario::parser::PlanPtr> planOf(const std::string& text) const
    {
        return planOfText(text, std::array{view.plan->protocol});
    }
};

bool isEditable(const Branch& branch)
{
    return branch.trace && branch.abilities.repeat
        && (branch.abilities.grow || node::findProtocol(branch.trace->about().card.id) != nullptr);
}

Result<RunEditor> RunEditor::create(const RunPrefix& run, const Progress& progress)
{
    const auto source = ResumableRun::fromRun(run, progress);
    if (source && source->prior.states) {
        return fail("the run began as a live run, so no scenario can reproduce it");
    }
    auto draft = source ? ScenarioDraft::fromRun(run, source->view, progress) : source.error();
    if (!draft) {
        return draft.error();
    }
    RunEditor editor;
    editor.m_base =
        std::make_shared<const OriginalRun>(OriginalRun{run, source->view, std::move(*draft)});
    return editor;
}

std::span<const faults::actions::Fault> RunEditor::faults() const
{
    return m_base->draft.faults().all();
}

std::string RunEditor::text() const
{
    auto draft = m_base->draft;
    draft.convertEventsToTimes();
    return draft.text();
}

Result<EditedRun> RunEditor::preview(const FaultEdit& edit, const Progress& progress) const
{
    auto draft = m_base->draft;
    auto done = draft.edit(edit);
    std::unique_ptr<TracedSimulation> simulation;
    std::shared_ptr<const trace::StateSource> earlier; // states from before the resumption
    auto fork = m_base->run.last();
    // Each iteration resolves one conflict, and resumes from the last keyframe before the conflict.
    while (done) {
        draft.keepTimes();
        const auto plan = m_base->planOf(draft.text());
        if (!plan) {
            done = resolveConflict(draft, draft.lineAt(plan.error().line), plan.error().message);
            continue;
        }
        auto resumed = simulation ? resumeWithPlan(simulation->view(), *plan) : nullptr;
        earlier = statesAfter(earlier, resumed ? simulation->view() : m_base->view);
        resumed = resumed ? std::move(resumed) : resumeWithPlan(m_base->view, *plan);
        simulation = resumed ? std::move(resumed) : std::make_unique<TracedSimulation>(*plan);
        const auto& run = simulation->run();
        fork = std::min(fork, run.last());
        ConflictFinder finder(draft, run);
        DraftLine* conflict = nullptr;
        done = advanceWhile(*simulation, draft.end(), progress, [&](Instant next) {
            conflict = finder.before(next);
            return conflict == nullptr && next <= draft.end();
        });
        if (conflict == nullptr) {
            break;
        }
        done = resolveConflict(draft, conflict, finder.failure());
    }
    if (!done) {
        return done.error();
    }
    const auto trace = simulation->view().trace;
    EditedRun edited{draft.text(), {{trace, nullptr}, draft.end()}, fork, {}, 0, draft.skipped()};
    edited.states = statesAfter(earlier, simulation->view());
    const auto number = draft.editedLine();
    std::size_t index = 0;
    for (const auto& each : simulation->run().plan().scenario.lines) {
        const bool isManual = isManualLine(each);
        if (number != 0 && each.position.line >= number) {
            edited.line = each.position.line;
            edited.fault = isManual ? EventId(each.when->event.value + 1)
                                    : actEventOfStep(*trace, simulation->run().lines()[index].at);
            break;
        }
        index += isManual ? 0 : 1;
    }
    if (const auto accepted = draft.checkAccepted(*trace, edited.fault); !accepted) {
        return accepted.error();
    }
    return edited;
}

Result<EditedRun> RunEditor::apply(const FaultEdit& edit, const Progress& progress) const
{
    auto half = progress;
    half.report = [&](double part) { progress.report(part / 2); };
    auto edited = preview(edit, half);
    half.report = [&](double part) { progress.report((1 + part) / 2); };
    const auto plan = edited ? m_base->planOf(edited->text) : edited.error();
    const auto whole =
        plan ? runWholePlan(m_base->run, *plan, edited->run.end, false, half) : plan.error();
    if (!whole) {
        return whole.error();
    }
    edited->run = whole->run;
    edited->states = whole->run.recording.states;
    edited->fork = whole->fork;
    return edited;
}

Result<EditedRun> runEditedText(const RunPrefix& old, const std::string& text,
                                const Progress& progress)
{
    auto plan = planOfText(text, node::catalog());
    if (const auto plain = withMetadata(text, {}); plan && plain != text) {
        plan = planOfText(plain, node::catalog());
    }
    if (!plan) {
        return plan.error();
    }
    const auto& typed = (*plan)->scenario;
    const auto before = scenario::parser::parseScenario(old.trace().about().scenario);
    const bool setsLength = endsWithWait(typed) && (!before || waitsOf(*before) != waitsOf(typed));
    return runWholePlan(old, *plan, setsLength ? Instant::min() : old.end, true, progress);
}

} // namespace lightcone::session
