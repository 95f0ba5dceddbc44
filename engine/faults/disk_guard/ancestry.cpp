#include "engine/faults/disk_guard/ancestry.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>

namespace lightcone::faults::disk_guard {

namespace {

/// Returns the boot in `later` that followed the newest boot of `earlier`. If `later` has dropped
/// that boot, returns the oldest boot that it still has.
const Boot& bootAfter(const Ancestry& later, const Ancestry& earlier)
{
    return later.boots[std::max(earlier.bootCount(), later.dropped) - later.dropped];
}

/// Returns true if `later` contains the newest boot of `earlier`. One comparison is enough, because
/// a boot's id stands for all boots before it. A boot that `later` has dropped is assumed to match.
bool hasNewestBootOf(const Ancestry& later, const Ancestry& earlier)
{
    const auto count = earlier.bootCount();
    return count <= later.bootCount()
        && (count <= later.dropped
            || later.boots[count - 1 - later.dropped].id == earlier.boots.back().id);
}

std::string otherDirectoryText(std::string_view name)
{
    return fmt::format("{} comes with another data directory than before, so it has forgotten "
                       "what it promised: give it back its data, or replace the member",
                       name);
}

std::string olderCopyText(std::string_view name, std::uint64_t boots)
{
    return fmt::format("{} has started on an older copy of its data, or runs twice: its data "
                       "directory has been started {} times already",
                       name, boots);
}

std::string lostWritesText(std::string_view name, std::uint64_t had, std::uint64_t has)
{
    return fmt::format("{} has lost writes that it confirmed: it had {}, and it has {}. Give it "
                       "back its data, or replace the member",
                       name, had, has);
}

} // namespace

bool Ancestry::isValid() const
{
    return !boots.empty() && boots.size() <= maxBoots && records >= boots.back().records
        && dropped < std::numeric_limits<std::uint64_t>::max() / 2;
}

void Ancestry::keepNewest(std::size_t count)
{
    if (boots.size() > count) {
        dropped += boots.size() - count;
        boots.erase(boots.begin(), boots.end() - static_cast<std::ptrdiff_t>(count));
    }
}

bool Ancestry::descendsFrom(const Ancestry& earlier) const
{
    return disk == earlier.disk && hasNewestBootOf(*this, earlier)
        && (bootCount() == earlier.bootCount()
            || bootAfter(*this, earlier).records >= earlier.records);
}

std::string whyOutdated(std::string_view name, const Ancestry& known, const Ancestry& now)
{
    if (now.disk > known.disk || now.descendsFrom(known)) {
        return {};
    }
    if (now.disk < known.disk) {
        return otherDirectoryText(name);
    }
    return hasNewestBootOf(now, known)
        ? lostWritesText(name, known.records, bootAfter(now, known).records)
        : fmt::format("{} has started on an older copy of its data, which lacks boot {} of its "
                      "data directory: give it back its data, or replace the member",
                      name, known.bootCount());
}

std::string whyOutdated(std::string_view name, const DiskCounters& known, const DiskCounters& now)
{
    if (now.disk > known.disk) {
        return {};
    }
    if (now.directory != known.directory) {
        return otherDirectoryText(name);
    }
    if (now.boots < known.boots || (now.boots == known.boots && now.boot != known.boot)) {
        return olderCopyText(name, known.boots);
    }
    return now.boot != known.boot && now.records < known.records
        ? lostWritesText(name, known.records, now.records)
        : std::string();
}

} // namespace lightcone::faults::disk_guard
