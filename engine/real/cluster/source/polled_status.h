#pragma once

#include "engine/real/cluster/source/cluster_monitor.h"
#include "engine/session/watching/polled_run.h"

#include <vector>

/// Presents the polled status of real nodes as a run, without replaying any steps.
namespace lightcone::real::cluster {

/// Returns the description of a run with the same members, whose states contain only the fields of
/// a status.
trace::RunInfo aboutPolled(const trace::RunInfo&);

/// Returns one sample for each member. The RunInfo must come from aboutPolled().
std::vector<session::PollSample> pollsOf(const ClusterHealth&, const trace::RunInfo&, Instant at);

std::vector<session::LiveNode> nodesOf(const ClusterMonitor::Report&);

/// Decides how to start watching nodes with this health: by replaying their steps or only by
/// polling. `fromOldest` is true if the nodes' earlier inputs are wanted too.
session::FollowStatus chooseFollowMode(const ClusterHealth&, std::uint64_t maxBytes,
                                       bool fromOldest);

} // namespace lightcone::real::cluster
