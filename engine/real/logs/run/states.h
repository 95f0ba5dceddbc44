#pragma once

#include "engine/real/logs/run/draft.h"
#include "engine/trace/state_source.h"

#include <array>

namespace lightcone::real::logs {

/// By RaftRole.
constexpr std::array<std::string_view, 6> raftRoleNames{"unknown",   "follower", "preCandidate",
                                                        "candidate", "leader",   "learner"};

/// A record of the fields that the draft sets. A field is `none` until a line says it, and a role
/// is `unknown`.
describe::ShapePtr stateShapeOf(const RunDraft&);

/// The states of the whole trace. It also fills the trace's lanes. ids: the event of each mark.
std::shared_ptr<const trace::StateSource> statesOf(RunDraft&, const describe::ShapePtr& state,
                                                   std::span<const std::uint32_t> ids,
                                                   const std::shared_ptr<trace::Trace>&);

} // namespace lightcone::real::logs
