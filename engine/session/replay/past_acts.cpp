#include "engine/session/replay/past_acts.h"

#include "engine/analysis/requests/request_model.h"
#include "engine/faults/actions/verbs.h"
#include "engine/session/replay/act_targets.h"
#include "engine/session/replay/node_mapping.h"
#include "engine/session/replay/past_act_reader.h"

#include <algorithm>
#include <set>
#include <type_traits>
#include <utility>

namespace lightcone::session {
namespace {

bool changesNetwork(const faults::network::Network& network,
                    const faults::network::NetworkFault& fault)
{
    auto changed = network;
    changed.apply(fault);
    const auto same = [](const trace::LinkState& one, const trace::LinkState& other) {
        return one.from == other.from && one.to == other.to && one.cut == other.cut
            && one.model == other.model;
    };
    return changed.rules().size() != network.rules().size()
        || !std::ranges::equal(changed.links(), network.links(), same);
}

std::uint32_t ruleIdOf(const sim::Action& action, const faults::network::Network& network)
{
    if (const auto* add = std::get_if<sim::AddRule>(&action)) {
        auto changed = network;
        changed.apply(*add);
        return changed.rules().back().id;
    }
    const auto* remove = std::get_if<sim::RemoveRule>(&action);
    const auto index = remove != nullptr ? network.findRule(remove->rule) : std::nullopt;
    return index ? network.rules()[*index].id : 0;
}

/// Fills in the fields of `past` that depend on the state of the run just before the act.
void readActTargets(PastAct& past, const ScenarioRunner& run, const trace::Trace& trace)
{
    const scenario::parser::BindingContext context{&run.plan(), &run.cluster(), &run.simulation()};
    past.pinned = withNodeNames(past.written, context);
    past.roles = changingRoles(run);
    if (faults::actions::roleOf(faults::actions::verbOf(past.written))
        == faults::actions::VerbRole::Traffic) {
        return; // skips actionOf(), which is slow for a load
    }
    const auto action = scenario::parser::actionOf(past.written, context);
    if (!action) {
        return;
    }
    past.hadEffect = hasEffect(*action, run.simulation());
    past.rule = ruleIdOf(*action, run.simulation().network());
    if (auto* onMessage = std::get_if<faults::actions::MessageAction>(&past.pinned)) {
        *onMessage = {onMessage->verb, messageHitBy(*action), onMessage->by};
        past.message = {trace[onMessage->message].at, signatureOf(trace[onMessage->message])};
    }
}

void readActFaults(PastAct& past, const analysis::requests::FaultList& list,
                   const trace::Trace& trace)
{
    using faults::actions::VerbRole;
    const auto role = faults::actions::roleOf(faults::actions::verbOf(past.written));
    const auto* occurrence = list.findOccurrence(past.event);
    for (const auto* ended : list.endedBy(past.event)) {
        if (trace[ended->start].kind == trace::Kind::Act) {
            past.endedFaults.push_back({ended->start, ended->act});
        }
    }
    // An operator's request can repair a fault that the protocol defines.
    past.isRepair = role == VerbRole::EndsFault
        || (role == VerbRole::Traffic && occurrence == nullptr && !past.endedFaults.empty());
    past.occurrence = occurrence != nullptr ? occurrence->start : EventId{};
    if (past.isRepair) {
        return;
    }
    // Some acts change a node permanently, such as saving or replacing its disk, or starting a
    // spare node. Unless they are repaired, they last forever.
    const bool changesNode = std::holds_alternative<faults::actions::SetDisk>(past.written)
        || std::holds_alternative<faults::actions::NodeAction>(past.written);
    if (occurrence != nullptr && occurrence->repair) {
        past.lastsUntil = occurrence->repair;
    } else if (role == VerbRole::StartsFault || changesNode
               || (occurrence != nullptr && !occurrence->to)) {
        past.lastsUntil = neverUndone;
    }
}

/// Returns the Act events of the scenario's lines and of the manual acts so far.
std::set<EventId> actEventsOfLines(const ScenarioRunner& run, const trace::Trace& trace)
{
    std::set<EventId> events;
    for (std::size_t i = 0; i < run.lines().size(); ++i) {
        if (run.lines()[i].status == scenario::interpreter::LineState::Status::Done
            && std::holds_alternative<faults::actions::Act>(run.plan().lines[i].line.statement)) {
            events.insert(actEventOfStep(trace, run.lines()[i].at));
        }
    }
    for (const auto& each : *run.interventions()) {
        if (std::holds_alternative<faults::actions::Act>(each.line.statement)) {
            events.emplace(each.line.when->event.value + 1);
        }
    }
    return events;
}

} // namespace

Result<std::vector<PastAct>> readPastActs(const SimulationView& view, EventId after, EventId last,
                                          PositionPolicy policy, const Progress& progress)
{
    const auto& trace = *view.trace;
    const analysis::requests::RequestModel model(trace, last);
    const auto list = model.faults();
    PastActReader reader(view);
    std::vector<PastAct> acts;
    for (const auto id : actEventsIn(trace, after, last)) {
        if (progress.cancelled()) {
            return fail("cancelled");
        }
        auto act = faults::actions::parseActEvent(trace[id]);
        if (!act) {
            continue;
        }
        const auto at = trace[id].at;
        auto& past = acts.emplace_back(PastAct{
            id, at, positionInInstant(trace, EventId(id.value - 1), at, policy), std::move(*act)});
        past.disturbs = disturbsCluster(model.actAt(id));
        readActTargets(past, reader.runBefore(id), trace);
        readActFaults(past, *list, trace);
    }
    if (!acts.empty()) {
        const auto ofLines =
            actEventsOfLines(reader.runBefore(EventId(acts.back().event.value + 1)), trace);
        for (auto& past : acts) {
            past.hasOwnLine = ofLines.contains(past.event);
        }
    }
    return acts;
}

bool disturbsCluster(const faults::actions::StoredAct& act)
{
    using faults::actions::Verb;
    return faults::actions::roleOf(act.verb) == faults::actions::VerbRole::Traffic
        ? act.isOperatorRequest
        : act.verb != Verb::Reseed && act.verb != Verb::Other;
}

bool hasEffect(const sim::Action& action, const sim::Simulation& world)
{
    return std::visit(
        [&]<class Action>(const Action& each) {
            if constexpr (std::is_constructible_v<faults::network::NetworkFault, Action>) {
                return changesNetwork(world.network(), each);
            } else if constexpr (std::is_same_v<Action, sim::RegionAction>) {
                return std::ranges::any_of(
                    world.expandRegionAction(each),
                    [&](const sim::Action& part) { return hasEffect(part, world); });
            } else if constexpr (std::is_same_v<Action, sim::SetCpu>) {
                return each.condition != faults::network::CpuCondition{}
                || world.cpuOf(each.node) != each.condition;
            } else if constexpr (std::is_same_v<Action, sim::SetDisk>) {
                return each.condition.kind != faults::network::DiskKind::Healthy
                    || world.diskOf(each.node).kind != faults::network::DiskKind::Healthy;
            } else {
                return true;
            }
        },
        action);
}

} // namespace lightcone::session
