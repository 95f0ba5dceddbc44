#include "engine/session/sources/recorded/recorded_source.h"

#include "engine/scenario/parser/real_systems.h"
#include "engine/session/library/real_lesson.h"
#include "engine/session/native/branching_session.h"
#include "engine/session/runner/repeated_trace.h"
#include "engine/session/saving/saved_settings.h"
#include "engine/session/sources/simulated/simulated_source.h"
#include "engine/trace/event_text.h"
#include "engine/trace/index.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::session {
namespace {

std::optional<LineResult> lessonOf(EventId number, const trace::Event& event)
{
    using State = LineResult::State;
    using Kind = LineResult::Kind;
    switch (event.kind) {
    case trace::Kind::Say:
        return LineResult{0, trace::textOf(event), State::Narrated, number, Kind::Say};
    case trace::Kind::Ask:
        return LineResult{0, trace::textOf(event), State::Narrated, number, Kind::Ask};
    case trace::Kind::Expect:
        return LineResult{0, trace::textOf(event),
                          event.detail == trace::notCheckedDetail ? State::NotChecked
                              : event.detail != 0                 ? State::Passed
                                                                  : State::Failed,
                          number};
    default:
        return std::nullopt;
    }
}

/// Returns the plan for a recording's scenario, or an error that says why the run cannot continue.
Result<scenario::parser::PlanPtr> planOfRecorded(const trace::RunInfo& about,
                                                 scenario::parser::Protocols known)
{
    if (about.scenario.empty()) {
        return fail("this trace was not simulated, so it cannot be continued");
    }
    auto parsed = scenario::parser::parseScenario(migratedScenarioOf(about));
    if (!parsed) {
        return fail("the scenario of this trace cannot be read: " + parsed.error().text());
    }
    if (scenario::parser::isRealSystem(*parsed)
        && node::findProtocol(parsed->cluster.protocol) == nullptr) {
        return fail("this trace was recorded from a real system, so it cannot be continued");
    }
    auto plan = preparePlan(std::move(*parsed), {}, known);
    if (!plan) {
        return fail("this trace cannot be continued in this build: " + plan.error().text());
    }
    return plan;
}

/// Simulates a recorded run again. Returns an error with the first differing event if the
/// simulation diverges.
Result<std::unique_ptr<TracedSimulation>> repeatRecorded(const trace::Trace& recorded,
                                                         const scenario::parser::PlanPtr& plan,
                                                         const Progress& progress)
{
    auto repeated = repeatTrace(recorded, plan, progress);
    if (!repeated) {
        return repeated.error();
    }
    if (repeated->firstDifference) {
        return fail(fmt::format(
            "this build does not reproduce the trace: it diverges at event {}, so the trace cannot "
            "be forked; save it as a scenario to run the same actions in this build",
            repeated->firstDifference->value));
    }
    auto simulation = std::move(repeated->simulation);
    auto& notes = simulation->trace()->annotations();
    for (const auto& each : notes.upTo(simulation->run().last())) {
        notes.remove(each.event, each.to); // the scenario's notes may be outdated
    }
    notes.put(recorded.annotations().upTo(simulation->run().last()));
    return simulation;
}

struct RecordedView final : SourceView
{
    std::string whyNoPlan;
    bool lackedProtocol = false;

    /// Returns true if the protocol was missing when the run was opened, and its module has been
    /// built since.
    [[nodiscard]] bool hasLateProtocol() const
    {
        return lackedProtocol && node::findProtocol(trace->about().card.id) != nullptr;
    }

    /// Without a plan, accepts any line unchanged. The act then fails later because the run cannot
    /// continue, and not with a syntax error.
    [[nodiscard]] Result<std::string> normalizeAct(std::string_view line) const override
    {
        return plan ? SourceView::normalizeAct(line)
                    : Result<std::string>(boost::system::in_place_value, line);
    }

    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override
    {
        const auto name = plan || hasLateProtocol() ? normalizeAct(line) : fail(whyNoPlan);
        return name ? std::nullopt : std::optional(name.error().message);
    }

