#pragma once

#include "engine/analysis/requests/cause.h"
#include "engine/trace/trace.h"

#include <boost/json/value.hpp>

namespace lightcone::cli {

// Null for none.
boost::json::value nodeNameJson(NodeId, const trace::RunInfo&);
boost::json::value eventNumberJson(EventId);

boost::json::array nodeNamesJson(const std::vector<NodeId>&, const trace::RunInfo&);
boost::json::array eventNumbersJson(const std::vector<EventId>&);

/// {text, waits, obstacles, faults}; null if the cause is not known.
boost::json::value causeJson(const analysis::requests::CauseChain&, const trace::RunInfo&);
boost::json::value causeJson(const analysis::requests::CausePtr&, const trace::RunInfo&);

} // namespace lightcone::cli
