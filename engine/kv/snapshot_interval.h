#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace lightcone::kv {

/// Returns the number of log entries between two snapshots. `keys` is the number of keys in the
/// previous snapshot.
///
/// A snapshot writes the whole store. With a fixed interval, the cost per entry would grow with the
/// store, so the interval grows with the previous snapshot (Ongaro 2014, §5.1.2). Snapshots of a
/// small store are cheap, and are taken exactly every `threshold` entries.
constexpr std::uint64_t snapshotInterval(std::uint64_t threshold, std::size_t keys)
{
    constexpr std::size_t small = 10'000;
    return keys <= small ? threshold : std::max<std::uint64_t>(threshold, keys / 2);
}

} // namespace lightcone::kv