    [[nodiscard]] Result<std::string> scenario() const override
    {
        if (trace->about().scenario.empty()) {
            return fail("this run was not simulated, so it has no scenario");
        }
        return {boost::system::in_place_value, sessionOfTrace(*trace, last)};
    }
};

/// A source for a recorded run, which never grows. When a fork is first needed, the simulator
/// repeats the run, and a simulated source replaces this source.
class RecordedSource final : public Source
{
public:
    RecordedSource(const Recording& recording, scenario::parser::Protocols known)
        : Source(recordingAbilities(!recording.trace->about().scenario.empty()))
        , m_damage(recording.damage.value_or(""))
    {
        const auto& trace = *recording.trace;
        const auto plan = planOfRecorded(trace.about(), known);
        m_view->plan = plan ? *plan : nullptr;
        m_view->whyNoPlan = plan ? "" : plan.error().message;
        m_view->lackedProtocol = !plan && node::findProtocol(trace.about().card.id) == nullptr;
        m_view->trace = recording.trace;
        m_view->states = recording.states;
        m_view->last = EventId(trace.size());
        m_view->now = m_view->last ? trace[m_view->last].at : Instant{};

        for (EventId number(1); number <= m_view->last; ++number.value) {
            const auto& event = trace[number];

            if (auto lesson = lessonOf(number, event)) {
                m_lessons.push_back(std::move(*lesson));
            }
        }
        m_checks = analysis::checkers::checksOf(trace);
        if (const auto scenario = realScenarioOf(recording)) {
            std::erase_if(m_lessons,
                          [](const auto& each) { return each.kind != LineResult::Kind::Expect; });
            std::ranges::move(recordedLessonLines(recording, *scenario),
                              std::back_inserter(m_lessons));
            std::ranges::stable_sort(m_lessons, {}, [](const LineResult& each) {
                return each.at ? each.at : trace::newestEvent;
            });
        }
    }

    [[nodiscard]] EventId last() const override { return m_view->last; }
    [[nodiscard]] Instant now() const override { return m_view->now; }
    [[nodiscard]] SourceViewPtr view(const Playback*) override { return m_view; }

    Result<SourcePtr> prepare(const Progress& progress) override
    {
        const auto& trace = *m_view->trace;
        const auto plan = m_view->plan  ? Result<scenario::parser::PlanPtr>(m_view->plan)
            : m_view->hasLateProtocol() ? planOfRecorded(trace.about(), node::catalog())
                                        : fail(m_view->whyNoPlan);
        auto simulation = plan ? repeatRecorded(trace, *plan, progress) : plan.error();
        if (!simulation) {
            return simulation.error();
        }
        const SimulatedSource::InheritedState inherited{
            .acts = (*simulation)->run().interventionsDone()};
        return SourcePtr(
            std::make_unique<SimulatedSource>(std::move(*simulation), inherited, true));
    }

    void fillSnapshot(Snapshot& snapshot) const override
    {
        snapshot.finished = true;
        snapshot.checks = m_checks;
        snapshot.lineResults = m_lessons;
        snapshot.status = {Status::Kind::Recorded, m_damage};
    }

private:
    std::shared_ptr<RecordedView> m_view = std::make_shared<RecordedView>();
    std::string m_damage;
    std::vector<analysis::checkers::Check> m_checks;
    std::vector<LineResult> m_lessons;
};

} // namespace

Result<std::unique_ptr<TracedSimulation>> repeatRecording(const trace::Trace& trace,
                                                          const Progress& progress)
{
    const auto plan = planOfRecorded(trace.about(), node::catalog());
    return plan ? repeatRecorded(trace, *plan, progress) : plan.error();
}

std::unique_ptr<Session> recordedSession(const Recording& recording,
                                         scenario::parser::Protocols known)
{
    auto source = std::make_unique<RecordedSource>(recording, known);
    const auto plan = source->view(nullptr)->plan;
    auto opening = InitialSessionState::withBranch("recorded", std::move(source));
    opening.problem = recording.damage.value_or(plan ? plan->notice : "");
    return std::make_unique<BranchingSession>(std::move(opening));
}

} // namespace lightcone::session
