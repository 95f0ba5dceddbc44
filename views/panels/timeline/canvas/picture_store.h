#pragma once

#include "views/common/run/trace_scoped.h"
#include "views/panels/timeline/timeline_renderer.h"

#include <cstdint>

namespace lightcone::panels::timeline {

/// Keeps the newest rendered picture, and numbers the requests in order to recognise outdated
/// pictures.
class PictureStore
{
public:
    explicit PictureStore(const common::run::RunView& run);

    /// The newest picture if it shows the current branch; otherwise nullptr.
    [[nodiscard]] const RenderedTimelinePtr& current() const { return *m_current; }

    /// Returns the picture to paint: current(), or else the newest picture without the parts that
    /// refer to events. nullptr before the first picture.
    [[nodiscard]] const RenderedTimelinePtr& shown() const
    {
        return *m_current ? *m_current : m_pixels;
    }

    /// Whether current() is the result of the latest request.
    [[nodiscard]] bool isUpToDate() const { return current() && current()->serial == m_serial; }

    /// How far the lanes of shown() can be scrolled, in pixels.
    [[nodiscard]] double maxLaneScroll() const { return shown() ? shown()->maxScroll : 0; }

    /// Gives the request its version and the next serial number.
    void stamp(RenderRequest& request);
    void receive(const RenderedTimelinePtr& rendered);

    /// Marks all pictures so far as outdated. Their pixels stay until the next picture arrives.
    void invalidate();
    void clearPixels() { m_pixels.reset(); }

private:
    common::run::TraceScoped<RenderedTimelinePtr> m_current;
    RenderedTimelinePtr m_pixels; ///< the newest picture, without references to events
    std::uint64_t m_version = 1;
    std::uint64_t m_serial = 0;
};

} // namespace lightcone::panels::timeline
