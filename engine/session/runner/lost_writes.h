#pragma once

#include "engine/analysis/checkers/invariants/monitor.h"
#include "engine/node/loss.h"
#include "engine/sim/simulation.h"
#include "engine/trace/losses.h"

#include <functional>
#include <vector>

namespace lightcone::session {

/// The losses that the invariants which watch writes (node::LossWitness) have reported so far.
struct LostWrites
{
    std::vector<trace::WriteLoss> losses{}; ///< losses of acknowledged writes
    analysis::checkers::Verdict
        verdict{}; ///< "not checked" if the witnesses may have missed losses
};

/// Appends a witness's loss to the list, reduced to the writes that were acknowledged to their
/// clients.
void addIfAcknowledged(const node::Loss&, const std::function<bool(RequestId)>& wasDone,
                       std::vector<trace::WriteLoss>&);

LostWrites lostWritesOf(const analysis::checkers::InvariantMonitor&, const sim::Simulation&);

} // namespace lightcone::session
