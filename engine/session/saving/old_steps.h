#pragma once

#include "engine/scenario/parser/plan.h"

#include <string_view>
#include <vector>

/// Sessions and traces of earlier releases are simulated with the behaviour of their release. A
/// plan whose cluster line names a release keeps that release.
namespace lightcone::session {

/// Returns the plan with the behaviour of the given release; the plan itself if this build behaves
/// the same. Sets sim::Settings::oldRepairs only if that changes the saved run, and may simulate
/// the run to find out.
scenario::parser::PlanPtr withBehaviourOfRelease(const scenario::parser::PlanPtr&,
                                                 std::string_view release);

/// Returns the plans to try for a run of an unknown release: the plan itself, and then one plan for
/// each earlier release that behaves differently, newest first. Each is followed by the same plan
/// with sim::Settings::oldRepairs, if its faults can overlap.
std::vector<scenario::parser::PlanPtr> plansForAllReleases(const scenario::parser::PlanPtr&);

/// Returns the release whose behaviour the run uses; empty for this build.
std::string releaseOf(const trace::RunInfo&);

} // namespace lightcone::session
