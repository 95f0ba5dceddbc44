#include "engine/analysis/stalls/stall.h"

#include <algorithm>
#include <array>

namespace lightcone::analysis::stalls {
namespace {

template <class T>
void addSorted(std::vector<T>& into, const std::vector<T>& more)
{
    for (const auto& each : more) {
        const auto position = std::ranges::lower_bound(into, each);
        if (position == into.end() || *position != each) {
            into.insert(position, each);
        }
    }
}

} // namespace

void Stall::merge(const Stall& other)
{
    from = std::min(from, other.from);
    to = std::max(to, other.to);
    open = open || other.open;
    isShownByStates = isShownByStates || other.isShownByStates;
    addSorted(nodes, other.nodes);
    addSorted(awaited, other.awaited);
    addSorted(keys, other.keys);
    addRootCauses(cause, other.cause);
    requests.insert(requests.end(), other.requests.begin(), other.requests.end());
}

void addRootCauses(requests::CauseChain& into, const requests::CauseChain& from)
{
    // A fault can repeat thousands of times within one stall.
    constexpr std::size_t maxRootCauses = 64;
    for (const auto& each : from.rootCauses) {
        if (each.isIncidental || into.rootCauses.size() >= maxRootCauses) {
            continue;
        }
        const auto known = into.rootCauses.size();
        into.add(each);
        // Keep the card's text for an operator's action, which is more informative than the bare
        // root cause.
        for (const auto* waits : {&from.waits, &from.beliefs}) {
            std::ranges::copy_if(*waits, std::back_inserter(into.beliefs), [&](const auto& wait) {
                return into.rootCauses.size() > known && wait.step == each.evidence
                    && from.isOperatorAction(wait);
            });
        }
    }
}

std::string_view toText(StallKind kind)
{
    constexpr std::array<std::string_view, 7> names{"noQuorum",   "noMember", "noLeader", "wait",
                                                    "noResponse", "capacity", "slowDisk"};
    return names.at(static_cast<std::size_t>(kind));
}

} // namespace lightcone::analysis::stalls
