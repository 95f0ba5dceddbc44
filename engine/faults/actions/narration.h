#pragma once

#include "engine/faults/actions/act.h"

#include <string>

namespace lightcone::faults::actions {

/// What is true right after an act.
struct StateAfterAct
{
    bool hasCuts = false; ///< some link is cut
    bool disturbed = false; ///< a link is changed, or a rule can still meet a message
    bool dropped = false; ///< the line has made a message disappear
    std::string message{}; ///< the one that the line names by its number: "Vote from n2 to n1"
};

/// Says what an act does: "n1 crashes."
std::string narrationOf(const Act&, const StateAfterAct&);

} // namespace lightcone::faults::actions
