#include "engine/explain/episodes/request/passages.h"

#include "engine/analysis/requests/involvement.h"

#include <algorithm>
#include <array>

namespace lightcone::explain::episodes {
namespace {

using analysis::requests::Leg;
using analysis::requests::Obstacle;

bool isUnderWay(const Leg& leg)
{
    return leg.resource != trace::Resource::None
        ? leg.kind == Leg::Kind::Work
        : leg.kind == Leg::Kind::Travel || leg.kind == Leg::Kind::Disk;
}

bool isInQueue(const Leg& leg)
{
    return leg.resource != trace::Resource::None && !isUnderWay(leg);
}

bool isPauseOfClient(const Leg& leg)
{
    return leg.kind == Leg::Kind::Retry && isClient(leg.node);
}

bool isWaitOfNode(const Leg& leg)
{
    return !isClient(leg.node) && leg.cause && !leg.cause->waits.empty()
        && !isClient(leg.cause->waits.front().node);
}

bool hasWordsOfCard(const Leg& leg)
{
    return leg.cause && !leg.cause->waits.empty() && leg.cause->waits.back().row != 0;
}

/// Passages with the same topic would get much the same sentence.
auto topicOfPassage(const Passage& passage)
{
    const auto& leg = passage.main;
    const bool isRoutine = passage.kind == Passage::Kind::Routine;
    const bool isWaiting = passage.kind == Passage::Kind::Waiting;
    const bool hasRow = (isWaiting || passage.kind == Passage::Kind::Hindered) && leg.cause
        && !leg.cause->waits.empty();
    const auto* wait = hasRow ? &leg.cause->waits.back() : nullptr;
    // The queues of two nodes are two waits.
    const bool isOfNode = wait != nullptr && !leg.cause->beside.empty();
    return std::tuple(passage.kind, isOfNode ? wait->node : NodeId{},
                      !isRoutine && leg.kind == Leg::Kind::Line,
                      !isRoutine && leg.cause ? leg.cause->faults : analysis::requests::Faults{},
                      wait != nullptr ? wait->row : 0,
                      isWaiting && !hasRow ? std::pair(leg.kind, leg.node)
                                           : std::pair(Leg::Kind::Unknown, NodeId{}));
}

Passage passageOfLeg(const Leg& leg)
{
    // The messages that undo a saga have the cause of its failure, but nothing holds them up.
    const bool isHindered = hasObstacles(leg.cause)
        && ((!isUnderWay(leg) && !isInQueue(leg)) || leg.isOfFailedTry
            || std::ranges::any_of(leg.cause->obstacles, &Obstacle::delays));
    const auto kind = isHindered ? Passage::Kind::Hindered
        : isUnderWay(leg)        ? Passage::Kind::Routine
                                 : Passage::Kind::Waiting;
    return {kind, leg.from,     leg.to,
            leg,  leg.length(), leg.cause ? leg.cause->faults : analysis::requests::Faults{}};
}

/// When the last of its crashes, pauses and cuts was over. Never, if it has other obstacles.
Instant endOfObstacles(const Leg& leg, const analysis::requests::Conditions& conditions)
{
    if (!hasObstacles(leg.cause) || leg.kind == Leg::Kind::Line) {
        return Instant::max();
    }
    auto end = leg.from;
    for (const auto& each : leg.cause->obstacles) {
        const bool stops = each.kind == Obstacle::Kind::Down || each.kind == Obstacle::Kind::Paused
            || each.kind == Obstacle::Kind::Cut;
        end = std::max(end, stops ? conditions.endOf(each.fault) : Instant::max());
    }
    return end;
}

void addPassagesOfLeg(std::vector<Passage>& all, Leg leg,
                      const analysis::requests::Conditions& conditions)
{
    if (leg.kind == Leg::Kind::Work && leg.cause && !leg.cause->beside.empty()
        && std::ranges::count(leg.cause->obstacles, leg.node, &Obstacle::node) == 0) {
        leg.cause = nullptr; // What is wrong with other nodes fills its queue, and slows no work.
    }
    const auto over = std::min(endOfObstacles(leg, conditions), leg.to);
    auto rest = leg;
    leg.to = rest.from = over;
    if (leg.from < leg.to) {
        leg.cause = withAllMet(leg.cause, leg.from + leg.length() / 2, conditions);
        all.push_back(passageOfLeg(leg));
    }
    if (rest.from < rest.to) {
        const auto stop = rest.kind == Leg::Kind::Stopped
            ? stopOf(rest.node, rest.from + rest.length() / 2, conditions)
            : nullptr;
        rest.cause = stop ? stop : rest.cause;
        all.push_back(passageOfLeg(rest));
        if (!stop && all.back().kind == Passage::Kind::Hindered) {
            all.back().kind = Passage::Kind::Aftermath;
        }
    }
}

void absorbPassage(Passage& into, const Passage& other)
{
    into.from = std::min(into.from, other.from);
    into.to = std::max(into.to, other.to);
}

/// A client that goes from node to node meets the same faults in many ways.
bool continuesPassage(const Passage& before, const Passage& next)
{
    const auto isOfClient = [](const Passage& each) {
        return each.kind == Passage::Kind::Hindered && isClient(each.main.node)
            && each.main.kind != Leg::Kind::Line;
    };
    const auto covers = [](const Passage& one, const Passage& other) {
        return one.faults == other.faults
            || (hasWordsOfCard(one.main) && one.told > other.told / 3
                && std::ranges::includes(one.faults, other.faults));
    };
    return topicOfPassage(before) == topicOfPassage(next)
        || (isOfClient(before) && isOfClient(next)
            && (covers(before, next) || covers(next, before)));
}

void joinEqualPassages(std::vector<Passage>& all)
{
    // The card's words say most, and a wait says more than the pause after it.
    const auto rankOf = [](const Leg& leg) {
        return std::tuple(hasWordsOfCard(leg), leg.cause ? leg.cause->faults.size() : 0,
                          isPauseOfClient(leg) ? leg.length() / 4 : leg.length());
    };
    std::vector<Passage> joined;
    for (auto& each : all) {
        while (!joined.empty() && continuesPassage(joined.back(), each)) {
            const auto& last = joined.back();
            absorbPassage(each, last);
            each.told += last.told;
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

/// What is too short to matter goes into its neighbour. So does a client's pause while the same
/// wait goes on. The routine at both ends stays.
void dropShortPassages(std::vector<Passage>& all, Duration minimum)
{
    for (auto& each : all) {
        if (each.length() < minimum) {
            each.kind = Passage::Kind::Routine;
            each.faults.clear();
        }
    }
    joinEqualPassages(all);
    const auto drop = [&all](auto goes) {
        std::vector<Passage> kept;
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (i > 0 && i + 1 < all.size() && goes(kept.back(), all[i], all[i + 1])) {
                absorbPassage(kept.back(), all[i]);
                kept.back().told += all[i].length();
            } else {
                kept.push_back(all[i]);
            }
        }
        all = std::move(kept);
        joinEqualPassages(all);
    };
    drop(
        [&](const Passage&, const Passage& each, const Passage&) { return each.length() < minimum; });
    drop([](const Passage& before, const Passage& each, const Passage& after) {
        return each.kind == Passage::Kind::Routine && isPauseOfClient(before.main)
            && each.length() < before.length() && topicOfPassage(before) == topicOfPassage(after);
    });
    drop([](const Passage& before, const Passage& each, const Passage& after) {
        return isPauseOfClient(each.main) && before.kind == Passage::Kind::Hindered
            && ((each.kind == Passage::Kind::Aftermath && before.main.node == after.main.node)
                || (isWaitOfNode(before.main) && isWaitOfNode(after.main)))
            && topicOfPassage(before) == topicOfPassage(after);
    });
}

/// Joins the two neighbours that lose least by it. Those with the same faults lose little.
void joinClosestPassages(std::vector<Passage>& all)
{
    const auto lossAt = [&](std::size_t i) {
        const auto shorter = std::min(all[i].length(), all[i + 1].length());
        return all[i].faults == all[i + 1].faults ? shorter / 8 : shorter;
    };
    std::size_t best = 0;
    for (std::size_t i = 1; i + 1 < all.size(); ++i) {
        best = lossAt(i) < lossAt(best) ? i : best;
    }
    if (all[best + 1].told > all[best].told) {
        std::swap(all[best], all[best + 1]);
    }
    absorbPassage(all[best], all[best + 1]);
    analysis::requests::addFaults(all[best].faults, all[best + 1].faults);
    all.erase(all.begin() + static_cast<std::ptrdiff_t>(best + 1));
    joinEqualPassages(all);
}

/// A real node that is waited for may be silent to its observer too. Nobody knows why.
void addSilences(Passage& passage, const analysis::requests::Conditions& conditions)
{
    const auto& leg = passage.main;
    const bool waits = leg.cause && !leg.cause->waits.empty();
    const auto peers = waits ? leg.cause->waits.back().peers : std::vector{leg.peer};
    if (peers.size() == 1) {
        for (const auto& silence :
             conditions.during(passage.from, passage.to,
                               analysis::requests::Condition::Kind::Silent, peers.front())) {
            analysis::requests::addFaults(passage.faults, {silence.event});
        }
    }
}

/// What was too short for a passage of its own is no routine if it adds up, or if nothing travels.
void reviseRoutines(std::vector<Passage>& all, std::span<const Leg> legs, Duration longestRoutine)
{
    for (auto each = all.begin(); each != all.end();) {
        Duration waited{};
        Leg longest;
        for (auto leg : each->kind == Passage::Kind::Routine ? legs : legs.first(0)) {
            leg.from = std::max(leg.from, each->from);
            leg.to = std::min(leg.to, each->to);
            if (leg.from < leg.to && !isUnderWay(leg)) {
                waited += leg.length();
                longest = leg.length() > longest.length() ? leg : longest;
            }
        }
        const bool addsUp = waited > longestRoutine / 2 && waited > each->length() / 4;
        const auto beside = each == all.begin() ? each + 1 : each - 1;
        const bool belongsBeside = beside != all.end()
            && (addsUp ? hasObstacles(longest.cause)
                        && std::ranges::includes(beside->faults, longest.cause->faults)
                       : waited == each->length());
        if (addsUp && !belongsBeside) {
            auto waiting = passageOfLeg(longest);
            absorbPassage(waiting, *each);
            *each = std::move(waiting);
        } else if (belongsBeside) {
            absorbPassage(*beside, *each);
            each = all.erase(each);
            continue;
        } else if (waited > each->length() / 2) {
            each->told = each->length() - waited;
        }
        ++each;
    }
}

void addRoute(Passage& passage, std::span<const Leg> legs)
{
    for (const auto& leg : legs) {
        if (leg.to <= passage.from || leg.from >= passage.to) {
            continue;
        }
        passage.disks += leg.kind == Leg::Kind::Disk ? leg.length() : Duration::zero();
        for (const auto node : {leg.node, leg.peer}) {
            if (node && isUnderWay(leg)
                && (passage.route.empty() || passage.route.back() != node)) {
                passage.route.push_back(node);
            }
        }
    }
    if (passage.route.empty()) {
        passage.route = {passage.main.node};
    }
}

/// The longest wait in a queue, or else a queue that had no room.
void addQueue(Passage& passage, std::span<const Leg> legs)
{
    auto& queue = passage.queue;
    for (const auto& leg : legs) {
        // A moment in a queue is beside the point of a passage that tells another wait.
        const bool isTold = isInQueue(passage.main)
            || (hasObstacles(leg.cause)
                && std::ranges::any_of(leg.cause->obstacles, &Obstacle::delays));
        if (isTold && isInQueue(leg) && leg.to > passage.from && leg.from < passage.to
            && leg.length() > queue.to - queue.from) {
            queue = {leg.resource, leg.node, leg.peer, leg.from, leg.to, leg.event};
        }
    }
    if (queue.resource == trace::Resource::None && passage.main.cause) {
        for (const auto& each : passage.main.cause->obstacles) {
            if (each.kind == Obstacle::Kind::FullQueue) {
                queue = {
                    .resource = trace::Resource::Cpu, .node = each.node, .overflow = each.evidence};
            }
        }
    }
}

} // namespace

std::string_view toText(Passage::Kind kind)
{
    constexpr std::array<std::string_view, 4> names{"routine", "waiting", "hindered", "aftermath"};
    return names.at(static_cast<std::size_t>(kind));
}

std::vector<Passage> passagesOf(std::span<const Leg> legs,
                                const analysis::requests::Conditions& conditions,
                                Duration longestRoutine)
{
    std::vector<Passage> all;
    for (const auto& leg : legs) {
        addPassagesOfLeg(all, leg, conditions);
        if (leg.length() > longestRoutine && all.back().kind == Passage::Kind::Routine) {
            all.back().kind = Passage::Kind::Waiting;
        }
    }
    if (all.empty()) {
        return all;
    }
    joinEqualPassages(all);
    // Many short tries are no routine, so the limit also follows the longest part.
    const auto longest = std::ranges::max_element(all, {}, &Passage::length)->length();
    dropShortPassages(all, std::min((all.back().to - all.front().from) / 40, longest / 8));
    reviseRoutines(all, legs, longestRoutine);
    while (all.size() > maxSegmentGroups) {
        joinClosestPassages(all);
    }
    for (auto& each : all) {
        if (each.kind == Passage::Kind::Routine) {
            addRoute(each, legs);
            continue;
        }
        addQueue(each, legs);
        if (each.kind == Passage::Kind::Waiting) {
            addSilences(each, conditions);
        }
    }
    return all;
}

} // namespace lightcone::explain::episodes
