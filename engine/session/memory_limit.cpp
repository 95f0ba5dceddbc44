#include "engine/session/memory_limit.h"

#include <algorithm>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>

namespace lightcone::session {

namespace {

/// The rest of the first line that begins with `label`.
std::string textAfter(const std::filesystem::path& file, std::string_view label)
{
    std::ifstream in(file);
    for (std::string line; std::getline(in, line);) {
        if (line.starts_with(label)) {
            return line.substr(label.size());
        }
    }
    return {};
}

/// Nothing for "max" and "unlimited".
std::optional<std::uint64_t> bytesAfter(const std::filesystem::path& file, std::string_view label)
{
    const auto text = textAfter(file, label);
    std::uint64_t number = 0;
    if (!(std::istringstream(text) >> number)) {
        return std::nullopt;
    }
    return text.ends_with("kB") ? number * 1024 : number;
}

} // namespace

std::optional<std::uint64_t> memoryLeft(const std::filesystem::path& root)
{
    auto least = bytesAfter(root / "proc/meminfo", "MemAvailable:");
    const auto limit = [&](std::optional<std::uint64_t> most, std::optional<std::uint64_t> used) {
        if (most && used) {
            const auto left = *most - std::min(*most, *used);
            least = std::min(least.value_or(left), left);
        }
    };
    limit(bytesAfter(root / "proc/self/limits", "Max address space"),
          bytesAfter(root / "proc/self/status", "VmSize:"));
    auto group = root / "sys/fs";
    for (const auto& part :
         std::filesystem::path("cgroup" + textAfter(root / "proc/self/cgroup", "0::"))) {
        group /= part;
        // The system can drop cached files, so only anonymous memory counts.
        limit(bytesAfter(group / "memory.max", ""), bytesAfter(group / "memory.stat", "anon "));
    }
    return least;
}

} // namespace lightcone::session
