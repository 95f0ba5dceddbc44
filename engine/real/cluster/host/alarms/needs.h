#pragma once

#include "engine/node/protocol.h"
#include "engine/trace/card_evaluator.h"

#include <boost/json/array.hpp>

namespace lightcone::real::cluster {

/// Evaluates a card's sum of numbers, parameters, `all` and `majority`, such as "all+1-q1".
std::int64_t sumOf(std::string_view terms, const trace::CardEvaluator& parameters,
                   std::int64_t all);

/// Returns the quorums that the cluster needs in order to serve requests, as the protocol's card
/// defines them. Each object has `among` (member names) and `count`. A member of the first object
/// must reach `count` members of each object.
boost::json::array quorumRequirementsJson(const node::Card&, const node::Setup&);

} // namespace lightcone::real::cluster
