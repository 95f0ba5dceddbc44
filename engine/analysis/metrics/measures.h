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

/// Those up to Standing are the rows of a comparison, in their order. Their names are keys in JSON.
BOOST_DEFINE_FIXED_ENUM_CLASS(Measure, std::uint8_t, Operations, Done, Succeeded, Failed,
                              StaleReads, Refused, Unknown, Open, Retries, Throughput, Errors, P50,
                              P90, P99, P999, Most, RoundTrips, Unavailable, Messages,
                              MessagesOfKind, MessagesPerOperation, Bytes, BytesPerOperation,
                              Dropped, Forced, ForcedPerOperation, Lazy, Highest, Standing,
                              Unsuccessful, SuccessRate, FailedShare, WaitP50, WaitP90, WaitP99,
                              MeanWait)

/// Whether a lower or a higher number is better.
enum class BetterDirection : std::uint8_t { Neither, Less, More };

/// A row of the one table of measures.
// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the order in which a row is read
struct MeasureDefinition
{
    Measure measure;
    std::string_view label; ///< no other has it; see labelOf()
    Unit unit;
    BetterDirection better;
    /// Nothing if the run has no such number, as a latency without answers. nullptr for a measure
    /// with a number for each failure, type of message, level or list.
    std::optional<double> (*read)(const RunTotals&) = nullptr;
};

/// In the order of Measure.
std::span<const MeasureDefinition> measureDefinitions();
const MeasureDefinition& definitionOf(Measure);

/// A label or its translation, with `of` in the place of its braces: "time in {list}".
std::string labelOf(std::string label, std::string_view of);

/// One number of a run.
struct Measurement
{
    Measure measure = Measure::Operations;
    std::string qualifier{}; ///< the failure, message type, list or level
    Unit unit = Unit::Count;
    BetterDirection better = BetterDirection::Neither;
    std::optional<double> value{};
};

/// The rows of a comparison.
std::vector<Measurement> measurementsOf(const RunTotals&);

} // namespace lightcone::analysis::metrics
