#pragma once

#include "engine/render/timeline/steps.h"
#include "engine/render/timeline/timeline_svg.h"
#include "engine/session/stepping/stops.h"

#include <filesystem>
#include <span>

/// A *handout* is a part of a run as a figure that is ready to print: a title above the message
/// diagram, the board, or both.
namespace lightcone::explain::episodes {

enum class HandoutContent : std::uint8_t { Messages, MessagesAndBoard, Board };

struct HandoutOptions
{
    /// The range, the vocabulary and the states. A selection in these options has no effect.
    render::SvgOptions timeline{};
    HandoutContent content = HandoutContent::Messages;
    /// Replaces the default title. With an empty text, the handout has no heading.
    std::optional<std::string> title{};
    /// The program's resources, in which the protocols name their variants; may be empty.
    std::filesystem::path resources{};
};

struct Handout
{
    render::Drawing drawing{};
    /// A lesson's title for a whole lesson, and otherwise the most important decision in the range.
    std::string defaultTitle{};
};

/// The board shows the state at the end of the range. Fails if the range has no events, or if the
/// options ask for a board that the run does not have.
Result<Handout> drawHandout(const trace::TracePtr&, HandoutOptions, const render::TextMeasure&);

/// Returns the events of each choice up to `last`, numbered as manual stepping numbers them. The
/// parts have no titles.
std::vector<render::FigurePart> choicesOfHandout(const trace::Trace&, EventId last,
                                                 const session::StopRules&);

/// Returns the first rounds that a handout with these options shows.
std::vector<render::FigurePart> roundsOfHandout(const trace::TracePtr&, const render::SvgOptions&);

/// Returns the range that covers the parts, of which there is at least one. Rounds may overlap, so
/// the last part need not end last.
render::FigurePart rangeOfParts(std::span<const render::FigurePart>);

} // namespace lightcone::explain::episodes
