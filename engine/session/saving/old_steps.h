#pragma once

#include "engine/scenario/parser/plan.h"

#include <string_view>
#include <vector>

/// Sessions and recordings of earlier releases run with the steps of their release. A plan whose
/// cluster line names a release keeps that one.
namespace lightcone::session {

/// The plan with the steps of that release; the plan itself if they are those of this build.
scenario::parser::PlanPtr withBehaviourOfRelease(const scenario::parser::PlanPtr&,
                                                 std::string_view release);

/// What to try for a run of an unknown release: the plan, and then the plan with the steps of each
/// earlier release that has others, newest first.
std::vector<scenario::parser::PlanPtr> plansForAllReleases(const scenario::parser::PlanPtr&);

/// The release whose steps a plan takes; empty: those of this build.
std::string releaseOf(const trace::RunInfo&);

} // namespace lightcone::session
