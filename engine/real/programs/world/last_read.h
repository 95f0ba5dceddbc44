#pragma once

#include "engine/real/programs/maelstrom/message.h"

#include <optional>

namespace lightcone::real::programs {

/// What a node's card shows after this answer to a client: {"lastRead": "0-4, 7", "count": 6}.
/// Nothing if it answers no read.
std::optional<boost::json::object> lastReadOf(const Message&);

} // namespace lightcone::real::programs
