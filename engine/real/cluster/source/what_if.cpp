#include "engine/analysis/checkers/invariants/monitor.h"
#include "engine/core/check.h"
#include "engine/real/cluster/source/live_source.h"
#include "engine/session/sources/simulated/simulated_source.h"
#include "engine/sim/actions.h"
#include "engine/sim/simulation.h"
#include "engine/trace/origins.h"
#include "engine/trace/silence.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

/// This file starts simulations that continue from a moment of a live run.
namespace lightcone::real::cluster {

namespace {

std::vector<sim::ResumedMember> survivorsOf(const mirror::ClusterMirror& world)
{
    std::vector<sim::ResumedMember> survivors;
    for (const auto& member : world.plan().setup->members) {
        const auto condition = world.conditionOf(member.id);
        sim::ResumedMember survivor{member.id, condition.life};
        if (const auto* node = world.nodeOf(member.id)) {
            survivor.node = node->clone();
        } else {
            survivor.life = trace::Life::NotStarted;
        }
        if (const auto* disk = world.diskOf(member.id)) {
            survivor.disk = disk->clone();
            // The simulated disk starts without pending writes, so apply them to its content here.
            for (const auto& record : world.unsyncedWrites(member.id)) {
                survivor.disk->apply(*record);
            }
        }
        survivor.timers = world.timersOf(member.id);
        survivor.clock.rate = condition.clockRate;
        survivor.diskCondition = world.diskConditionOf(member.id);
        survivor.lastStep = condition.lastStep;
        survivors.push_back(std::move(survivor));
    }
    return survivors;
}

/// Returns the live run's invariants, to continue in the simulation. If some states are unknown,
/// the invariants that need the whole run are suspended, and a note records that.
analysis::checkers::InvariantMonitor monitorOf(const mirror::ClusterMirror& live,
                                               sim::Simulation& world, trace::EventSink& sink)
{
    auto monitor = live.monitor();
    if (live.isConsistentCut()) {
        return monitor;
    }
    const auto& plan = live.plan();
    monitor.resumeAfterGap(*plan.protocol, plan.setup);
    const std::string why = "some nodes' states are unknown where the simulation begins";
    for (const auto place : monitor.suspend(why)) {
        sim::Annotation reported{trace::Kind::Note, why};
        reported.detail = trace::notCheckedDetail;
        reported.tag = static_cast<std::uint16_t>(place);
        const bool done = world.apply(reported, {}, &sink).has_value();
        check(done, "a remark can always be made");
        monitor.setRecordedEvent(place, world.last());
    }
    return monitor;
}

/// Records the end of everything that exists only in a live run. The simulation has no real
/// clients, so their load stops. It polls no status, so the symptoms end. And every node with a
/// known state becomes reachable.
void endWhatWasWatched(const mirror::ClusterMirror& live, sim::Simulation& world,
                       trace::Trace& trace)
{
    std::vector<trace::Symptom> symptoms;
    std::map<NodeId, trace::ContactState> contacts;
    bool hadClients = false;
    for (EventId id(1); id.value <= trace.size(); ++id.value) {
        const auto& event = trace[id];
        hadClients = hadClients || event.kind == trace::Kind::Request;
        if (const auto note = trace::symptomNoteOf(trace.about(), event)) {
            note->applyTo(symptoms);
        } else if (const auto contact = trace::contactOf(trace.about(), event)) {
            contacts[event.node] = *contact;
        }
    }
    const auto note = [&](std::string_view text, NodeId node,
                          trace::Kind kind = trace::Kind::Note) {
        const sim::Annotation reported{kind, std::string(text), {}, node};
        const bool done = world.apply(reported, {}, &trace).has_value();
        check(done, "a remark can always be made");
    };
    if (hadClients) {
        note("load stop", {}, trace::Kind::Act);
    }
    for (const auto& symptom : symptoms) {
        note(trace::SymptomNote{symptom, trace::SymptomNote::Status::Unseen}.text(), {});
    }
    for (const auto& [node, contact] : contacts) {
        if (contact != trace::ContactState::Connected && live.nodeOf(node) != nullptr) {
            note(trace::heardAgainNote, node);
        }
    }
    // An action is shown with the state before it. This note ensures that the simulation has a
    // state before its first action.
    note("the simulation begins", {});
}

} // namespace

/// Starts a simulated world with the nodes' states at that moment.
Result<session::Source::Fork> LiveSource::fork(EventId at, const std::string& name,
                                               const std::string& /*parent*/) const
{
    if (m_polled) {
        return fail(std::string("Cannot continue as a simulation: ") + session::readOnlyReason);
    }
    const auto asked = std::min(at, m_record.mirrored().world().last());
    auto view = m_record.mirrored().view();
    const auto frame = view.frameAt(asked);
    at = std::max(asked, frame->world.last()); // fork after the end of the step, never inside it
    const auto survivors = survivorsOf(frame->world);
    if (std::ranges::none_of(survivors, [](const auto& each) { return each.node != nullptr; })) {
        return fail("Cannot continue as a simulation: no node's state is known at this event");
    }
    auto plan = std::make_shared<scenario::parser::Plan>(*m_plan);
    auto about = m_record.mirrored().trace()->about();
    about.clients = sim::Simulation(*plan->protocol, plan->setup, plan->settings).about().clients;
    for (auto number = about.clientNumbering->count(); auto& client : about.clients) {
        client = "c" + std::to_string(++number);
    }
    plan->about.clients = about.clients;
    const scenario::parser::PlanPtr shared = std::move(plan);
    sim::Simulation world(*shared->protocol, shared->setup, shared->settings,
                          survivorsOf(frame->world), frame->world.network(), at,
                          frame->world.now());
    const auto origin = std::string(trace::continuedOrigin) + name;
    about.origin = origin;
    const auto trace = m_record.mirrored().trace()->fork(at, std::move(about));
    endWhatWasWatched(frame->world, world, *trace);
    auto monitor = monitorOf(frame->world, world, *trace);
    const auto begins = world.last();
    auto run =
        std::make_unique<session::ScenarioRunner>(shared, std::move(world), std::move(monitor));
    auto simulation = std::make_unique<session::TracedSimulation>(*trace, std::move(run), origin);
    view.events = at.value;
    auto past = std::make_shared<const mirror::MirroredStates>(std::move(view));
    const session::SimulatedSource::InheritedState inherited{.prior = {std::move(past), begins}};
    return Fork{std::make_unique<session::SimulatedSource>(std::move(simulation), inherited),
                asked};
}

} // namespace lightcone::real::cluster
