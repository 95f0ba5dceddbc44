#pragma once

#include "engine/core/time.h"

#include <string>
#include <string_view>

namespace lightcone::web {

/// What a link to a run holds, before it is compressed.
struct RunLink
{
    std::string session{}; ///< opens at the cursor's event
    Duration afterEvent{}; ///< how long after that event the cursor is
    bool isStaged = false; ///< true if the lesson's stage lines apply
    std::string attemptLine{}; ///< see stored_work.h; empty outside a task
};

/// Writes only the session's current branch and its mode, without solutions or answers.
std::string textOfLink(const RunLink&);

/// Any text is safe to pass. A text without a link's first line is a plain session.
RunLink readLink(std::string_view text);

} // namespace lightcone::web
