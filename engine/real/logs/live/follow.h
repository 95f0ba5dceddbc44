#pragma once

#include "engine/real/logs/import.h"
#include "engine/session/live_watch.h"
#include "engine/session/session.h"

#include <memory>
#include <string>
#include <string_view>

namespace lightcone::real::logs {

/// Takes the lines of logs that grow. `log` is a log's Input::name, which also names its node if
/// the lines do not: "logs/n1.log" or "n1". A log begins at any time, with the first call that
/// names it. Safe on any thread.
class LineSink
{
public:
    LineSink() = default;
    LineSink(const LineSink&) = delete;
    LineSink& operator=(const LineSink&) = delete;
    virtual ~LineSink() = default;

    /// Whole lines as they were read, each with its "\n", at most about a megabyte. It waits while
    /// the import is too far behind, but not once the session is closing.
    virtual void append(const std::string& log, std::string_view lines) = 0;

    /// For the log's row in Snapshot::nodes. `why` is shown with any state.
    virtual void setState(const std::string& log, session::LiveNode::State, std::string why) = 0;

    /// One sentence for the report of the run, such as that the log was rotated.
    virtual void remark(const std::string& log, std::string sentence) = 0;
};

/// Where the lines come from.
class LineSource
{
public:
    LineSource() = default;
    LineSource(const LineSource&) = delete;
    LineSource& operator=(const LineSource&) = delete;
    virtual ~LineSource() = default;

    /// Passes on what is new, and waits up to about 50 ms if nothing is. One thread calls it again
    /// and again. False if no line can come any more.
    virtual bool read(LineSink&) = 0;
};

struct FollowOptions
{
    ImportOptions import{};

    /// `mostEvents` counts lines.
    session::WatchSettings watch{.maxEvents = 50'000};
};

/// Returns at once, with an empty run. The session is also a LiveWatch. Its snapshot is `finished`
/// when the source has ended and all lines are shown. While the lines cannot be imported,
/// Snapshot::problem says why. The error is about the options.
Result<std::unique_ptr<session::Session>> followLines(std::unique_ptr<LineSource>,
                                                      const FollowOptions&);

} // namespace lightcone::real::logs
