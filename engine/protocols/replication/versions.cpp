#include "engine/protocols/replication/versions.h"

#include <algorithm>
#include <utility>

namespace lightcone::protocols::replication {
namespace {

constexpr std::uint32_t namesPerDisk = 100; ///< exceeds the max number of nodes

/// Returns true if `a` wins under last-writer-wins: compares the timestamps, and then the dots.
bool isNewer(const Version& a, const Version& b)
{
    return std::pair(a.at, a.dot) > std::pair(b.at, b.dot);
}

bool replaces(const Version& a, const Version& b, Versioning versioning)
{
    return versioning == Versioning::VectorClock ? a.context.contains(b.dot) : isNewer(a, b);
}

} // namespace

NodeId writerOf(NodeId node, std::uint64_t disk)
{
    constexpr std::uint32_t disks = UINT32_MAX / namesPerDisk - 1;
    const auto rest = static_cast<std::uint32_t>(disk % disks);
    return NodeId((rest == 0 ? disks : rest) * namesPerDisk + node.value);
}

NodeId coordinatorOf(const Dot& dot)
{
    return NodeId(dot.node.value % namesPerDisk);
}

bool Clock::contains(const Dot& dot) const
{
    const auto known = upTo.find(dot.node);
    return (known != upTo.end() && dot.number <= known->second) || beyond.contains(dot);
}

std::uint64_t Clock::newestOf(NodeId node) const
{
    const auto known = upTo.find(node);
    auto newest = known == upTo.end() ? 0 : known->second;
    for (const auto& dot : beyond) {
        newest = dot.node == node ? std::max(newest, dot.number) : newest;
    }
    return newest;
}

void Clock::add(const Dot& dot)
{
    if (!dot.node || contains(dot)) {
        return;
    }
    beyond.insert(dot);
    const auto known = upTo.find(dot.node);
    auto number = known == upTo.end() ? 0 : known->second;
    const auto before = number;
    while (beyond.erase(Dot{dot.node, number + 1}) > 0) {
        ++number;
    }
    if (number != before) {
        upTo[dot.node] = number;
    }
}

void Clock::add(const Clock& clock)
{
    for (const auto& [node, number] : clock.upTo) {
        auto& mine = upTo[node];
        mine = std::max(mine, number);
    }
    auto dots = std::exchange(beyond, {});
    dots.insert(clock.beyond.begin(), clock.beyond.end());
    for (const auto& dot : dots) {
        add(dot);
    }
    // A gap may have closed: move numbers that are now consecutive from `beyond` to `upTo`.
    for (auto& [node, number] : upTo) {
        while (beyond.erase(Dot{node, number + 1}) > 0) {
            ++number;
        }
    }
}

bool mergeInto(Siblings& siblings, const Siblings& more, Versioning versioning)
{
    bool changed = false;
    for (const auto& version : more) {
        const bool known = std::any_of(siblings.begin(), siblings.end(), [&](const auto& each) {
            return each.dot == version.dot || replaces(each, version, versioning);
        });
        if (known) {
            continue;
        }
        siblings.erase(
            std::remove_if(siblings.begin(), siblings.end(),
                           [&](const auto& each) { return replaces(version, each, versioning); }),
            siblings.end());
        const auto place =
            std::lower_bound(siblings.begin(), siblings.end(), version,
                             [](const Version& a, const Version& b) { return a.dot < b.dot; });
        siblings.insert(place, version);
        changed = true;
    }
    return changed;
}

bool covers(const Siblings& siblings, const Siblings& needed, Versioning versioning)
{
    return std::all_of(needed.begin(), needed.end(), [&](const Version& version) {
        return std::any_of(siblings.begin(), siblings.end(), [&](const auto& each) {
            return each.dot == version.dot || replaces(each, version, versioning);
        });
    });
}

Clock contextOf(const Siblings& siblings)
{
    Clock context;
    for (const auto& version : siblings) {
        context.add(version.context);
        context.add(version.dot);
    }
    return context;
}

std::vector<std::string> valuesOf(const Siblings& siblings)
{
    std::vector<std::string> values;
    for (const auto& version : siblings) {
        if (version.value) {
            values.push_back(*version.value);
        }
    }
    std::sort(values.begin(), values.end());
    values.erase(std::unique(values.begin(), values.end()), values.end());
    return values;
}

std::size_t bytesOfKey(const std::string& key, const Siblings& versions)
{
    auto bytes = key.size();
    for (const auto& version : versions) {
        bytes += version.value ? version.value->size() : 0;
    }
    return bytes;
}

} // namespace lightcone::protocols::replication
