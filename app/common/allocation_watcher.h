#pragma once

#include <cstddef>

namespace lightcone {

/// If set, the allocator calls it whenever a thread has asked for some more megabytes, before it
/// serves the request of this size. Set it before threads start.
inline void (*allocationWatcher)(std::size_t size) = nullptr;

} // namespace lightcone
