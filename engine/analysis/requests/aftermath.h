#pragma once

#include "engine/analysis/requests/conditions.h"
#include "engine/analysis/requests/path.h"

#include <algorithm>

namespace lightcone::analysis::requests {

/// Returns the instant from which a segment continues although its crashes, pauses and cuts have
/// ended, as when a client still backs off after a restart. Returns `segment.to` if they last, or
/// if the segment has other root causes.
inline Instant aftermathBeginOf(const PathSegment& segment, const FaultConditions& conditions)
{
    if (!hasRootCauses(segment.cause) || segment.kind == PathSegment::Kind::ClientQueue) {
        return segment.to;
    }
    auto end = segment.from;
    for (const auto& each : segment.cause->rootCauses) {
        const bool stops = each.kind == RootCause::Kind::Down
            || each.kind == RootCause::Kind::Paused || each.kind == RootCause::Kind::Cut;
        end = std::max(end, stops ? conditions.endOf(each.fault) : Instant::max());
    }
    return std::min(end, segment.to);
}

} // namespace lightcone::analysis::requests
