#pragma once

#include "engine/render/boards/replica_contents.h"

#include <string>
#include <utility>
#include <vector>

namespace lightcone::render {

/// Translated texts about a replica, the most important first.
using ReplicaStatus = std::vector<std::pair<std::string, ColorRole>>;

/// From this width on, a status has its unit: "2 writes behind" instead of "2 behind".
constexpr double wideStatusWidth = 120;

/// Says how the replica with that index compares with the newest replica, and how far its clock is
/// off. The texts are chosen to fit `width`.
ReplicaStatus statusOfReplica(const BoardContext&, const ReplicaContents&, std::size_t replica,
                              double width);

/// Returns true if a log entry writes a key. No-ops and configuration entries have no key. A read
/// that goes through the log has a key, but does not change it.
bool writesKey(const trace::RunInfo&, const describe::Value& entry);

} // namespace lightcone::render
