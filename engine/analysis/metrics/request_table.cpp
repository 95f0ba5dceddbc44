#include "engine/analysis/metrics/request_table.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace lightcone::analysis::metrics {

RequestTable::RequestTable(const trace::Trace& trace)
    : m_analysis(trace)
{
}

void RequestTable::readEvents(EventId last, Instant now)
{
    if (!last || last < size()) {
        return;
    }
    // Compute each breakdown when its request ends, because later events would add evidence and
    // could change the result.
    trace::forEach(m_analysis.trace(), EventId(size().value + 1), last,
                   [this](EventId id, const trace::Event& event) {
                       if (const auto* request = m_analysis.observe(id, event)) {
                           m_breakdowns.resize(m_analysis.requests().all().size());
                           if (request->end == id) {
                               m_breakdowns[request->number] = computeBreakdown(*request);
                           }
                       }
                   });
    m_now = std::max(now, m_analysis.trace()[last].at);
}

requests::CriticalPath RequestTable::pathOf(const requests::Request& request) const
{
    return m_analysis.pathOf(request, m_now);
}

LatencyBreakdown RequestTable::computeBreakdown(const requests::Request& request)
{
    return latencyBreakdownOf(m_analysis.trace(), request, pathOf(request),
                              m_lost[request.id.client]);
}

std::vector<RequestRow> RequestTable::rows()
{
    std::vector<RequestRow> rows;
    rows.reserve(m_breakdowns.size());
    for (const auto& request : m_analysis.requests().all()) {
        if (request.begin && request.isOpen()
            && !m_analysis.requests().running().contains(
                request.number)) { // the request's client has vanished
            rows.push_back({request, request.latency(m_now), {.lost = request.latency(m_now)}, {}});
        } else if (request.begin) {
            rows.push_back(
                {request, request.latency(m_now),
                 request.isOpen() ? computeBreakdown(request) : m_breakdowns[request.number],
                 m_analysis.impactOf(request, m_now)});
        }
    }
    std::ranges::sort(rows, {}, [](const RequestRow& row) { return row.request.begin; });
    return rows;
}

void RequestTable::keepMatching(std::vector<RequestRow>& rows,
                                const std::function<bool(EventId, const trace::Event&)>& fits)
{
    const auto& trace = m_analysis.trace();
    m_index.readEvents(trace, size());
    std::set<RequestId> fitting;
    trace::forEach(trace, EventId(1), size(), [&](EventId id, const trace::Event& event) {
        if (fits(id, event)) {
            const auto requests = m_index.requestsFor(id);
            fitting.insert(requests.begin(), requests.end());
        }
    });
    std::erase_if(rows, [&](const RequestRow& row) { return !fitting.contains(row.request.id); });
}

void keepSlowest(std::vector<RequestRow>& rows, double percentile)
{
    std::vector<Duration> latencies;
    for (const auto& row : rows) {
        if (row.request.hasResponse()) {
            latencies.push_back(row.latency);
        }
    }
    if (latencies.empty() || percentile <= 0) {
        return;
    }
    const auto count = static_cast<double>(latencies.size());
    const auto rank = std::ceil(count * percentile / 100);
    const auto place = latencies.begin() + static_cast<std::ptrdiff_t>(std::max(rank, 1.0)) - 1;
    std::ranges::nth_element(latencies, place);
    std::erase_if(rows, [&](const RequestRow& row) { return row.latency < *place; });
}

} // namespace lightcone::analysis::metrics
