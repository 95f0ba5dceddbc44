#pragma once

#include "engine/sim/simulation.h"

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Part of Simulation: for each action, one function that validates the action and one that applies
/// it.
namespace lightcone::sim {

struct Simulation::ActionValidator
{
    const Simulation& simulation;

    using Reason = std::optional<std::string>;
    Reason operator()(const Request&) const;
    Reason operator()(const Load&) const;
    Reason operator()(const StopLoad&) const { return std::nullopt; }
    Reason operator()(const Reseed&) const { return std::nullopt; }
    Reason operator()(const RegionAction&) const;
    Reason operator()(const EndFault&) const;
    Reason operator()(const Crash&) const;
    Reason operator()(const Restart&) const;
    Reason operator()(const StartNode&) const;
    Reason operator()(const Pause&) const;
    Reason operator()(const Resume&) const;
    Reason operator()(const Cut&) const;
    Reason operator()(const Heal&) const;
    Reason operator()(const CloseConnection&) const;
    Reason operator()(const Partition&) const;
    Reason operator()(const Isolate&) const;
    Reason operator()(const Rejoin&) const;
    Reason operator()(const HealAll&) const { return std::nullopt; }
    Reason operator()(const ChangeNetwork&) const;
    Reason operator()(const ChangeLink&) const;
    Reason operator()(const ResetLink&) const;
    Reason operator()(const ResetNetwork&) const { return std::nullopt; }
    Reason operator()(const AddRule&) const;
    Reason operator()(const RemoveRule&) const;
    Reason operator()(const ClearRules&) const { return std::nullopt; }
    Reason operator()(const SetClock&) const;
    Reason operator()(const SetDisk&) const;
    Reason operator()(const SetCpu&) const;
    Reason operator()(const ReplaceDisk&) const;
    Reason operator()(const SaveDisk&) const;
    Reason operator()(const RestoreDisk&) const;
    Reason operator()(const DeliverMessage&) const;
    Reason operator()(const DropMessage&) const;
    Reason operator()(const DuplicateMessage&) const;
    Reason operator()(const DelayMessage&) const;
    Reason operator()(const HoldMessage&) const;
    Reason operator()(const FireTimer&) const;
    Reason operator()(const FinishSync&) const;
    Reason operator()(const WakeClient&) const;
    Reason operator()(const StartArrival&) const;
    Reason operator()(const Annotation&) const;

private:
    friend class Simulation;
    [[nodiscard]] Reason checkMember(NodeId) const;
    [[nodiscard]] Reason checkNodeExists(NodeId) const;
    [[nodiscard]] Reason checkClient(NodeId) const;
    [[nodiscard]] Reason checkRequestBody(const node::PayloadPtr&) const;
    [[nodiscard]] Reason checkLife(NodeId, std::initializer_list<trace::Life> allowed,
                                   std::string_view otherwise) const;
    [[nodiscard]] bool isWaitingToBoot(NodeId) const;
    [[nodiscard]] Reason checkEndpoints(NodeId from, NodeId to) const;
    [[nodiscard]] Reason checkLinks(NodeId from, NodeId toOrAll) const;
    [[nodiscard]] Reason checkMessage(EventId name) const;
};

/// Applies an action that ActionValidator has accepted.
struct Simulation::ActionHandler
{
    Simulation& simulation;
    EventId act; ///< the Act event that causes the effects; unset for an Annotation
    trace::EventSink* sink;

    void operator()(const Request&) const;
    void operator()(const Load&) const;
    void operator()(const StopLoad&) const;
    void operator()(const Reseed& again) const { simulation.reseed(again.seed); }
    void operator()(const RegionAction&) const;
    void operator()(const EndFault&) const;
    void operator()(const Crash&) const;
    void operator()(const Restart&) const;
    void operator()(const StartNode&) const;
    void operator()(const Pause&) const;
    void operator()(const Resume&) const;
    void operator()(const faults::network::NetworkFault&) const;
    void operator()(const CloseConnection&) const;
    void operator()(const SetClock&) const;
    void operator()(const SetDisk&) const;
    void operator()(const SetCpu&) const;
    void operator()(const ReplaceDisk&) const;
    void operator()(const SaveDisk&) const;
    void operator()(const RestoreDisk&) const;
    void operator()(const DeliverMessage&) const;
    void operator()(const DropMessage&) const;
    void operator()(const DuplicateMessage&) const;
    void operator()(const DelayMessage&) const;
    void operator()(const HoldMessage&) const;
    void operator()(const FireTimer&) const;
    void operator()(const FinishSync&) const;
    void operator()(const WakeClient&) const;
    void operator()(const StartArrival&) const;
    void operator()(const Annotation&) const;

private:
    friend class Simulation;
    void applyParts(const std::vector<Action>&) const;
    void advanceIfDue(EventTiming, Instant due) const;

    /// Records the new condition of a node.
    template <class T>
    void recordCondition(trace::Kind kind, NodeId node, const T& condition) const
    {
        simulation.record(sink, [&] {
            trace::Event event{act, simulation.m_instant, node, {}, kind};
            event.payload = node::makePayload(condition);
            return event;
        });
    }
};

} // namespace lightcone::sim
