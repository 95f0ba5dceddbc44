#pragma once

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdlib>
#include <initializer_list>
#include <string>
#include <vector>

/// Samples of long sweeps over lessons or modes. sample.py does the same for scripts.
namespace lightcone::test {

/// Returns n such that a sample takes every n-th item: 4 for LIGHTCONE_SEEDS=0.25, and 1 if the
/// variable is not set.
inline std::size_t sampleStride()
{
    const auto* share = std::getenv("LIGHTCONE_SEEDS");
    const double value = share == nullptr ? 1 : std::atof(share);
    return value > 0 && value < 1 ? static_cast<std::size_t>(std::lround(1 / value)) : 1;
}

/// Returns every stride-th item, and at least one. Consecutive turns take each item once.
template <class Items>
auto sampleOf(const Items& items, std::size_t stride, std::size_t turn)
{
    stride = std::min(stride, std::size(items));
    std::vector<typename Items::value_type> sample;
    std::size_t index = 0;
    for (const auto& item : items) {
        if (index++ % stride == turn % stride) {
            sample.push_back(item);
        }
    }
    return sample;
}

/// Returns the sample of this run. installer/test sets LIGHTCONE_TURN to the number of commits, so
/// the sample rotates with the commit.
template <class Items>
auto sampleOf(const Items& items)
{
    const auto* turn = std::getenv("LIGHTCONE_TURN");
    return sampleOf(items, sampleStride(), turn == nullptr ? 0 : std::strtoull(turn, nullptr, 10));
}

inline std::vector<std::string> sampleOf(std::initializer_list<std::string> names)
{
    return sampleOf(std::vector(names));
}

} // namespace lightcone::test
