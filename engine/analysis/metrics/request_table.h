#pragma once

#include "engine/analysis/metrics/latency_breakdown.h"
#include "engine/analysis/requests/request_analysis.h"
#include "engine/trace/request_index.h"

#include <functional>
#include <map>
#include <vector>

namespace lightcone::analysis::metrics {

struct RequestRow
{
    requests::Request request;
    Duration latency{}; ///< until now, if it is under way
    LatencyBreakdown breakdown{};
    requests::RequestImpact impact{};

    /// Who answered; none if nobody did.
    [[nodiscard]] NodeId node() const
    {
        return request.hasResponse() ? request.responder : NodeId{};
    }

    /// Whether it ended without success, or with a stale value.
    [[nodiscard]] bool isFailedOrStale() const
    {
        return impact.isStale
            || (!request.isOpen() && request.outcome != requests::Outcome::Succeeded);
    }
};

/// A row for each request that a client has begun, while a trace grows. Use it on one thread.
class RequestTable
{
public:
    /// The trace must outlive it.
    explicit RequestTable(const trace::Trace&);

    /// Reads the events up to that one. Now is its time, or `now` if that is later.
    void readEvents(EventId last, Instant now = {});
    [[nodiscard]] EventId size() const { return m_analysis.size(); }

    /// In the order in which they began.
    [[nodiscard]] std::vector<RequestRow> rows();
    [[nodiscard]] requests::CriticalPath pathOf(const requests::Request&) const;

    /// Keeps the requests for which a matching event was made. `fits` sees all events in order.
    void keepMatching(std::vector<RequestRow>&,
                      const std::function<bool(EventId, const trace::Event&)>& fits);

private:
    LatencyBreakdown computeBreakdown(const requests::Request&);

    requests::RequestAnalysis m_analysis;
    trace::RequestIndex m_index; ///< read only for a filter
    Instant m_now{};
    std::vector<LatencyBreakdown> m_breakdowns; ///< of those that have ended, by number
    std::map<NodeId, LostTime> m_lost; ///< by client
};

/// Keeps the requests at or above that percentile (0 to 100) of the answered ones' latencies.
void keepSlowest(std::vector<RequestRow>&, double percentile);

} // namespace lightcone::analysis::metrics
