#pragma once

#include "engine/render/diagram/diagram.h"
#include "engine/render/drawing/vocabulary.h"
#include "engine/render/timeline/log_changes.h"
#include "engine/trace/trace.h"

#include <optional>

/// Names the main change of a step, for the step's box.
namespace lightcone::render {

struct StepLabel
{
    std::vector<StepText> texts{}; ///< empty if the step has no notable change
    std::optional<ColorRole> color{}; ///< nullopt: the colour of the step's message
    Dash outline = Dash::Solid;
};

/// What is known about a step besides its event.
struct StepContext
{
    bool isBackground =
        false; ///< true under load, where only a new epoch or an unusual decision is named
    bool isLateReply = false; ///< true if a faint arrow says enough
    bool isAtRound = false; ///< true if a round's title names the epoch
    const LogChangeCache* changes = nullptr; ///< nullptr if the states are unknown
};

/// Returns the first of these that the step has: the milestones of the rules that name it, a new
/// role, a change of the log, another rule's milestone, or a reason to refuse or ignore a message.
/// A staged lesson gets only roles and reasons.
StepLabel labelOfStep(const trace::Trace&, EventId step, const StepContext&, const Vocabulary&);

/// Returns what an imported log says of the event: a new role, or else the line itself.
StepLabel labelOfLogLine(const trace::Trace&, EventId, const Vocabulary&);

} // namespace lightcone::render
