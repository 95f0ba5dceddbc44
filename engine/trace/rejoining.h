#pragma once

#include "engine/trace/event_text.h"

namespace lightcone::trace {

/// The text of the Note that is recorded when a simulated node with a replaced disk has caught up
/// and rejoins. Files store only this text.
constexpr std::string_view caughtUpNote = "has caught up, and takes part";

inline bool isCaughtUp(const Event& event)
{
    return event.kind == Kind::Note && textOf(event) == caughtUpNote;
}

} // namespace lightcone::trace
