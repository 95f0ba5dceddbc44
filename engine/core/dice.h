#pragma once

#include "engine/core/time.h"

#include <array>
#include <cstdint>
#include <optional>

namespace lightcone {

/// A random number generator that gives the same numbers on every machine for the same seed
/// (xoshiro256**, Blackman and Vigna 2018). Its distributions use only integers and basic IEEE
/// operations, because those of <random> and libm differ between libraries. A copy continues
/// exactly as the original.
class Dice
{
public:
    explicit Dice(std::uint64_t seed = 0);

    std::uint64_t next();

    /// Returns a uniform number in [0, bound). Requires bound > 0.
    std::uint64_t below(std::uint64_t bound);

    /// Returns a uniform value in [low, high], both included.
    std::int64_t between(std::int64_t low, std::int64_t high);
    Duration between(Duration low, Duration high);

    /// Returns a uniform number in [0, 1).
    double unit();

    /// Returns true with the given probability.
    bool chance(double probability);

    /// Returns an exponentially distributed duration with the given mean.
    Duration exponential(Duration mean);

    /// Returns a standard normal number, using Marsaglia's polar method.
    double normal();

    /// Returns median × exp(sigma × normal()), which has the long tail of real latencies.
    Duration logNormal(Duration median, double sigma);

    /// Returns an independent generator for the given purpose. The result does not depend on how
    /// many numbers this generator has produced.
    [[nodiscard]] Dice fork(std::uint64_t purpose) const;

    friend bool operator==(const Dice&, const Dice&) = default;

    /// Returns the internal state. Pass it to restored() to continue the sequence from this point.
    [[nodiscard]] const std::array<std::uint64_t, 4>& state() const { return m_state; }
    [[nodiscard]] std::uint64_t seed() const { return m_seed; }

    /// Returns a generator with the given state() and seed(), or nullopt if the state is invalid,
    /// for example all zeros.
    static std::optional<Dice> restored(const std::array<std::uint64_t, 4>& state,
                                        std::uint64_t seed);

private:
    std::array<std::uint64_t, 4> m_state{};
    std::uint64_t m_seed = 0;
};

/// The natural logarithm and the exponential function. Both use only basic operations, so their
/// results are identical on every machine.
double portableLog(double);
double portableExp(double);

} // namespace lightcone
