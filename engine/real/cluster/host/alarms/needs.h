#pragma once

#include "engine/node/protocol.h"

#include <boost/json/array.hpp>

namespace lightcone::real::cluster {

/// Returns the quorums that the cluster needs in order to serve requests, as the protocol's card
/// defines them. Each object has `among` (member names) and `count`. A member of the first object
/// must reach `count` members of each object.
boost::json::array quorumRequirementsJson(const node::Card&, const node::Setup&);

} // namespace lightcone::real::cluster
