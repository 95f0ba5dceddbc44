#pragma once

#include "engine/describe/text.h"
#include "engine/faults/network/network.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/sim/actions.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::support::hosting {

/// No time of a run is longer, so that sums of times cannot overflow.
constexpr Duration longestTime = std::chrono::hours(24);

/// Reads a line that a person gives while the programs run.
Result<scenario::parser::Statement> parseUserCommand(std::string_view line);

/// Why a node with this life cannot be crashed, restarted, paused or resumed; nothing if it can,
/// and for other actions.
std::optional<std::string> whyInvalidInNodeState(const sim::Action&,
                                                 const std::function<std::string(NodeId)>& nameOf,
                                                 const std::function<trace::Life(NodeId)>& lifeOf);

/// The network's rules as a scenario writes them.
std::vector<std::string> ruleLinesOf(const faults::network::Network&, const describe::NodeNames&);

} // namespace lightcone::real::support::hosting
