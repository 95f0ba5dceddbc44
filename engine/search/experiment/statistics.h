#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

namespace lightcone::search::experiment {

/// The accepted probability that a conclusion of an experiment is wrong.
constexpr double significanceLevel = 0.05;

struct Interval
{
    double low = 0;
    double high = 0;
};

/// Returns the Clopper-Pearson interval, which misses the true share with a probability of at most
/// `chance`.
Interval intervalOfShare(std::size_t part, std::size_t whole, double chance);

/// Returns an interval that misses the true share with a probability of at most `chance`, however
/// often a growing sample is inspected. The interval excludes 1/2 exactly when the sign test shows
/// a difference.
Interval sequentialIntervalOfShare(std::size_t part, std::size_t whole, double chance);

// These functions take at least one value, in ascending order. Values may be infinite.

double medianOf(std::span<const double>);
double meanOf(std::span<const double>);

/// Returns the range of the values without the lowest and the highest 5 %.
Interval bandOf(std::span<const double>);

/// Returns two of the values as a distribution-free confidence interval of the median, at
/// significanceLevel. Returns nullopt if there are too few values.
std::optional<Interval> intervalOfMedian(std::span<const double>);

/// Returns the confidence interval of the mean. If `isCount` is true and all values are 0 or 1,
/// that is the interval of a share. Otherwise it is Student's t interval, or nullopt if there are
/// fewer than 30 values, a value is infinite, or all values are equal.
std::optional<Interval> intervalOfMean(std::span<const double>, bool isCount);

/// The result of a sequential two-sided sign test on the pairs that differ. Its error probability
/// holds however often a growing sample is inspected.
struct SignTest
{
    std::size_t pairs = 0;
    std::size_t wins = 0;
    std::size_t losses = 0;
    std::optional<Interval> gain{}; ///< the confidence interval of the median non-zero gain

    [[nodiscard]] bool showsGain() const { return gain && gain->low > 0; }
    [[nodiscard]] bool showsLoss() const { return gain && gain->high < 0; }
};

/// Returns the min number of seeds that can show a difference if `comparisons` tests share the
/// significance level. With fewer seeds, even winning all of them is not significant.
std::size_t minSeedsFor(std::size_t comparisons);

SignTest signTest(std::vector<double> gains, double chance);

} // namespace lightcone::search::experiment
