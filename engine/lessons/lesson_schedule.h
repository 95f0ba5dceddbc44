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
    Duration appearsAfter{}; ///< from the beginning of the lesson
    Duration displayTime{}; ///< its reading time, with a question's choices and a verdict's answer
    scenario::pacing::Focus focus{};
    std::vector<std::string> choices{}; ///< of a question and its verdict
    std::string answer{}; ///< the right choice; empty if there is none
    std::vector<std::string> coveredFields{}; ///< the state fields that decide a question
};

/// How a lesson is told at the automatic pace.
struct LessonSchedule
{
    std::vector<ScheduledText> texts;
    Duration longestWait{}; ///< the longest time in which the picture stands still and there is
                            ///< nothing to read
    Duration length{};
};

/// The recording must come from recordScenario() or a real system. The texts are translated.
LessonSchedule scheduleOf(const session::Recording&,
                          const scenario::parser::ScenarioTranslation& = {});

} // namespace lightcone::lessons
