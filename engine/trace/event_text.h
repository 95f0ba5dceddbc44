#pragma once

#include "engine/trace/event.h"

#include <string>

namespace lightcone::trace {

/// Returns the text of an Act, Say, Ask, Expect, Violation, Gap or Note; empty if the event has no
/// text. Also works for payloads that were loaded from a file and have no C++ type.
std::string textOf(const Event&);

} // namespace lightcone::trace
