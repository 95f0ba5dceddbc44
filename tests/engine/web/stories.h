#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/web/storyboard.h"
#include "tests/resources/lessons.h"

#include <gmock/gmock.h>

namespace lightcone::web {

inline ExportSource sourceFor(session::Recording recording)
{
    ExportSource source;
    source.recording = std::move(recording);
    source.resources = LIGHTCONE_SOURCE_DIR "/resources";
    return source;
}

/// The run of a scenario's text.
inline ExportSource runOf(const std::string& text)
{
    return sourceFor(
        session::recordScenario(
            scenario::parser::preparePlan(scenario::parser::parseScenario(text).value()).value())
            .value());
}

/// A lesson with a text, a question, its answer, another text and the closing.
inline ExportSource quiz()
{
    return sourceFor(
        session::openRecording(LIGHTCONE_SOURCE_DIR "/tests/web/quiz.scenario").value());
}

inline std::vector<std::string> textsOf(const Storyboard& storyboard)
{
    std::vector<std::string> texts;
    for (const auto& step : storyboard.steps) {
        texts.push_back(step.text);
    }
    return texts;
}

/// Returns all texts of a drawing, each followed by a space.
inline std::string wordsOf(const render::Drawing& drawing)
{
    std::string words;
    for (const auto& item : drawing.items) {
        const auto* text = std::get_if<render::TextItem>(&item.shape);
        words += text != nullptr ? text->text + " " : "";
    }
    return words;
}

} // namespace lightcone::web
