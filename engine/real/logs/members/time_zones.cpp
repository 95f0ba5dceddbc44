#include "engine/real/logs/members/clusters.h"

#include <algorithm>

namespace lightcone::real::logs {
namespace {

using namespace std::chrono_literals;

/// Returns the time at which the member first campaigned or voted in each term. All members do so
/// at nearly the same moment, so these times reveal clock offsets.
std::map<std::uint64_t, Timestamp> votingTimesOf(const std::vector<MemberLine*>& lines)
{
    std::map<std::uint64_t, Timestamp> times;
    for (const auto* line : lines) {
        const auto* facts = line->meaning != nullptr ? &line->meaning->facts : nullptr;
        if (facts != nullptr && line->stamp && facts->ballot && !facts->preVote
            && (facts->role == RaftRole::Candidate || line->meaning->grantsVote)) {
            times.try_emplace(*facts->ballot, *line->stamp);
        }
    }
    return times;
}

/// Returns the median offset between two members' voting times if it matches a time zone
/// difference, and zero otherwise.
Duration zoneBetween(const std::map<std::uint64_t, Timestamp>& own,
                     const std::map<std::uint64_t, Timestamp>& reference)
{
    std::vector<Duration> differences;
    for (const auto& [term, stamp] : own) {
        if (const auto other = reference.find(term);
            other != reference.end() && other->second.since == stamp.since) {
            differences.push_back(other->second.time - stamp.time);
        }
    }
    if (differences.empty()) {
        return {};
    }
    std::ranges::sort(differences);
    const auto median = differences[differences.size() / 2];
    const Duration zone = std::chrono::round<QuarterHours>(median);
    return abs(median - zone) < 30s && abs(zone) <= 26h ? zone : Duration();
}

} // namespace

std::map<NodeId, Duration> zoneShiftsOf(const LinesOfMembers& members)
{
    std::map<NodeId, std::map<std::uint64_t, Timestamp>> times;
    for (const auto& [member, lines] : members) {
        times[member] = votingTimesOf(lines);
    }
    const auto reference =
        std::ranges::max_element(times, {}, [](const auto& each) { return each.second.size(); });
    std::map<NodeId, Duration> shifts;
    std::map<Duration, std::size_t> counts;
    Duration usual{};
    for (const auto& [member, own] : times) {
        if (!own.empty()) {
            const auto shift = shifts[member] = zoneBetween(own, reference->second);
            ++counts[shift];
            usual = counts[shift] > counts[usual] ? shift : usual;
        }
    }
    for (auto& each : shifts) {
        each.second -= usual;
    }
    return shifts;
}

} // namespace lightcone::real::logs
