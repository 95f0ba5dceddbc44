#include "engine/explain/incidents/intervals.h"

#include <algorithm>

namespace lightcone::explain::incidents {

namespace {

using analysis::requests::Outcome;
using episodes::Episode;
using episodes::EpisodeType;

IncidentInterval intervalOfFault(const Episode& fault,
                                 const analysis::requests::FaultConditions& conditions, Instant now)
{
    // The fault of a replaced disk lasts until the node has caught up.
    const bool rejoins = fault.is(EpisodeType::DiskReplaced) && conditions.isActive(fault.id());
    const auto rejoined =
        fault.is(EpisodeType::DiskReplaced) ? conditions.endOf(fault.id()) : Instant::max();
    const auto to = rejoins ? now : rejoined != Instant::max() ? rejoined : fault.to;
    return {fault.from, to, fault.id(), to, fault.open || rejoins};
}

/// Adds an interval for each slow or failed request. The interval begins when the request becomes
/// slow or fails, so a request that is in flight at a fault does not start the incident early.
void addRequests(std::vector<IncidentInterval>& all,
                 const analysis::requests::RequestAnalysis& facts, Instant startedUp, Instant now)
{
    const auto slowAfter = facts.slowThreshold();
    for (const auto& request : facts.requests().all()) {
        const auto end = request.isOpen() ? now : request.ended;
        const bool isSlow = request.latency(now) > slowAfter
            && (request.outcome == Outcome::Succeeded ? end > startedUp
                                                      : isAwaited(facts.requests(), request));
        const bool isError = isHarmfulError(facts, request);
        if (isSlow || isError) {
            all.push_back({.from = std::min(end, request.submittedAt + slowAfter),
                           .to = end,
                           .event = request.first,
                           .lastError = isError ? std::optional(end) : std::nullopt,
                           .impactEnds = end});
        }
    }
}

/// Returns true if the outage consists only of routine failures. If many transactions abort even
/// without a fault, several of them will abort in a row by chance.
bool isRoutine(const analysis::requests::Outage& outage,
               const analysis::requests::RequestAnalysis& facts)
{
    const auto& requests = facts.requests();
    const auto slowAfter = facts.slowThreshold();
    bool hasFailures = false;
    for (const auto index : analysis::metrics::endedBetween(requests, outage.from, outage.to)) {
        const auto& request = requests.all()[index];
        if (request.outcome == Outcome::Failed
                ? isHarmfulError(facts, request)
                : request.outcome != Outcome::Succeeded || request.latency() > slowAfter) {
            return false;
        }
        hasFailures = hasFailures || request.outcome == Outcome::Failed;
    }
    return hasFailures;
}

void join(IncidentInterval& into, const IncidentInterval& later)
{
    into.to = std::max(into.to, later.to);
    into.repaired = std::max(into.repaired, later.repaired);
    into.hasOpenFault = into.hasOpenFault || later.hasOpenFault;
    into.lastError = std::max(into.lastError, later.lastError);
    into.outageFrom = into.outageFrom ? into.outageFrom : later.outageFrom;
    into.impactEnds = std::max(into.impactEnds, later.impactEnds);
}

} // namespace

bool isHarmfulError(const analysis::requests::RequestAnalysis& facts,
                    const analysis::requests::Request& request)
{
    if (request.outcome == Outcome::Failed) {
        // A failure without a root cause is routine, because healthy transactions also conflict.
        return !facts.hasMarks()
            || analysis::requests::hasRootCauses(facts.impactOf(request, {}).failure);
    }
    return request.outcome == Outcome::Unknown
        || (request.outcome == Outcome::Refused
            && !analysis::requests::refusesRoutinely(trace::capabilitiesOf(facts.trace().about())));
}

bool isNoMoreFrequent(std::uint64_t errorsDuring, const analysis::metrics::OutcomeCounts& during,
                      std::uint64_t errorsBefore, const analysis::metrics::OutcomeCounts& before)
{
    if (errorsBefore == 0 || errorsDuring == 0) {
        return false;
    }
    // This is a two-proportion z-test. A rise is significant if it is at least two standard errors.
    const auto earlier = static_cast<double>(before.succeeded + before.errors());
    const auto later = static_cast<double>(during.succeeded + during.errors());
    const auto rise =
        static_cast<double>(errorsDuring) / later - static_cast<double>(errorsBefore) / earlier;
    const auto pooled = static_cast<double>(errorsBefore + errorsDuring) / (earlier + later);
    return rise <= 0 || rise * rise < 4 * pooled * (1 - pooled) * (1 / earlier + 1 / later);
}

bool isAtBaseline(const Incident& incident,
                  std::uint64_t analysis::metrics::OutcomeCounts::* errors,
                  const trace::RunInfo& about)
{
    const auto& during = incident.impact.tally;
    return trace::capabilitiesOf(about).readsLines
        && isNoMoreFrequent(during.*errors, during, incident.before.*errors, incident.before);
}

std::vector<IncidentInterval> incidentIntervalsOf(const analysis::requests::RequestAnalysis& facts,
                                                  const episodes::EpisodeLog& episodeLog)
{
    std::vector<IncidentInterval> all;
    const auto list = facts.faultList();
    for (const auto& each : episodeLog.findings) {
        if (each.kind == episodes::EpisodeKind::Fault && !each.is(EpisodeType::Earlier)
            && !each.logged) {
            all.push_back(intervalOfFault(each, facts.conditions(), episodeLog.now));
            // A repeated fault is one incident, including the time between its occurrences.
            if (const auto* fault = list->find(each.id())) {
                all.back().to = std::max(all.back().to, fault->occurrences.back().from);
            }
        } else if (each.is(EpisodeType::LostWrite) || isViolation(each)) {
            all.push_back(
                {.from = each.from, .to = each.to, .event = each.event, .impactEnds = each.to});
        }
    }
    for (const auto& outage : episodeLog.outages) {
        if (isRoutine(outage, facts)) {
            continue;
        }
        const auto shows = std::min(
            outage.to, outage.from + analysis::requests::OutageDetector::minOutageThreshold);
        all.push_back({.from = shows,
                       .to = outage.to,
                       .event = outage.first,
                       .outageFrom = outage.from,
                       .impactEnds = outage.to});
    }
    for (const auto at : episodeLog.stale) {
        all.push_back(
            {.from = at, .to = at, .event = trace::eventAt(facts.trace(), at), .impactEnds = at});
    }
    addRequests(all, facts, facts.requests().endOfStartUpRequests(), episodeLog.now);
    std::ranges::stable_sort(all, {}, &IncidentInterval::from);

    // Join a fault to the previous interval if it follows within the slow threshold, because the
    // impact of the previous fault may not be visible yet.
    const auto slowAfter = std::min<Duration>(facts.slowThreshold(), std::chrono::hours(24));
    std::vector<IncidentInterval> joined;
    for (const auto& each : all) {
        if (!joined.empty()
            && each.from <= joined.back().to + (each.impactEnds ? settlingTime : slowAfter)) {
            join(joined.back(), each);
        } else {
            joined.push_back(each);
        }
    }
    // Drop the intervals with manual stepping, because the user chose their durations. Their
    // episodes are listed instead.
    std::erase_if(joined, [&](const IncidentInterval& each) {
        return facts.requests().wasSteppedBetween(each.from, each.to);
    });
    return joined;
}

} // namespace lightcone::explain::incidents
