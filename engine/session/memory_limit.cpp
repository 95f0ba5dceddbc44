#include "engine/session/memory_limit.h"

#include "engine/core/control_groups.h"

#include <algorithm>

namespace lightcone::session {

std::optional<std::uint64_t> memoryLeft(const std::filesystem::path& root)
{
    auto least = numberAfter(root / "proc/meminfo", "MemAvailable:");
    const auto limit = [&](std::optional<std::uint64_t> most, std::optional<std::uint64_t> used) {
        if (most) {
            const auto left = *most - std::min(*most, used.value_or(0));
            least = std::min(least.value_or(left), left);
        }
    };
    limit(numberAfter(root / "proc/self/limits", "Max address space"),
          numberAfter(root / "proc/self/status", "VmSize:"));
    for (const auto& group : controlGroups("memory", root)) {
        // The system can drop cached files, so only anonymous memory counts.
        const auto figures = group / "memory.stat";
        if (const auto most = numberAfter(group / "memory.limit_in_bytes")) {
            const auto used = numberAfter(figures, "total_rss ");
            limit(most, used);
            // Version 1 also tells the limits of the groups that a container does not see.
            limit(numberAfter(figures, "hierarchical_memory_limit "), used);
        } else {
            const auto used = numberAfter(figures, "anon ");
            limit(numberAfter(group / "memory.max"), used);
            limit(numberAfter(group / "memory.high"), used); // above it, the process stalls
        }
    }
    return least;
}

} // namespace lightcone::session
