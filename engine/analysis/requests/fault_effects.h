#pragma once

#include "engine/analysis/requests/fault_condition.h"
#include "engine/describe/described.h"
#include "engine/faults/actions/act.h"
#include "engine/trace/trace.h"

#include <optional>
#include <span>

/// Reads the events that record the effects of faults. Each function that returns an action writes
/// the line that would have caused the event, for faults whose own line is unknown.
namespace lightcone::analysis::requests {

/// Returns nullopt if the event has no payload of that type.
template <class T>
std::optional<T> settingOf(const trace::Event& event)
{
    if (!event.payload) {
        return std::nullopt;
    }
    auto setting = describe::fromValue<T>(event.payload->describe());
    return setting ? std::optional(std::move(*setting)) : std::nullopt;
}

struct NodeFault
{
    faults::actions::Act act;
    FaultCondition::Kind condition;
};

/// A part of a node, such as its disk, whose whole condition each event of one kind replaces.
struct NodeComponent
{
    trace::Kind event;
    FaultCondition::Kind slot; ///< stands for all conditions of the component
    /// Returns nullopt if the event makes the component healthy.
    std::optional<NodeFault> (*read)(const trace::Event&, const faults::actions::NodeReference&);
};

std::span<const NodeComponent> nodeComponents();

faults::actions::NodeReference referenceTo(NodeId, const trace::RunInfo&);

std::optional<faults::network::LinkModel> linkModelOf(const trace::Event&);

/// The action sets what differs from `base` in the Link event.
faults::actions::Act actOfLinkEvent(const trace::Event&, const faults::network::LinkModel& base,
                                    const trace::RunInfo&);

faults::actions::Act actOfRule(const faults::network::Rule&, const trace::RunInfo&);
faults::actions::Act actOfClock(const faults::network::ClockCondition&,
                                faults::actions::NodeReference);

} // namespace lightcone::analysis::requests
