#pragma once

#include "app/cli/arguments.h"
#include "engine/session/session.h"

#include <map>
#include <memory>
#include <string>

/// `watch` on logs that grow.
namespace lightcone::cli {

void addFollowOptions(Options&);

/// Whether the words are logs, not addresses.
bool asksToFollow(const Options&);

std::unique_ptr<session::Session> watchLogs(const Options&);

/// Prints to stderr what has changed about the logs. `printed` is kept between calls.
void printLogStates(const session::Snapshot&, const Options&,
                    std::map<std::string, std::string>& printed);

} // namespace lightcone::cli
