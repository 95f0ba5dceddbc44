#pragma once

#include "engine/analysis/metrics/metrics_collector.h"
#include "engine/core/histogram.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::analysis::metrics {

/// A time window divided into buckets. Bucket i starts at (first + i) · 2^log2Width nanoseconds.
struct TimeBuckets
{
    unsigned log2Width = 0;
    std::int64_t first = 0;
    std::size_t count = 0;

    /// Returns the narrowest buckets that cover the window with at most `maximum` buckets. There is
    /// always at least one bucket.
    static TimeBuckets covering(const TimeWindow&, std::size_t maximum);

    [[nodiscard]] Instant begin(std::size_t bucket) const;
    [[nodiscard]] Instant middle(std::size_t bucket) const;
    [[nodiscard]] Duration width() const { return Duration(std::int64_t{1} << log2Width); }
    friend bool operator==(const TimeBuckets&, const TimeBuckets&) = default;
};

/// The charts over time.
enum class Chart : std::uint8_t {
    Latency, ///< in nanoseconds, by the operations' end time: p50, p90, p99, p99.9 and max
    Throughput, ///< operations per second: done, refused, unknown; see succeededRequests
    Waiting, ///< running operations, and operations queued for a free client
    Messages, ///< per second, by type
    Bytes, ///< per second, by message type
    Work, ///< steps per second, by node
    Load, ///< messages and requests received by each node, per second
    Writes, ///< forced writes per second, by node
};
BOOST_DESCRIBE_ENUM(Chart, Latency, Throughput, Waiting, Messages, Bytes, Work, Load, Writes)

/// The name of the series that sums all message types without a series of their own.
constexpr const char* otherKinds = "others";
/// If the card defines failures, Chart::Throughput splits "done" into this series and one series
/// per kind of failure.
constexpr const char* succeededRequests = "succeeded";
/// The series of Chart::Waiting.
constexpr const char* runningOperations = "under way";
constexpr const char* queuedOperations = "in line";

/// One line of a chart. A series for a message type or node has that type's or node's name. The
/// other names are listed in the comments of Chart.
struct PlotSeries
{
    std::string name;
    std::vector<double> values{}; ///< one value per bucket; NaN for a bucket without data
};

struct Plot
{
    Chart chart = Chart::Latency;
    TimeBuckets buckets{};
    std::vector<PlotSeries> lines{};
};

/// Takes time proportional to the number of buckets, or to the number of events if the window is a
/// small part of the run.
Plot plotOf(const MetricsCollector&, Chart, const TimeBuckets&);

/// Returns the latencies of the operations that completed in the window.
Histogram latencyIn(const MetricsCollector&, const TimeWindow&);

/// One member's share of the work.
struct NodeWorkShare
{
    NodeId node;
    std::uint64_t received = 0; ///< messages and requests
    std::uint64_t answered = 0; ///< client operations that the member completed
    std::uint64_t steps = 0;
};

/// Returns each member's work in the window, in the order of the cluster's members.
std::vector<NodeWorkShare> workSharesIn(const MetricsCollector&, const TimeWindow&);

} // namespace lightcone::analysis::metrics
