#pragma once

#include "engine/analysis/metrics/metrics_collector.h"
#include "engine/core/histogram.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::analysis::metrics {

/// A window divided into buckets: bucket i covers the times from (first + i) · 2^k nanoseconds to
/// the start of the next one.
struct TimeBuckets
{
    unsigned log2Width = 0;
    std::int64_t first = 0;
    std::size_t count = 0;

    /// The widest buckets that give at most `most` of them, at least one.
    static TimeBuckets covering(const TimeWindow&, std::size_t maximum);

    [[nodiscard]] Instant begin(std::size_t bucket) const;
    [[nodiscard]] Instant middle(std::size_t bucket) const;
    [[nodiscard]] Duration width() const { return Duration(std::int64_t{1} << log2Width); }
    friend bool operator==(const TimeBuckets&, const TimeBuckets&) = default;
};

/// The charts over time.
enum class Chart : std::uint8_t {
    Latency, ///< nanoseconds, by the end of the operations: p50, p90, p99, p99.9 and maximum
    Throughput, ///< operations a second: done, refused, unknown; see succeededRequests
    Waiting, ///< running operations, and those that wait for a free client
    Messages, ///< per second, by type
    Bytes, ///< per second, by message type
    Work, ///< steps per second, by node
    Load, ///< messages and requests received by each node, per second
    Writes, ///< forced writes per second, by node
};
BOOST_DESCRIBE_ENUM(Chart, Latency, Throughput, Waiting, Messages, Bytes, Work, Load, Writes)

/// The line for all message types without their own line.
constexpr const char* otherKinds = "others";
/// If the card knows failures, Chart::Throughput also has the parts of "done": this line, and one
/// for each of the card's words.
constexpr const char* succeededRequests = "succeeded";
/// The lines of Chart::Waiting.
constexpr const char* runningOperations = "under way";
constexpr const char* queuedOperations = "in line";

/// Lines of a protocol (message types, nodes) have the protocol's names; others have the words in
/// Chart's comments.
struct PlotSeries
{
    std::string name;
    std::vector<double> values{}; ///< one for each bucket; NaN if there is none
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

/// Latencies of the operations that were done in the window.
Histogram latencyIn(const MetricsCollector&, const TimeWindow&);

/// Each member's share of the work.
struct NodeWorkShare
{
    NodeId node;
    std::uint64_t received = 0; ///< messages and requests
    std::uint64_t answered = 0; ///< clients' operations that it completed
    std::uint64_t steps = 0;
};

/// For the window, in the order of the cluster's members.
std::vector<NodeWorkShare> workSharesIn(const MetricsCollector&, const TimeWindow&);

} // namespace lightcone::analysis::metrics
