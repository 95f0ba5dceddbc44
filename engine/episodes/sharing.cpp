#include "engine/episodes/sharing.h"

#include "engine/episodes/findings.h"

#include <algorithm>
#include <set>

namespace lightcone::episodes {
namespace {

/// A copy that is enough to name the fault.
Episode withoutEffects(Episode& fault)
{
    auto consequences = std::exchange(fault.consequences, {});
    auto shared = std::exchange(fault.sharedWith, {});
    auto copy = fault;
    fault.consequences = std::move(consequences);
    fault.sharedWith = std::move(shared);
    return copy;
}

void addMinorPart(Episode& fault, const Episode& cost, Episode& main)
{
    auto part = std::ranges::find(fault.sharedWith, Calm::Shared, &Episode::calm);
    if (part == fault.sharedWith.end()) {
        part = fault.sharedWith.insert(part, Episode{.calm = Calm::Shared, .count = 0});
    }
    const auto requests = failuresIn(cost.cost) + cost.cost.stale + cost.cost.slow;
    if (requests > 0 && part->count == 0) {
        part->sharedWith.clear();
    }
    if ((requests > 0 || part->count == 0)
        && std::ranges::count(part->sharedWith, main.event, &Episode::event) == 0) {
        part->sharedWith.push_back(withoutEffects(main));
    }
    part->count += requests;
}

} // namespace

void alignWithOutages(std::vector<Episode>& findings, const Cluster& cluster)
{
    constexpr Duration settled = std::chrono::milliseconds(500);
    const auto& trace = cluster.trace();
    std::vector<const Episode*> outages;
    for (const auto& each : findings) {
        if (each.is(Type::Outage) && each.follows) {
            outages.push_back(&each);
        }
    }
    for (auto& each : findings) {
        const auto* first = each.is(Type::Slow, Type::Hanging, Type::Unanswered) && each.follows
            ? cluster.facts().requests().find(trace[each.event].request)
            : nullptr;
        if (first == nullptr) {
            continue;
        }
        const auto found = std::ranges::upper_bound(outages, first->wanted, {}, &Episode::to);
        if (found == outages.end()
            || first->wanted < (*found)->from - analysis::Availability::leastPatience) {
            continue;
        }
        const auto& outage = **found;
        if (each.is(Type::Slow) && each.parts.empty() && each.follows < outage.follows
            && first->wanted >= outage.from
            && first->wanted + analysis::Availability::leastPatience < outage.to
            && each.to - each.cost.latency <= outage.to && cluster.hasLeaders()) {
            // They met an older fault, but all began while no node could have served them.
            each.parts = {each.follows, outage.follows};
            analysis::addFaults(each.faults, each.parts);
            continue;
        }
        if (outage.cost.unserved <= settled) {
            continue;
        }
        const auto isItsOrLater = [&](EventId fault) {
            return fault == outage.follows
                || (trace[fault].at > outage.from + settled && trace[fault].at < outage.to);
        };
        const bool isProlonged = !outage.open && outage.evidence.size() < 2;
        if (outage.trigger.kind == Trigger::Kind::NoQuorum && each.to < outage.to + 2 * settled
            && std::ranges::includes(outage.parts, each.faults)) {
            each.faults = each.parts = outage.parts;
        } else if (outage.parts.empty() && !isProlonged
                   && std::ranges::count(each.parts, outage.follows) > 0
                   && std::ranges::all_of(each.parts, isItsOrLater)) {
            each.follows = outage.follows;
            each.parts.clear();
        }
    }
}

void shareOut(Episode& effect, Episode& parent, std::vector<Episode>& changes,
              const std::map<EventId, std::size_t>& places)
{
    const auto othersAmong = [&](const analysis::Faults& faults) {
        std::set<Episode*> found;
        for (const auto id : faults) {
            const auto place = places.find(id);
            auto* fault = place != places.end() ? &changes[place->second] : &parent;
            // Links that are changed at one moment become one entry.
            if (fault != &parent && fault->kind == Kind::Fault && parent.kind == Kind::Fault
                && !(fault->is(Type::Link) && parent.is(Type::Link)
                     && fault->from == parent.from)) {
                found.insert(fault);
            }
        }
        return found;
    };
    auto joint = othersAmong(mayBeJoint(effect) ? effect.parts : analysis::Faults{});
    for (auto* fault : othersAmong(effect.faults)) {
        if (isCost(effect) && !joint.contains(fault)) {
            addMinorPart(*fault, effect, parent);
        }
    }
    joint.insert(&parent);
    const auto nameOthers = [&](const Episode* fault) {
        effect.sharedWith.clear();
        for (auto* other : joint) {
            if (other != fault) {
                effect.sharedWith.push_back(withoutEffects(*other));
            }
        }
    };
    for (auto* fault : joint) {
        if (fault == &parent || !isCost(effect)) {
            continue;
        }
        const auto same = std::ranges::find_if(fault->sharedWith, [&](const Episode& each) {
            return isRepeatOf(each, effect) && each.parts == effect.parts;
        });
        if (same != fault->sharedWith.end()) { // saves the copies
            fold(*same, effect);
        } else {
            nameOthers(fault);
            addEffect(fault->sharedWith, effect);
        }
    }
    nameOthers(&parent);
}

void addEffect(std::vector<Episode>& effects, Episode effect)
{
    // Nodes that have caught up are not told together with those that have not.
    const auto same = std::ranges::find_if(effects, [&](const Episode& each) {
        return isRepeatOf(each, effect) && (each.kind != Kind::CatchUp || each.open == effect.open)
            && std::ranges::equal(each.sharedWith, effect.sharedWith, {}, &Episode::event,
                                  &Episode::event);
    });
    if (same != effects.end()) {
        fold(*same, effect);
    } else {
        effects.push_back(std::move(effect));
    }
}

bool hasJointCosts(const Episode& fault)
{
    const auto isJoint = [](const Episode& each) {
        return isCost(each) && !each.sharedWith.empty();
    };
    return std::ranges::any_of(fault.consequences, isJoint)
        || std::ranges::any_of(fault.sharedWith, isJoint);
}

} // namespace lightcone::episodes
