#pragma once

#include "engine/node/protocol.h"

#include <boost/json/array.hpp>

namespace lightcone::real::cluster {

/// The members without which a cluster cannot serve, by the rows of its card. Each object has
/// `among`, their names, and `count`. A member of the first must reach that many of each.
boost::json::array quorumRequirementsJson(const node::Card&, const node::Setup&);

} // namespace lightcone::real::cluster
