#pragma once

#include "engine/real/programs/maelstrom/message.h"

#include <optional>

namespace lightcone::real::programs {

/// Returns the state that a node's card shows after this response to a client: {"lastRead": "0-4,
/// 7", "count": 6}. Returns nullopt if the message is not the response to a read.
std::optional<boost::json::object> lastReadOf(const Message&);

} // namespace lightcone::real::programs
