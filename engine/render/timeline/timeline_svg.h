#pragma once

#include "engine/core/error.h"
#include "engine/render/drawing/palette.h"
#include "engine/render/timeline/overview.h"
#include "engine/trace/trace.h"

#include <functional>
#include <string>

namespace lightcone::render {

struct SvgOptions
{
    Palette palette{}; ///< from Palette::read()
    double width = 0; ///< 0: between 900 and 4,000, depending on the run
    double height = 0; ///< 0: depending on the lanes
    EventId first{}; ///< none: from the beginning
    EventId last{}; ///< none: to the end
    /// Matching events are highlighted, the rest is dimmed; empty: no filter.
    std::function<bool(EventId, const trace::Event&)> where{};
    TimelineOptions timelineOptions{}; ///< its words, groups and selection; steps, if they fit
    MessageTypes hidden{};
    std::vector<FoldedInterval> folds{};
    std::optional<OverviewOptions> overview{}; ///< instead of the messages
};

/// A run's timeline as standalone SVG with all lanes, for the whole run or part of it. The same run
/// and options give the same bytes on every machine. An error if there are no events in that range.
Result<std::string> timelineSvg(const trace::TracePtr&, const SvgOptions&);

/// The drawing that timelineSvg() writes.
Result<Drawing> timelinePicture(const trace::TracePtr&, const SvgOptions&, const TextMeasure&);

} // namespace lightcone::render
