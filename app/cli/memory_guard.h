#pragma once

#include <exception>
#include <string>
#include <string_view>

/// Ends a subcommand that reaches its memory limit, with a message that names the file, the line
/// and the limit.
namespace lightcone::cli {

/// Installs the guard. Call it once, before threads start.
void guardMemory(std::string_view verb);

/// Sets the file that the message names from now on. The guard tracks the line by itself.
void setGuardedInput(const std::string& file);

/// Sets how many parallel runs share the memory. With more than one, the message also suggests
/// fewer.
void setGuardedThreadCount(unsigned count);

/// Ends the program with the message if this exception was caused by a lack of memory.
void endIfOutOfMemory(const std::exception&);

} // namespace lightcone::cli
