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
    Duration latency{}; ///< up to now for a pending request
    LatencyBreakdown breakdown{};
    requests::RequestImpact impact{};

    /// Returns the node that responded, or NodeId {} if there was no response.
    [[nodiscard]] NodeId node() const
    {
        return request.hasResponse() ? request.responder : NodeId{};
    }

    /// Returns true if the request ended without success, or returned a stale value.
    [[nodiscard]] bool isFailedOrStale() const
    {
        return impact.isStale
            || (!request.isOpen() && request.outcome != requests::Outcome::Succeeded);
    }
};

/// Builds one row for each request that a client has begun, while a trace grows. Not thread-safe.
class RequestTable
{
public:
    /// The trace must outlive the table.
    explicit RequestTable(const trace::Trace&);

    /// Reads the events up to `last`. Pending requests are measured up to the time of `last`, or up
    /// to `now` if that is later.
    void readEvents(EventId last, Instant now = {});
    [[nodiscard]] EventId size() const { return m_analysis.size(); }

    /// Returns the rows in the order in which the requests began.
    [[nodiscard]] std::vector<RequestRow> rows();
    [[nodiscard]] requests::CriticalPath pathOf(const requests::Request&) const;

    /// Keeps only the requests to which at least one matching event belongs (see
    /// trace::belongsToRequest()). `fits` is called for all events in order.
    void keepMatching(std::vector<RequestRow>&,
                      const std::function<bool(EventId, const trace::Event&)>& fits);

private:
    LatencyBreakdown computeBreakdown(const requests::Request&);

    requests::RequestAnalysis m_analysis;
    trace::RequestIndex m_index; ///< built only for keepMatching()
    Instant m_now{};
    std::vector<LatencyBreakdown> m_breakdowns; ///< for ended requests, by Request::number
    std::map<NodeId, LostTime> m_lost; ///< by client
};

/// Keeps the rows whose latency is at or above the percentile (0 to 100) of the requests with a
/// response.
void keepSlowest(std::vector<RequestRow>&, double percentile);

} // namespace lightcone::analysis::metrics
