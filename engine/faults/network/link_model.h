#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/time.h"

#include <boost/describe.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace lightcone::faults::network {

enum class LatencyKind : std::uint8_t {
    Constant, ///< always `typical`
    Uniform, ///< between `typical` and `high`
    Exponential, ///< with `typical` as the mean
    LongTailed, ///< log-normal: `typical` is the median, `sigma` the length of the tail
};
BOOST_DESCRIBE_ENUM(LatencyKind, Constant, Uniform, Exponential, LongTailed)

/// A duration distribution, written as "5ms", "1ms..5ms", "exp 3ms" or "long 2ms 1.2".
struct LatencyModel
{
    LatencyKind kind = LatencyKind::Constant;
    Duration typical{};
    Duration high{}; ///< for Uniform
    double sigma = 0; ///< for LongTailed

    static LatencyModel constant(Duration);
    static LatencyModel uniform(Duration low, Duration high);
    static LatencyModel exponential(Duration mean);
    static LatencyModel longTailed(Duration median, double sigma);

    [[nodiscard]] Duration draw(Dice&) const;
    friend bool operator==(const LatencyModel&, const LatencyModel&) = default;
};
BOOST_DESCRIBE_STRUCT(LatencyModel, (), (kind, typical, high, sigma))

std::string toText(const LatencyModel&);
Result<LatencyModel> parseLatency(std::string_view);

/// Bytes per second, in each direction of a link.
using Bandwidth = std::uint64_t;
constexpr Bandwidth unlimited = 0;

/// Parses "500kB/s", "1.5MB/s", "10Mbit/s" or "unlimited". The prefixes are decimal.
Result<Bandwidth> parseBandwidth(std::string_view);
std::string bandwidthText(Bandwidth);

/// How a link treats messages. Like a TCP connection, a link delivers in order. The exception is a
/// message selected by `reorder`, which is delayed by up to `reorderBy` and can be overtaken.
struct LinkModel
{
    LatencyModel latency =
        LatencyModel::uniform(std::chrono::milliseconds(1), std::chrono::milliseconds(5));
    double loss = 0; ///< probability that a message is lost
    double duplicate = 0; ///< probability that a message is duplicated
    double reorder = 0; ///< probability that a message is delayed and can be overtaken
    Duration reorderBy = std::chrono::milliseconds(10);
    Bandwidth bandwidth = unlimited; ///< not in the described members; see NarrowLinkModel
    friend bool operator==(const LinkModel&, const LinkModel&) = default;
};
BOOST_DESCRIBE_STRUCT(LinkModel, (), (latency, loss, duplicate, reorder, reorderBy))

/// The event payload for a link with a bandwidth limit. This is a separate type so that the
/// encoding of runs without a limit does not change.
struct NarrowLinkModel
{
    LatencyModel latency{};
    double loss = 0;
    double duplicate = 0;
    double reorder = 0;
    Duration reorderBy{};
    std::string bandwidth{};
};
BOOST_DESCRIBE_STRUCT(NarrowLinkModel, (),
                      (latency, loss, duplicate, reorder, reorderBy, bandwidth))

/// A partial change to a LinkModel. Settings that are nullopt stay unchanged.
struct LinkChange
{
    std::optional<LatencyModel> latency{};
    std::optional<double> loss{};
    std::optional<double> duplicate{};
    std::optional<double> reorder{};
    std::optional<Duration> reorderBy{};
    std::optional<Bandwidth> bandwidth{};

    [[nodiscard]] bool empty() const;
    [[nodiscard]] LinkModel appliedTo(LinkModel) const;

    /// Returns the combination of two changes. Where both set a value, this change wins.
    [[nodiscard]] LinkChange mergedOver(const LinkChange& before) const;
    friend bool operator==(const LinkChange&, const LinkChange&) = default;
};
BOOST_DESCRIBE_STRUCT(LinkChange, (), (latency, loss, duplicate, reorder, reorderBy, bandwidth))

/// Describes the settings in which a model differs from `from`: "latency 50ms, loss 20%". Returns
/// an empty string if there is no difference.
std::string difference(const LinkModel&, const LinkModel& from);

/// Parses a probability from 0 to 1: "0.2" or "20%".
Result<double> parseChance(std::string_view);
std::string chanceText(double);

/// Parses a duration from 0 to 24 hours.
Result<Duration> parseBoundedDuration(std::string_view);

/// Returns the text without leading and trailing blanks.
std::string_view trimmed(std::string_view);

} // namespace lightcone::faults::network
