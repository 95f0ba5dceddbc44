#include "engine/render/topology/topology.h"

#include <algorithm>

namespace lightcone::render {

namespace {

/// Clamps the zoom so that the visible area stays inside the picture.
Zoom within(double factor, Point centre)
{
    const double kept = std::clamp(factor, 1.0, Zoom::maxFactor);
    const double minimum = 0.5 / kept;
    return {
        kept,
        {std::clamp(centre.x, minimum, 1 - minimum), std::clamp(centre.y, minimum, 1 - minimum)}};
}

} // namespace

Point Zoom::toViewport(Point whole, double width, double height) const
{
    return {(whole.x - centre.x * width) * factor + width / 2,
            (whole.y - centre.y * height) * factor + height / 2};
}

Point Zoom::toPicture(Point seen, double width, double height) const
{
    return {(seen.x - width / 2) / factor + centre.x * width,
            (seen.y - height / 2) / factor + centre.y * height};
}

Zoom Zoom::zoomedAround(Point seen, double newFactor, double width, double height) const
{
    const double kept = std::clamp(newFactor, 1.0, maxFactor);
    const auto still = toPicture(seen, width, height);
    return within(kept,
                  {(still.x - (seen.x - width / 2) / kept) / std::max(1.0, width),
                   (still.y - (seen.y - height / 2) / kept) / std::max(1.0, height)});
}

Zoom Zoom::moved(Point by, double width, double height) const
{
    return within(factor,
                  {centre.x - by.x / factor / std::max(1.0, width),
                   centre.y - by.y / factor / std::max(1.0, height)});
}

} // namespace lightcone::render
