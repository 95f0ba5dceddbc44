#include "engine/session/native/memory_limit.h"

#include "engine/core/control_groups.h"
#include "engine/session/native/resident_memory.h"

#include <algorithm>

namespace lightcone::session {

namespace {

using KnownBytes = std::optional<std::uint64_t>;

KnownBytes leftWithin(KnownBytes minimum, KnownBytes maximum, KnownBytes used)
{
    if (!maximum) {
        return minimum;
    }
    const auto left = *maximum - std::min(*maximum, used.value_or(0));
    return std::min(minimum.value_or(left), left);
}

} // namespace

std::optional<std::uint64_t> memoryLeft(const std::filesystem::path& root)
{
    return leftWithin(residentMemoryLeft(root),
                      numberAfter(root / "proc/self/limits", "Max address space"),
                      numberAfter(root / "proc/self/status", "VmSize:"));
}

std::optional<std::uint64_t> residentMemoryLeft(const std::filesystem::path& root)
{
    auto minimum = numberAfter(root / "proc/meminfo", "MemAvailable:");
    const auto limit = [&](KnownBytes maximum, KnownBytes used) {
        minimum = leftWithin(minimum, maximum, used);
    };
    limit(numberAfter(root / "proc/self/limits", "Max resident set"),
          numberAfter(root / "proc/self/status", "VmRSS:"));
    for (const auto& group : controlGroups("memory", root)) {
        // The system can drop cached files, so only anonymous memory counts.
        const auto figures = group / "memory.stat";
        if (const auto upperLimit = numberAfter(group / "memory.limit_in_bytes")) {
            const auto used = numberAfter(figures, "total_rss ");
            limit(upperLimit, used);
            // cgroup v1 also reports the limits of parent groups that a container cannot see.
            limit(numberAfter(figures, "hierarchical_memory_limit "), used);
        } else {
            const auto used = numberAfter(figures, "anon ");
            limit(numberAfter(group / "memory.max"), used);
            limit(numberAfter(group / "memory.high"), used); // the process stalls above this limit
        }
    }
    return minimum;
}

} // namespace lightcone::session
