#pragma once

#include "engine/real/cluster/wire/inputs.h"

#include <algorithm>
#include <cstdint>
#include <limits>

namespace lightcone::real::cluster {

/// Generates hybrid times (Kulkarni et al. 2014, Logical Physical Clocks, figure 5). The times
/// never decrease, even when the wall clock is set back, and a message always arrives at a later
/// hybrid time than it was sent.
class HybridClock
{
public:
    [[nodiscard]] const HybridTime& last() const { return m_last; }

    /// Returns the time for a local event or an outgoing message. `wall` is in nanoseconds since
    /// the Unix epoch.
    HybridTime tick(std::int64_t wall)
    {
        if (wall > m_last.physical) {
            m_last = {wall, 0};
        } else {
            incrementLogical();
        }
        return m_last;
    }

    /// Returns the arrival time of a message that was sent at `heard`. Ignores a `heard` that is
    /// too far in the future, so that no sender can push the cluster's clocks to their maximum.
    HybridTime merge(std::int64_t wall, const HybridTime& heard)
    {
        if (heard.physical <= wall || heard.physical - wall <= maxAhead) {
            m_last = std::max(m_last, heard);
        }
        return tick(wall);
    }

    /// Ten years in nanoseconds, which exceeds the error of a badly set clock.
    static constexpr std::int64_t maxAhead = std::int64_t{10} * 365 * 24 * 3600 * 1'000'000'000;

private:
    void incrementLogical()
    {
        if (m_last.logical == std::numeric_limits<std::uint32_t>::max()) {
            m_last = {m_last.physical + 1, 0};
        } else {
            ++m_last.logical;
        }
    }

    HybridTime m_last{};
};

} // namespace lightcone::real::cluster
