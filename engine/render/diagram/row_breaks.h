#pragma once

#include <cstddef>
#include <span>
#include <vector>

namespace lightcone::render {

/// A step of a diagram that is laid out in one long row, and what a break before the step would
/// cut.
struct BreakCandidate
{
    double left = 0;
    double right = 0; ///< includes the lost messages, labels and idle time that belong to the step
    std::size_t cutArrows = 0;
    std::size_t cutRounds = 0;
};

/// Returns the steps that begin the second and later rows of at most `maxWidth`. The breaks cut as
/// few arrows as possible, and then as few rounds, also if that takes more rows. A row is up to
/// `overlongWidth` wide if that saves a row or a cut. A step that is wider still gets its own row.
std::vector<std::size_t> chooseRowBreaks(std::span<const BreakCandidate>, double maxWidth,
                                         double overlongWidth);

} // namespace lightcone::render
