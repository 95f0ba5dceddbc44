#pragma once

#include <string_view>

namespace lightcone::trace {

/// The note of a real node whose record begins later than that of its peers.
constexpr std::string_view lateRecordNote =
    "its record begins here: earlier messages to it end as drops, but may have arrived";

} // namespace lightcone::trace
