#pragma once

#include "engine/analysis/metrics/metrics_collector.h"

namespace lightcone::analysis::metrics {

enum class Unit : std::uint8_t {
    Count,
    Time, ///< nanoseconds
    Bytes,
    PerSecond,
    Share, ///< from 0 to 1
    Ratio, ///< a plain ratio, such as round trips for each operation
};
BOOST_DESCRIBE_ENUM(Unit, Count, Time, Bytes, PerSecond, Share, Ratio)

/// The metrics of a run. The enumerators up to Standing are the rows of a comparison, in order.
/// Their names are keys in JSON.
BOOST_DEFINE_FIXED_ENUM_CLASS(Measure, std::uint8_t, Operations, Done, Succeeded, Failed,
                              StaleReads, Refused, Unknown, Open, Retries, Throughput, Errors, P50,
                              P90, P99, P999, Most, RoundTrips, Unavailable, Messages,
                              MessagesOfKind, MessagesPerOperation, Bytes, BytesPerOperation,
                              Dropped, Forced, ForcedPerOperation, Lazy, Highest, Standing,
                              Unsuccessful, SuccessRate, FailedShare, WaitP50, WaitP90, WaitP99,
                              MeanWait)

/// Whether a lower or a higher number is better.
enum class BetterDirection : std::uint8_t { Neither, Less, More };

/// The definition of one Measure; see measureDefinitions().
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the order in which a row is read
struct MeasureDefinition
{
    Measure measure;
    std::string_view label; ///< unique; see labelOf()
    Unit unit;
    BetterDirection better;
    /// Computes the value, or nullopt if it is undefined, such as a latency without responses. The
    /// pointer is nullptr for a measure that has one value per failure, message type, level or
    /// list.
    std::optional<double> (*read)(const RunTotals&) = nullptr;
};

/// Returns all definitions, in the order of Measure.
std::span<const MeasureDefinition> measureDefinitions();
const MeasureDefinition& definitionOf(Measure);

/// Replaces the placeholder in a label or its translation with `of`. For example, "time in {list}"
/// becomes "time in locks".
std::string labelOf(std::string label, std::string_view of);

/// The value of one metric in one run.
struct Measurement
{
    Measure measure = Measure::Operations;
    std::string qualifier{}; ///< the failure, message type, list or level
    Unit unit = Unit::Count;
    BetterDirection better = BetterDirection::Neither;
    std::optional<double> value{};
};

/// Returns the measurements that form the rows of a comparison.
std::vector<Measurement> measurementsOf(const RunTotals&);

} // namespace lightcone::analysis::metrics
