#pragma once

#include "engine/analysis/metrics/state_metrics.h"
#include "engine/analysis/metrics/traffic.h"
#include "engine/analysis/requests/request_model.h"
#include "engine/core/histogram.h"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::analysis::metrics {

struct TimeWindow
{
    Instant from{};
    Instant to{};
    friend bool operator==(const TimeWindow&, const TimeWindow&) = default;
};

/// An intervention or failure that charts mark.
struct ChartMarker
{
    EventId event{};
    Instant at{};
    std::string text{}; ///< a scenario's line, or a failure: "crash n2"
    int weight = 0; ///< how grave it is; repairs have the least
};

/// Computes numbers from a growing trace, for any interval of it. Use it on one thread; the trace
/// may grow on another.
class MetricsCollector
{
public:
    /// `patience`: see requests::Availability. It leaves out the events up to `after`.
    explicit MetricsCollector(trace::TracePtr, std::optional<Duration> timeout = {},
                              EventId after = {});

    /// Adds the events up to that one.
    void readEvents(EventId last);

    [[nodiscard]] const trace::TracePtr& trace() const { return m_trace; }
    [[nodiscard]] EventId size() const { return m_model.size(); }

    /// The time of the newest added event.
    [[nodiscard]] Instant now() const { return m_now.value_or(Instant{}); }

    [[nodiscard]] const requests::RequestModel& model() const { return m_model; }
    [[nodiscard]] const TrafficCounter& traffic() const { return m_traffic; }
    [[nodiscard]] const std::vector<ChartMarker>& markers() const { return m_markers; }

    /// The mean over answered requests. A round trip is two messages in sequence.
    [[nodiscard]] double roundTrips() const;

private:
    void addMarker(EventId, const trace::Event&);

    trace::TracePtr m_trace;
    std::optional<Instant> m_now;
    requests::RequestModel m_model;
    std::uint64_t m_hops = 0;
    std::uint64_t m_responses = 0; ///< that have hops
    TrafficCounter m_traffic;
    std::vector<ChartMarker> m_markers;
    EventId m_markedAct{};
};

/// A type of requests and their results.
struct RequestTypeTotals
{
    std::string name; ///< "put"
    std::uint64_t submitted = 0;
    std::uint64_t done = 0;
    std::uint64_t failed = 0;
    Histogram latency{}; ///< of those that are done
};

/// What a run, or a range of its time, adds up to. measures.h defines the measures on this.
struct RunTotals
{
    Duration time{}; ///< from the first to the newest event
    std::uint64_t events = 0;

    std::uint64_t submitted = 0; ///< operations that arrived
    std::uint64_t done = 0; ///< answered by the protocol, also with a failure
    std::uint64_t failed = 0; ///< of those
    std::map<std::string, std::uint64_t> failures{}; ///< the same by the card's word: "aborted"
    std::uint64_t staleReads = 0; ///< zero until requested, see countStaleReads()
    std::uint64_t refused = 0; ///< or redirected to no node
    std::uint64_t unknown = 0; ///< no answer in time
    std::uint64_t open = 0; ///< running, or waiting for a client
    std::uint64_t retries = 0;
    Histogram latency{}; ///< of those that are done
    Histogram hanging{}; ///< the waits of open ones that are longer than the patience
    double roundTrips = 0;
    std::vector<RequestTypeTotals> kinds{}; ///< in the order of the card
    std::vector<TimeWindow> outages{};
    Duration outageTime{};
    Duration outageThreshold{}; ///< at the end

    std::uint64_t messages = 0; ///< of all types
    std::uint64_t bytes = 0;
    std::uint64_t dropped = 0;
    std::uint64_t forcedWrites = 0; ///< writes
    std::uint64_t lazyWrites = 0;
    std::uint64_t syncs = 0;
    std::vector<MessageTypeTraffic> messageKinds{}; ///< by channel, then by frequency
    std::vector<NodeWork> nodes{};

    /// From the nodes' states, which are expensive: empty until requested.
    StateMetrics stateMetrics{};

    /// Counts a request that has ended, by its outcome.
    void add(const requests::Request&);

    [[nodiscard]] std::uint64_t succeeded() const { return done - failed; }
    [[nodiscard]] std::uint64_t unsuccessful() const { return failed + refused + unknown; }
    [[nodiscard]] std::uint64_t ended() const { return done + refused + unknown; }
    /// Those that have ended or hang.
    [[nodiscard]] std::uint64_t decided() const { return ended() + hanging.count(); }

    /// Operations done in each second of the run's time.
    [[nodiscard]] double throughput() const;

    /// The share of the ended ones that did not succeed, from 0 to 1.
    [[nodiscard]] double errorRate() const;

    /// How many of those that are done a node answered.
    [[nodiscard]] std::uint64_t responsesBy(NodeId) const;
    std::vector<std::pair<NodeId, std::uint64_t>> responses{}; ///< by node
};

/// `end`: of the run, if that is after its newest event. An open outage lasts until then.
RunTotals totalsOf(const MetricsCollector&, Instant end = {});

/// The totals of the events after `after`, over the time from `from` to `to`. An operation counts
/// if it had not ended by then.
RunTotals totalsBetween(const trace::TracePtr&, EventId after, Instant from, Instant to,
                        std::optional<Duration> timeout = {}, Instant end = {});

/// The same for a model that ends at `to`, without traffic and round trips. It reads no events.
RunTotals requestTotalsOf(const requests::RequestModel&, EventId after, Instant from, Instant to,
                          Instant end = {});

/// Those that ended after `after`, up to `last`. It reads the values of all requests.
std::uint64_t countStaleReads(const trace::Trace&, EventId after, EventId last);

} // namespace lightcone::analysis::metrics
