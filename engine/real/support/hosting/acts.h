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

/// The upper limit for any time in a run, so that sums of times cannot overflow.
constexpr Duration longestTime = std::chrono::hours(24);

/// Parses a scenario line that the user enters while the programs are running.
Result<scenario::parser::Statement> parseUserCommand(std::string_view line);

/// Returns why a crash, restart, pause or resume is not possible in the node's current state.
/// Returns nullopt if the action is possible, or is of another kind.
std::optional<std::string> whyInvalidInNodeState(const sim::Action&,
                                                 const std::function<std::string(NodeId)>& nameOf,
                                                 const std::function<trace::Life(NodeId)>& lifeOf);

/// Returns the network's message rules as scenario lines.
std::vector<std::string> ruleLinesOf(const faults::network::Network&, const describe::NodeNames&);

} // namespace lightcone::real::support::hosting
