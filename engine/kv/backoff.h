#pragma once

#include "engine/core/time.h"
#include "engine/kv/feed.h"

#include <boost/container/flat_map.hpp>
#include <boost/describe/class.hpp>

#include <algorithm>
#include <cstdint>

/// Exponential back-off for retransmissions, so that they do not prolong an overload.
namespace lightcone::kv {

/// Returns the interval, doubled for each retransmission, up to 32 times its original length.
constexpr Duration backedOff(Duration interval, std::uint32_t repeats)
{
    constexpr std::uint32_t maxDoublings = 5;
    return interval * (std::int64_t{1} << std::min(repeats, maxDoublings));
}

/// The retransmission state of one peer or one transfer.
struct Backoff
{
    std::uint32_t repeats = 0;
    Instant repeatedAt{};
};
BOOST_DESCRIBE_STRUCT(Backoff, (), (repeats, repeatedAt))

/// Back-off state by key, which lets a timer with a fixed interval skip retransmissions. The map is
/// empty while nothing large is being retransmitted.
template <class Key>
using Backoffs = boost::container::flat_map<Key, Backoff>;

/// Returns true if `bytes` bytes may be retransmitted now, and counts the retransmission. The first
/// retransmission is always allowed, and so is one of up to Feed::little bytes.
///
/// The caller must erase the key when a message that was sent only once gets a response (Karn's
/// rule), or when nothing is left to retransmit.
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
