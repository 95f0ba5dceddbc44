#pragma once

#include "engine/render/drawing/label.h"
#include "tests/engine/lessons/stops.h"

#include <stdexcept>

/// For tests of boards that need more than a lesson's stops.
namespace lightcone::render {

/// A scenario's run, and its board at the end.
struct DrawnRun
{
    explicit DrawnRun(const std::string& text)
        : recording(session::recordScenario(
                        scenario::parser::preparePlan(scenario::parser::parseScenario(text).value())
                            .value())
                        .value())
        , about(recording.trace->about())
        , state(recording.states->at(EventId(recording.trace->size())))
    {
    }

    [[nodiscard]] Board board(double width = 470, double height = 324) const
    {
        TopologyOptions options;
        options.width = width;
        options.height = height;
        options.now = state.now;
        return render::drawBoard(about, state, recording.trace.get(), options, SvgMeasure());
    }

    [[nodiscard]] std::vector<std::string> texts() const { return allTexts(board().drawing); }

    /// Returns the labels of all messages that are refusals.
    [[nodiscard]] std::set<std::string> refusals() const
    {
        std::set<std::string> labels;
        const auto& trace = *recording.trace;
        for (EventId id(1); id.value <= trace.size(); ++id.value) {
            if (trace[id].kind == trace::Kind::Send && voiceOf(trace, id) == node::Voice::Refusal) {
                labels.insert(labelOf(trace, id, {}).text);
            }
        }
        return labels;
    }

    session::Recording recording;
    trace::RunInfo about;
    trace::ClusterState state;
};

/// The first item with this text.
inline const DrawingItem& itemSaying(const Drawing& drawing, std::string_view message)
{
    for (const auto& item : drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && text->text == message) {
            return item;
        }
    }
    throw std::invalid_argument("the drawing does not say " + std::string(message));
}

/// Returns the texts at the same height as the first text that equals `message`, from left to
/// right.
inline std::vector<std::string> textsLevelWith(const Drawing& drawing, std::string_view message)
{
    const double y = std::get<TextItem>(itemSaying(drawing, message).shape).at.y;
    std::multimap<double, std::string> level;
    for (const auto& item : drawing.items) {
        const auto* text = std::get_if<TextItem>(&item.shape);
        if (text != nullptr && std::abs(text->at.y - y) < 4) {
            level.emplace(text->at.x, text->text);
        }
    }
    std::vector<std::string> texts;
    for (const auto& [x, text] : level) {
        texts.push_back(text);
    }
    return texts;
}

} // namespace lightcone::render
