#pragma once

#include "engine/real/cluster/wire/inputs.h"

#include <algorithm>
#include <cstdint>
#include <limits>

namespace lightcone::real::cluster {

/// Generates hybrid times (Kulkarni et al. 2014, Logical Physical Clocks, figure 5). They never
/// decrease, even when the wall clock is set back, and a time after a received message is later
/// than the sender's.
class HybridClock
{
public:
    [[nodiscard]] const HybridTime& last() const { return m_last; }

    /// The time of a local event or of a message that is sent. wall: nanoseconds since the Unix
    /// epoch.
    HybridTime tick(std::int64_t wall)
    {
        if (wall > m_last.physical) {
            m_last = {wall, 0};
        } else {
            incrementLogical();
        }
        return m_last;
    }

    /// The time at which a message arrives that was sent at `heard`. A time too far in the future
    /// is ignored, so that no sender can push the cluster's clocks to their end.
    HybridTime merge(std::int64_t wall, const HybridTime& heard)
    {
        if (heard.physical <= wall || heard.physical - wall <= maxAhead) {
            m_last = std::max(m_last, heard);
        }
        return tick(wall);
    }

    /// Ten years in nanoseconds. This exceeds the error of a badly set clock.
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
