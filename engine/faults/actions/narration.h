#pragma once

#include "engine/faults/actions/act.h"

#include <string>

namespace lightcone::faults::actions {

/// The facts about the cluster right after an action that narrationOf() needs.
struct StateAfterAct
{
    bool hasCuts = false; ///< true if any link is cut
    /// True if a link's settings are changed, or a rule can still match a message.
    bool disturbed = false;
    bool dropped = false; ///< true if the action has dropped a message
    std::string message{}; ///< the message that the line names by number: "Vote from n2 to n1"
};

/// Returns a sentence that describes the action: "n1 crashes."
std::string narrationOf(const Act&, const StateAfterAct&);

} // namespace lightcone::faults::actions
