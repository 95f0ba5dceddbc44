#pragma once

#include "app/common/wrong_input.h"
#include "engine/core/output_file.h"

#include <cstddef>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>

/// What both command-line programs need to keep an output from replacing a valuable file.
namespace lightcone {

/// Ends the subcommand. `reason` continues the file's name: "is a scenario".
[[noreturn]] inline void refuseToReplace(const std::string& path, const std::string& reason)
{
    refuse(reason + ": expected another file for the output, or --force to replace it", path);
}

/// Returns the first bytes of the file that an output at `path` would replace. The result is empty
/// if no content would be lost. Ends the subcommand if the file cannot be read.
inline std::string headOfReplacedFile(const std::string& path)
{
    constexpr std::size_t headBytes = 1 << 18;
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored) || isWrittenDirectly(path)) {
        return {};
    }
    std::ifstream in(path, std::ios::binary);
    std::string head(headBytes, '\0');
    head.resize(static_cast<std::size_t>(in.read(head.data(), std::ssize(head)).gcount()));
    if (!in.is_open() || in.bad()) {
        refuseToReplace(path, "exists, but cannot be read");
    }
    return head;
}

/// Returns true if a file begins like the result of real::cluster::encodeSnapshot().
inline bool beginsLikeSnapshot(std::string_view head)
{
    return head.starts_with("LCSNP\r\n\x1A");
}

} // namespace lightcone
