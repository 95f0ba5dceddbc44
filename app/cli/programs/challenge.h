#pragma once

#include "engine/real/programs/run.h"

#include <boost/json/object.hpp>

#include <string>

namespace lightcone::cli {

/// Returns the report's lines about the targets of the run's challenge; empty without a challenge.
std::string targetsText(const real::programs::ProgramSettings&,
                        const real::programs::ProgramRunResult&);

/// Adds the content of targetsText() to a JSON report, as the keys "challenge" and "targets".
void addTargets(boost::json::object& report, const real::programs::ProgramSettings&,
                const real::programs::ProgramRunResult&);

/// Returns true if the run was too short to test a target of its challenge.
bool hasUncheckedTarget(const real::programs::ProgramSettings&,
                        const real::programs::ProgramRunResult&);

} // namespace lightcone::cli
