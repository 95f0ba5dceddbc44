#pragma once

#include "engine/core/dice.h"

#include <cstdint>

namespace lightcone {

/// Draws indices 0 … count - 1; index i has a probability proportional to 1 / (i + 1)^skew. Uses
/// rejection-inversion (Hörmann and Derflinger 1996), so it needs no table. It uses portable
/// operations only: the same dice give the same indices on every machine. count > 0, skew from 0 to
/// 10.
class Zipf
{
public:
    Zipf(std::uint64_t count, double skew);
    std::uint64_t next(Dice&) const;

private:
    [[nodiscard]] double integral(double x) const;
    [[nodiscard]] double inverse(double x) const;
    [[nodiscard]] double chanceOf(double x) const;

    double m_skew;
    double m_count;
    double m_first; ///< integral(1.5) - 1
    double m_last;
    double m_threshold;
};

} // namespace lightcone
