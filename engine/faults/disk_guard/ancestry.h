#pragma once

#include <boost/describe/class.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Distinguishes a disk from an older copy of the same disk. This code does no I/O, so real nodes
/// and the simulator share it. README.md explains the design.
namespace lightcone::faults::disk_guard {

struct Boot
{
    std::uint64_t id = 0; ///< unique among all boots, including boots of copies
    std::uint64_t records = 0; ///< the number of durable records when the boot began
    friend bool operator==(const Boot&, const Boot&) = default;
};
BOOST_DESCRIBE_STRUCT(Boot, (), (id, records))

/// An Ancestry keeps this many of the newest boots, and only counts the earlier boots.
constexpr std::size_t maxBoots = 256;

/// The history of a disk up to one moment: its boots and its number of durable records.
struct Ancestry
{
    /// The disk's generation: 0 for a member's first disk, and higher for each disk with which an
    /// operator readmits the member.
    std::int64_t disk = 0;
    bool isReadmitted = false; ///< true if an operator has accepted an old copy as this disk
    std::uint64_t dropped = 0; ///< the number of boots before `boots`
    std::vector<Boot> boots{}; ///< oldest first
    std::uint64_t records = 0; ///< a lower bound on the number of durable records

    /// Returns true if the members are consistent. All other functions require a valid Ancestry.
    [[nodiscard]] bool isValid() const;
    [[nodiscard]] std::uint64_t bootCount() const { return dropped + boots.size(); }
    void keepNewest(std::size_t count);

    /// Returns true if this ancestry continues `earlier`: it is in the same boot of the same disk,
    /// or in a later boot that began with all the records of `earlier`.
    [[nodiscard]] bool descendsFrom(const Ancestry& earlier) const;

    friend bool operator==(const Ancestry&, const Ancestry&) = default;
};
BOOST_DESCRIBE_STRUCT(Ancestry, (), (disk, isReadmitted, dropped, boots, records))

/// Returns why the member `name` must not participate with the disk `now`, given the previously
/// `known` state of its disk. Returns an empty string if the member may participate.
std::string whyOutdated(std::string_view name, const Ancestry& known, const Ancestry& now);

/// The counters that releases up to 0.5 report about a disk. They are weaker than an Ancestry,
/// because an older copy can catch up with them.
struct DiskCounters
{
    std::string directory{}; ///< the data directory's random id
    std::int64_t disk = 0;
    std::uint64_t boots = 0;
    std::uint64_t boot = 0; ///< the id of the newest boot
    std::uint64_t records = 0;
};
std::string whyOutdated(std::string_view name, const DiskCounters& known, const DiskCounters& now);

} // namespace lightcone::faults::disk_guard
