#pragma once

#include "engine/explain/incidents/cost_table.h"

#include <boost/json.hpp>

/// Incidents on the command line. A table is nothing if it was not measured.
namespace lightcone::cli {

/// Its time and headline, and its lines below them. It ends with a newline.
std::string incidentText(const explain::incidents::Incident&,
                         const std::optional<explain::incidents::CostTable>&, const trace::RunInfo&,
                         bool isUnfolded);

boost::json::object incidentJson(const explain::incidents::Incident&,
                                 const std::optional<explain::incidents::CostTable>&,
                                 const trace::RunInfo&);

} // namespace lightcone::cli
