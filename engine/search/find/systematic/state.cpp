#include "engine/search/find/systematic/state.h"

#include "engine/node/fingerprint.h"

#include <algorithm>
#include <tuple>

namespace lightcone::search::find {

bool isBlank(const std::vector<SlotMask>& masks)
{
    return std::ranges::all_of(masks, [](SlotMask each) { return each == 0; });
}

void SearchState::add(const InFlightMessage& flight)
{
    const auto key = [](const InFlightMessage& each) {
        return std::tuple(each.to, each.from, each.loose, each.loose ? each.message->hash : 0,
                          each.loose ? each.deadline : Instant{});
    };
    flights.insert(std::ranges::upper_bound(flights, key(flight), {}, key), flight);
}

std::uint64_t SearchState::fingerprint() const
{
    // Use separate hashers, so that the CPU can compute them in parallel.
    Hasher nodes;
    Hasher network;
    Hasher times;
    for (const auto* site : sites) {
        nodes.add(site->hash);
    }
    for (const auto* memory : memories) {
        nodes.add(memory->hash);
    }
    for (const auto& flight : flights) {
        network.add(flight.message->hash + (flight.loose ? 1 : 0));
        node::addFingerprint(times, flight.deadline);
    }
    return node::fingerprintOf(now, remainingBudget, ownActs, deviations, waiting, cuts, addedCuts,
                               addedAtSites, nodes.value(), network.value(), times.value());
}

void SearchState::markUsed() const
{
    for (const auto* site : sites) {
        site->used = true;
    }
    for (const auto* memory : memories) {
        memory->used = true;
    }
    for (const auto& flight : flights) {
        flight.message->used = true;
    }
}

} // namespace lightcone::search::find
