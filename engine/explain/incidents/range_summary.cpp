#include "engine/explain/incidents/range_summary.h"

#include "engine/analysis/metrics/metrics_collector.h"
#include "engine/analysis/requests/request_model.h"
#include "engine/explain/episodes/formatter/episode_formatter.h"

#include <algorithm>
#include <map>

namespace lightcone::explain::incidents {

namespace {

std::string labelOfSegment(const analysis::requests::PathSegment& segment,
                           const episodes::EpisodeFormatter& narrator)
{
    using Kind = analysis::requests::PathSegment::Kind;
    if (segment.kind == Kind::ClientQueue) { // its cause is that of other requests
        return narrator.formatPattern("the request waited for a free client");
    }
    const auto who = segment.node ? narrator.joinNodeNames(std::span(&segment.node, 1)) : "";
    if (segment.kind == Kind::Travel || segment.kind == Kind::Disk) {
        return narrator.formatPattern(segment.kind == Kind::Disk ? "{who} waited for its disk"
                                                                 : "messages were in flight",
                                      {{"who", who}});
    }
    if (segment.cause) {
        auto wait = narrator.waitClause(*segment.cause);
        if (wait = wait.empty() ? narrator.causeClause(*segment.cause) : wait; !wait.empty()) {
            return wait;
        }
    }
    return narrator.formatPattern(segment.kind == Kind::Work        ? "{who} processed the request"
                                      : segment.kind == Kind::Retry ? "{who} waited to retry"
                                      : segment.kind == Kind::Queue || segment.kind == Kind::Lock
                                      ? "the request was queued at {who}"
                                      : "the trace does not show where this time went",
                                  {{"who", who}});
}

/// Without what differs between requests that wait for the same thing: clients, and the numbers of
/// entries and transactions.
analysis::requests::PathSegment anonymousSegment(analysis::requests::PathSegment segment)
{
    const auto hideClient = [](NodeId& node) {
        node = isClient(node) ? NodeId(firstClient) : node;
    };
    hideClient(segment.node);
    if (segment.cause) {
        auto cause = *segment.cause;
        for (auto& wait : cause.waits) {
            hideClient(wait.node);
            if (segment.isOfFailedTry && wait.row != 0 && wait.peers.empty()) {
                wait.node =
                    NodeId(firstClient); // a client hears "no leader" from each node in turn
            }
            wait.subject = wait.other = 0;
        }
        segment.cause = std::make_shared<const analysis::requests::CauseChain>(std::move(cause));
    }
    return segment;
}

/// The key of the wait that took the most time within the range, and one of its legs.
std::pair<std::string, analysis::requests::PathSegment>
longestWaitIn(const analysis::requests::CriticalPath& path, const ImpactRange& range,
              const episodes::EpisodeFormatter& narrator)
{
    std::pair longest(labelOfSegment({}, narrator), analysis::requests::PathSegment{});
    std::map<std::string, Duration> times;
    for (const auto& segment : path.segments) {
        if (segment.to >= range.from && segment.from <= range.to) {
            const auto key = labelOfSegment(anonymousSegment(segment), narrator);
            times[key] += std::min(segment.to, range.to) - std::max(segment.from, range.from);
            if (times[key] >= times[longest.first]) {
                longest = {key, segment};
            }
        }
    }
    return longest;
}

bool endedInError(const analysis::requests::Request& request)
{
    return !request.isOpen() && request.outcome != analysis::requests::Outcome::Succeeded;
}

WaitGroup waitGroupOf(std::vector<const analysis::requests::Request*>& requests, Instant now)
{
    std::ranges::stable_sort(requests, std::greater(),
                             [now](const auto* each) { return each->latency(now); });
    WaitGroup group{.count = requests.size(),
                    .median = requests[requests.size() / 2]->latency(now)};
    for (const auto* request : requests) {
        group.errors += endedInError(*request) ? 1 : 0;
        if (group.examples.size() < WaitGroup::maxExamples) {
            group.examples.push_back(*request);
        }
    }
    return group;
}

Histogram latencyIn(const trace::Trace& trace, EventId last, const ImpactRange& range)
{
    const analysis::requests::RequestModel model(trace,
                                                 std::min(last, trace::eventAt(trace, range.to)));
    const auto after = std::min(model.size(), trace::eventAt(trace, range.from - Duration(1)));
    return analysis::metrics::requestTotalsOf(model, after, range.from, range.to).latency;
}

} // namespace

RangeSummary summarizeRange(analysis::requests::RequestAnalysis& facts, EventId last, Instant now,
                            Instant from, Instant to, const render::Vocabulary& vocabulary,
                            const Progress& progress)
{
    constexpr std::uint64_t slice = 20'000;
    while (facts.size() < last && !progress.cancelled()) {
        facts.readEvents(std::min(last, EventId(facts.size().value + slice)));
    }
    const ImpactRange range{from, to, facts.slowThreshold()};
    const auto& requests = facts.requests();
    const episodes::Episode none;
    const episodes::EpisodeFormatter narrator(none, facts.trace().about(), vocabulary);
    const auto waitOf = [&](const analysis::requests::Request& request) {
        return longestWaitIn(facts.pathOf(request, now), range, narrator);
    };

    std::map<std::string, std::vector<const analysis::requests::Request*>> byWait;
    std::vector<Instant> stale;
    for (const auto& request : requests.all()) {
        if (request.submittedAt - requests.maxAge() > to || progress.cancelled()) {
            break;
        }
        if (request.submittedAt <= to
            && (request.isOpen() ? isAwaited(requests, request) : request.ended >= from)) {
            const bool isHarmed = endedInError(request) || request.latency(now) > range.slowAfter;
            byWait[isHarmed ? waitOf(request).first : ""].push_back(&request);
            if (!request.isOpen() && facts.impactOf(request, now).isStale) {
                stale.push_back(request.ended);
            }
        }
    }
    std::ranges::sort(stale);
    RangeSummary summary{impactOf(facts.trace(), requests, stale, range, now)};
    if (!progress.cancelled()) {
        summary.latency = latencyIn(facts.trace(), last, range);
    }
    for (auto& [key, members] : byWait) {
        auto& group = summary.groups.emplace_back(waitGroupOf(members, now));
        group.label =
            key.empty() ? "" : labelOfSegment(waitOf(group.examples.front()).second, narrator);
    }
    std::ranges::stable_sort(summary.groups, std::greater(), [](const WaitGroup& each) {
        return std::pair(!each.label.empty(), each.count);
    });
    return summary;
}

RunImpact runImpactOf(const trace::Trace& trace, Instant now, std::optional<Duration> slowAfter)
{
    const EventId last(trace.size());
    if (!slowAfter) {
        analysis::requests::RequestAnalysis facts(trace);
        facts.readEvents(last);
        slowAfter = facts.slowThreshold();
    }
    analysis::requests::RequestTracker requests(trace);
    requests.readEvents(last);
    episodes::EpisodeLog episodeLog{.last = last, .now = now, .outages = requests.outages(now)};
    for (const auto index : requests.ended()) {
        const auto& request = requests.all()[index];
        if (!endedInError(request) && request.latency() > *slowAfter) {
            episodeLog.slow.push_back(request.ended);
        }
    }
    for (const auto reply : analysis::requests::RequestModel(trace, last).staleReads()) {
        episodeLog.stale.push_back(trace[reply].at);
    }
    const auto impact = impactOf(trace, requests, episodeLog.stale, {{}, now, *slowAfter}, now);
    return {impact, *slowAfter, std::move(episodeLog)};
}

} // namespace lightcone::explain::incidents
