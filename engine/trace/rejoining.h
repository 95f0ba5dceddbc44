#pragma once

#include "engine/trace/event_text.h"

namespace lightcone::trace {

/// The note with which a simulated node that has a new disk takes part again. Files keep only its
/// text.
constexpr std::string_view caughtUpNote = "has caught up, and takes part";

inline bool isCaughtUp(const Event& event)
{
    return event.kind == Kind::Note && textOf(event) == caughtUpNote;
}

} // namespace lightcone::trace
