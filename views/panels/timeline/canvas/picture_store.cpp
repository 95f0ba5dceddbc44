#include "views/panels/timeline/canvas/picture_store.h"

#include <memory>

namespace lightcone::panels::timeline {

namespace {

/// Returns a copy with only those parts of the picture that stay valid when the trace is replaced.
RenderedTimelinePtr pixelsOf(const RenderedTimeline& picture)
{
    return std::make_shared<RenderedTimeline>(RenderedTimeline{.scale = picture.scale,
                                                               .image = picture.image,
                                                               .lanes = picture.lanes,
                                                               .foldedGroups = picture.foldedGroups,
                                                               .isOverview = picture.isOverview,
                                                               .types = picture.types,
                                                               .maxScroll = picture.maxScroll,
                                                               .events = picture.events});
}

} // namespace

PictureStore::PictureStore(const common::run::RunView& run)
    : m_current(run)
{
}

void PictureStore::stamp(RenderRequest& request)
{
    request.version = m_version;
    request.serial = ++m_serial;
}

void PictureStore::receive(const RenderedTimelinePtr& rendered)
{
    m_pixels = pixelsOf(*rendered);
    if (rendered->version == m_version && !m_current.setIfCurrent(rendered->trace, rendered)) {
        *m_current = nullptr; // a preview has other events, so only its pixels are shown
    }
}

void PictureStore::invalidate()
{
    ++m_version;
    *m_current = nullptr;
}

} // namespace lightcone::panels::timeline
