#pragma once

#include "engine/core/progress.h"
#include "engine/lessons/controls.h"
#include "engine/lessons/tasks/task_status.h"
#include "engine/session/session.h"

#include <array>
#include <cstdint>
#include <functional>
#include <string>
#include <variant>
#include <vector>

namespace lightcone::session {
class SessionCore;
} // namespace lightcone::session

/// What a LessonMachine asks of its host.
namespace lightcone::lessons {

struct LessonCommand
{
    enum class Kind : std::uint8_t {
        // For the session, which explains them.
        RunToNextStop,
        Step, ///< `number` steps
        RunFor, ///< `number` nanoseconds
        Answer, ///< `text`
        Pause,
        SetPace, ///< of a run that plays
        FollowScript, ///< if `number` is not 0
        Fork, ///< at `event`, named `text`
        SwitchTo, ///< the branch `number`
        RunVariant, ///< `scenario`, named `text`

        // For the player's controls and the views.
        StartPlayback, ///< from the cursor on, at the reader's pace
        StopPlayback,
        HideAfter, ///< views see the branch only up to `event` and `instant`
        HideNothing,
        MoveCursor, ///< to `event` and `instant`
        FollowEnd, ///< the same, and the cursor follows the end from there
    };
    Kind kind = Kind::Pause;
    EventId event{};
    Instant instant{};
    std::uint64_t number = 0;
    std::string text{};
    std::string scenario{};
    session::Pace pace{};
};

/// Does nothing for a command that is not for the session.
void sendToSession(session::Session&, const LessonCommand&);
void sendToSession(session::SessionCore&, const LessonCommand&);

/// Slow work, which any thread may do. It shares nothing with the machine that either changes.
struct LessonJob
{
    enum class Kind : std::uint8_t { Checking, Comparing };
    using Outcome = std::variant<TaskStatus, std::array<ChoiceMetrics, 2>>;
    Kind kind = Kind::Checking;
    std::uint64_t number = 0; ///< it can be cancelled once LessonMachine::requestedJob() is another
    std::function<Outcome(const Progress&)> run{};
};

struct LessonOutput
{
    std::vector<LessonCommand> commands{}; ///< to be executed in this order
    std::vector<LessonJob> jobs{};
    bool changed = false; ///< the stop, the text, the phase or the trial
};

} // namespace lightcone::lessons
