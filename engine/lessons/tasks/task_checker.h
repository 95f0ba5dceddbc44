#pragma once

#include "engine/core/error.h"
#include "engine/core/progress.h"
#include "engine/lessons/tasks/task_status.h"
#include "engine/scenario/parser/exercises.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <memory>

namespace lightcone::lessons {

/// Judges an attempt at a task while its run grows.
class TaskChecker
{
public:
    /// The attempt is what follows the event `after`. changedSettings: the run has another cluster
    /// line than the lesson, which counts as the act `set`. The error has the line of the task's
    /// part that cannot be read.
    static Result<TaskChecker> create(const scenario::parser::Task&, trace::TracePtr, EventId after,
                                      bool changedSettings = false);

    TaskChecker(TaskChecker&&) noexcept;
    TaskChecker& operator=(TaskChecker&&) noexcept;
    ~TaskChecker();

    /// Judges the events up to `last`, and the quiet time from there until `now`. Returns the event
    /// at which the task was solved; none if it is not. The cost grows with the new events, but
    /// "not linearizable" reads the whole history. Cancelling ends the reading of states. The judge
    /// is of no use after that.
    EventId advance(const trace::StateSource&, EventId last, const Progress& = {},
                    Instant now = {});

    [[nodiscard]] const TaskStatus& status() const;

private:
    class Impl;
    explicit TaskChecker(std::unique_ptr<Impl>);

    std::unique_ptr<Impl> m_impl;
};

} // namespace lightcone::lessons
