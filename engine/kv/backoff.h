#pragma once

#include "engine/core/time.h"
#include "engine/kv/feed.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>

#include <algorithm>
#include <cstdint>

/// How a node repeats what has no answer, without keeping an overload alive.
namespace lightcone::kv {

/// The interval, doubled for each repeat, up to 32 times its length.
constexpr Duration backedOff(Duration interval, std::uint32_t repeats)
{
    constexpr std::uint32_t maxDoublings = 5;
    return interval * (std::int64_t{1} << std::min(repeats, maxDoublings));
}

/// The repeats to one peer, or of one transfer.
struct Backoff
{
    std::uint32_t repeats = 0;
    Instant repeatedAt{};
};
BOOST_DESCRIBE_STRUCT(Backoff, (), (repeats, repeatedAt))

/// Lets a timer with a fixed interval skip repeats. It is empty while nothing large is repeated.
template <class Key>
using Backoffs = boost::container::flat_map<Key, Backoff>;

/// Whether so many bytes may be repeated now; if so, counts the repeat. Feed::little bytes always
/// may, and so may the first repeat. Erase the key when something is answered that was sent only
/// once (Karn's rule), or when nothing is left to repeat.
template <class Key>
bool admitRepeat(Backoffs<Key>& backoffs, const Key& key, Instant now, Duration interval,
                 std::uint64_t bytes)
{
    if (bytes <= Feed::little) {
        return true;
    }
    auto& backoff = backoffs[key];
    const auto waited = now - backoff.repeatedAt; // negative if the clock was set back
    if (backoff.repeats != 0 && waited >= Duration::zero()
        && waited < backedOff(interval, backoff.repeats)) {
        return false;
    }
    backoff = {backoff.repeats + 1, now};
    return true;
}

} // namespace lightcone::kv
