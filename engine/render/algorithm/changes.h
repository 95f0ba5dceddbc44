#pragma once

#include "engine/describe/value.h"
#include "engine/trace/trace.h"

#include <string>
#include <string_view>

namespace lightcone::render {

/// Returns a path of describe::diff() within the value as users read it, with a dot before each
/// step: ".backends.b1.standing".
std::string readablePath(const describe::Value& field, std::string_view path,
                         const trace::RunInfo&);

} // namespace lightcone::render
