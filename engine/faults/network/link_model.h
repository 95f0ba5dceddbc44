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

/// How a link treats its messages. It keeps their order, as a TCP connection does. Only messages
/// selected by `reorder` come later, by up to `reorderBy`, and can be overtaken.
struct LinkModel
{
    LatencyModel latency =
        LatencyModel::uniform(std::chrono::milliseconds(1), std::chrono::milliseconds(5));
    double loss = 0; ///< probability that a message is lost
    double duplicate = 0; ///< probability that a message is duplicated
    double reorder = 0; ///< probability that later messages may overtake it
    Duration reorderBy = std::chrono::milliseconds(10);
    Bandwidth bandwidth = unlimited; ///< described only by NarrowLinkModel
    friend bool operator==(const LinkModel&, const LinkModel&) = default;
};
BOOST_DESCRIBE_STRUCT(LinkModel, (), (latency, loss, duplicate, reorder, reorderBy))

/// How an event records a link that has a bandwidth. Runs without one keep their bytes.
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

/// Changes some settings of a link model; others stay.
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

    /// Combines two changes. Values of this one win.
    [[nodiscard]] LinkChange mergedOver(const LinkChange& before) const;
    friend bool operator==(const LinkChange&, const LinkChange&) = default;
};
BOOST_DESCRIBE_STRUCT(LinkChange, (), (latency, loss, duplicate, reorder, reorderBy, bandwidth))

/// The settings in which a model differs from another: "latency 50ms, loss 20%". Empty if there is
/// no difference.
std::string difference(const LinkModel&, const LinkModel& from);

/// Parses a probability from 0 to 1: "0.2" or "20%".
Result<double> parseChance(std::string_view);
std::string chanceText(double);

/// Parses a duration from 0 to 24 hours.
Result<Duration> parseBoundedDuration(std::string_view);

/// Without blanks at both ends.
std::string_view trimmed(std::string_view);

} // namespace lightcone::faults::network
