#include "engine/cluster/admin/health.h"

#include <algorithm>
#include <fmt/format.h>
#include <tuple>

namespace lightcone::cluster {

namespace {

/// Whether a member has been behind for `stallSeconds` without any progress.
bool isStalled(const NodeStatus& status, std::int64_t othersBefore)
{
    // Some roles, such as a monitor, keep no log and stay at 0.
    const bool follows = status.committed > 0 || status.role == "follower"
        || status.role == "learner" || status.role == "joining";
    return follows && status.committed == status.committedBefore && status.committed < othersBefore;
}

/// One warning is enough: the settings for the longest round trip fit all others.
void warnOfRoundTrip(ClusterHealth& health)
{
    const auto& worst = *std::ranges::max_element(health.members, {}, [](const MemberHealth& each) {
        return std::pair(!each.status.roundTripWarning.empty(), each.status.roundTripMicroseconds);
    });
    if (!worst.status.roundTripWarning.empty()) {
        health.warnings.push_back(worst.status.roundTripWarning);
    }
}

/// Statuses are taken at different moments, and a new leader must first learn what is committed.
/// So only what a member had committed `stallSeconds` ago counts.
bool isAhead(const NodeStatus& status, const NodeStatus& leader)
{
    return leader.leads && leader.roleSeconds >= 2 && leader.committed >= 0
        && std::min(status.committed, status.committedBefore) > leader.committed;
}

/// What is wrong with a voting member's log; empty if nothing is.
std::string problemOfLog(const MemberHealth& member, const MemberHealth& best,
                         std::int64_t committed, std::int64_t committedBefore)
{
    const auto& status = member.status;
    if (isAhead(status, best.status)) {
        return fmt::format("{0} is ahead of its leader {1}, at entry {2} against {3}, so "
                           "acknowledged writes may be lost: stop {0}, and run 'lightcone-node "
                           "inspect' on it",
                           member.name, best.name, status.committed, best.status.committed);
    }
    // An election takes less than a second.
    if (best.status.leads && status.roleSeconds >= 2
        && (status.role == "candidate" || status.role == "preCandidate")) {
        return member.name + " does not hear the leader " + best.name;
    }
    if (isStalled(status, committedBefore)) {
        return fmt::format("{} has stayed at entry {} of {} for at least {} s", member.name,
                           status.committed, committed, stallSeconds);
    }
    return status.role == "joining" ? member.name + " is not in the view yet" : "";
}

} // namespace

void conclude(ClusterHealth& health)
{
    if (health.members.empty()) {
        return;
    }
    warnOfRoundTrip(health);
    // A deposed leader may not know it yet, so the newest term decides.
    const auto& best = *std::ranges::max_element(health.members, {}, [](const MemberHealth& each) {
        return std::tuple(each.status.leads, each.status.termNumber, each.status.committed);
    });
    health.leader = best.status.leads ? best.name : "";
    std::int64_t committed = -1;
    std::int64_t committedBefore = -1;
    bool allReport = true;
    for (auto& member : health.members) {
        committed = std::max(committed, member.status.committed);
        committedBefore = std::max(committedBefore, member.status.committedBefore);
        allReport = allReport && (!member.whyDown.empty() || member.status.upSeconds >= 0);
        member.removed = std::ranges::any_of(health.members, [&](const MemberHealth& other) {
            return std::ranges::count(other.status.removed, member.name) != 0;
        });
        member.votes = !member.removed
            && (best.status.voters.empty()
                || std::ranges::count(best.status.voters, member.name) != 0);
    }
    // Leaderless strategies commit no log, and Paxos needs no leader for a single value.
    const bool isSingle = std::ranges::any_of(
        health.members, [](const MemberHealth& each) { return each.status.role == "proposer"; });
    const bool needsPrimary = std::ranges::any_of(health.members, [](const MemberHealth& each) {
        return each.status.role == "backup" || each.status.role == "fenced";
    });
    if (health.leader.empty() && allReport && !isSingle
        && (committed > 0 || needsPrimary || !best.status.voters.empty())) {
        health.problems.emplace_back("no member leads");
    }
    for (auto& member : health.members) {
        const auto& status = member.status;
        member.lag =
            status.committed > 0 || !status.voters.empty() ? committed - status.committed : -1;
        if (member.votes && !member.whyDown.empty()) {
            health.problems.push_back(member.name + " is not reached: " + member.whyDown);
        }
        if (auto problem = problemOfLog(member, best, committed, committedBefore);
            member.votes && !problem.empty()) {
            health.problems.push_back(std::move(problem));
        }
        if (member.whyDown.empty() && status.upSeconds < 0) {
            health.problems.push_back(member.name + " answers, but its build reports no status");
        }
        for (const auto& alarm : status.alarms) {
            health.problems.push_back(member.name + ": " + alarm);
        }
        for (const auto& name : status.unreached) {
            if (const auto* other = health.member(name);
                other != nullptr && other->whyDown.empty()) {
                health.problems.push_back(member.name + " has no connection to " + name);
            }
        }
    }
}

std::string ageText(std::int64_t seconds)
{
    for (const auto& [size, unit] : {std::pair(86400, "d"), {3600, "h"}, {60, "min"}}) {
        if (seconds / size >= 2) {
            return fmt::format("{} {}", seconds / size, unit);
        }
    }
    return seconds < 0 ? "-" : fmt::format("{} s", seconds);
}

} // namespace lightcone::cluster
