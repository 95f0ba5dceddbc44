#pragma once

#include "engine/render/timeline/steps.h"
#include "engine/render/timeline/timeline_svg.h"
#include "views/common/run/trace_scoped.h"
#include "views/panels/timeline/canvas/folding.h"
#include "views/panels/timeline/canvas/mode_selector.h"
#include "views/panels/timeline/canvas/picture_store.h"

#include <cstdint>
#include <memory>
#include <optional>

namespace lightcone::panels::timeline {

/// Decides what the diagram draws. It owns the filter, the highlights, the clocks and the
/// overview's settings, and combines them with the state of the view into the renderer's options.
class DiagramContent
{
public:
    DiagramContent(const common::theme::Cursor& cursor, const common::run::RunView& run,
                   const Viewport& viewport, const StepViewport& stepViewport,
                   const ModeSelector& mode, const Folding& folding, const PictureStore& pictures);

    void setFilter(std::optional<analysis::query::Query> filter);

    [[nodiscard]] const render::Highlight& highlights() const { return *m_highlights; }

    /// Returns whether the highlights have changed.
    bool setHighlights(const render::Highlight& highlights);

    [[nodiscard]] render::ClockKind clocks() const { return m_clocks; }
    void setClocks(render::ClockKind clocks) { m_clocks = clocks; }

    /// Whether the fault strip is below the diagram, so that the overview need not repeat it.
    [[nodiscard]] bool isAboveStrip() const { return m_isAboveStrip; }
    void setAboveStrip(bool above) { m_isAboveStrip = above; }

    [[nodiscard]] bool isPresented() const { return m_isPresented; }
    void setPresented(bool presented) { m_isPresented = presented; }

    /// Whether the diagram ends with the choices of manual stepping.
    [[nodiscard]] bool showsChoices() const;

    /// The overview draws this trace in place of the current branch.
    void setPreview(trace::TracePtr trace,
                    std::shared_ptr<const explain::episodes::EpisodeLog> episodeLog);
    void endPreview() { m_previewTrace.reset(); }

    /// Returns the diagram's vocabulary, translated and adapted to a lesson.
    [[nodiscard]] render::Vocabulary vocabulary() const;

    /// Returns the options with the lanes and groups of the picture that is shown.
    [[nodiscard]] render::TimelineOptions shownOptions() const;
    [[nodiscard]] render::SvgOptions svgOptions() const;

    /// Returns the request for the next picture. The caller adds the painter, the version and the
    /// serial number.
    [[nodiscard]] RenderRequest renderRequest() const;

private:
    [[nodiscard]] render::TimelineOptions timelineOptions() const;
    [[nodiscard]] render::OverviewOptions overviewOptions() const;

    const common::theme::Cursor& m_cursor;
    const common::run::RunView& m_run;
    const Viewport& m_viewport;
    const StepViewport& m_stepViewport;
    const ModeSelector& m_mode;
    const Folding& m_folding;
    const PictureStore& m_pictures;
    std::optional<analysis::query::Query> m_filter;
    std::uint64_t m_filterVersion = 0;
    common::run::TraceScoped<render::Highlight> m_highlights{m_run};
    render::ClockKind m_clocks = render::ClockKind::None;
    bool m_isAboveStrip = false;
    bool m_isPresented = false;
    trace::TracePtr m_previewTrace;
    std::shared_ptr<const explain::episodes::EpisodeLog> m_previewEpisodeLog;
};

} // namespace lightcone::panels::timeline
