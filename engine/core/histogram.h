#pragma once

#include "engine/core/time.h"

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lightcone {

/// A histogram of durations. A bucket is at most 1/128 as wide as its values, so every result is at
/// most 0.8 % too high (the idea of Tene's HdrHistogram). Negative durations count as zero. It
/// takes at most 59 KiB, and recording takes a few instructions.
class Histogram
{
public:
    void record(Duration value, std::uint64_t times = 1);

    /// Adds the counts of another histogram.
    void merge(const Histogram& other);

    [[nodiscard]] std::uint64_t count() const { return m_count; }
    [[nodiscard]] bool empty() const { return m_count == 0; }

    // The min, max and mean are exact. They are zero if nothing was recorded.
    [[nodiscard]] Duration least() const { return m_least; }
    [[nodiscard]] Duration most() const { return m_most; }
    [[nodiscard]] Duration mean() const;

    /// Returns the duration at the given quantile, from 0 to 1: the smallest duration that at least
    /// this share of the recorded values does not exceed. 0.5 gives the median.
    [[nodiscard]] Duration quantile(double share) const;

    /// The upper bound and the count of a non-empty bucket.
    struct Bucket
    {
        Duration upTo{};
        std::uint64_t count = 0;
        friend bool operator==(const Bucket&, const Bucket&) = default;
    };

    /// Returns the non-empty buckets in ascending order.
    [[nodiscard]] std::vector<Bucket> buckets() const;

private:
    static std::size_t indexOf(std::uint64_t value);
    static std::uint64_t upperBound(std::size_t index);

    std::vector<std::uint64_t> m_counts; ///< by bucket, up to the largest recorded value
    std::uint64_t m_count = 0;
    double m_sum = 0;
    Duration m_least{};
    Duration m_most{};
};

} // namespace lightcone
