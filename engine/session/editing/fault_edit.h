#pragma once

#include "engine/faults/actions/act.h"

#include <optional>
#include <variant>
#include <vector>

namespace lightcone::session {

/// A fault of a simulated run that an act has made.
struct EditableFault
{
    EventId event{}; ///< its Act event, as in analysis::requests::Condition::fault
    faults::actions::Act act{}; ///< with names in the place of roles and queries
    std::vector<NodeId> nodes{}; ///< the members that `act` names
    Instant from{};
    std::optional<Instant> to{}; ///< nothing if no act has ended it
};

/// Moves or resizes a fault, or gives it to another node.
struct ChangeFault
{
    EventId fault{};
    Instant from{};
    std::optional<Instant> to{}; ///< nothing: it does not end within the run
    NodeId oldNode{}; ///< none: the first node that it names
    NodeId newNode{}; ///< none: its nodes stay. If the act names both, they swap
    friend bool operator==(const ChangeFault&, const ChangeFault&) = default;
};

/// Removes a fault and its repair.
struct DeleteFault
{
    EventId fault{};
    friend bool operator==(const DeleteFault&, const DeleteFault&) = default;
};

struct AddFault
{
    faults::actions::Act act{};
    Instant from{};
    std::optional<Instant> to{};
    friend bool operator==(const AddFault&, const AddFault&) = default;
};

using FaultEdit = std::variant<ChangeFault, DeleteFault, AddFault>;

} // namespace lightcone::session
