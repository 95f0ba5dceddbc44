#pragma once

#include "engine/analysis/requests/path.h"
#include "engine/analysis/requests/request.h"
#include "engine/trace/trace.h"

#include <map>
#include <optional>

/// A critical path that an importer knows but that the events do not show, for example from a tree
/// of spans. The path is stored as marks of the Request event, so that a saved trace keeps it.
namespace lightcone::analysis::requests {

struct ImportedPath
{
    std::vector<PathSegment>
        segments{}; ///< in order and without causes; only the length of each interval is used
    std::optional<Wait> failure{}; ///< only `node`, `peers`, `row` and `step` are used
};

/// Stores the path as marks of the Request event. Call this in event order.
void recordImportedPath(trace::MarkLog&, EventId request, const ImportedPath&);

/// Returns the stored path, or nullopt if the request has none or is still pending.
std::optional<CriticalPath> importedPathOf(const trace::Trace&, const Request&);

/// Returns the time on the request's imported path, by service. Network time is listed under NodeId
/// {}.
std::map<NodeId, Duration> timeAtServices(const trace::Trace&, const Request&);

} // namespace lightcone::analysis::requests
