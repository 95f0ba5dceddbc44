#pragma once

#include "engine/analysis/requests/path.h"
#include "engine/analysis/requests/request.h"
#include "engine/trace/trace.h"

#include <array>
#include <string_view>
#include <vector>

namespace lightcone::analysis::metrics {

/// The segments of a request's critical path, summed into five parts that add up to the latency.
struct LatencyBreakdown
{
    Duration queue{}; ///< waiting for a free client, or for a turn at the receiving node
    /// Failed attempts of the client or the receiving node, the back-offs after them, and the wait
    /// for a client that was busy with such an attempt.
    Duration lost{};
    Duration network{}; ///< between the client and the cluster
    Duration disk{}; ///< waiting for the receiving node's writes to become durable
    Duration others{}; ///< the receiving node waited for other nodes: a quorum, a backup, a backend

    [[nodiscard]] Duration sum() const { return queue + lost + network + disk + others; }
    friend bool operator==(const LatencyBreakdown&, const LatencyBreakdown&) = default;
};

/// A part of LatencyBreakdown, for tables.
struct BreakdownColumn
{
    std::string_view name;
    Duration LatencyBreakdown::* value;
};
inline constexpr std::array breakdownColumns{BreakdownColumn{"queue", &LatencyBreakdown::queue},
                                             BreakdownColumn{"lost", &LatencyBreakdown::lost},
                                             BreakdownColumn{"network", &LatencyBreakdown::network},
                                             BreakdownColumn{"disk", &LatencyBreakdown::disk},
                                             BreakdownColumn{"others", &LatencyBreakdown::others}};

/// The intervals that one client has spent on failed attempts. Requests that were queued for the
/// client count these intervals as lost too.
class LostTime
{
public:
    /// Adds an interval. Call this in time order.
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

/// Returns the breakdown of a request's latency. Pass the requests of each client in order, because
/// an ended request adds its lost time to `ofClient`.
LatencyBreakdown latencyBreakdownOf(const trace::Trace&, const requests::Request&,
                                    const requests::CriticalPath&, LostTime& ofClient);

} // namespace lightcone::analysis::metrics
