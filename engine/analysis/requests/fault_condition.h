#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/faults/network/conditions.h"

#include <cstdint>

namespace lightcone::analysis::requests {

/// An abnormal state of a node or link during an interval, such as "n2 is down from 3 s to 5 s".
struct FaultCondition
{
    enum class Kind : std::uint8_t {
        // These kinds apply to `node`.
        Down,
        Paused,
        Silent, ///< the observer has lost contact with the node, for an unknown reason
        Rejoining,
        SlowDisk,
        BadDisk, ///< full or forgetful
        Clock,
        ProtocolDefined, ///< set by a request, for example to slow down a backend
        // These kinds apply to the link from `node` to `peer`, or to all links if both are unset.
        Cut,
        LossyLink,
        SlowLink,
        AlteredLink, ///< a setting other than loss or speed is changed
        Closed, ///< all connections of `node` are briefly closed
        Rule,
        SlowCpu, ///< applies to `node`
    };

    Kind kind = Kind::Down;
    NodeId node{};
    NodeId peer{};
    EventId fault{};
    EventId event{};
    Instant from{};
    Instant to = Instant::max();
    faults::network::ClockCondition clock{};

    [[nodiscard]] bool isActive() const { return to == Instant::max(); }
};

} // namespace lightcone::analysis::requests
