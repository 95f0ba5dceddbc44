#pragma once

#include "engine/real/cluster/source/cluster_monitor.h"
#include "engine/session/watching/polled_run.h"

#include <vector>

/// The status of real nodes as a run that is only polled.
namespace lightcone::real::cluster {

/// A run of the same members whose states have only what a status says.
trace::RunInfo aboutPolled(const trace::RunInfo&);

/// One for each member. about: from aboutPolled().
std::vector<session::PollSample> pollsOf(const ClusterHealth&, const trace::RunInfo&, Instant at);

std::vector<session::LiveNode> nodesOf(const ClusterMonitor::Report&);

/// Releases up to 0.4 stand still while they encode their state, and tell only the size of their
/// directory. Its log takes up to 50 MB without any data.
constexpr std::uint64_t maxLegacyDirectoryBytes = 64'000'000;

/// How a watch begins with nodes in this health. fromOldest: it wants their past too.
session::FollowStatus chooseFollowMode(const ClusterHealth&, std::uint64_t maxBytes,
                                       bool fromOldest);

} // namespace lightcone::real::cluster
