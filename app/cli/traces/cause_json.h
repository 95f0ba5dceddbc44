#pragma once

#include "engine/analysis/requests/cause.h"
#include "engine/trace/trace.h"

#include <boost/json/value.hpp>

namespace lightcone::cli {

// These return JSON null for an empty id.
boost::json::value nodeNameJson(NodeId, const trace::RunInfo&);
boost::json::value eventNumberJson(EventId);

boost::json::array nodeNamesJson(const std::vector<NodeId>&, const trace::RunInfo&);
boost::json::array eventNumbersJson(const std::vector<EventId>&);

/// Returns {text, waits, obstacles, faults}, or null if the cause is unknown.
boost::json::value causeJson(const analysis::requests::CauseChain&, const trace::RunInfo&);
boost::json::value causeJson(const analysis::requests::CausePtr&, const trace::RunInfo&);

} // namespace lightcone::cli
