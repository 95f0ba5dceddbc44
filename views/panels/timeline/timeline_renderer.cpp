#include "views/panels/timeline/timeline_renderer.h"

#include <QDeadlineTimer>

#include <algorithm>
#include <utility>

namespace lightcone::panels::timeline {

namespace {

/// Adds a lane for each client with a pending request. An unused client has no lane until its first
/// request, but the pending request is already drawn.
void addLanesOfRequests(const std::vector<render::PendingMark>& marks,
                        render::TimelineOptions& options)
{
    auto& lanes = options.lanes;
    for (const auto& mark : marks) {
        if (isClient(mark.node) && !options.vocabulary.staging
            && std::ranges::count(lanes, mark.node) + std::ranges::count(lanes, render::clientsLane)
                == 0) {
            lanes.push_back(mark.node);
        }
    }
}

/// Renders the timeline's pictures, and keeps its indexes between requests.
class PictureBuilder
{
public:
    /// Renders a picture. Returns it and whether the filter has more events to check.
    std::pair<RenderedTimelinePtr, bool> make(RenderRequest& order)
    {
        // A request for another run may arrive before its version has changed, so the trace is
        // compared too.
        if (!m_index || m_version != order.version || &m_index->trace() != order.trace.get()
            || m_index->hidden() != order.hidden
            || (order.forgetsLaterEvents && m_index->size() > order.last.value)) {
            m_index = std::make_unique<render::TimelineIndex>(order.trace, order.hidden);
            m_overview = std::make_unique<render::OverviewIndex>(order.trace);
            m_version = order.version;
            m_filterVersion = 0;
            m_cone = {};
            m_filter.reset();
        }
        m_index->grow(order.last);
        m_overview->grow(EventId(m_index->size()));
        const bool more = evaluateFilter(order);

        auto made = std::make_shared<RenderedTimeline>();
        auto& options = order.options;
        layOutLanes(order, *made);
        const auto size = m_index->size();
        if (options.lightCone && !order.overview) {
            // The causal future grows with the trace.
            if (m_cone.apex() != options.selected || m_coneSize != size) {
                m_cone = render::CausalCone::of(*m_index, options.selected);
                m_coneSize = size;
            }
            options.cone = options.pastOnly ? m_cone.past() : m_cone;
            options.lightCone = static_cast<bool>(m_cone.apex());
        }
        options.matches = order.filter ? m_matches.get() : nullptr;
        draw(order, *made);
        made->events = size;
        made->serial = order.serial;
        made->version = order.version;
        made->trace = order.trace;
        if (order.filter) {
            made->checked = m_filter->processedCount();
            made->matches = m_matches->size();
            made->found = m_matches;
            made->queryError = m_filter->problem() ? m_filter->problem()->message : std::string();
        }
        m_previous = made;
        m_painter = order.painter;
        return {made, more};
    }

private:
    void layOutLanes(RenderRequest& order, RenderedTimeline& made) const
    {
        auto& options = order.options;
        auto& scale = order.scale;
        // A lesson's text names its clients, so they keep their lanes in a low pane.
        constexpr std::size_t lanesOfLesson = 8;
        options.readableLanes =
            std::max(render::readableLanes(scale.height), options.lesson ? lanesOfLesson : 0);
        if (order.groupsSimilarNodes && !order.overview && m_index->size() > 0) {
            // A node keeps its own lane for a while after a fault or a notable role, so that the
            // lanes do not regroup with each event.
            constexpr std::uint64_t recent = 3'000;
            constexpr std::size_t neverFolded = 9;
            const EventId since(std::max(options.selected.value, recent + 1) - recent);
            made.foldedGroups = render::groupSimilarMembers(
                *m_overview, (*order.trace)[since].at, options.cursor, {options.selectedNode},
                std::max(options.readableLanes, neverFolded));
            options.groups = made.foldedGroups;
        }
        options.lanes =
            order.overview ? m_overview->members() : render::allLanes(*m_index, options);
        if (order.view.pending && options.steps) {
            addLanesOfRequests(*order.view.pending, options);
        }
        made.lanes = options.lanes;
        made.types = m_index->types();
        if (order.overview) {
            scale.gutter = render::overviewGutterWidth(order.trace->about(), options.vocabulary,
                                                       *order.measure);
            return;
        }
        scale.gutter = render::gutterWidthFor(*m_index, options, *order.measure);
        made.maxScroll = render::layOutLanes(order.trace->about(), options, scale.height).maxScroll;
        options.scroll = std::clamp(options.scroll, 0.0, made.maxScroll);
    }

