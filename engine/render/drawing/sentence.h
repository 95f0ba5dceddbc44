#pragma once

#include "engine/core/ids.h"
#include "engine/trace/trace.h"

#include <string>
#include <string_view>

namespace lightcone::render {

/// Prefixes a note with its node's name: "n1 votes for n2 in term 3" if the note begins with a
/// verb, otherwise "n1 · n2 does not answer". `shown` is the text to display: the whole note, its
/// beginning or its translation.
std::string noteWithNodeName(const trace::RunInfo&, NodeId, std::string_view note,
                             std::string_view shown);
inline std::string noteWithNodeName(const trace::RunInfo& about, NodeId node, std::string_view note)
{
    return noteWithNodeName(about, node, note, note);
}

/// Returns the new condition of a clock, disk or link in the scenario language ("skew=-400ms",
/// "slow=90ms", "latency=40ms loss=20%"); empty for other events.
std::string conditionText(const trace::Event&);

/// Returns true if the event corrects a clock or makes a disk healthy again.
bool restoresCondition(const trace::Event&);

} // namespace lightcone::render
