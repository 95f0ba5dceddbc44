#pragma once

#include "engine/core/error.h"

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <sys/types.h>
#include <vector>

namespace lightcone::real::support::process {

struct User
{
    uid_t id = 0;
    gid_t group = 0;
};

/// Describes how to start a program. The program is started directly, without a shell.
struct Program
{
    std::filesystem::path file; ///< an absolute path
    std::vector<std::string> arguments; ///< without the program itself
    std::filesystem::path folder; ///< the working directory
    /// The user to run as, if not the current one; only root may set this.
    std::optional<User> user{};

    [[nodiscard]] std::string text() const; ///< "python3 broadcast.py"
};

/// Finds the program that the first word names, either as a path or as a name in PATH. The error
/// describes what is missing.
Result<Program> findProgram(const std::vector<std::string>& words,
                            const std::filesystem::path& folder);

/// Splits a command at blanks. Single or double quotes keep blanks within a word; no other
/// character is special.
Result<std::vector<std::string>> splitCommand(std::string_view command);

} // namespace lightcone::real::support::process
