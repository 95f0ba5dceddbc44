#pragma once

#include "engine/real/logs/run/builder.h"

namespace lightcone::real::logs {

/// Two leaders of a term are found only if they are in different lanes. If the nodes cannot be told
/// apart, sets RaftOptions::onLeaders so that the rule is not checked where it would hold.
/// Call this before checkRaftRules().
void doubtSharedLanes(RunBuilder&);

/// Returns the reason why the files of a lane seem to come from several nodes, or an empty string.
std::string whyFilesAreOfSeveralNodes(const RunBuilder&, NodeId lane);

} // namespace lightcone::real::logs
