#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/timeline/timeline_index.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::render {

/// The scale of a minimap, which shows the whole run.
struct MinimapScale
{
    double width = 800;
    double height = 30;
    Instant end{}; ///< the end of the run, which begins at 0

    [[nodiscard]] double x(Instant) const;
    [[nodiscard]] Instant at(double x) const;
};

/// Draws the whole run on one line: the density of events, the faults, and the visible range.
Drawing drawMinimap(const TimelineIndex&, const MinimapScale&, Instant viewFirst, Instant viewLast,
                    Instant cursor, const std::vector<std::uint32_t>* matches = nullptr);

struct BranchLine
{
    std::uint32_t id = 0;
    std::uint32_t parent = 0; ///< 0: none
    std::string name;
    Instant from{}; ///< when the branch forked from its parent
    Instant to{};
    bool current = false;
};

/// Returns the height of the strip for that many branches.
double branchesHeight(std::size_t branches);

/// Draws the branches of a run as lines, each starting at its fork. HitTarget::count is the
/// branch's number.
Drawing drawBranches(const std::vector<BranchLine>&, double width, double left, Instant cursor,
                     const std::string& title, const TextMeasure&);

} // namespace lightcone::render
