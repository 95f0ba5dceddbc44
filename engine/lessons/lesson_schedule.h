#pragma once

#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/lessons/outline.h"
#include "engine/scenario/pacing/focus.h"
#include "engine/scenario/parser/scenario_translation.h"
#include "engine/session/runner/recording.h"

#include <cstdint>
#include <string>
#include <vector>

namespace lightcone::lessons {

/// A text at which a lesson stops.
struct ScheduledText
{
    using Kind = StopPoint::Kind;
    Kind kind = Kind::Text;
    std::string text;
    EventId at{};
    Duration appearsAfter{}; ///< measured from the beginning of the lesson
    /// The reading time, including a question's choices or a verdict's answer.
    Duration displayTime{};
    scenario::pacing::Focus focus{};
    std::vector<std::string> choices{}; ///< for a question and for its verdict
    std::string answer{}; ///< the right choice; empty if there is none
    std::vector<std::string> coveredFields{}; ///< the state fields that decide a question
};

/// The timing of a lesson under autoplay.
struct LessonSchedule
{
    std::vector<ScheduledText> texts;
    Duration longestWait{}; ///< the longest time in which the picture stands still and there is
                            ///< nothing to read
    Duration length{};
};

/// Computes a lesson's schedule, with translated texts. The recording must come from
/// recordScenario() or from a real system.
LessonSchedule scheduleOf(const session::Recording&,
                          const scenario::parser::ScenarioTranslation& = {});

} // namespace lightcone::lessons
