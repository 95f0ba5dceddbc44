#pragma once

#include <cstddef>

namespace lightcone {

/// If set, the allocator calls this function each time a thread has allocated a few more megabytes,
/// before it serves the request of `size` bytes. Set it before threads start.
inline void (*allocationWatcher)(std::size_t size) = nullptr;

} // namespace lightcone
