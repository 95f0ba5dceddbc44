#include "engine/explain/episodes/request/segment_groups.h"

#include "engine/analysis/requests/aftermath.h"
#include "engine/analysis/requests/request_activity.h"

#include <algorithm>
#include <array>

namespace lightcone::explain::episodes {
namespace {

using analysis::requests::PathSegment;
using analysis::requests::RootCause;

bool isInTransit(const PathSegment& segment)
{
    return segment.resource != trace::Resource::None
        ? segment.kind == PathSegment::Kind::Work
        : segment.kind == PathSegment::Kind::Travel || segment.kind == PathSegment::Kind::Disk;
}

bool isInQueue(const PathSegment& segment)
{
    return segment.resource != trace::Resource::None && !isInTransit(segment);
}

bool isPauseOfClient(const PathSegment& segment)
{
    return segment.kind == PathSegment::Kind::Retry && isClient(segment.node);
}

bool isWaitOfNode(const PathSegment& segment)
{
    return !isClient(segment.node) && segment.cause && !segment.cause->waits.empty()
        && !isClient(segment.cause->waits.front().node);
}

bool hasCardText(const PathSegment& segment)
{
    return segment.cause && !segment.cause->waits.empty() && segment.cause->waits.back().row != 0;
}

/// Returns a key that is equal for groups that would get nearly the same sentence.
auto topicOfGroup(const SegmentGroup& group)
{
    const auto& segment = group.main;
    const bool isRoutine = group.kind == SegmentGroup::Kind::Routine;
    const bool isWaiting = group.kind == SegmentGroup::Kind::Waiting;
    const bool hasRow = (isWaiting || group.kind == SegmentGroup::Kind::Hindered) && segment.cause
        && !segment.cause->waits.empty();
    const auto* wait = hasRow ? &segment.cause->waits.back() : nullptr;
    // Include the node in the key, because waits in the queues of two different nodes are separate
    // topics.
    const bool isOfNode = wait != nullptr && !segment.cause->beliefs.empty();
    return std::tuple(group.kind, isOfNode ? wait->node : NodeId{},
                      !isRoutine && segment.kind == PathSegment::Kind::ClientQueue,
                      !isRoutine && segment.cause ? segment.cause->faults
                                                  : analysis::requests::FaultIds{},
                      wait != nullptr ? wait->row : 0,
                      isWaiting && !hasRow ? std::pair(segment.kind, segment.node)
                                           : std::pair(PathSegment::Kind::Unknown, NodeId{}));
}

SegmentGroup groupOfSegment(const PathSegment& segment)
{
    // A root cause does not always hinder a message. For example, the compensating messages of a
    // saga carry the cause of its failure, but nothing delays them.
    const bool isHindered = hasRootCauses(segment.cause)
        && ((!isInTransit(segment) && !isInQueue(segment)) || segment.isOfFailedTry
            || std::ranges::any_of(segment.cause->rootCauses, &RootCause::onlyDelays));
    const auto kind = isHindered ? SegmentGroup::Kind::Hindered
        : isInTransit(segment)   ? SegmentGroup::Kind::Routine
                                 : SegmentGroup::Kind::Waiting;
    return {kind,
            segment.from,
            segment.to,
            segment,
            segment.length(),
            segment.cause ? segment.cause->faults : analysis::requests::FaultIds{}};
}

void addGroupsOfSegment(std::vector<SegmentGroup>& all, PathSegment segment,
                        const analysis::requests::FaultConditions& conditions)
{
    if (segment.kind == PathSegment::Kind::Work && segment.cause && !segment.cause->beliefs.empty()
        && !std::ranges::contains(segment.cause->rootCauses, segment.node, &RootCause::node)) {
        // Faults of other nodes can fill this node's queue, but they do not slow down its work.
        segment.cause = nullptr;
    }
    const auto over = aftermathBeginOf(segment, conditions);
    auto rest = segment;
    segment.to = rest.from = over;
    if (segment.from < segment.to) {
        segment.cause =
            withStoppedPeer(segment.cause, segment.from + segment.length() / 2, conditions);
        all.push_back(groupOfSegment(segment));
    }
    if (rest.from < rest.to) {
        const auto stop = rest.kind == PathSegment::Kind::Stopped
            ? crashOrPauseOf(rest.node, rest.from + rest.length() / 2, conditions)
            : nullptr;
        rest.cause = stop ? stop : rest.cause;
        all.push_back(groupOfSegment(rest));
        if (!stop && all.back().kind == SegmentGroup::Kind::Hindered) {
            all.back().kind = SegmentGroup::Kind::Aftermath;
        }
    }
}

void absorbGroup(SegmentGroup& into, const SegmentGroup& other)
{
    into.from = std::min(into.from, other.from);
    into.to = std::max(into.to, other.to);
}

/// Returns true if the two groups can share a sentence. That includes the attempts of a client that
/// tries one node after another, and meets the same faults in different ways.
bool continuesGroup(const SegmentGroup& before, const SegmentGroup& next)
{
    const auto isOfClient = [](const SegmentGroup& each) {
        return each.kind == SegmentGroup::Kind::Hindered && isClient(each.main.node)
            && each.main.kind != PathSegment::Kind::ClientQueue;
    };
    const auto covers = [](const SegmentGroup& one, const SegmentGroup& other) {
        return one.faults == other.faults
            || (hasCardText(one.main) && one.mainDuration > other.mainDuration / 3
                && std::ranges::includes(one.faults, other.faults));
    };
    return topicOfGroup(before) == topicOfGroup(next)
        || (isOfClient(before) && isOfClient(next)
            && (covers(before, next) || covers(next, before)));
}

void joinEqualGroups(std::vector<SegmentGroup>& all)
{
    // To represent a group, prefer a segment for which the card has a text. Also prefer a wait to
    // the client's back-off after it.
    const auto rankOf = [](const PathSegment& segment) {
        return std::tuple(hasCardText(segment), segment.cause ? segment.cause->faults.size() : 0,
                          isPauseOfClient(segment) ? segment.length() / 4 : segment.length());
    };
    std::vector<SegmentGroup> joined;
    for (auto& each : all) {
        while (!joined.empty() && continuesGroup(joined.back(), each)) {
            const auto& last = joined.back();
            absorbGroup(each, last);
            each.mainDuration += last.mainDuration;
            analysis::requests::addFaults(each.faults, last.faults);
            if (rankOf(last.main) >= rankOf(each.main)) {
                each.main = last.main;
            }
            joined.pop_back();
        }
        joined.push_back(std::move(each));
    }
    all = std::move(joined);
}

/// Merges each group that is shorter than `minimum` into the preceding group. Also merges a
/// client's back-off if the same wait continues after it. The first and the last group are kept.
void dropShortGroups(std::vector<SegmentGroup>& all, Duration minimum)
{
    for (auto& each : all) {
        if (each.length() < minimum) {
            each.kind = SegmentGroup::Kind::Routine;
            each.faults.clear();
        }
    }
    joinEqualGroups(all);
    const auto drop = [&all](auto goes) {
        std::vector<SegmentGroup> kept;
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (i > 0 && i + 1 < all.size() && goes(kept.back(), all[i], all[i + 1])) {
                absorbGroup(kept.back(), all[i]);
                kept.back().mainDuration += all[i].length();
            } else {
                kept.push_back(all[i]);
            }
        }
        all = std::move(kept);
        joinEqualGroups(all);
    };
    drop([&](const SegmentGroup&, const SegmentGroup& each, const SegmentGroup&) {
        return each.length() < minimum;
    });
    drop([](const SegmentGroup& before, const SegmentGroup& each, const SegmentGroup& after) {
        return each.kind == SegmentGroup::Kind::Routine && isPauseOfClient(before.main)
            && each.length() < before.length() && topicOfGroup(before) == topicOfGroup(after);
    });
    drop([](const SegmentGroup& before, const SegmentGroup& each, const SegmentGroup& after) {
        return isPauseOfClient(each.main) && before.kind == SegmentGroup::Kind::Hindered
            && ((each.kind == SegmentGroup::Kind::Aftermath && before.main.node == after.main.node)
                || (isWaitOfNode(before.main) && isWaitOfNode(after.main)))
            && topicOfGroup(before) == topicOfGroup(after);
    });
}

/// Merges the two adjacent groups for which the merge hides the least time. Groups with the same
/// faults are preferred.
void joinClosestGroups(std::vector<SegmentGroup>& all)
{
    const auto lossAt = [&](std::size_t i) {
        const auto shorter = std::min(all[i].length(), all[i + 1].length());
        return all[i].faults == all[i + 1].faults ? shorter / 8 : shorter;
    };
    std::size_t best = 0;
    for (std::size_t i = 1; i + 1 < all.size(); ++i) {
        best = lossAt(i) < lossAt(best) ? i : best;
    }
    if (all[best + 1].mainDuration > all[best].mainDuration) {
        std::swap(all[best], all[best + 1]);
    }
    absorbGroup(all[best], all[best + 1]);
    analysis::requests::addFaults(all[best].faults, all[best + 1].faults);
    all.erase(all.begin() + static_cast<std::ptrdiff_t>(best + 1));
    joinEqualGroups(all);
}

/// If the group waits for a real node that was also silent to the observer, adds that silence as a
/// fault. The reason for the silence is unknown.
void addSilences(SegmentGroup& group, const analysis::requests::FaultConditions& conditions)
{
    const auto& segment = group.main;
    const bool waits = segment.cause && !segment.cause->waits.empty();
    const auto peers = waits ? segment.cause->waits.back().peers : std::vector{segment.peer};
    if (peers.size() == 1) {
        for (const auto& silence :
             conditions.during(group.from, group.to,
                               analysis::requests::FaultCondition::Kind::Silent, peers.front())) {
            analysis::requests::addFaults(group.faults, {silence.event});
        }
    }
}

/// Corrects the routine groups that contain short waits. If the waits add up to much time, the
/// group becomes a wait or joins a neighbour with the same faults. A group in which no message
/// travels also joins its neighbour.
void reviseRoutines(std::vector<SegmentGroup>& all, std::span<const PathSegment> segments,
                    Duration longestRoutine)
{
    for (auto each = all.begin(); each != all.end();) {
        Duration waited{};
        PathSegment longest;
        for (auto segment :
             each->kind == SegmentGroup::Kind::Routine ? segments : segments.first(0)) {
            segment.from = std::max(segment.from, each->from);
            segment.to = std::min(segment.to, each->to);
            if (segment.from < segment.to && !isInTransit(segment)) {
                waited += segment.length();
                longest = segment.length() > longest.length() ? segment : longest;
            }
        }
        const bool addsUp = waited > longestRoutine / 2 && waited > each->length() / 4;
        const auto beside = each == all.begin() ? each + 1 : each - 1;
        const bool belongsBeside = beside != all.end()
            && (addsUp ? hasRootCauses(longest.cause)
                        && std::ranges::includes(beside->faults, longest.cause->faults)
                       : waited == each->length());
        if (addsUp && !belongsBeside) {
            auto waiting = groupOfSegment(longest);
            absorbGroup(waiting, *each);
            *each = std::move(waiting);
        } else if (belongsBeside) {
            absorbGroup(*beside, *each);
            each = all.erase(each);
            continue;
        } else if (waited > each->length() / 2) {
            each->mainDuration = each->length() - waited;
        }
        ++each;
    }
}

void addRoute(SegmentGroup& group, std::span<const PathSegment> segments)
{
    for (const auto& segment : segments) {
        if (segment.to <= group.from || segment.from >= group.to) {
            continue;
        }
        group.disks +=
            segment.kind == PathSegment::Kind::Disk ? segment.length() : Duration::zero();
        for (const auto node : {segment.node, segment.peer}) {
            if (node && isInTransit(segment)
                && (group.route.empty() || group.route.back() != node)) {
                group.route.push_back(node);
            }
        }
    }
    if (group.route.empty()) {
        group.route = {group.main.node};
    }
}

/// Sets the group's queue to its longest queue wait, or else to a queue that dropped the request
/// because of overload.
void addQueue(SegmentGroup& group, std::span<const PathSegment> segments)
{
    auto& queue = group.queue;
    for (const auto& segment : segments) {
        // Ignore a brief queue wait if the group's sentence is about another kind of wait.
        const bool isReported = isInQueue(group.main)
            || (hasRootCauses(segment.cause)
                && std::ranges::any_of(segment.cause->rootCauses, &RootCause::onlyDelays));
        if (isReported && isInQueue(segment) && segment.to > group.from && segment.from < group.to
            && segment.length() > queue.to - queue.from) {
            queue = {segment.resource, segment.node, segment.peer,
                     segment.from,     segment.to,   segment.event};
        }
    }
    if (queue.resource == trace::Resource::None && group.main.cause) {
        for (const auto& each : group.main.cause->rootCauses) {
            if (each.isOverload()) {
                queue = {
                    .resource = trace::Resource::Cpu, .node = each.node, .overflow = each.evidence};
            }
        }
    }
}

/// A client's attempts share a group, which is described by a node's answer such as "knew no
/// leader". That answer does not account for the time that the client waited for silent nodes.
void subtractSilentAttempts(SegmentGroup& group, std::span<const PathSegment> segments)
{
    if (!isClient(group.main.node) || !hasCardText(group.main)) {
        return;
    }
    auto rest = group.length();
    for (const auto& each : segments) {
        if (each.kind == PathSegment::Kind::Silence && isClient(each.node) && !hasCardText(each)) {
            rest -= std::max(std::min(each.to, group.to) - std::max(each.from, group.from),
                             Duration::zero());
        }
    }
    group.mainDuration = std::min(group.mainDuration, rest);
}

} // namespace

