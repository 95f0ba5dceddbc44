#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

namespace lightcone::search::experiment {

/// The chance that a statement of an experiment is wrong.
constexpr double significanceLevel = 0.05;

struct Interval
{
    double low = 0;
    double high = 0;
};

/// Clopper and Pearson's: it misses the true share with at most that chance.
Interval intervalOfShare(std::size_t part, std::size_t whole, double chance);

/// It misses the true share with at most that chance, for all looks at a growing sample together.
/// It leaves out a half just when the sign test shows a difference.
Interval sequentialIntervalOfShare(std::size_t part, std::size_t whole, double chance);

// These take at least one figure, in rising order. Figures may be infinite.

double medianOf(std::span<const double>);
double meanOf(std::span<const double>);

/// The range without the lowest and the highest twentieth.
Interval bandOf(std::span<const double>);

/// Two of the figures, which miss the true median with at most the `risk`, whatever the
/// distribution. Nothing if there are too few.
std::optional<Interval> intervalOfMedian(std::span<const double>);

/// That of a share if all figures are 0 or 1 and `isCount`. Otherwise Student's, and nothing
/// for fewer than 30 figures, for infinite ones, or if all are equal.
std::optional<Interval> intervalOfMean(std::span<const double>, bool isCount);

/// The sequential two-sided sign test on the pairs that differ. Its risk holds for all looks at a
/// growing sample together.
struct SignTest
{
    std::size_t pairs = 0;
    std::size_t wins = 0;
    std::size_t losses = 0;
    std::optional<Interval> gain{}; ///< of the median of the gains that are not zero

    [[nodiscard]] bool showsGain() const { return gain && gain->low > 0; }
    [[nodiscard]] bool showsLoss() const { return gain && gain->high < 0; }
};

/// With fewer, even winning all of them shows nothing if so many comparisons share the risk.
std::size_t minSeedsFor(std::size_t comparisons);

SignTest signTest(std::vector<double> gains, double chance);

} // namespace lightcone::search::experiment
