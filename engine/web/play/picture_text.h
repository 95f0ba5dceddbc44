#pragma once

#include "engine/render/drawing/drawing.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/trace/state.h"
#include "engine/trace/trace.h"

#include <string>

/// Converts a drawing to text, for the script that paints it and for screen readers.
namespace lightcone::web {

/// Returns the text as a JSON string on one line, in valid UTF-8.
std::string jsonText(std::string_view);

/// Returns the drawing's shapes as JSON. README.md in this folder has the format.
std::string shapesAsJson(const render::Drawing&);

/// Returns a description for screen readers: the drawing's texts, grouped by the element that they
/// belong to. For a timeline, describes the newest messages.
std::string descriptionOf(const render::Drawing&, bool isTimeline, const trace::Trace&,
                          const trace::ClusterState&, const render::Vocabulary&);

} // namespace lightcone::web
