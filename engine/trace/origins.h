#pragma once

#include <string_view>

namespace lightcone::trace {

/// About::origin of a real system that ran behind our proxies. Files keep it.
constexpr std::string_view realSystemOrigin = "real system";

/// In such a run, the beginning of a note that says what a poll has found.
constexpr std::string_view pollNotePrefix = "polled: ";

} // namespace lightcone::trace
