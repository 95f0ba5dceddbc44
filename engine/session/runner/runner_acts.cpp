#include "engine/scenario/binding.h"
#include "engine/session/runner/runner.h"
#include "engine/session/runner/statement.h"

#include <fmt/format.h>
#include <utility>

/// Acts on the cluster: those of a scenario's lines, and interventions.
namespace lightcone::session {

void Runner::performIntervention(const RunOutput& output)
{
    const auto& intervention = (*m_interventions)[m_nextIntervention++];
    if (intervention.line.when->event != last()) {
        m_failures.push_back(
            {intervention.line.place.line, last(),
             fmt::format("'{}' was never executed: no step ends at event {}",
                         toText(intervention.line), intervention.line.when->event.value)});
        return;
    }
    if (statementOf<scenario::Stop>(intervention) != nullptr) {
        m_stopped = true;
    } else if (statementOf<scenario::Act>(intervention) != nullptr) {
        if (auto done = performAct(intervention, output); !done) {
            m_failures.push_back({intervention.line.place.line, last(),
                                  "cannot " + intervention.text + ": " + done.error().message});
        }
    } else if (const auto* say = statementOf<scenario::Say>(intervention)) {
        m_stop = {annotate(trace::Kind::Say, say->text, 0, output)};
    }
}

Result<void> Runner::performAct(const scenario::PlannedLine& line, const RunOutput& output)
{
    const auto& act = std::get<scenario::Act>(line.line.statement);
    auto action = actionOf(act, scenario::BindingContext{m_plan.get(), &cluster(), &m_world});
    if (!action) {
        return action.error();
    }
    if (auto done = applyAndRemark(*action, line, output); !done) {
        return done;
    }
    const auto sights = m_world.sights();
    for (std::size_t i = 0; i < sights.size(); ++i) {
        m_paused[i] = m_world.lifeOf(sights[i].id) == trace::Life::Paused;
    }
    m_clusterFresh = false;
    m_stepped = {};
    return {};
}

Result<void> Runner::intervene(scenario::PlannedLine line, const RunOutput& output)
{
    const auto* act = std::get_if<scenario::Act>(&line.line.statement);
    if (act == nullptr) {
        return fail("only actions on the cluster can be done by hand, not '" + line.text + "'");
    }
    const auto at = last();
    const auto base = at ? (*output.history)[at].at : Instant{};
    const auto later = now() - base;
    line.line.place.line = 0; // it is not in the scenario's text
    if (auto done = performAct(line, output); !done) {
        return done;
    }
    line.line.when = scenario::When{scenario::When::Kind::Event, later, at};
    auto interventions = *m_interventions;
    interventions.resize(m_nextIntervention);
    interventions.push_back(std::move(line));
    m_nextIntervention = interventions.size();
    m_interventions =
        std::make_shared<const std::vector<scenario::PlannedLine>>(std::move(interventions));
    m_stopped = false;
    moved(output);
    return {};
}

std::optional<std::string> Runner::whyNot(const scenario::PlannedLine& line) const
{
    const auto* act = std::get_if<scenario::Act>(&line.line.statement);
    if (act == nullptr) {
        return "only actions on the cluster can be done by hand";
    }
    const auto action =
        actionOf(*act, scenario::BindingContext{m_plan.get(), &cluster(), &m_world});
    return action ? m_world.whyNot(*action) : action.error().message;
}

} // namespace lightcone::session
