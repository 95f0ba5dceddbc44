#pragma once

#include "engine/faults/actions/act.h"

#include <optional>
#include <variant>
#include <vector>

namespace lightcone::session {

/// Moves or resizes a fault, reassigns it to another node, or replaces its action. For a repeated
/// fault, `from` and `to` are those of the first occurrence, and the others follow.
struct ChangeFault
{
    EventId fault{}; ///< faults::actions::Fault::id()
    Instant from{};
    /// nullopt if the fault does not end within the run. Ignored for a momentary fault.
    std::optional<Instant> to{};
    NodeId oldNode{}; ///< if unset, the first node that the fault names
    NodeId newNode{}; ///< if unset, the nodes stay. If the act names both nodes, they are swapped
    /// The new kind, targets and strength. If set, `oldNode` and `newNode` are ignored.
    std::optional<faults::actions::Act> act{};
    /// If unset, the fault repeats as before. With `times` = 1, the fault happens once.
    std::optional<faults::actions::Repetition> repetition{};
    /// Whether a crash also closes the node's connections, as a killed process does. If unset, as
    /// before.
    std::optional<bool> closesConnections{};
    friend bool operator==(const ChangeFault&, const ChangeFault&) = default;
};

/// Removes all occurrences of a fault, with their repairs.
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
    bool closesConnections = false; ///< see ChangeFault::closesConnections
    friend bool operator==(const AddFault&, const AddFault&) = default;
};

using FaultEdit = std::variant<ChangeFault, DeleteFault, AddFault>;

} // namespace lightcone::session
