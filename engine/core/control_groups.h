#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone {

/// The folders of the control groups that may limit this process: its own groups and all above
/// them, of version 2 and of this controller of version 1. Tests pass another root than "/".
std::vector<std::filesystem::path> controlGroups(std::string_view controller,
                                                 const std::filesystem::path& root);

/// The rest of the first line of a system file that begins with `label`.
std::string textAfter(const std::filesystem::path& file, std::string_view label);

/// The number that this text begins with; "kB" after it counts 1024. Nothing for the words that
/// mean no limit: "max", "unlimited", "-1".
std::optional<std::uint64_t> numberAfter(const std::filesystem::path& file,
                                         std::string_view label = {});

} // namespace lightcone
