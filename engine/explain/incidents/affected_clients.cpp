#include "engine/explain/incidents/affected_clients.h"

#include "engine/analysis/requests/write_outages.h"
#include "engine/describe/text.h"

#include <algorithm>
#include <set>

namespace lightcone::explain::incidents {
namespace {

/// Returns the keys of the requests, or an empty set if any request has no `key` field.
std::set<std::string> keysOfRequests(std::span<const analysis::requests::Request* const> requests,
                                     const trace::Trace& trace)
{
    std::set<std::string> keys;
    for (const auto* request : requests) {
        const auto payload = request->begin ? trace[request->begin].payload : nullptr;
        const auto body = payload ? payload->describe() : describe::Value();
        const auto* key = body.exists() ? body.find("key") : nullptr;
        if (key == nullptr) {
            return {};
        }
        keys.insert(describe::brief(*key, trace.about().names()));
    }
    return keys;
}

} // namespace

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
    // Collect the successful requests that were submitted between the first and the last harmed
    // request.
    const auto [first, last] = std::ranges::minmax(worst, {}, &Request::number);
    std::vector<const Request*> served;
    for (auto number = first->number; number < last->number; ++number) {
        if (const auto& each = facts.requests().all()[number]; each.outcome == Outcome::Succeeded) {
            served.push_back(&each);
        }
    }
    for (const auto& region : about.regions) {
        const auto isInRegion = [&](const Request* each) {
            return std::ranges::contains(region.nodes, each->id.client);
        };
        if (!harmed.errors.empty() && !served.empty() && std::ranges::all_of(worst, isInRegion)
            && std::ranges::none_of(served, isInRegion)) {
            return {Kind::Region, region.name};
        }
    }
    std::erase_if(served,
                  [&](const Request* each) { return each->latency() > incident.range.slowAfter; });
    if (served.empty() || !incident.outages.empty()) {
        return {};
    }
    auto all = harmed.errors;
    std::ranges::copy(harmed.slow, std::back_inserter(all));
    const auto keys = keysOfRequests(all, facts.trace());
    const auto spared = keysOfRequests(served, facts.trace());
    // Require that some key repeats. If each key occurs only once, the two sets are disjoint by
    // chance.
    const bool isByKey = !keys.empty() && !spared.empty() && keys.size() < all.size()
        && std::ranges::none_of(keys, [&](const auto& key) { return spared.contains(key); });
    return isByKey ? AffectedClients{Kind::Keys, {}, {keys.begin(), keys.end()}}
                   : AffectedClients{Kind::Some};
}

} // namespace lightcone::explain::incidents
