#pragma once

#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::render {

/// A request that the protocol offers for one node, such as transferring its leadership.
struct OfferedNodeRequest
{
    std::string label; ///< as on the card, not translated
    std::string line; ///< the scenario line: "request drain b1 to lb1"

    friend bool operator==(const OfferedNodeRequest&, const OfferedNodeRequest&) = default;
};

/// Returns the card's offered requests that apply to the node in that state.
std::vector<OfferedNodeRequest> offeredRequestsOf(const trace::RunInfo&, const trace::ClusterState&,
                                                  NodeId);

} // namespace lightcone::render
