#pragma once

#include "engine/real/programs/run.h"

#include <boost/json/object.hpp>

#include <string>

namespace lightcone::cli {

/// The lines of a report about the targets of the run's challenge; none if it has no challenge.
std::string targetsText(const real::programs::ProgramSettings&,
                        const real::programs::ProgramRunResult&);

/// The same as the keys "challenge" and "targets".
void addTargets(boost::json::object& report, const real::programs::ProgramSettings&,
                const real::programs::ProgramRunResult&);

} // namespace lightcone::cli