std::string_view toText(SegmentGroup::Kind kind)
{
    constexpr std::array<std::string_view, 4> names{"routine", "waiting", "hindered", "aftermath"};
    return names.at(static_cast<std::size_t>(kind));
}

std::vector<SegmentGroup> groupSegments(std::span<const PathSegment> segments,
                                        const analysis::requests::FaultConditions& conditions,
                                        Duration longestRoutine)
{
    std::vector<SegmentGroup> all;
    for (const auto& segment : segments) {
        addGroupsOfSegment(all, segment, conditions);
        if (segment.length() > longestRoutine && all.back().kind == SegmentGroup::Kind::Routine) {
            all.back().kind = SegmentGroup::Kind::Waiting;
        }
    }
    if (all.empty()) {
        return all;
    }
    joinEqualGroups(all);
    // The threshold also depends on the longest group. Otherwise a path of many short attempts
    // would count entirely as routine.
    const auto longest = std::ranges::max_element(all, {}, &SegmentGroup::length)->length();
    dropShortGroups(all, std::min((all.back().to - all.front().from) / 40, longest / 8));
    reviseRoutines(all, segments, longestRoutine);
    while (all.size() > maxSegmentGroups) {
        joinClosestGroups(all);
    }
    for (auto& each : all) {
        if (each.kind == SegmentGroup::Kind::Routine) {
            addRoute(each, segments);
            continue;
        }
        addQueue(each, segments);
        subtractSilentAttempts(each, segments);
        if (each.kind == SegmentGroup::Kind::Waiting) {
            addSilences(each, conditions);
        }
    }
    return all;
}

} // namespace lightcone::explain::episodes
