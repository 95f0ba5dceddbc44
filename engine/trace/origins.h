#pragma once

#include <string_view>

namespace lightcone::trace {

/// About::origin of a real system that ran behind our proxies. Files keep it.
constexpr std::string_view realSystemOrigin = "real system";

} // namespace lightcone::trace
