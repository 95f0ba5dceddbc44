#pragma once

#include "engine/real/logs/import.h"
#include "engine/session/live_watch.h"
#include "engine/session/session.h"

#include <memory>
#include <string>
#include <string_view>

namespace lightcone::real::logs {

/// Receives the lines of growing logs. All functions are thread-safe.
///
/// `log` is the log's InputFile::name, such as "logs/n1.log" or "n1". It also names the node if the
/// lines do not. The first call that names a log adds the log, and may come at any time.
class LineSink
{
public:
    LineSink() = default;
    LineSink(const LineSink&) = delete;
    LineSink& operator=(const LineSink&) = delete;
    virtual ~LineSink() = default;

    /// Appends whole lines as they were read, each with its "\n", at most about a megabyte per
    /// call. Blocks while the import is too far behind, unless the session is closing.
    virtual void append(const std::string& log, std::string_view lines) = 0;

    /// Sets the state of the log's row in Snapshot::nodes. `why` is shown with any state.
    virtual void setState(const std::string& log, session::LiveNode::State, std::string why) = 0;

    /// Adds one sentence to the run's report, such as that the log was rotated.
    virtual void remark(const std::string& log, std::string sentence) = 0;
};

/// Produces the lines of growing logs.
class LineSource
{
public:
    LineSource() = default;
    LineSource(const LineSource&) = delete;
    LineSource& operator=(const LineSource&) = delete;
    virtual ~LineSource() = default;

    /// Passes new lines to the sink, or waits up to about 50 ms if there are none. One thread calls
    /// it in a loop. Returns false when no more lines can come.
    virtual bool read(LineSink&) = 0;
};

struct FollowOptions
{
    ImportOptions import{};

    /// Here `maxEvents` counts lines.
    session::WatchSettings watch{.maxEvents = 50'000};
};

/// Starts a session that follows the source, and returns at once, with an empty run. The session is
/// also a LiveWatch. Its snapshot is `finished` when the source has ended and all lines are shown.
/// While the lines cannot be imported, Snapshot::problem gives the reason. Fails only if the
/// options are invalid.
Result<std::unique_ptr<session::Session>> followLines(std::unique_ptr<LineSource>,
                                                      const FollowOptions&);

} // namespace lightcone::real::logs
