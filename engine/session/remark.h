#pragma once

#include "engine/core/ids.h"

#include <cstddef>
#include <string>

namespace lightcone::session {

/// Something that people should know about a run, although nothing has failed.
struct Remark
{
    std::size_t line = 0;
    EventId at{};
    std::string text;
};

} // namespace lightcone::session
