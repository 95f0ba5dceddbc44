#pragma once

#include "engine/analysis/requests/path.h"
#include "engine/analysis/requests/request.h"
#include "engine/trace/trace.h"

#include <map>
#include <optional>

/// An importer may know a path that its events do not show, as from a tree of spans. It states the
/// path in marks of the Request event, so that a recording keeps it.
namespace lightcone::analysis::requests {

struct ImportedPath
{
    std::vector<PathSegment>
        segments{}; ///< in order and without causes; of their times only the length counts
    std::optional<Wait> failure{}; ///< its node, peers, row and step
};

/// Call it in the order of the events.
void recordImportedPath(trace::MarkLog&, EventId request, const ImportedPath&);

/// Nothing if none is stated, or the request is under way.
std::optional<CriticalPath> importedPathOf(const trace::Trace&, const Request&);

/// The time on that path by service; travel has no node.
std::map<NodeId, Duration> timeAtServices(const trace::Trace&, const Request&);

} // namespace lightcone::analysis::requests
