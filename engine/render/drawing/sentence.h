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

} // namespace lightcone::render
