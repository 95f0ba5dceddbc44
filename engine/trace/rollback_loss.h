#pragma once

#include <string_view>

namespace lightcone::trace {

/// Begins the text of a WriteLoss that a restored or replaced disk has caused. Traces store the
/// text.
constexpr std::string_view rollbackLossPrefix =
    "acknowledged writes were lost with an older disk: ";

} // namespace lightcone::trace
