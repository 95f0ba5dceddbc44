#include "engine/explain/incidents/affected_clients.h"

#include "engine/analysis/requests/write_outages.h"

#include <algorithm>

namespace lightcone::explain::incidents {

AffectedClients affectedClientsOf(const Incident& incident, const HarmedRequests& harmed,
                                  const analysis::requests::RequestAnalysis& facts)
{
    using analysis::requests::Outcome;
    using analysis::requests::Request;
    using Kind = AffectedClients::Kind;
    const auto& about = facts.trace().about();
    const auto& worst = harmed.errors.empty() ? harmed.slow : harmed.errors;
    if (worst.empty()) {
        return {};
    }
    const auto isWrite = [&](const Request* each) { return !isRead(*each, about); };
    if (incident.impact.writeOutage > Duration::zero() && std::ranges::all_of(harmed.slow, isWrite)
        && std::ranges::all_of(harmed.errors, isWrite)) {
        return {Kind::Writes};
    }
    // The requests that succeeded, of those that were submitted among the harmed ones.
    const auto [first, last] = std::ranges::minmax(worst, {}, &Request::number);
    std::vector<const Request*> served;
    for (auto number = first->number; number < last->number; ++number) {
        if (const auto& each = facts.requests().all()[number]; each.outcome == Outcome::Succeeded) {
            served.push_back(&each);
        }
    }
    for (const auto& region : about.regions) {
        const auto isInRegion = [&](const Request* each) {
            return std::ranges::count(region.nodes, each->id.client) > 0;
        };
        if (!harmed.errors.empty() && !served.empty() && std::ranges::all_of(worst, isInRegion)
            && std::ranges::none_of(served, isInRegion)) {
            return {Kind::Region, region.name};
        }
    }
    const bool sparesSome = std::ranges::any_of(
        served, [&](const Request* each) { return each->latency() <= incident.range.slowAfter; });
    return {sparesSome && incident.outages.empty() ? Kind::Some : Kind::Unspecified};
}

} // namespace lightcone::explain::incidents
