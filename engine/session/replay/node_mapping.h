#pragma once

#include "engine/session/replay/past_acts.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

/// Which node of another run stands for a node of the original run?
namespace lightcone::session {

/// Returns the field that holds a node's role, if the nodes are peers whose roles change.
const describe::FieldShape* changingRoleField(const node::Card&);

/// Returns the roles of the running members by name, if the protocol's roles move between nodes.
std::map<std::string, std::string> changingRoles(const ScenarioRunner&);

/// Removes the largest group from a partition that names all members. The unnamed members form a
/// group implicitly, so the partition also works in a cluster of another size. Returns other acts
/// unchanged.
faults::actions::Act withLargestGroupUnnamed(faults::actions::Act, const trace::RunInfo&);

/// Moves a repair to the nodes that its fault hit in a replay. `original` and `replayed` are the
/// fault in both runs, and `repair` names the nodes of the original run. References to other nodes
/// are taken from `otherwise`, which must have the form of `repair`.
faults::actions::Act withTargetsOfFault(faults::actions::Act repair, faults::actions::Act original,
                                        faults::actions::Act replayed,
                                        faults::actions::Act otherwise);

/// A permutation of the nodes that follows their roles. A node keeps its counterpart while a fault
/// lasts on it, so a repair goes to the node that its fault hit.
class NodeMapping
{
public:
    /// At first, each of the nodes `rotated` is mapped to the node that comes `by` places after it.
    NodeMapping(const std::vector<std::string>& rotated, std::uint64_t by);

    /// Renames the nodes in `act`, which is a form of the past act. Call this in the order of the
    /// acts, with the replay just before the act.
    faults::actions::Act apply(const PastAct&, faults::actions::Act act, const ScenarioRunner&);

private:
    [[nodiscard]] std::string counterpartOf(const std::string& original) const;
    void followRole(const std::string& original, const PastAct&, const ScenarioRunner&);

    std::map<std::string, std::string> m_counterparts;
    std::map<std::string, EventId> m_faultEnds; ///< by the node's original name
};

} // namespace lightcone::session
