#pragma once

#include "engine/core/error.h"
#include "engine/render/drawing/palette.h"
#include "engine/render/timeline/overview.h"
#include "engine/trace/trace.h"

#include <functional>
#include <string>

namespace lightcone::render {

enum class FigureAxis : std::uint8_t {
    Automatic, ///< steps if they fit into a few rows, and otherwise time
    Steps,
    Time,
};

struct SvgOptions
{
    Palette palette{}; ///< from Palette::read()
    double width = 0; ///< 0: 1,200 for steps, and between 900 and 4,000 for time
    double height = 0; ///< only for time; 0: depending on the lanes
    EventId first{}; ///< none: from the beginning
    EventId last{}; ///< none: to the end
    /// Matching events are highlighted, the rest is dimmed; empty: no filter.
    std::function<bool(EventId, const trace::Event&)> where{};
    /// Supplies the vocabulary, groups and selection.
    TimelineOptions timelineOptions{};
    MessageTypes hidden{};
    std::vector<FoldedInterval> folds{};
    /// If set, the overview is drawn instead of the messages.
    std::optional<OverviewOptions> overview{};
    FigureAxis axis = FigureAxis::Automatic;
};

/// Returns a run's timeline as standalone SVG with all lanes, for the whole run or a part. The same
/// run and options give the same bytes on every machine. Fails if the range has no events.
Result<std::string> timelineSvg(const trace::TracePtr&, const SvgOptions&);

/// Returns the drawing that timelineSvg() writes.
Result<Drawing> timelinePicture(const trace::TracePtr&, const SvgOptions&, const TextMeasure&);

} // namespace lightcone::render
