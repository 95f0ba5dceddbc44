#include "engine/core/processors.h"

#include "engine/core/control_groups.h"

#include <algorithm>
#include <array>
#include <sched.h>
#include <sstream>
#include <unistd.h>

namespace lightcone {

namespace {

std::uint64_t processorsByAffinity()
{
#ifdef __linux__
    std::array<cpu_set_t, 8> sets{}; // One set holds 1,024 CPUs, and Linux supports up to 8,192.
    if (::sched_getaffinity(0, sizeof sets, sets.data()) == 0) {
        return static_cast<std::uint64_t>(CPU_COUNT_S(sizeof sets, sets.data()));
    }
#endif
    return static_cast<std::uint64_t>(std::max(1L, ::sysconf(_SC_NPROCESSORS_ONLN)));
}

} // namespace

unsigned processorCount(const std::filesystem::path& root)
{
    auto count = processorsByAffinity();
    for (const auto& group : controlGroups("cpu", root)) {
        auto quota = numberAfter(group / "cpu.cfs_quota_us").value_or(0);
        auto period = numberAfter(group / "cpu.cfs_period_us").value_or(0);
        if (period == 0) {
            std::istringstream(textAfter(group / "cpu.max", "")) >> quota >> period;
        }
        if (quota != 0 && period != 0) {
            count = std::min(count, (quota + period - 1) / period);
        }
    }
    return static_cast<unsigned>(std::max<std::uint64_t>(count, 1));
}

} // namespace lightcone
