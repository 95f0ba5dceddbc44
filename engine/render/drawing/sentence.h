#pragma once

#include "engine/core/ids.h"
#include "engine/trace/trace.h"

#include <string>
#include <string_view>

namespace lightcone::render {

/// A note with its node: "n1 votes for n2 in term 3" if the note begins with an action, otherwise
/// "n1 · n2 does not answer". `shown` is what the reader sees of the note: all of it, its beginning
/// or its translation.
std::string noteWithNodeName(const trace::RunInfo&, NodeId, std::string_view note,
                             std::string_view shown);
inline std::string noteWithNodeName(const trace::RunInfo& about, NodeId node, std::string_view note)
{
    return noteWithNodeName(about, node, note, note);
}

/// The new condition of a clock, disk or link in the scenario language ("skew=-400ms", "slow=90ms",
/// "latency=40ms loss=20%"); empty for other events.
std::string conditionText(const trace::Event&);

/// Whether the event makes a clock right or a disk healthy.
bool restoresCondition(const trace::Event&);

} // namespace lightcone::render
