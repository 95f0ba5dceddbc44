#pragma once

#include "engine/faults/actions/act.h"
#include "engine/node/card.h"

#include <optional>
#include <span>
#include <string>
#include <vector>

/// A protocol's own faults are requests. Its card names the request that ends each of them: for
/// example, `slow 1` ends `slow 10`.
namespace lightcone::scenario::parser {

/// Returns the bodies of the requests that end the protocol's own faults.
std::vector<std::string> repairRequestsOf(const node::Card&);

/// Returns the request that ends `fault`, with the same client and receiver. Returns nullopt if the
/// request is not a fault that one of `repairs` ends.
std::optional<faults::actions::Request> repairOfRequest(const faults::actions::Request& fault,
                                                        std::span<const std::string> repairs);

} // namespace lightcone::scenario::parser
