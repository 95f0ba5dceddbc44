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

/// A program as it is started: directly, without a shell.
struct Program
{
    std::filesystem::path file; ///< absolute
    std::vector<std::string> arguments; ///< without the program itself
    std::filesystem::path folder; ///< where it runs
    std::optional<User> user{}; ///< as whom it runs, if not as we do; only root may choose

    [[nodiscard]] std::string text() const; ///< "python3 broadcast.py"
};

/// Finds the program that the first word names: a path, or a name in PATH. The error says what is
/// missing.
Result<Program> findProgram(const std::vector<std::string>& words,
                            const std::filesystem::path& folder);

/// Splits a command at blanks. Single or double quotes keep blanks in a word; no other character
/// has a meaning.
Result<std::vector<std::string>> splitCommand(std::string_view command);

} // namespace lightcone::real::support::process
