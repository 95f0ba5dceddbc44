#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <string>

/// A drawing as text: for the script that paints it, and for a screen reader.
namespace lightcone::web {

/// A JSON string of one line and valid UTF-8.
std::string jsonText(std::string_view);

/// README.md in this folder has the format.
std::string shapesAsJson(const render::Drawing&);

/// The words of the drawing, by what they belong to. For a timeline, its newest messages.
std::string descriptionOf(const render::Drawing&, bool isTimeline, const trace::Trace&,
                          const trace::ClusterState&, const render::Vocabulary&);

} // namespace lightcone::web
