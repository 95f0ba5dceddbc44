#pragma once

#include "engine/core/bytes.h"
#include "engine/core/ids.h"
#include "engine/node/deadline.h"
#include "engine/node/payload.h"

namespace lightcone::real::cluster {

/// A request that the host has read, and has not passed to the protocol yet.
struct IncomingRequest
{
    RequestId id{};
    node::PayloadPtr body{};
    Bytes encoded{};
    Instant begun{}; ///< when the client began the operation, as far as known
    node::Deadline deadline{}; ///< on the host's monotonic clock
    Duration queueDelay{}; ///< see RequestTimes
};

} // namespace lightcone::real::cluster
