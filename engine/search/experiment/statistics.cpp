#include "engine/search/experiment/statistics.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <numeric>

namespace lightcone::search::experiment {
namespace {

/// Returns the largest k for which the probability of fewer than k successes in n trials is at most
/// `tail`.
std::size_t binomialRank(std::size_t n, double success, double tail)
{
    const auto odds = success / (1 - success);
    auto logOfTerm = static_cast<double>(n) * std::log1p(-success);
    auto sum = std::exp(logOfTerm);
    std::size_t k = 0;
    for (; k < n && sum <= tail; ++k) {
        logOfTerm += std::log(odds * static_cast<double>(n - k) / static_cast<double>(k + 1));
        sum += std::exp(logOfTerm);
    }
    return k;
}

/// Returns the upper confidence bound for the success probability, given `successes` in n trials.
double highestChance(std::size_t successes, std::size_t n, double tail)
{
    Interval range{0, 1};
    for (int step = 0; step < 30; ++step) {
        const auto middle = (range.low + range.high) / 2;
        (binomialRank(n, middle, tail) > successes ? range.high : range.low) = middle;
    }
    return range.high;
}

/// Returns the largest k for which fewer than k losses in n pairs reject the hypothesis of a fair
/// coin. The test rejects if the losses are at least 1 / `chance` times as likely under a coin with
/// a uniformly drawn bias. Under a fair coin, this likelihood ratio is a martingale. So the
/// probability that it ever reaches that threshold is at most `chance` (Ville's inequality).
std::size_t sequentialRank(std::size_t n, double chance)
{
    const auto pairs = static_cast<double>(n);
    auto logOfRatio = pairs * std::numbers::ln2 - std::log1p(pairs);
    std::size_t k = 0;
    for (; 2 * k < n && logOfRatio >= -std::log(chance); ++k) {
        logOfRatio -= std::log(static_cast<double>(n - k) / static_cast<double>(k + 1));
    }
    return k;
}

std::optional<Interval> intervalAtRank(std::span<const double> sorted, std::size_t rank)
{
    return rank == 0 ? std::nullopt
                     : std::optional(Interval{sorted[rank - 1], sorted[sorted.size() - rank]});
}

} // namespace

double medianOf(std::span<const double> sorted)
{
    return (sorted[(sorted.size() - 1) / 2] + sorted[sorted.size() / 2]) / 2;
}

double meanOf(std::span<const double> sorted)
{
    return std::accumulate(sorted.begin(), sorted.end(), 0.0) / static_cast<double>(sorted.size());
}

Interval bandOf(std::span<const double> sorted)
{
    const auto outside = sorted.size() / 20;
    return {sorted[outside], sorted[sorted.size() - 1 - outside]};
}

std::optional<Interval> intervalOfMedian(std::span<const double> sorted)
{
    return intervalAtRank(sorted, binomialRank(sorted.size(), 0.5, significanceLevel / 2));
}

Interval intervalOfShare(std::size_t part, std::size_t whole, double chance)
{
    return {1 - highestChance(whole - part, whole, chance / 2),
            highestChance(part, whole, chance / 2)};
}

Interval sequentialIntervalOfShare(std::size_t part, std::size_t whole, double chance)
{
    const auto wins = static_cast<double>(part);
    const auto losses = static_cast<double>(whole - part);
    auto minLog = std::log(chance / (wins + losses + 1));
    for (std::size_t k = 0; k < part; ++k) {
        minLog -= std::log(static_cast<double>(whole - k) / static_cast<double>(k + 1));
    }
    const auto endToward = [&](double outside) {
        auto inside = wins / (wins + losses);
        for (int step = 0; step < 30 && inside != outside; ++step) {
            const auto middle = (inside + outside) / 2;
            const auto logOfChance = wins * std::log(middle) + losses * std::log1p(-middle);
            (logOfChance > minLog ? inside : outside) = middle;
        }
        return outside;
    };
    return {endToward(0), endToward(1)};
}

std::optional<Interval> intervalOfMean(std::span<const double> sorted, bool isCount)
{
    const auto n = sorted.size();
    const auto zeros = static_cast<std::size_t>(std::ranges::count(sorted, 0.0));
    const auto ones = static_cast<std::size_t>(std::ranges::count(sorted, 1.0));
    if (isCount && zeros + ones == n) {
        return intervalOfShare(ones, n, significanceLevel);
    }
    const auto mean = meanOf(sorted);
    if (n < 30 || std::isinf(mean) || sorted.front() == sorted.back()) {
        return std::nullopt;
    }
    double squares = 0;
    for (const auto figure : sorted) {
        squares += (figure - mean) * (figure - mean);
    }
    // Approximate the 97.5 % quantile of Student's t-distribution by a series around the normal
    // quantile.
    const auto degrees = static_cast<double>(n - 1);
    const auto point = 1.959964 + (2.372272 + 2.822499 / degrees) / degrees;
    const auto reach = point * std::sqrt(squares / degrees / static_cast<double>(n));
    return Interval{std::max(mean - reach, 0.0), mean + reach};
}

std::size_t minSeedsFor(std::size_t comparisons)
{
    std::size_t seeds = 1;
    while (
        sequentialRank(seeds, significanceLevel / std::max(static_cast<double>(comparisons), 1.0))
        == 0) {
        ++seeds;
    }
    return seeds;
}

SignTest signTest(std::vector<double> gains, double chance)
{
    const auto pairs = gains.size();
    std::erase(gains, 0.0);
    std::ranges::sort(gains);
    const auto losses =
        static_cast<std::size_t>(std::ranges::lower_bound(gains, 0.0) - gains.begin());
    return {pairs, gains.size() - losses, losses,
            intervalAtRank(gains, sequentialRank(gains.size(), chance))};
}

} // namespace lightcone::search::experiment
