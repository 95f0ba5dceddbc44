#pragma once

#include "engine/analysis/query/query.h"
#include "engine/render/timeline/overview.h"
#include "engine/render/timeline/steps.h"
#include "views/common/run/worker.h"
#include "views/common/theme/painter.h"
#include "views/common/theme/theme.h"

#include <QImage>
#include <QObject>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace lightcone::panels::timeline {

/// What a picture should show.
struct RenderRequest
{
    trace::TracePtr trace{};
    std::uint64_t version = 0; ///< changes with the trace
    EventId last = trace::newestEvent; ///< the last event that may be shown
    bool forgetsLaterEvents = false; ///< true if events after `last` may have been shown before
    render::TimeScale scale{};
    render::TimelineOptions options{};
    render::StepAxisView view{}; ///< used if the options ask for the step axis
    bool glides = false; ///< true to slide from the previous picture
    std::optional<render::OverviewOptions> overview{}; ///< if set, drawn instead of the messages
    bool groupsSimilarNodes = false; ///< true if members share lanes when there are too many
    bool onlyLanes = false; ///< true to draw only the overview's lanes
    render::MessageTypes hidden{};
    std::optional<analysis::query::Query> filter{};
    std::uint64_t filterVersion = 0;
    double pixelRatio = 1;
    std::shared_ptr<common::theme::Painter> painter{};
    std::shared_ptr<const render::TextMeasure> measure{};
    std::uint64_t serial = 0;
};

/// A finished picture with the data for hit-testing.
struct RenderedTimeline
{
    render::TimeScale scale{};
    render::Drawing drawing{};
    QImage image{};
    bool glides = false;
    std::vector<NodeId> lanes{};
    std::vector<std::vector<NodeId>>
        foldedGroups{}; ///< the groups that were folded for lack of room
    bool isOverview = false;
    std::vector<std::string> tips{}; ///< an overview's tooltips, indexed by HitTarget::count
    render::MessageTypes types{};
    double maxScroll = 0;
    std::uint64_t events = 0;
    std::uint64_t checked = 0; ///< how many events the filter has checked
    std::uint64_t matches = 0;
    std::uint64_t serial = 0;
    std::uint64_t version = 0; ///< copied from the RenderRequest
    std::shared_ptr<const std::vector<std::uint32_t>> found{};
    std::string queryError{}; ///< the error from evaluating the query for an event
    trace::TracePtr trace{};
};

using RenderedTimelinePtr = std::shared_ptr<const RenderedTimeline>;

/// Renders timelines on a separate thread: layout, painting and filtering. A newer request replaces
/// one that has not started.
class TimelineRenderer final : public QObject
{
    Q_OBJECT

public:
    explicit TimelineRenderer(QObject* parent = nullptr);

    void submit(RenderRequest order) { m_worker.submit(std::move(order)); }

    /// Whether no request is waiting or in progress.
    [[nodiscard]] bool idle() const { return m_worker.idle(); }

signals:
    void pictureReady(const lightcone::panels::timeline::RenderedTimelinePtr& picture);

private:
    common::run::Worker<RenderRequest> m_worker;
};

} // namespace lightcone::panels::timeline
