#pragma once

#include <boost/describe/class.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Tells a disk from an older copy of it. It does no input or output, so real nodes and the
/// simulator run the same code. README.md has the reasoning.
namespace lightcone::faults::disk_guard {

struct Boot
{
    std::uint64_t id = 0; ///< no other boot has it, not even one of a copy
    std::uint64_t records = 0; ///< how many were durable when it began
    friend bool operator==(const Boot&, const Boot&) = default;
};
BOOST_DESCRIBE_STRUCT(Boot, (), (id, records))

/// An Ancestry keeps this many boots. Earlier ones are only counted.
constexpr std::size_t maxBoots = 256;

/// One moment in the life of a disk, and the boots that led to it.
struct Ancestry
{
    /// Higher for each disk with which an operator lets the member come back; 0 for its first.
    std::int64_t disk = 0;
    bool isReadmitted = false; ///< the operator has accepted an old copy as this disk
    std::uint64_t dropped = 0; ///< the number of boots before `boots`
    std::vector<Boot> boots{}; ///< oldest first
    std::uint64_t records = 0; ///< at least so many have become durable

    /// All other functions require this.
    [[nodiscard]] bool isValid() const;
    [[nodiscard]] std::uint64_t bootCount() const { return dropped + boots.size(); }
    void keepNewest(std::size_t count);

    /// Whether this is the same boot of the same disk, or a later one that began with all records.
    [[nodiscard]] bool descendsFrom(const Ancestry& earlier) const;

    friend bool operator==(const Ancestry&, const Ancestry&) = default;
};
BOOST_DESCRIBE_STRUCT(Ancestry, (), (disk, isReadmitted, dropped, boots, records))

/// Why the member with this name must not take part on the disk `now`; empty if it may.
std::string whyOutdated(std::string_view name, const Ancestry& known, const Ancestry& now);

/// All that releases up to 0.5 tell about a disk. An older copy can catch up with these numbers.
struct LegacyDiskCounters
{
    std::string directory{}; ///< its random id
    std::int64_t disk = 0;
    std::uint64_t boots = 0;
    std::uint64_t boot = 0; ///< the id of the newest
    std::uint64_t records = 0;
};
std::string whyOutdated(std::string_view name, const LegacyDiskCounters& known,
                        const LegacyDiskCounters& now);

} // namespace lightcone::faults::disk_guard
