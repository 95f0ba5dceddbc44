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

/// The logs to follow. Making a plan starts nothing, so it can be shown first.
struct FollowPlan
{
    std::vector<std::string> paths{}; ///< files, folders and pipes; "-" is the standard input
    std::vector<LogCommand> commands{};
    std::string mapping{}; ///< a path; may be empty
};

/// Adds "NODE=COMMAND", to be run in that folder.
Result<void> addLogCommand(FollowPlan&, std::string_view, const std::filesystem::path& folder);

/// Each line is a path, NODE=COMMAND or a comment. Paths are relative to the folder.
Result<FollowPlan> parseFollowPlan(std::string_view text, const std::filesystem::path& folder);

/// The same for a .follow file. Its commands need the user's consent.
Result<FollowPlan> readFollowPlan(const std::string& path);

/// The commands start with the first read(), and end with its thread.
std::unique_ptr<LineSource> lineSourceOf(const FollowPlan&);

/// A mapping or format in the options overrides the plan's mapping.
Result<std::unique_ptr<session::Session>> followLogs(const FollowPlan&, FollowOptions);

} // namespace lightcone::real::logs
