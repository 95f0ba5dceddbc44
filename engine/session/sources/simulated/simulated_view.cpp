#include "engine/session/runner/simulation_states.h"
#include "engine/session/sources/simulated/joined_states.h"
#include "engine/session/sources/simulated/simulated_source.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::session {
namespace {

constexpr auto momentTime = std::chrono::milliseconds(250);

/// Runs above this size in bytes are not copied while they play. The copy is only used to disable
/// the buttons of impossible acts.
constexpr std::size_t largeRun = std::size_t{16} << 20;

struct SimulatedView final : SourceView
{
    SimulationView simulation;
    RecordedPrefix prior;
    std::shared_ptr<StateFinder> finder;
    std::shared_ptr<const ScenarioRunner> moment;

    [[nodiscard]] StatePtr stateAt(EventId event, const IsStale& stale) const override
    {
        return event < prior.end ? SourceView::stateAt(event, stale)
                                 : finder->find(simulation, event, stale);
    }

    [[nodiscard]] std::optional<std::string> whyNot(std::string_view line) const override
    {
        const auto planned = readAct(*plan, line);
        return planned ? moment->whyNot(*planned) : planned.error().message;
    }

    [[nodiscard]] Result<std::string> scenario() const override
    {
        if (prior.states) {
            return fail("the run began as a live run, so no scenario can reproduce it");
        }
        return {boost::system::in_place_value, scenarioOf(*plan, simulation)};
    }

    [[nodiscard]] Result<void> save(const std::string& path,
                                    const Progress& progress) const override
    {
        const auto text = scenario();
        return write(path, progress, text ? std::optional(*text) : std::nullopt);
    }

    [[nodiscard]] SourcePtr createSibling(const std::string& text) const override
    {
        return siblingSource(*plan, text, finder);
    }
};

} // namespace

SourcePtr siblingSource(const scenario::parser::Plan& plan, const std::string& scenario,
                        std::shared_ptr<StateFinder> finder)
{
    auto parsed = scenario::parser::parseScenario(scenario);
    const std::array known{plan.protocol};
    const auto other = parsed ? preparePlan(std::move(*parsed), {}, known) : parsed.error();
    if (!other) {
        return nullptr;
    }
    return std::make_unique<SimulatedSource>(
        std::make_unique<TracedSimulation>(*other),
        SimulatedSource::InheritedState{.finder = std::move(finder)});
}

SourceViewPtr SimulatedSource::view(const Playback* playback)
{
    const auto time = std::chrono::steady_clock::now();
    if (playback == nullptr) {
        m_runCopy.reset();
    } else if (!playback->running() || !m_runCopy
               || (time - m_runCopiedAt > momentTime && m_simulation->frameSize() < largeRun)) {
        m_runCopy = std::make_shared<const ScenarioRunner>(run());
        m_runCopiedAt = time;
    }
    auto view = std::make_shared<SimulatedView>();
    view->simulation = m_simulation->view();
    view->prior = m_inherited.prior;
    view->finder = m_inherited.finder;
    view->moment = m_runCopy;
    view->trace = m_simulation->trace();
    view->states = std::make_shared<SimulationStates>(view->simulation);
    if (const auto& prior = view->prior; prior.states) {
        view->states = std::make_shared<JoinedStates>(prior.states, prior.end, view->states);
    }
    view->plan = run().planPtr();
    view->last = last();
    view->now = now();
    if (playback != nullptr && playback->paced()) {
        view->now =
            std::max(now(), std::min(playback->limit(), m_simulation->nextAt().value_or(now())));
    }
    view->answers = *m_inherited.answers;
    return view;
}

} // namespace lightcone::session
