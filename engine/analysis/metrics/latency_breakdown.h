#pragma once

#include "engine/analysis/requests/path.h"
#include "engine/analysis/requests/request.h"
#include "engine/trace/trace.h"

#include <array>
#include <string_view>
#include <vector>

namespace lightcone::analysis::metrics {

/// The legs of a request's path, summed in five parts. Their sum is its latency.
struct LatencyBreakdown
{
    Duration queue{}; ///< it waited for a free client, or for its turn at the node that received it
    /// Failed tries of the client or of that node, the pauses after them, and waiting for a client
    /// in such a try.
    Duration lost{};
    Duration network{}; ///< between the client and the cluster
    Duration disk{}; ///< the receiving node's writes had to be durable
    Duration others{}; ///< the receiving node waited for other nodes: a quorum, a backup, a backend

    [[nodiscard]] Duration sum() const { return queue + lost + network + disk + others; }
    friend bool operator==(const LatencyBreakdown&, const LatencyBreakdown&) = default;
};

/// A part of LatencyBreakdown, for tables.
struct BreakdownColumn
{
    std::string_view name;
    Duration LatencyBreakdown::*value;
};
inline constexpr std::array breakdownColumns{BreakdownColumn{"queue", &LatencyBreakdown::queue},
                                             BreakdownColumn{"lost", &LatencyBreakdown::lost},
                                             BreakdownColumn{"network", &LatencyBreakdown::network},
                                             BreakdownColumn{"disk", &LatencyBreakdown::disk},
                                             BreakdownColumn{"others", &LatencyBreakdown::others}};

/// The time that one client has lost so far. What waited for that client has lost it too.
class LostTime
{
public:
    /// Stretches come in order.
    void add(Instant from, Instant to);
    [[nodiscard]] Duration upTo(Instant) const;

private:
    struct LostInterval
    {
        Instant from;
        Instant to;
        Duration before;
    };

    std::vector<LostInterval> m_intervals;
};

/// Pass the requests of a client in order. One that has ended adds to `ofClient`.
LatencyBreakdown latencyBreakdownOf(const trace::Trace&, const requests::Request&,
                                    const requests::CriticalPath&, LostTime& ofClient);

} // namespace lightcone::analysis::metrics
