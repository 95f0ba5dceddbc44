#pragma once

#include <exception>
#include <string>
#include <string_view>

/// At its memory limit, a verb ends with a sentence that has file, line and limit.
namespace lightcone::cli {

/// Call it once, before threads start.
void guardMemory(std::string_view verb);

/// The file that the sentence names from now on. Its lines follow by themselves.
void setGuardedInput(const std::string& file);

/// So many runs share the memory. With more than one, the sentence also proposes fewer.
void setGuardedThreadCount(unsigned count);

/// Ends the program with the sentence if this exception comes from a lack of memory.
void endIfOutOfMemory(const std::exception&);

} // namespace lightcone::cli
