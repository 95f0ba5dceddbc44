#pragma once

#include "app/cli/arguments.h"
#include "engine/session/session.h"

#include <map>
#include <memory>
#include <string>

/// The `watch` subcommand on logs that grow.
namespace lightcone::cli {

void addFollowOptions(Options&);

/// Returns true if the arguments name logs, and not addresses.
bool asksToFollow(const Options&);

std::unique_ptr<session::Session> watchLogs(const Options&);

/// Prints the changes in the logs' states to stderr. Keep `printed` between calls.
void printLogStates(const session::Snapshot&, const Options&,
                    std::map<std::string, std::string>& printed);

} // namespace lightcone::cli
