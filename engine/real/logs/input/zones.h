#pragma once

#include "engine/real/logs/input/stamp.h"

#include <map>
#include <vector>

namespace lightcone::real::logs {

/// Two loggers on one host may both write local time, one with the time zone and one without. If
/// neighbouring lines of a file show this, converts the rarer kind of timestamp to the usual kind.
///
/// `files` holds the timestamps of each file, in file order. A `Stamped` has a `zone` like
/// Timestamp::zone, and the member that `time` points to.
template <class Stamped>
void reconcileTimeZones(const std::map<std::uint32_t, std::vector<Stamped*>>& files,
                        Duration Stamped::* time)
{
    const auto written = [time](const Stamped* each) {
        return each->*time + QuarterHours(each->zone.value_or(0));
    };
    std::int64_t moreWithZone = 0;
    for (const auto& file : files) {
        for (const auto* each : file.second) {
            moreWithZone += each->zone ? 1 : -1;
        }
    }
    for (const auto& [file, all] : files) {
        std::int64_t moreLocal = 0;
        std::optional<std::int8_t> local;
        for (std::size_t i = 1; i < all.size(); ++i) {
            const auto zone = all[i]->zone ? all[i]->zone : all[i - 1]->zone;
            if (zone.value_or(0) != 0 && !(all[i]->zone && all[i - 1]->zone)) {
                const auto step = abs(written(all[i]) - written(all[i - 1]));
                moreLocal += step < abs(all[i]->*time - all[i - 1]->*time) / 2 ? 1 : -1;
                local = local ? local : zone;
            }
        }
        for (std::size_t i = 0; moreLocal > 0 && i < all.size(); ++i) {
            local = all[i]->zone.value_or(0) != 0 ? all[i]->zone : local;
            const auto zone = moreWithZone <= 0 ? std::nullopt
                : all[i]->zone                  ? all[i]->zone
                                                : local;
            all[i]->*time = written(all[i]) - QuarterHours(zone.value_or(0));
            all[i]->zone = zone;
        }
    }
}

} // namespace lightcone::real::logs
