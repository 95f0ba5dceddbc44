#include "engine/faults/disk_guard/guard.h"

#include <algorithm>
#include <utility>

namespace lightcone::faults::disk_guard {

namespace {

/// A limit that is far above the size of any cluster.
constexpr std::size_t maxMembers = 4096;

/// The maximum number of disks that are remembered for one member. A replaced disk is remembered,
/// because peers may have worked with two copies of it.
constexpr std::size_t maxDisks = 8;

/// Keeps only the newest `maxDisks` disks, and drops the disks before the last readmitted disk. By
/// readmitting a copy, the operator abandons all other histories of that member.
void dropSupersededDisks(std::vector<Ancestry>& disks)
{
    auto first = disks.size() - std::min(disks.size(), maxDisks);
    for (auto i = first; i < disks.size(); ++i) {
        first = disks[i].isReadmitted ? i : first;
    }
    disks.erase(disks.begin(), disks.begin() + static_cast<std::ptrdiff_t>(first));
}

} // namespace

bool isValid(const KnownAncestries& knowledge)
{
    const auto isOutOfOrder = [](const Ancestry& a, const Ancestry& b) { return a.disk >= b.disk; };
    return knowledge.size() <= maxMembers && std::ranges::all_of(knowledge, [&](const auto& each) {
               const auto& disks = each.second;
               return each.first && !disks.empty() && disks.size() <= maxDisks
                   && std::ranges::all_of(disks, &Ancestry::isValid)
                   && std::ranges::adjacent_find(disks, isOutOfOrder) == disks.end();
           });
}

AncestryGuard::AncestryGuard(NodeId self, KnownAncestries stored)
    : m_self(self)
    , m_known(std::move(stored))
{
}

void AncestryGuard::boot(std::int64_t disk, Boot boot, bool isReadmitted)
{
    auto& disks = m_known[m_self];
    if (disks.empty() || disks.back().disk != disk) {
        // Only an operator can give a new number to a disk that has booted before, so such a disk
        // counts as readmitted.
        disks = {Ancestry{disk, isReadmitted || !disks.empty()}};
    }
    auto& own = disks.back();
    own.boots.push_back(boot);
    own.records = boot.records;
    own.keepNewest(maxBoots);
}

std::string AncestryGuard::whyRefused(std::string_view name, NodeId peer, const Ancestry& now) const
{
    const auto found = m_known.find(peer);
    return found == m_known.end() ? std::string() : whyOutdated(name, found->second.back(), now);
}

AncestryGuard::MergeResult AncestryGuard::merge(const KnownAncestries& theirs)
{
    for (const auto& [member, disks] : theirs) {
        for (const auto& disk : disks) {
            if (contradicts(member, disk)) {
                return {member};
            }
        }
    }
    MergeResult heard;
    for (const auto& [member, disks] : theirs) {
        for (const auto& disk : disks) {
            heard.hasNewBoots = mergeAncestry(member, disk) || heard.hasNewBoots;
        }
    }
    return heard;
}

bool AncestryGuard::contradicts(NodeId member, const Ancestry& theirs) const
{
    if (member == m_self && theirs.disk >= ownAncestry().disk) {
        return !ownAncestry().descendsFrom(theirs);
    }
    const auto found = m_known.find(member);
    if (found == m_known.end()) {
        return false;
    }
    const auto known = std::ranges::find(found->second, theirs.disk, &Ancestry::disk);
    return known != found->second.end() && !known->descendsFrom(theirs)
        && !theirs.descendsFrom(*known);
}

/// Merges a peer's knowledge of a member's disk. Returns true if `theirs` contains a new boot.
bool AncestryGuard::mergeAncestry(NodeId member, const Ancestry& theirs)
{
    if (m_known.size() >= maxMembers && !m_known.contains(member)) {
        return false;
    }
    auto& disks = m_known[member];
    const auto known = std::ranges::lower_bound(disks, theirs.disk, {}, &Ancestry::disk);
    if (known == disks.end() || known->disk != theirs.disk) {
        disks.insert(known, theirs);
        dropSupersededDisks(disks);
        return disks.front().disk <= theirs.disk;
    }
    if (theirs.bootCount() > known->bootCount()) {
        *known = theirs;
        return true;
    }
    if (theirs.bootCount() == known->bootCount()) {
        known->records = std::max(known->records, theirs.records);
    }
    return false;
}

bool AncestryGuard::updateRecordCount(NodeId member, std::uint64_t boot, std::uint64_t records)
{
    const auto found = m_known.find(member);
    if (found == m_known.end()) {
        return true;
    }
    auto& known = found->second.back();
    if (known.boots.back().id == boot) {
        known.records = std::max(known.records, records);
        return true;
    }
    const auto earlier = std::ranges::find(known.boots, boot, &Boot::id);
    return earlier == known.boots.end() || records <= std::next(earlier)->records;
}

void AncestryGuard::forgetOthers()
{
    m_known = KnownAncestries{{m_self, {ownAncestry()}}};
}

} // namespace lightcone::faults::disk_guard