    void draw(RenderRequest& order, RenderedTimeline& made) const
    {
        const auto& options = order.options;
        if (order.overview) {
            order.overview->matches = options.matches;
            made.isOverview = true;
            made.scale = order.scale;
            made.drawing = order.onlyLanes
                ? render::drawLanesOnly(*m_overview, order.scale, *order.overview, *order.measure,
                                        &made.tips)
                : render::drawOverview(*m_overview, order.scale, *order.overview, *order.measure,
                                       &made.tips);
        } else if (options.steps) {
            auto steps = render::drawStepTimeline(*m_index, order.scale, order.view, options,
                                                  *order.measure);
            made.scale = std::move(steps.scale);
            made.drawing = std::move(steps.drawing);
        } else {
            made.scale = order.scale;
            made.drawing = render::drawTimeline(*m_index, order.scale, options, *order.measure);
        }
        const bool continues = m_previous && m_painter == order.painter;
        made.image = continues ? m_previous->image : QImage();
        order.painter->repaint(made.image, continues ? m_previous->drawing : made.drawing,
                               made.drawing, order.pixelRatio);
        made.glides = order.glides;
    }

    /// Applies the filter to a range of events. Returns whether some remain.
    bool evaluateFilter(const RenderRequest& order)
    {
        if (!order.filter) {
            m_filter.reset();
            m_filterVersion = 0;
            return false;
        }
        if (!m_filter || m_filterVersion != order.filterVersion) {
            m_filter.emplace(*order.filter, order.trace);
            m_matches = std::make_shared<std::vector<std::uint32_t>>();
            m_filterVersion = order.filterVersion;
        }
        // Each batch is limited in time, so that the picture keeps up with the mouse.
        const QDeadlineTimer deadline(std::chrono::milliseconds(30));
        const auto until = m_index->size();
        auto matches = m_matches;
        if (m_filter->processedCount() < until) {
            matches = std::make_shared<std::vector<std::uint32_t>>(*m_matches);
        }
        while (m_filter->processedCount() < until) {
            if (m_filter->matchNext()) {
                matches->push_back(static_cast<std::uint32_t>(m_filter->processedCount()));
            }
            if (m_filter->processedCount() % 256 == 0 && deadline.hasExpired()) {
                break;
            }
        }
        m_matches = std::move(matches);
        return m_filter->processedCount() < until;
    }

    std::unique_ptr<render::TimelineIndex> m_index;
    std::unique_ptr<render::OverviewIndex> m_overview;
    std::uint64_t m_version = 0;
    render::CausalCone m_cone;
    std::uint64_t m_coneSize = 0;
    std::uint64_t m_filterVersion = 0;
    std::optional<analysis::query::EventFilter> m_filter;
    std::shared_ptr<std::vector<std::uint32_t>> m_matches;
    RenderedTimelinePtr m_previous;
    std::shared_ptr<common::theme::Painter> m_painter; ///< the painter that drew m_previous
};

} // namespace

TimelineRenderer::TimelineRenderer(QObject* parent)
    : QObject(parent)
    , m_worker([this, work = std::make_shared<PictureBuilder>()](RenderRequest& order) {
        auto [picture, more] = work->make(order);
        // Qt queues this signal, because the receiver lives on another thread.
        emit pictureReady(picture);
        return more;
    })
{
}

} // namespace lightcone::panels::timeline
