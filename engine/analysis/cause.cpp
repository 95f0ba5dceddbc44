#include "engine/analysis/cause.h"

#include <algorithm>
#include <array>

namespace lightcone::analysis {

void addFaults(Faults& into, const Faults& faults)
{
    for (const auto fault : faults) {
        const auto place = std::ranges::lower_bound(into, fault);
        if (fault && (place == into.end() || *place != fault)) {
            into.insert(place, fault);
        }
    }
}

std::string_view toText(Obstacle::Kind kind)
{
    constexpr std::array<std::string_view, 9> names{
        "down", "paused", "rejoining", "slowDisk", "clock", "operator", "cut", "lost", "late"};
    return names.at(static_cast<std::size_t>(kind));
}

void Cause::add(const Obstacle& obstacle)
{
    if (std::ranges::none_of(obstacles, [&](const auto& each) { return each.isLike(obstacle); })) {
        obstacles.push_back(obstacle);
        addFaults(faults, {obstacle.fault});
    }
}

CausePtr causeOf(const Obstacle& obstacle)
{
    auto cause = std::make_shared<Cause>();
    cause->add(obstacle);
    return cause;
}

CausePtr within(const Wait& wait, const CausePtr& inner)
{
    constexpr std::size_t mostWaits = 4;
    auto cause = inner ? std::make_shared<Cause>(*inner) : std::make_shared<Cause>();
    auto& waits = cause->waits;
    if (waits.size() == mostWaits) {
        waits.erase(waits.begin() + 1);
    }
    waits.insert(waits.begin(), wait);
    return cause;
}

CausePtr joined(const CausePtr& one, const CausePtr& other)
{
    if (!hasObstacles(one) || !hasObstacles(other)) {
        return hasObstacles(other) || !one ? other : one;
    }
    auto cause = std::make_shared<Cause>(*one);
    for (const auto& obstacle : other->obstacles) {
        cause->add(obstacle);
    }
    if (!one->waits.empty() && !other->waits.empty()) {
        auto& own = cause->waits.back();
        const auto& theirs = other->waits.back();
        for (const auto peer : theirs.peers) {
            if (own.row == theirs.row && own.node == theirs.node
                && std::ranges::count(own.peers, peer) == 0) {
                own.peers.push_back(peer);
            }
        }
    }
    return cause;
}

CausePtr withoutWaits(const CausePtr& cause)
{
    return hasObstacles(cause)
        ? std::make_shared<const Cause>(Cause{{}, cause->obstacles, cause->faults})
        : nullptr;
}

void addShare(std::vector<Share>& shares, const Share& part)
{
    auto share = std::ranges::find_if(
        shares, [&](const Share& each) { return each.cause->faults == part.cause->faults; });
    if (share == shares.end()) {
        share = shares.insert(share, {part.cause, {}, {}, part.from, part.to});
    }
    share->time += part.time;
    share->from = std::min(share->from, part.from);
    share->to = std::max(share->to, part.to);
    if (part.longest > share->longest) {
        share->cause = part.cause;
        share->longest = part.longest;
    }
    for (; share != shares.begin() && std::prev(share)->time < share->time; --share) {
        std::iter_swap(share, std::prev(share));
    }
}

} // namespace lightcone::analysis
