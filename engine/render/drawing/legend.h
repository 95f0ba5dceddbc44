#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/fitting.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/trace.h"

#include <string>
#include <vector>

namespace lightcone::render {

/// The sentences of a legend. The window provides translations; {} stands for the protocol's own
/// term.
struct LegendTexts
{
    std::string authority = "Filled, or with a thick border: {}";
    std::string epoch = "The node's {}";
    std::string timer = "The time until its timer fires";
    std::string client = "A client, with its last request and response";
    std::string dataPath = "The data path";
    std::string message = "A message in flight, and a reply";
    std::string choice = "The number of a choice in manual stepping";
    std::string traffic = "At real-time speed: more dashes for more messages";
    std::string refusal = "A refusal";
    std::string heartbeat = "A heartbeat";
    std::string stream = "Many requests: fresh, waiting, waiting for long";
    std::string responses = "Their responses: succeeded, refused";
    std::string lost = "A lost message falls down";
    std::string held = "A message that a message rule holds back";
    std::string partition =
        "A partition. Drag a line between nodes to make one; a click on the wall heals it.";
    std::string cut = "A cut link";
    std::string changed = "A link that is slow or loses messages";
    std::string crashed = "A crashed node";
    std::string paused = "A paused node";
    std::string faulty = "A fault of its disk, or of its clock";
    std::string logged = "In the timeline: a message whose two ends are logged";
    std::string inferred = "In the timeline: a message that is inferred, not logged";
    std::string guessed =
        "In the timeline: a message whose cause is a guess. In the causal cone it is dotted.";
    std::string highlighted = "What the text is about";
    std::string covered = "Hidden until you have answered the question";
    Vocabulary terms{}; ///< the names of the protocol's roles and fields
};

/// The explanation of one symbol.
struct LegendEntry
{
    Drawing sample; ///< the symbol as in the picture, legendSampleWidth by legendSampleHeight
    std::string text;
};
constexpr double legendSampleWidth = 84;
constexpr double legendSampleHeight = 26;

/// Returns an entry for each symbol that the topology of this protocol can show.
std::vector<LegendEntry> legendEntries(const trace::RunInfo&, const LegendTexts&);

/// Draws the legend in as many columns as fit the width. `scale` enlarges samples and fonts. The
/// height follows from the content.
Drawing drawLegend(const std::vector<LegendEntry>&, double width, double scale, const TextMeasure&);

} // namespace lightcone::render
