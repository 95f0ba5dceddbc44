#pragma once

#include "engine/analysis/stalls/stall.h"
#include "engine/trace/trace.h"

namespace lightcone::analysis::stalls {

/// A row of Pictures::stalls that applies to the run's parameters, in parsed form.
struct StallRow
{
    std::uint32_t row = 0; ///< as in Stall::row
    StallKind kind = StallKind::Wait;
    std::vector<NodeId> among{}; ///< the members that count for NoQuorum and NoMember
    std::vector<std::uint32_t> waits{}; ///< as in requests::Wait::row
    std::string episode{}; ///< the name of the episode whose intervals belong to the stall
};

/// Returns the rows in the card's order. A trace file contains its own card, so invalid rows are
/// possible; they match nothing.
std::vector<StallRow> stallRowsOf(const trace::RunInfo&);

/// Returns the stall's row on the card, or nullptr if it has none.
const node::StallCard* cardOf(const Stall&, const trace::RunInfo&);

} // namespace lightcone::analysis::stalls
