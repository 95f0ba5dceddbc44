#pragma once

#include "engine/real/logs/live/follow.h"
#include "engine/real/support/process/program.h"

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::real::logs {

/// A program whose standard output is a node's log.
struct LogCommand
{
    std::string node;
    support::process::Program program;
};

/// The logs to follow. Creating a plan starts nothing, so the user can review the plan first.
struct FollowPlan
{
    std::vector<std::string> paths{}; ///< files, folders and pipes; "-" is the standard input
    std::vector<LogCommand> commands{};
    std::string mapping{}; ///< the path of a mapping file; may be empty
};

/// Parses "NODE=COMMAND" and adds it to the plan. The command will run in `folder`.
Result<void> addLogCommand(FollowPlan&, std::string_view, const std::filesystem::path& folder);

/// Parses a plan. Each line is a path, NODE=COMMAND or a comment. Paths are relative to `folder`.
Result<FollowPlan> parseFollowPlan(std::string_view text, const std::filesystem::path& folder);

/// Reads a plan from a .follow file. Running the plan's commands needs the user's consent.
Result<FollowPlan> readFollowPlan(const std::string& path);

/// Returns a source of the plan's lines. The commands start with the first LineSource::read(), and
/// end when the thread of that call ends.
std::unique_ptr<LineSource> lineSourceOf(const FollowPlan&);

/// Starts a session that follows the plan's logs. A mapping or format in the options overrides the
/// plan's mapping.
Result<std::unique_ptr<session::Session>> followLogs(const FollowPlan&, FollowOptions);

} // namespace lightcone::real::logs
