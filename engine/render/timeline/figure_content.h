#pragma once

#include "engine/render/timeline/steps_parts.h"

namespace lightcone::render {

/// What an exported message diagram shows.
struct FigureContent
{
    TimelineOptions options{}; ///< with the lanes that the figure needs
    MessageDiagram diagram{};
    bool showsTimes = false;
    bool omitsRoutineMessages = false;
};

/// Selects the lanes, steps, arrows and rounds of a figure. Returns nullopt if the range has more
/// events than the figure allows.
std::optional<FigureContent> figureContentOf(const TimelineIndex&, const StepFigure&,
                                             const TimelineOptions&, const TextMeasure&);

/// Names the sides of each partition in one step, instead of counting its links in several. Takes
/// the labels off the other steps of that partition, and off those of message rules, whose effects
/// the arrows show.
void summarizeNetworkFaults(MessageDiagram&, const TimelineFrame&);

/// Begins the diagram with the cut links that earlier events have left, if there are any.
void addEarlierCuts(MessageDiagram&, const TimelineFrame&);

/// The colours of the bands that a figure has painted on its lanes, by the names of their roles.
using RoleBands = std::map<std::string, ColorRole>;

constexpr double roleBandOpacity = 0.3;

/// Returns the key to the symbols that the figure uses, in lines of at most that width. The drawing
/// is empty if the figure needs no key.
Drawing drawFigureKey(const FigureContent&, const RoleBands&, double width, const TextMeasure&);

} // namespace lightcone::render
