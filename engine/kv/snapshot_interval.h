#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

namespace lightcone::kv {

/// How many log entries lie between two snapshots. keys: of the previous snapshot.
///
/// A snapshot writes the whole store. At a fixed distance, the cost of each entry would grow with
/// the store. So the distance grows with the previous snapshot (Ongaro 2014, §5.1.2). Snapshots of
/// a small store are cheap, and come exactly as configured.
constexpr std::uint64_t snapshotInterval(std::uint64_t threshold, std::size_t keys)
{
    constexpr std::size_t small = 10'000;
    return keys <= small ? threshold : std::max<std::uint64_t>(threshold, keys / 2);
}

} // namespace lightcone::kv
