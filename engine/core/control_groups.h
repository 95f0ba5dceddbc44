#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone {

/// Returns the folders of the control groups (cgroups) that may limit this process: its own groups
/// and all their ancestors. Covers cgroup v2, and the given controller of cgroup v1. Tests pass a
/// root other than "/".
std::vector<std::filesystem::path> controlGroups(std::string_view controller,
                                                 const std::filesystem::path& root);

/// Finds the first line of a system file that begins with `label`, and returns the rest of that
/// line. Returns an empty string if there is no such line.
std::string textAfter(const std::filesystem::path& file, std::string_view label);

/// Returns the number at the start of textAfter(file, label), times 1024 if "kB" follows. Returns
/// nullopt for the values that mean no limit: "max", "unlimited", "-1".
std::optional<std::uint64_t> numberAfter(const std::filesystem::path& file,
                                         std::string_view label = {});

} // namespace lightcone
