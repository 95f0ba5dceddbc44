#pragma once

#include "engine/core/error.h"
#include "engine/render/timeline/overview.h"
#include "engine/trace/trace.h"

#include <functional>
#include <string>

namespace lightcone::render {

enum class FigureAxis : std::uint8_t {
    Automatic, ///< steps if a user chose them or they fit into a few rows, and otherwise time
    Steps,
    Time,
};

struct SvgOptions
{
    double width = 0; ///< 0: that of a page for steps, and between 900 and 4,000 for time
    double height = 0; ///< only for time; 0: depending on the lanes
    EventId first{}; ///< none: from the beginning, without the nodes' start-up on the step axis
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
    bool showsClients = true;
};

/// Returns a run's timeline with all members, for the whole run or a part. The same run and options
/// give the same drawing on every machine. Fails if the range has no events.
Result<Drawing> timelinePicture(const trace::TracePtr&, const SvgOptions&, const TextMeasure&);

} // namespace lightcone::render
