#pragma once

#include "engine/analysis/checkers/invariants/monitor.h"
#include "engine/node/loss.h"
#include "engine/sim/simulation.h"
#include "engine/trace/losses.h"

#include <functional>
#include <vector>

namespace lightcone::session {

/// What the invariants that watch writes (node::LossWitness) have seen of a run so far.
struct LostWrites
{
    std::vector<trace::WriteLoss> losses{}; ///< of writes that a client was told are done
    analysis::checkers::Verdict
        verdict{}; ///< not judged if there may be losses that the witnesses have not seen
};

/// Adds a witness's loss with those of its writes whose clients were told that they are done.
void addIfAcknowledged(const node::Loss&, const std::function<bool(RequestId)>& wasDone,
                       std::vector<trace::WriteLoss>&);

LostWrites lostWritesOf(const analysis::checkers::InvariantMonitor&, const sim::Simulation&);

} // namespace lightcone::session
