#pragma once

#include "engine/hosting/run.h"

#include <boost/json/object.hpp>

#include <string>

namespace lightcone::cli {

/// The lines of a report about the targets of the run's challenge; none if it has no challenge.
std::string targetsText(const hosting::Settings&, const hosting::Finished&);

/// The same as the keys "challenge" and "targets".
void addTargets(boost::json::object& report, const hosting::Settings&, const hosting::Finished&);

} // namespace lightcone::cli
