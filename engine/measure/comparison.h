#pragma once

#include "engine/measure/meter.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::measure {

/// The unit of a row in a comparison.
enum class Unit : std::uint8_t {
    Count,
    Time, ///< nanoseconds
    Bytes,
    PerSecond,
    Share, ///< from 0 to 1
    Ratio, ///< a plain ratio, such as round trips for each operation
};
BOOST_DESCRIBE_ENUM(Unit, Count, Time, Bytes, PerSecond, Share, Ratio)

/// The measure of a row. There is one MessagesOfKind row for each message type, one Standing row
/// for each list in the states, and one Highest row for each level in them.
enum class Measure : std::uint8_t {
    Operations,
    Done,
    Succeeded,
    Failed, ///< one row for each word of the card
    StaleReads,
    Refused,
    Unknown,
    Open,
    Retries,
    Throughput,
    Errors,
    P50,
    P90,
    P99,
    P999,
    Most,
    RoundTrips,
    Unavailable,
    Messages,
    MessagesOfKind,
    Bytes,
    BytesPerOperation,
    MessagesPerOperation,
    Dropped,
    Forced,
    ForcedPerOperation,
    Lazy,
    Standing,
    Highest,
};
BOOST_DESCRIBE_ENUM(Measure, Operations, Done, Succeeded, Failed, StaleReads, Refused, Unknown,
                    Open, Retries, Throughput, Errors, P50, P90, P99, P999, Most, RoundTrips,
                    Unavailable, Messages, MessagesOfKind, Bytes, BytesPerOperation,
                    MessagesPerOperation, Dropped, Forced, ForcedPerOperation, Lazy, Standing,
                    Highest)

/// Whether a lower or a higher number is better.
enum class Better : std::uint8_t { Neither, Less, More };

/// One number of a run; nothing if the run has none, such as a latency without operations.
struct Reading
{
    Measure measure = Measure::Operations;
    std::string of{}; ///< the failure, message type, list or level
    Unit unit = Unit::Count;
    Better better = Better::Neither;
    std::optional<double> value{};
};

/// All measures of a run, in an order for readers.
std::vector<Reading> readingsOf(const Totals&);

struct ComparedRow
{
    Reading left; ///< also defines what is measured
    std::optional<double> right{};
};

/// The measures of both runs side by side, including message types that only one run has.
/// The parts of Done are left out if neither run has failures or stale reads.
std::vector<ComparedRow> compareTotals(const Totals& left, const Totals& right);

} // namespace lightcone::measure
