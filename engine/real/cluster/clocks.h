#pragma once

#include "engine/core/time.h"

#include <chrono>
#include <cstdint>
#include <ctime>

/// The only place where a live node reads a clock.
namespace lightcone::real::cluster {

/// Reads a monotonic clock that keeps running while the machine is suspended, because leases expire
/// during that time too.
inline Duration sinceMachineBooted()
{
#if defined(CLOCK_BOOTTIME)
    timespec now{};
    ::clock_gettime(CLOCK_BOOTTIME, &now);
    return std::chrono::seconds(now.tv_sec) + std::chrono::nanoseconds(now.tv_nsec);
#else
    return std::chrono::duration_cast<Duration>(
        std::chrono::steady_clock::now().time_since_epoch());
#endif
}

/// Returns the time since the process started, for timers and Moment::now.
inline Instant steadyNow()
{
    static const auto begin = sinceMachineBooted();
    return Instant(sinceMachineBooted() - begin);
}

/// Returns the wall clock in nanoseconds since the Unix epoch. Only hybrid time uses the wall
/// clock.
inline std::int64_t wallNow()
{
    return std::chrono::duration_cast<Duration>(std::chrono::system_clock::now().time_since_epoch())
        .count();
}

} // namespace lightcone::real::cluster
