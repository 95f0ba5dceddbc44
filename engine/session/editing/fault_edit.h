#pragma once

#include "engine/faults/actions/act.h"

#include <optional>
#include <variant>
#include <vector>

namespace lightcone::session {

/// A fault that an act has injected into a simulated run.
struct EditableFault
{
    EventId event{}; ///< the Act event, as in analysis::requests::FaultCondition::fault
    faults::actions::Act act{}; ///< with roles and queries replaced by node names
    std::vector<NodeId> nodes{}; ///< the members that `act` names
    Instant from{};
    std::optional<Instant> to{}; ///< nullopt if no act has ended the fault
};

/// Moves or resizes a fault, reassigns it to another node, or replaces its action. For a repeated
/// fault, `from` and `to` are those of the first occurrence, and the others follow.
struct ChangeFault
{
    EventId fault{};
    Instant from{};
    std::optional<Instant> to{}; ///< nullopt if the fault does not end within the run
    NodeId oldNode{}; ///< if unset, the first node that the fault names
    NodeId newNode{}; ///< if unset, the nodes stay. If the act names both nodes, they are swapped
    /// The new kind, targets and strength. If set, `oldNode` and `newNode` are ignored.
    std::optional<faults::actions::Act> act{};
    /// If unset, the fault repeats as before. With `times` = 1, the fault happens once.
    std::optional<faults::actions::Repetition> repetition{};
    friend bool operator==(const ChangeFault&, const ChangeFault&) = default;
};

/// Removes a fault and its repair.
struct DeleteFault
{
    EventId fault{};
    friend bool operator==(const DeleteFault&, const DeleteFault&) = default;
};

/// Adds a fault, or any other action such as `restart n3`. An added repair shortens the faults that
/// it ends.
struct AddFault
{
    faults::actions::Act act{};
    Instant from{};
    std::optional<Instant> to{};
    std::optional<faults::actions::Repetition> repetition{};
    /// Further actions that follow `act` at the same instant, such as the lines of *Repair all*.
    /// `to` applies only to `act`.
    std::vector<faults::actions::Act> further{};
    friend bool operator==(const AddFault&, const AddFault&) = default;
};

using FaultEdit = std::variant<ChangeFault, DeleteFault, AddFault>;

} // namespace lightcone::session
