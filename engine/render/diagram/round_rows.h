#pragma once

#include <cstddef>

namespace lightcone::render {

/// How a message diagram names its rounds above the lanes.
struct RoundRows
{
    std::size_t count = 0; ///< at most maxCount, except in a figure
    bool hasTwoLines = false; ///< true if the result stands below the title, and not after it

    static constexpr std::size_t maxCount = 2;

    [[nodiscard]] constexpr double rowHeight() const { return hasTwoLines ? 37 : 22; }
    [[nodiscard]] constexpr double height() const
    {
        return rowHeight() * static_cast<double>(count);
    }
    [[nodiscard]] constexpr double labelWidth() const { return hasTwoLines ? 158 : 280; }
};

} // namespace lightcone::render
