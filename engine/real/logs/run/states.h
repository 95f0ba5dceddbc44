#pragma once

#include "engine/real/logs/run/draft.h"
#include "engine/trace/state_source.h"

#include <array>

namespace lightcone::real::logs {

/// Indexed by RaftRole.
constexpr std::array<std::string_view, 6> raftRoleNames{"unknown",   "follower", "preCandidate",
                                                        "candidate", "leader",   "learner"};

/// Returns the record shape of the state fields that the draft sets. Until a line sets a field, its
/// value is `none`, or `unknown` for a role.
describe::ShapePtr stateShapeOf(const RunDraft&);

/// Builds the states of the whole trace, and fills the trace's lanes. `ids` maps each EventRef to
/// its event in the trace.
std::shared_ptr<const trace::StateSource> statesOf(RunDraft&, const describe::ShapePtr& state,
                                                   std::span<const std::uint32_t> ids,
                                                   const std::shared_ptr<trace::Trace>&);

} // namespace lightcone::real::logs
