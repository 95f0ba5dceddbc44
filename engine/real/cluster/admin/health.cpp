#include "engine/real/cluster/admin/health.h"

#include "engine/real/cluster/host/advice/advice.h"
#include "engine/trace/duration_text.h"
#include "engine/trace/symptom_log.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <tuple>

namespace lightcone::real::cluster {

namespace {

using trace::Symptom;

/// Returns true if the member has been behind for `stallSeconds` without any progress.
bool isStalled(const NodeStatus& status, std::int64_t othersBefore)
{
    // Some roles, such as a monitor, keep no log and stay at 0.
    const bool follows = status.committed > 0 || status.role == "follower"
        || status.role == "learner" || status.role == "joining";
    return follows && status.committed == status.committedBefore && status.committed < othersBefore;
}

/// Adds a warning for the member with the longest round trip. One warning is enough, because
/// timeouts that fit the longest round trip fit all others. An overloaded cluster gets no warning,
/// because its round trips are mostly queueing delay.
void warnOfRoundTrip(ClusterHealth& health)
{
    const auto& worst = *std::ranges::max_element(health.members, {}, [](const MemberHealth& each) {
        return std::pair(!each.status.roundTripWarning.empty(), each.status.roundTripMicroseconds);
    });
    const bool isOverloaded = std::ranges::any_of(health.members, [](const MemberHealth& each) {
        return std::ranges::any_of(each.status.conditions, [](const auto& condition) {
            return condition.name == "overloaded";
        });
    });
    if (!worst.status.roundTripWarning.empty() && !isOverloaded) {
        health.symptoms.push_back(
            {"roundTrip", "", "", worst.status.roundTripWarning, Symptom::Level::Warning});
    }
}

/// Returns true if the member has committed more than the leader. Statuses are taken at different
/// moments, and a new leader must first learn the commit index. So this compares the member's
/// commit index of `stallSeconds` ago, and ignores a leader that is younger than 2 s.
bool isAhead(const NodeStatus& status, const NodeStatus& leader)
{
    return leader.roleSeconds >= 2 && leader.committed >= 0
        && std::min(status.committed, status.committedBefore) > leader.committed;
}

bool isPaused(const MemberHealth& member)
{
    return std::ranges::contains(member.status.conditions, pausedCondition, &Symptom::name);
}

/// Returns false for a leader that may have been deposed without knowing it. It is normal for other
/// members to be ahead of such a leader.
bool isCurrentLeader(const ClusterHealth& health, const MemberHealth& leader)
{
    return leader.status.leads && !isPaused(leader)
        && std::ranges::none_of(health.members, [&](const MemberHealth& each) {
               return each.status.termNumber > leader.status.termNumber
                   && each.status.committed > leader.status.committed;
           });
}

/// Returns the problem with a voting member's log, or a Symptom with an empty name if there is
/// none.
Symptom symptomOfLog(const ClusterHealth& health, const MemberHealth& member,
                     const MemberHealth& best, std::int64_t committed, std::int64_t committedBefore)
{
    const auto& status = member.status;
    const auto& name = member.name;
    const bool hasLeader = isCurrentLeader(health, best);
    if (hasLeader && isAhead(status, best.status)) {
        return {"ahead", name, "",
                fmt::format("{0} is ahead of its leader {1}, at entry {2} against {3}, so "
                            "acknowledged writes may be lost: stop {0}, and run 'lightcone-node "
                            "inspect' on it",
                            name, best.name, status.committed, best.status.committed)};
    }
    // A member that an operator has paused or cut off is expected to fall behind.
    const auto level = isPaused(member) || !status.cutFrom.empty() ? Symptom::Level::Warning
                                                                   : Symptom::Level::Alarm;
    // An election takes less than a second, so a member that has been a candidate for two seconds
    // does not hear the leader.
    if (hasLeader && status.roleSeconds >= 2
        && (status.role == "candidate" || status.role == "preCandidate")) {
        return {"behind", name, "", name + " does not hear the leader " + best.name, level};
    }
    if (isStalled(status, committedBefore)) {
        return {"behind", name, "",
                fmt::format("{} has stayed at entry {} of {} for at least {}", name,
                            status.committed, committed, ageText(stallSeconds)),
                level};
    }
    return status.role == "joining"
        ? Symptom{"behind", name, "", name + " is not in the view yet", level}
        : Symptom{};
}

/// Adds the symptoms that a responding member reports in its own status.
void addReported(ClusterHealth& health, const MemberHealth& member)
{
    const auto& status = member.status;
    const auto& name = member.name;
    auto& all = health.symptoms;
    for (const auto& each : status.conditions) {
        if (each.name != pausedCondition) { // a pause is listed below, as an injected fault
            const auto text = each.name == "refuses"
                ? each.text + "; " + adviceFor(Diagnosis::Refused)
                : each.text;
            all.push_back(
                {each.name, name, each.peer, fmt::format("{}: {}", name, text), each.level});
        }
    }
    for (const auto& peer : status.unreached) {
        const auto* other = health.member(peer);
        if (other != nullptr && other->whyDown.empty() && !isPaused(*other) && !isPaused(member)) {
            all.push_back({trace::disconnectedSymptom, name, peer,
                           fmt::format("{} has no connection to {}", name, peer)});
        }
    }
    for (const auto& fault : status.faults) {
        Symptom injected{trace::injectedSymptom, "", fault.line,
                         fmt::format("'{}' was injected by {}; 'lightcone-cli heal' ends it",
                                     fault.line, fault.by.empty() ? "an operator" : fault.by),
                         Symptom::Level::Warning};
        if (std::ranges::none_of(all, [&](const auto& each) { return each.isSame(injected); })) {
            all.push_back(std::move(injected));
        }
    }
}

struct QuorumRequirement
{
    std::vector<const MemberHealth*> among{};
    std::int64_t count = 0;
};

/// Returns the quorums that the cluster needs: a majority of the voters, and the quorums that a
/// node has reported from the protocol's card. A card cannot list the voters, because they change
/// while the cluster runs.
std::vector<QuorumRequirement> needsOf(const ClusterHealth& health,
                                       const std::vector<std::string>& voters,
                                       const boost::json::value& reported)
{
    constexpr std::size_t maxNeeds = 16;
    std::vector<QuorumRequirement> needs;
    const auto add = [&](const auto& isAmong, std::int64_t count) {
        QuorumRequirement need;
        for (const auto& member : health.members) {
            if (isAmong(member)) {
                need.among.push_back(&member);
            }
        }
        need.count = std::clamp<std::int64_t>(count, 0, std::ssize(need.among));
        needs.push_back(std::move(need));
    };
    if (!voters.empty()) {
        add([](const MemberHealth& member) { return member.votes; }, std::ssize(voters) / 2 + 1);
    }
    for (const auto& each : reported.is_array() ? reported.get_array() : boost::json::array()) {
        boost::system::error_code ignored;
        const auto* among = each.find_pointer("/among", ignored);
        const auto* count = each.find_pointer("/count", ignored);
        if (among != nullptr && among->is_array() && count != nullptr && count->is_int64()
            && needs.size() < maxNeeds) {
            const auto isNamed = [&](const MemberHealth& member) {
                return std::ranges::contains(among->get_array(), boost::json::value(member.name));
            };
            add(isNamed, count->get_int64());
        }
    }
    return needs;
}

/// Returns true if both members are running, and no injected pause or cut separates them.
bool areInTouch(const MemberHealth& one, const MemberHealth& other)
{
    return one.whyDown.empty() && other.whyDown.empty() && !isPaused(one) && !isPaused(other)
        && !std::ranges::contains(one.status.cutFrom, other.name)
        && !std::ranges::contains(other.status.cutFrom, one.name);
}

/// Raises an alarm if injected faults leave no quorum. The faults remain mere warnings as long as
/// some member of the first quorum can reach enough members for every quorum in `needs`.
void noteTooFewLeft(ClusterHealth& health, const std::vector<QuorumRequirement>& needs)
{
    if (std::ranges::none_of(health.members, [](const MemberHealth& each) {
            return isPaused(each) || !each.status.cutFrom.empty();
        })) {
        return;
    }
    if (needs.empty() || needs.front().among.empty()) {
        health.symptoms.push_back(
            {"unknownNeeds", "", "", "whether enough members are left", Symptom::Level::Unwatched});
        return;
    }
    // The best result of any member: how many quorums it reaches, and how many members it reaches
    // of the first quorum that it misses.
    std::pair<std::size_t, std::int64_t> best;
    for (const auto* centre : needs.front().among) {
        std::size_t met = 0;
        std::int64_t left = 0;
        for (; met < needs.size(); ++met) {
            left = std::ranges::count_if(
                needs[met].among, [&](const auto* each) { return areInTouch(*centre, *each); });
            if (left < needs[met].count) {
                break;
            }
        }
        if (met == needs.size()) {
            return;
        }
        best = std::max(best, {met, left});
    }
    const auto& unmet = needs[best.first];
    std::vector<std::string> names;
    std::ranges::transform(unmet.among, std::back_inserter(names), &MemberHealth::name);
    health.symptoms.push_back(
        {"tooFewLeft", "", "",
         names.size() == 1
             ? fmt::format("the cluster needs {}, which is out of reach", names.front())
             : fmt::format("the cluster needs {} of {}, but has {} within reach", unmet.count,
                           fmt::join(names, ", "), best.second)});
}

/// Returns the names of the running voters whose status reports this method of comparing data.
std::vector<std::string> membersThat(const ClusterHealth& health, std::string_view comparison)
{
    std::vector<std::string> names;
    for (const auto& member : health.members) {
        if (member.votes && member.whyDown.empty() && member.status.comparison == comparison) {
            names.push_back(member.name);
        }
    }
    return names;
}

/// Returns the replicas whose data equals that of the first replica, directly or transitively. Both
/// replicas of a pair must report the equality, because each one alone knows whether the comparison
/// covered its whole log.
std::vector<std::string> equalToFirst(const ClusterHealth& health,
                                      const std::vector<std::string>& replicas)
{
    const auto names = [&](const std::string& member, const std::string& other) {
        return std::ranges::contains(health.member(member)->status.equalTo, other);
    };
    std::vector<std::string> equal{replicas.front()};
    for (std::size_t i = 0; i < equal.size(); ++i) {
        for (const auto& other : replicas) {
            if (!std::ranges::contains(equal, other) && names(other, equal[i])
                && names(equal[i], other)) {
                equal.push_back(other);
            }
        }
    }
    return equal;
}

void concludeComparison(ClusterHealth& health, const std::vector<std::string>& replicas)
{
    std::vector<std::string> largest;
    for (auto rest = replicas; !rest.empty(); rest.erase(rest.begin())) {
        if (auto equal = equalToFirst(health, rest); equal.size() > largest.size()) {
            largest = std::move(equal);
        }
    }
    std::vector<std::string> equal;
    std::vector<std::string> others;
    std::vector<std::int64_t> indexes;
    for (const auto& name : replicas) {
        if (largest.size() > 1 && std::ranges::contains(largest, name)) {
            equal.push_back(name);
            indexes.push_back(health.member(name)->status.equalAt);
        } else {
            others.push_back(name);
        }
    }
    if (!equal.empty()) {
        const auto [first, last] = std::ranges::minmax(indexes);
        health.checked.push_back(fmt::format("{} had the same data at entry {}{}", namesText(equal),
                                             first, first == last ? "" : " or later"));
    }
    if (!others.empty()) {
        health.unchecked.push_back("no comparison has confirmed the data of " + namesText(others));
        health.isComparing = replicas.size() > 1;
    }
}

void concludeChecks(ClusterHealth& health)
{
    const auto replicas = membersThat(health, comparesByHash);
    const auto mayBeReplica = [](const MemberHealth& each) {
        return each.votes && each.status.comparison != nothingToCompare;
    };
    if (std::ranges::count_if(health.members, mayBeReplica) > 1) {
        concludeComparison(health, replicas);
        if (const auto others = membersThat(health, cannotCompare); !others.empty()) {
            health.unchecked.push_back(
                fmt::format("the data of {} cannot be compared, because no common log says when "
                            "it must be equal",
                            namesText(others)));
        }
    }
}

} // namespace

void evaluateHealth(ClusterHealth& health, const boost::json::value& needs)
{
    if (health.members.empty()) {
        return;
    }
    warnOfRoundTrip(health);
    // A deposed leader may still claim to lead, so choose the leader with the newest term.
    const auto& best = *std::ranges::max_element(health.members, {}, [](const MemberHealth& each) {
        return std::tuple(each.status.leads, each.status.termNumber, each.status.committed);
    });
    health.leader = best.status.leads && !isPaused(best) ? best.name : "";
    std::int64_t committed = -1;
    std::int64_t committedBefore = -1;
    for (auto& member : health.members) {
        committed = std::max(committed, member.status.committed);
        committedBefore = std::max(committedBefore, member.status.committedBefore);
        member.removed = std::ranges::any_of(health.members, [&](const MemberHealth& other) {
            return std::ranges::contains(other.status.removed, member.name);
        });
        member.votes = !member.removed
            && (best.status.voters.empty()
                || std::ranges::contains(best.status.voters, member.name));
    }
    // Some clusters are healthy without a leader: leaderless strategies commit no log, and
    // single-value Paxos has only proposers.
    const bool isSingle = std::ranges::any_of(
        health.members, [](const MemberHealth& each) { return each.status.role == "proposer"; });
    const bool awaitsLeader = std::ranges::any_of(health.members, [](const MemberHealth& each) {
        const auto& role = each.status.role;
        return role == "backup" || role == "fenced" || role == "follower";
    });
    if (health.leader.empty() && !isSingle
        && (committed > 0 || awaitsLeader || !best.status.voters.empty())) {
        const bool allAnswer = std::ranges::all_of(health.members, [](const MemberHealth& each) {
            return !each.votes || each.whyDown.empty();
        });
        health.symptoms.push_back(
            {.name = trace::leaderlessSymptom,
             .text = allAnswer ? "no member leads" : "no member leads among those that answer"});
    }
    noteTooFewLeft(health, needsOf(health, best.status.voters, needs));
    for (auto& member : health.members) {
        const auto& status = member.status;
        member.lag =
            status.committed > 0 || !status.voters.empty() ? committed - status.committed : -1;
        if (member.votes && !member.whyDown.empty()) {
            health.symptoms.push_back({trace::unreachedSymptom, member.name, "",
                                       member.name + " is not reached: " + member.whyDown});
        }
        if (auto symptom = symptomOfLog(health, member, best, committed, committedBefore);
            member.votes && !symptom.name.empty()) {
            health.symptoms.push_back(std::move(symptom));
        }
        if (member.whyDown.empty()) {
            addReported(health, member);
        }
    }
    for (const auto& each : health.symptoms) {
        if (each.level != Symptom::Level::Unwatched) {
            (each.level == Symptom::Level::Alarm ? health.problems : health.warnings)
                .push_back(each.text);
        }
    }
    concludeChecks(health);
}

std::string ageText(std::int64_t seconds)
{
    // The number comes from a node, and may not fit a Duration.
    const std::chrono::seconds age(
        std::min<std::int64_t>(seconds, Duration::max() / std::chrono::seconds(1)));
    return seconds < 0 ? "-" : trace::durationText(age, std::chrono::seconds(1));
}

} // namespace lightcone::real::cluster
