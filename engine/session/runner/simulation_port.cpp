#include "engine/session/runner/simulation_port.h"

#include "engine/core/check.h"
#include "engine/node/rescue.h"
#include "engine/scenario/parser/named_nodes.h"
#include "engine/session/runner/erased_writes.h"
#include "engine/session/runner/linearizability.h"
#include "engine/session/runner/lost_writes.h"
#include "engine/session/runner/text_focus.h"

#include <fmt/format.h>

namespace lightcone::session {
namespace {

/// Returns the encoded disk of the node that the action crashes, if that disk can lose acknowledged
/// writes. Otherwise returns nullopt.
std::optional<Bytes> forgettable(const sim::Simulation& world, const sim::Action& action)
{
    const auto* crash = std::get_if<sim::Crash>(&action);
    if (crash == nullptr
        || world.diskOf(crash->node).kind != faults::network::DiskKind::Forgetful) {
        return std::nullopt;
    }
    Bytes bytes;
    std::ranges::find(world.sights(), crash->node, &node::Sight::id)->disk->encode(bytes);
    return bytes;
}

} // namespace

/// Returns the event that changed the state since the last evaluation: a node's step, or else the
/// first effect of an act.
EventId ScenarioRunner::SimulationPort::newestChange() const
{
    if (m_runner.m_observed > m_runner.m_lastEvaluated) {
        return m_runner.m_observed;
    }
    for (auto id = m_runner.m_lastEvaluated.value + 1; m_output.history && id < last().value;
         ++id) {
        if ((*m_output.history)[EventId(id)].kind != trace::Kind::Act) {
            return EventId(id);
        }
    }
    return last();
}

std::shared_ptr<const scenario::pacing::Focus>
ScenarioRunner::SimulationPort::focusOf(const scenario::parser::PlannedLine& line, EventId after)
{
    const auto* say = scenario::interpreter::statementOf<scenario::parser::Say>(line);
    auto subjects =
        say != nullptr ? say->about : std::get<scenario::parser::Ask>(line.line.statement).about;
    if (subjects.empty()) {
        return nullptr;
    }
    auto meant = line;
    for (std::size_t i = 0; !namedNodes().empty() && i < subjects.size(); ++i) {
        auto& [what, to] = subjects[i];
        if (auto& query = meant.about[i]) {
            const auto scope =
                query->usesEvents() ? analysis::query::Scope::Events : analysis::query::Scope::Node;
            const auto read =
                scenario::parser::queryWithNames(query->text(), namedNodes(), about(), scope);
            query = read ? *read : query;
        } else {
            what = scenario::parser::withNameResolved(what, namedNodes(), about());
            to = to ? scenario::parser::withNameResolved(*to, namedNodes(), about()) : to;
        }
    }
    return std::make_shared<const scenario::pacing::Focus>(focusOfSubjects(
        m_runner.plan(), meant, subjects, nodes(), [&](const analysis::query::Query& query) {
            check(m_output.history != nullptr,
                  "a query about events is asked where there is a history");
            const auto events = newestMatches(query, m_output.history, after, last());
            return scenario::pacing::focusOn(*m_output.history, events, last());
        }));
}

EventId ScenarioRunner::SimulationPort::record(trace::Kind kind, std::string text,
                                               std::uint8_t detail, EventId cause)
{
    sim::Annotation annotation{kind, std::move(text)};
    annotation.detail = detail;
    annotation.cause = cause;
    const bool done = m_runner.m_simulation.apply(annotation, {}, m_output.sink).has_value();
    check(done, "an annotation can always be made");
    return last();
}

Result<void> ScenarioRunner::SimulationPort::nameNode(const scenario::parser::Let& let)
{
    const auto named =
        scenario::parser::resolveLet(let, m_runner.m_named, {&m_runner.plan(), &nodes()});
    if (!named) {
        return named.error();
    }
    m_runner.m_named[let.name.text] = m_runner.m_simulation.nameOf(*named);
    return {};
}

Result<void> ScenarioRunner::SimulationPort::perform(const scenario::parser::PlannedLine& line)
{
    auto& world = m_runner.m_simulation;
    const auto& written = std::get<scenario::parser::Act>(line.line.statement);
    const auto meant = scenario::parser::withNamesResolved(written, m_runner.m_named, about());
    const auto action =
        actionOf(meant, scenario::parser::BindingContext{&m_runner.plan(), &nodes(), &world});
    if (!action) {
        return action.error();
    }
    const EventId act(last().value + 1);
    const auto disk = forgettable(world, *action);
    if (auto done = world.apply(
            *action, meant == written ? line.text : faults::actions::toText(meant), m_output.sink);
        !done) {
        return done;
    }
    const auto remark = [&](std::string text) {
        m_runner.m_interpreter.addWarning({line.line.position.line, act, std::move(text)});
    };
    if (disk && disk != forgettable(world, *action)) {
        remark(fmt::format("the disk of {} lost writes that it had acknowledged",
                           world.nameOf(std::get<sim::Crash>(*action).node)));
    }
    if (const auto* replace = std::get_if<sim::ReplaceDisk>(&*action)) {
        // Warn if the replacement loses data. On real nodes, 'lightcone-node replace' asks the
        // operator for confirmation in this case.
        const auto [kind, text] =
            node::rescueOf(world.protocol()).replacement(*world.setup(), replace->node);
        if (kind == node::Replacement::Kind::Loses) {
            remark(world.nameOf(replace->node) + " " + text);
        }
    }
    const auto sights = world.sights();
    for (std::size_t i = 0; i < sights.size(); ++i) {
        m_runner.m_paused[i] = world.lifeOf(sights[i].id) == trace::Life::Paused;
    }
    m_runner.m_clusterFresh = false;
    m_runner.m_stepped = {};
    return {};
}

bool ScenarioRunner::SimulationPort::isViolated(const scenario::parser::PlannedLine& line)
{
    const auto& monitor = m_runner.m_monitor;
    return monitor.anyViolated()
        && (!line.invariant || monitor.checkAt(*line.invariant).verdict.isViolated());
}

std::optional<analysis::checkers::Verdict>
ScenarioRunner::SimulationPort::checkLinearizability(EventId end)
{
    check(m_output.history != nullptr, "operations are judged where there is a history");
    return linearizabilityOf(m_output.history, end).verdict;
}

analysis::checkers::Verdict ScenarioRunner::SimulationPort::checkLostWrites()
{
    return lostWritesOf(m_runner.m_monitor, m_runner.m_simulation).verdict;
}

analysis::checkers::Verdict ScenarioRunner::SimulationPort::checkErasedWrites()
{
    check(m_output.history != nullptr, "operations are judged where there is a history");
    return verdictOnErasedWrites(m_output.history, m_runner.m_simulation);
}

} // namespace lightcone::session
