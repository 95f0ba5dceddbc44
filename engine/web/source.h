#pragma once

#include "engine/session/runner/recording.h"

#include <filesystem>
#include <functional>
#include <string>

namespace lightcone::web {

/// What is passed on: a lesson, or a stretch of any run.
struct ExportSource
{
    session::Recording recording{};
    EventId first{}; ///< none: from the beginning
    EventId last{}; ///< none: to the end
    bool wholeLesson = false; ///< a lesson goes on after `last`, because it is still being told
    std::filesystem::path file{}; ///< a scenario's translation stands beside it
    std::string language = "en";
    std::filesystem::path resources{}; ///< the folder with `scenarios`, `theme` and `web`
    bool solutions = true; ///< a page shows the solutions of tasks

    bool play = false; ///< a page runs the engine, if it can. It then has the whole run
    std::string scenario{}; ///< that repeats the run with its acts; empty: the trace's own

    /// Is told of each line of the lesson that has failed, and of why a page stays a film. The
    /// export is still written.
    std::function<void(const Error&)> warn{};

    std::string version{}; ///< of the program, for a report
};

} // namespace lightcone::web
