#pragma once

#include "engine/render/timeline/timeline_svg.h"
#include "views/common/run/of_trace.h"
#include "views/panels/timeline/folding.h"
#include "views/panels/timeline/mode_selector.h"
#include "views/panels/timeline/picture_store.h"

#include <cstdint>
#include <memory>
#include <optional>

namespace lightcone::timeline {

/// Decides what the diagram draws. It owns the filter, the highlights, the clocks and the
/// overview's settings, and combines them with the state of the view into the renderer's options.
class DiagramContent
{
public:
    DiagramContent(const theme::Cursor& cursor, const run::RunView& run, const Viewport& viewport,
                   const StepViewport& stepViewport, const ModeSelector& mode,
                   const Folding& folding, const PictureStore& pictures);

    void setFilter(std::optional<query::Query> filter);

    [[nodiscard]] const picture::Lit& highlights() const { return *m_highlights; }

    /// Returns whether the highlights have changed.
    bool setHighlights(const picture::Lit& highlights);

    [[nodiscard]] picture::Clocks clocks() const { return m_clocks; }
    void setClocks(picture::Clocks clocks) { m_clocks = clocks; }

    /// Whether the fault strip is below the diagram, so that the overview need not repeat it.
    [[nodiscard]] bool isAboveStrip() const { return m_isAboveStrip; }
    void setAboveStrip(bool above) { m_isAboveStrip = above; }

    /// The overview draws this trace in place of the current branch.
    void setPreview(trace::TracePtr trace, std::shared_ptr<const episodes::Story> story);
    void endPreview() { m_previewTrace.reset(); }

    /// Returns the diagram's vocabulary, translated and adapted to a lesson.
    [[nodiscard]] picture::Words words() const;

    /// Returns the options with the lanes and groups of the picture that is shown.
    [[nodiscard]] picture::TimelineOptions shownOptions() const;
    [[nodiscard]] picture::SvgOptions svgOptions() const;

    /// Returns the request for the next picture. The caller adds the painter and the numbers.
    [[nodiscard]] RenderRequest renderRequest() const;

private:
    [[nodiscard]] picture::TimelineOptions timelineOptions() const;
    [[nodiscard]] picture::OverviewOptions overviewOptions() const;

    const theme::Cursor& m_cursor;
    const run::RunView& m_run;
    const Viewport& m_viewport;
    const StepViewport& m_stepViewport;
    const ModeSelector& m_mode;
    const Folding& m_folding;
    const PictureStore& m_pictures;
    std::optional<query::Query> m_filter;
    std::uint64_t m_filterVersion = 0;
    run::OfTrace<picture::Lit> m_highlights{m_run};
    picture::Clocks m_clocks = picture::Clocks::None;
    bool m_isAboveStrip = false;
    trace::TracePtr m_previewTrace;
    std::shared_ptr<const episodes::Story> m_previewStory;
};

} // namespace lightcone::timeline
