#include "views/panels/timeline/canvas/hit_tester.h"

#include <algorithm>
#include <cmath>

namespace lightcone::panels::timeline {

using render::HitTarget;

HitTester::HitTester(const common::run::RunView& run, const Viewport& viewport,
                     const SlideAnimation& glide, const ModeSelector& mode,
                     const PictureStore& pictures)
    : m_run(run)
    , m_viewport(viewport)
    , m_glide(glide)
    , m_mode(mode)
    , m_pictures(pictures)
{
}

HitTarget HitTester::subjectAt(QPointF at) const
{
    const auto& rendered = m_pictures.current();
    const auto& scale = m_viewport.scale();
    if (!rendered || (m_mode.showsSteps() ? !scale.steps : !(rendered->scale == scale))) {
        return {};
    }
    const double offset = at.x() < scale.gutter ? 0 : m_glide.offset();
    return rendered->drawing.hitTest({at.x() - offset, at.y()}, 5);
}

EventId HitTester::eventAt(QPointF at) const
{
    const auto subject = subjectAt(at);
    if (subject.kind == HitTarget::Kind::Lane
        || std::max(subject.event, subject.last).value > m_run.eventCount()) {
        return {};
    }
    const auto distance = [&](EventId id) {
        return std::abs(m_viewport.scale().x(id, (*m_run.trace())[id].at) - at.x());
    };
    const bool atHead = subject.kind == HitTarget::Kind::Message && subject.last
        && distance(subject.last) < distance(subject.event);
    return atHead ? subject.last : subject.event;
}

} // namespace lightcone::panels::timeline
