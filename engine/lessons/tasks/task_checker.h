#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/lessons/tasks/task_status.h"
#include "engine/scenario/parser/exercises.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <memory>

namespace lightcone::lessons {

/// Checks an attempt at a task while the attempt's run grows.
class TaskChecker
{
public:
    /// Creates a checker for the events that follow `after`. `changedSettings` is true if the run's
    /// cluster line differs from the lesson's, which counts as the action `set`. An error has the
    /// line of the task's invalid part.
    static Result<TaskChecker> create(const scenario::parser::Task&, trace::TracePtr, EventId after,
                                      bool changedSettings = false);

    TaskChecker(TaskChecker&&) noexcept;
    TaskChecker& operator=(TaskChecker&&) noexcept;
    ~TaskChecker();

    /// Checks the events up to `last`, and the idle time from there until `now`. Returns the event
    /// at which the task was solved; none if it is unsolved. The cost grows with the new events,
    /// but "not linearizable" reads the whole history. Cancelling stops the reading of states, and
    /// leaves the checker unusable.
    EventId advance(const trace::StateSource&, EventId last, const Progress& = {},
                    Instant now = {});

    [[nodiscard]] const TaskStatus& status() const;

private:
    class Impl;
    explicit TaskChecker(std::unique_ptr<Impl>);

    std::unique_ptr<Impl> m_impl;
};

} // namespace lightcone::lessons
