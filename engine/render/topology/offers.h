#pragma once

#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::render {

/// A request of the protocol that concerns one node, such as handing over its leadership.
struct OfferedNodeRequest
{
    std::string label; ///< as on the card, not translated
    std::string line; ///< of a scenario: "request drain b1 to lb1"

    friend bool operator==(const OfferedNodeRequest&, const OfferedNodeRequest&) = default;
};

/// The card's offers that apply to the node in that state.
std::vector<OfferedNodeRequest> offeredRequestsOf(const trace::RunInfo&, const trace::ClusterState&,
                                                  NodeId);

} // namespace lightcone::render
