#include "engine/analysis/requests/cause.h"

#include <algorithm>
#include <array>

namespace lightcone::analysis::requests {
namespace {

void addDeeds(CauseChain& into, const CauseChain& from)
{
    for (const auto* waits : {&from.waits, &from.beliefs}) {
        for (const auto& wait : *waits) {
            if (from.isOperatorAction(wait) && !std::ranges::contains(into.beliefs, wait)) {
                into.beliefs.push_back(wait);
            }
        }
    }
}

/// Adds a belief to the list. If the list already has a belief about one of its peers, the existing
/// belief about that peer is kept.
void addBelief(std::vector<Wait>& all, Wait belief)
{
    for (const auto& each : all) {
        std::erase_if(belief.peers,
                      [&](NodeId peer) { return std::ranges::contains(each.peers, peer); });
    }
    if (const auto same = std::ranges::find(all, belief.row, &Wait::row); same != all.end()) {
        same->peers.insert(same->peers.end(), belief.peers.begin(), belief.peers.end());
    } else if (!belief.peers.empty()) {
        all.push_back(std::move(belief));
    }
}

} // namespace

void addFaults(FaultIds& into, const FaultIds& faults)
{
    for (const auto fault : faults) {
        const auto place = std::ranges::lower_bound(into, fault);
        if (fault && (place == into.end() || *place != fault)) {
            into.insert(place, fault);
        }
    }
}

std::string_view toText(RootCause::Kind kind)
{
    constexpr std::array<std::string_view, 13> names{
        "down", "paused", "rejoining", "slowDisk", "clock",     "operator", "closed",
        "cut",  "lost",   "late",      "slowCpu",  "fullQueue", "shed"};
    return names.at(static_cast<std::size_t>(kind));
}

void CauseChain::add(const RootCause& rootCause)
{
    if (std::ranges::none_of(rootCauses,
                             [&](const auto& each) { return each.hasSameSource(rootCause); })) {
        rootCauses.push_back(rootCause);
        addFaults(faults, {rootCause.fault});
    }
}

bool CauseChain::isOperatorAction(const Wait& wait) const
{
    return wait.kind == node::MarkKind::Learns
        && std::ranges::any_of(rootCauses, [&](const RootCause& each) {
               return each.kind == RootCause::Kind::Operator && each.evidence == wait.step;
           });
}

CausePtr causeOf(const RootCause& rootCause)
{
    auto cause = std::make_shared<CauseChain>();
    cause->add(rootCause);
    return cause;
}

CausePtr prependWait(const Wait& wait, const CausePtr& inner)
{
    constexpr std::size_t maxWaits = 4;
    auto cause = inner ? std::make_shared<CauseChain>(*inner) : std::make_shared<CauseChain>();
    auto& waits = cause->waits;
    if (waits.size() == maxWaits) {
        waits.erase(waits.begin() + 1);
    }
    waits.insert(waits.begin(), wait);
    return cause;
}

CausePtr withBelief(const Wait& belief, const CausePtr& inner)
{
    auto cause = std::make_shared<CauseChain>(CauseChain{.beliefs = {belief}});
    if (inner) {
        cause->rootCauses = inner->rootCauses;
        cause->faults = inner->faults;
        addDeeds(*cause, *inner);
    }
    return cause;
}

CausePtr mergeCauses(const CausePtr& one, const CausePtr& other)
{
    const bool haveBeliefs = one && other && !one->beliefs.empty() && !other->beliefs.empty();
    if (!haveBeliefs && (!hasRootCauses(one) || !hasRootCauses(other))) {
        return hasRootCauses(other) || !one ? other : one;
    }
    auto cause = std::make_shared<CauseChain>(*one);
    for (const auto& rootCause : other->rootCauses) {
        cause->add(rootCause);
    }
    addDeeds(*cause, *other);
    for (const auto& belief : other->beliefs) {
        if (!one->beliefs.empty() || one->waits.empty()) {
            addBelief(cause->beliefs, belief);
        }
    }
    if (!one->waits.empty() && !other->waits.empty()) {
        auto& own = cause->waits.back();
        const auto& theirs = other->waits.back();
        for (const auto peer : theirs.peers) {
            if (own.row == theirs.row && own.node == theirs.node
                && !std::ranges::contains(own.peers, peer)) {
                own.peers.push_back(peer);
            }
        }
    }
    return cause;
}

CausePtr withIncidentalFaults(const CausePtr& cause, const CausePtr& other)
{
    if (!hasRootCauses(cause) || !hasRootCauses(other)) {
        return cause;
    }
    auto both = std::make_shared<CauseChain>(*cause);
    for (auto rootCause : other->rootCauses) {
        rootCause.isIncidental = true;
        if (rootCause.fault && !std::ranges::contains(cause->faults, rootCause.fault)) {
            both->add(rootCause);
        }
    }
    addDeeds(*both, *other);
    return both;
}

CausePtr withoutWaits(const CausePtr& cause)
{
    return hasRootCauses(cause)
        ? std::make_shared<const CauseChain>(CauseChain{{}, cause->rootCauses, cause->faults})
        : nullptr;
}

void addShare(std::vector<DelayShare>& shares, const DelayShare& part)
{
    auto share = std::ranges::find_if(
        shares, [&](const DelayShare& each) { return each.cause->faults == part.cause->faults; });
    if (share == shares.end()) {
        share = shares.insert(share, {part.cause});
    }
    share->time += part.time;
    share->to = std::max(share->to, part.to);
    if (part.longest > share->longest) {
        share->cause = part.cause;
        share->longest = part.longest;
    }
    for (; share != shares.begin() && std::prev(share)->time < share->time; --share) {
        std::iter_swap(share, std::prev(share));
    }
}

} // namespace lightcone::analysis::requests
