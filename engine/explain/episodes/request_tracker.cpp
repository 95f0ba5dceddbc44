#include "engine/explain/episodes/request_tracker.h"

#include "engine/analysis/requests/imported_path.h"
#include "engine/analysis/requests/write_outages.h"
#include "engine/describe/text.h"
#include "engine/render/drawing/meaning.h"
#include "engine/trace/index.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

using analysis::requests::Outcome;
using analysis::requests::Request;
using namespace std::chrono_literals;

/// Returns how long a success or failure counts for the cluster's present status.
Duration recentTime(Duration outageTimeout)
{
    return std::max<Duration>(1s, outageTimeout);
}

/// Returns a trigger for the client's futile attempt `id`, which lasts until the next attempt. The
/// trigger is Unknown if `id` is not a client's Send.
Trigger triggerOfTry(const analysis::requests::RequestTracker& requests, const trace::Trace& trace,
                     EventId id, Instant until)
{
    const auto isTry = [&](EventId each) {
        return each && trace[each].kind == trace::Kind::Send && isClient(trace[each].node);
    };
    const auto* request = isTry(id) ? requests.find(trace[id].request) : nullptr;
    if (request == nullptr) {
        return {};
    }
    until = request->isOpen() ? until : std::min(until, request->ended);
    for (const auto later : requests.exchangeOf(*request)) {
        until = later > id && isTry(later) ? std::min(until, trace[later].at) : until;
    }
    return {.kind = Trigger::Kind::WrongNode,
            .node = trace[id].peer,
            .from = trace[id].at,
            .to = until,
            .evidence = id};
}

} // namespace

std::string reasonOfRefusal(const trace::Event& reply)
{
    const auto body = reply.payload ? reply.payload->describe() : describe::Value();
    // In a Jepsen history, a failed operation has its reason in the field "error".
    for (const auto* name : {"reason", "error"}) {
        const auto* field = body.exists() ? body.find(name) : nullptr;
        if (field != nullptr && field->exists() && field->kind() == describe::ShapeKind::Text) {
            return field->asText();
        }
    }
    return "";
}

RequestTracker::RequestTracker(const ClusterTracker& cluster, EpisodeCollector& findings)
    : m_cluster(&cluster)
    , m_requests(&cluster.requestAnalysis().requests())
    , m_findings(&findings)
{
    const auto& boards = cluster.about().card.pictures.boards;
    const auto& members = cluster.about().members;
    if (!boards.empty() && boards.front().kind == "keys" && !members.empty()) {
        const auto last = std::ranges::max(members, {}, &node::Member::tier).tier;
        for (const auto& member : members) {
            if (member.tier == last) {
                m_owners.insert(member.id);
            }
        }
    }
}

void RequestTracker::handleEvent(EventId id, const trace::Event& event, const Request* request,
                                 std::optional<Episode> failure)
{
    if (event.kind == trace::Kind::Crash || event.kind == trace::Kind::Pause
        || event.kind == trace::Kind::Cut) {
        // Record the fault now, because handleFaultOrRecovery() is called only after a further
        // event.
        m_untestedFault = id;
    }
    for (const auto& outages = m_requests->outageDetector().ended(); m_outages < outages.size();
         ++m_outages) {
        const auto& outage = outages[m_outages];
        // The success that ends an outage also clears the recent failure from the status, unless
        // another outage ended shortly before.
        const bool recurs =
            m_outages > 0 && outage.from - outages[m_outages - 1].to <= recentTime(outageTimeout());
        m_failedAt = outage.last && !recurs && m_failedAt <= outage.to ? std::nullopt : m_failedAt;
        if (m_cluster->detectsSilenceLate()
            && event.at - outage.to < analysis::requests::OutageDetector::settlesAfter) {
            break;
        }
        m_findings->add(episodeOf(outage));
    }
    if (request != nullptr && request->end == id) {
        recordKeyOwner(*request);
        trackWrites(*request);
        handleRequestEnd(*request, std::move(failure));
    } else if (request != nullptr && request->first != request->begin) {
        addToBacklog(id, *request);
    }
}

/// Records which node owns the request's key. This is the first owner node that is found by
/// following the causes of the response backwards.
void RequestTracker::recordKeyOwner(const Request& request)
{
    const auto key = m_keys.size() <= maxKeys ? keyOf(request) : std::nullopt;
    if (!key) {
        return;
    }
    const auto& trace = m_cluster->trace();
    auto id = request.outcome == Outcome::Succeeded ? m_requests->responseOf(request) : EventId{};
    while (id > request.begin && !m_owners.contains(trace[id].node)) {
        id = trace[id].cause;
    }
    auto& owner = m_keys[*key];
    owner = id > request.begin ? trace[id].node : owner;
}

void RequestTracker::handleFaultOrRecovery(const Episode& change)
{
    m_failedAt.reset();
    if (change.kind == EpisodeKind::Recovery) {
        m_writableAt = std::max(m_writableAt, change.from);
        m_writesWaitSince.reset();
    }
    if (change.is(EpisodeType::Crash, EpisodeType::Pause, EpisodeType::Partition)
        && change.nodes.size() == 1 && m_owners.contains(change.nodes.front())
        && m_keys.size() <= maxKeys) {
        const auto served = std::ranges::count(m_keys, change.nodes.front(),
                                               [](const auto& each) { return each.second; });
        m_keysAtFaults[change.event] = {static_cast<std::uint64_t>(served), m_keys.size()};
    }
    if (change.kind == EpisodeKind::Fault) {
        m_untestedFault = change.event;
        // Close an overload that began before the fault, so that it is not attributed to the fault.
        if (auto line = episodeOfBacklog(change.from); line && line->is(EpisodeType::Overload)) {
            line->open = false;
            m_findings->addRepeat(std::move(*line));
            m_backlog.reset();
        }
    }
}

/// Tracks writes apart from reads, because a successful read does not show that writes work.
void RequestTracker::trackWrites(const Request& request)
{
    const auto& cards = m_cluster->about().card.requests;
    if (analysis::requests::isRead(request, m_cluster->about())
        || (request.kind < cards.size() && cards[request.kind].needsOperator)) {
        return;
    }
    if (request.isDone()) {
        m_writableAt = request.ended;
        m_writesWaitSince.reset();
    } else if (!request.hasResponse() && request.begun >= m_writableAt && !m_writesWaitSince) {
        m_writesWaitSince = request.begun;
    }
}

void RequestTracker::addToBacklog(EventId id, const Request& request)
{
    if (!m_backlog) {
        m_backlog = {episodeAt(EpisodeKind::Outage, EpisodeType::Overload, id, request.submittedAt,
                               request.submittedAt),
                     request.number};
    }
    auto& episode = m_backlog->episode;
    episode.amount = std::max<std::uint64_t>(episode.amount, m_requests->queuedRequests().size());
    if (request.begin && request.begun - request.submittedAt > episode.impact.latency) {
        episode.impact.latency = request.begun - request.submittedAt;
        m_backlog->longest = request.number;
    }
    if (m_requests->queuedRequests().empty()) {
        if (auto line = episodeOfBacklog(request.begun)) {
            m_findings->addRepeat(std::move(*line));
        }
        m_backlog.reset();
    }
}

std::optional<Episode> RequestTracker::episodeOfBacklog(Instant now) const
{
    if (!m_backlog) {
        return std::nullopt;
    }
    auto [episode, longest] = *m_backlog;
    episode.to = now;
    episode.open = !m_requests->queuedRequests().empty();
    if (episode.open) {
        const auto& first = m_requests->all()[m_requests->queuedRequests().begin()->second];
        longest = first.latency(now) > episode.impact.latency ? first.number : longest;
        episode.impact.latency = std::max(episode.impact.latency, first.latency(now));
    }
    if (episode.impact.latency <= outageTimeout()) {
        return std::nullopt;
    }
    const auto& request = m_requests->all()[longest];
    auto segments = m_cluster->requestAnalysis().pathOf(request, now).segments;
    std::erase_if(segments, [](const auto& segment) {
        return segment.kind != analysis::requests::PathSegment::Kind::ClientQueue;
    });
    const auto cause = analysis::requests::mainCauseOf(segments);
    addCause(episode,
             cause ? cause
                   : causeWithoutMarks(nullptr, request.submittedAt,
                                       request.submittedAt + episode.impact.latency)
                         .cause);
    const auto& outages = m_requests->outageDetector().ended();
    if (!episode.reasons.empty() || m_requests->currentOutage(now) || !m_servedAt
        || (!outages.empty() && outages.back().to > episode.from
            && outages.back().to - outages.back().from > episode.impact.latency / 3)) {
        episode.type = EpisodeType::Backlog;
    }
    return episode;
}

/// Infers a cause from the roles and the cut links alone, for a trace without marks. Returns an
/// empty result if the trace has marks.
TriggerWithCause RequestTracker::causeWithoutMarks(const Request* request, Instant from,
                                                   Instant to) const
{
    const auto& cluster = *m_cluster;
    if (cluster.requestAnalysis().hasMarks()) {
        return {};
    }
    auto found = cluster.causeOfUnavailability(from, to);
    if (found.cause || request == nullptr || !request->begin || cluster.hasShards) {
        return found;
    }
    const auto asked = cluster.trace()[request->begin].peer;
    // A follower forwards a request to the leader that it knows. If that leader is gone, the next
    // leader never receives the request, so check the cluster at the time of sending.
    if (!request->hasResponse() && request->tries <= 1) {
        auto atArrival = cluster.causeOfUnavailability(request->begun, request->begun).cause;
        // The leader may also have failed while the request was in flight to it.
        const auto soon =
            std::min(to, request->begun + analysis::requests::OutageDetector::minOutageThreshold);
        atArrival = atArrival ? atArrival : cluster.causeOfUnavailability(soon, soon).cause;
        if (analysis::requests::hasRootCauses(atArrival)) {
            found.cause = analysis::requests::prependWait(
                {.node = request->id.client, .needed = 1, .peers = {asked}, .step = request->begin},
                atArrival);
            return found;
        }
    }
    for (const auto& cut : cluster.requestAnalysis().conditions().during(
             from + (to - from) / 2, from + (to - from) / 2,
             analysis::requests::FaultCondition::Kind::Cut, asked, cluster.leader)) {
        found.cause = analysis::requests::prependWait(
            {.node = request->id.client, .needed = 1, .peers = {asked}, .step = request->begin},
            analysis::requests::causeOf({analysis::requests::RootCause::Kind::Cut, asked,
                                         cluster.leader, cut.fault, cut.event}));
    }
    return found;
}

void RequestTracker::attributeRequest(Episode& episode, const Request& request,
                                      const analysis::requests::RequestImpact& impact,
                                      analysis::requests::CausePtr cause) const
{
    if (!analysis::requests::hasRootCauses(cause) && request.outcome != Outcome::Failed
        && episode.text.empty() && !impact.isStale) {
        const auto other = causeWithoutMarks(episode.is(EpisodeType::Refused) ? nullptr : &request,
                                             request.submittedAt, episode.to)
                               .cause;
        cause = analysis::requests::hasRootCauses(other) ? other : cause;
    }
    // A request that was slow only because it waited for a free client does not show that its key
    // was affected. Its cause gets the min weight.
    const bool isHit = request.begin
        && (!episode.is(EpisodeType::Slow, EpisodeType::Hanging)
            || episode.to - request.begun > m_cluster->requestAnalysis().slowThreshold());
    addCause(episode, cause,
             isHit ? std::max(episode.to - request.begun, Duration(1)) : Duration(1));
    analysis::requests::addFaults(episode.faults, impact.faults());
    addNode(episode.clients, request.id.client);
    if (m_cluster->capabilities().readsLines) {
        episode.timeByNode = analysis::requests::timeAtServices(m_cluster->trace(), request);
    }
    if (auto key = isHit ? keyOf(request) : std::nullopt) {
        episode.keys = {std::move(*key)};
    }
}

std::optional<std::string> RequestTracker::keyOf(const Request& request) const
{
    const auto payload =
        request.begin && !m_owners.empty() ? m_cluster->trace()[request.begin].payload : nullptr;
    const auto body = payload ? payload->describe() : describe::Value();
    const auto* key = body.exists() ? render::findDeep(body, describe::Facet::Key) : nullptr;
    return key != nullptr ? std::optional(describe::brief(*key, m_cluster->about().names()))
                          : std::nullopt;
}

void RequestTracker::handleRequestEnd(const Request& request, std::optional<Episode> failure)
{
    const auto harm = m_cluster->requestAnalysis().impactOf(request, {});
    const auto outcome = request.outcome;
    if (outcome == Outcome::Succeeded) {
        m_servedAt = request.ended;
        m_untestedFault = request.begin > m_untestedFault ? EventId{} : m_untestedFault;
    }
    if (harm.mayBeStale) {
        auto missed = episodeAt(EpisodeKind::OfProtocol, EpisodeType::MissedWrite, request.end,
                                request.ended, request.ended);
        addNode(missed.nodes, request.responder);
        m_findings->addRepeat(std::move(missed));
    }
    const bool isFine = !failure
        && (outcome == Outcome::Succeeded
            || (outcome == Outcome::Refused
                && analysis::requests::refusesRoutinely(m_cluster->capabilities())));
    if (isFine && !harm.isStale && (!harm.isSlow() || outcome != Outcome::Succeeded)) {
        return;
    }
    const auto type = harm.isStale    ? EpisodeType::Stale
        : isFine                      ? EpisodeType::Slow
        : outcome == Outcome::Unknown ? EpisodeType::Unanswered
        : outcome == Outcome::Refused ? EpisodeType::Refused
                                      : EpisodeType::Failed;
    auto episode = failure
        ? std::move(*failure)
        : episodeAt(EpisodeKind::Outage, type, request.end, request.ended, request.ended);
    if (type == EpisodeType::Slow) {
        if (request.ended > m_requests->endOfStartUpRequests()) {
            m_slow.push_back(request.ended);
        }
        episode.from = request.submittedAt;
        episode.event = request.begin;
        episode.evidence = {request.begin, request.end};
        episode.impact = {
            .slow = 1, .latency = request.latency(), .baselineLatency = harm.baseline};
    } else if (type == EpisodeType::Stale) {
        m_stale.push_back(request.ended);
        episode.impact.stale = 1;
        addNode(episode.nodes, request.responder);
    } else {
        // A conflict between healthy transactions is routine, and does not count for the cluster
        // status.
        m_failedAt = type != EpisodeType::Failed || analysis::requests::hasRootCauses(harm.failure)
                || !m_cluster->requestAnalysis().hasMarks()
            ? request.ended
            : m_failedAt;
        ++(type == EpisodeType::Unanswered    ? episode.impact.timedOut
               : type == EpisodeType::Refused ? episode.impact.refused
                                              : episode.impact.failed);
        if (request.hasResponse() && harm.isSlow()) {
            episode.impact.latency = request.latency();
            episode.impact.baselineLatency = harm.baseline;
        }
        episode.text =
            type == EpisodeType::Refused ? reasonOfRefusal(m_cluster->trace()[request.end]) : "";
        if (episode.is(EpisodeType::Failed)) {
            episode.label = m_cluster->about().card.pictures.failures[request.failure].words;
        }
    }
    attributeRequest(episode, request, harm, type == EpisodeType::Slow ? harm.delay : harm.failure);
    m_findings->addRepeat(std::move(episode));
}

/// Samples what the clients were waiting for at evenly spaced instants of the outage, and returns
/// one segment for each instant. An instant between two quick failures takes the cause of the next
/// failure.
std::vector<analysis::requests::PathSegment> RequestTracker::segmentsIn(const Outage& outage) const
{
    constexpr int instants = 16;
    constexpr std::size_t maxRunning = 3;
    const auto& all = m_requests->all();
    const auto& ended = m_requests->ended();
    std::map<std::uint32_t, analysis::requests::CriticalPath> paths;
    const auto causeAt = [&](const Request& request, Instant at) {
        auto [known, isNew] = paths.try_emplace(request.number);
        if (isNew) {
            known->second = m_cluster->requestAnalysis().pathOf(request, outage.to);
        }
        const auto& path = known->second;
        const auto segment =
            std::ranges::upper_bound(path.segments, at, {}, &analysis::requests::PathSegment::to);
        auto cause =
            segment != path.segments.end() && at >= request.begun ? segment->cause : nullptr;
        if (!analysis::requests::hasRootCauses(cause) && request.hasResponse()
            && request.outcome != Outcome::Succeeded) {
            cause = path.failure;
        }
        const auto other = analysis::requests::hasRootCauses(cause)
            ? nullptr
            : causeWithoutMarks(&request, at, at).cause;
        return analysis::requests::hasRootCauses(other) ? other : cause;
    };
    const auto step = (outage.to - outage.from) / instants;
    std::vector<analysis::requests::PathSegment> segments;
    for (int i = 0; i < instants; ++i) {
        const auto at = outage.from + step * i + step / 2;
        const auto next =
            std::ranges::lower_bound(ended, at, {}, [&](auto number) { return all[number].ended; });
        std::vector<std::uint32_t> witnesses(
            next, next + std::min<std::ptrdiff_t>(ended.end() - next, 2));
        std::copy_n(m_requests->running().begin(),
                    std::min(maxRunning, m_requests->running().size()),
                    std::back_inserter(witnesses));
        // Try a recent request first. Old requests may hang because of a fault that spares other
        // requests, whereas a recent request shows what blocks them all.
        const auto young =
            std::ranges::upper_bound(all, at - outageTimeout() / 2, {}, [&](const Request& each) {
                return m_cluster->trace()[each.first].at;
            });
        if (const auto* each = young != all.begin() ? &*std::prev(young) : nullptr; each != nullptr
            && each->begin && each->begun <= at && (each->isOpen() || each->ended > at)) {
            witnesses.insert(witnesses.begin(), each->number);
        }
        analysis::requests::CausePtr cause;
        for (const auto number : witnesses) {
            const bool isTooLate =
                !m_cluster->capabilities().seesStart && all[number].begun > at + 1s;
            cause = analysis::requests::hasRootCauses(cause) || isTooLate
                ? cause
                : analysis::requests::mergeCauses(cause, causeAt(all[number], at));
        }
        // An attempt that no real node has received has no path, so fall back on a missing quorum
        // or leader.
        cause = !cause && !m_cluster->capabilities().seesStart
            ? m_cluster->causeOfUnavailability(at, at).cause
            : cause;
        segments.push_back({.cause = cause, .from = at, .to = at + step});
    }
    return segments;
}

Episode RequestTracker::episodeOf(const Outage& outage) const
{
    auto episode =
        episodeAt(EpisodeKind::Outage, EpisodeType::Outage, outage.first, outage.from, outage.to);
    episode.open = outage.open;
    episode.impact.outage = outage.to - outage.from;
    episode.amount = outage.errorResponses;
    if (outage.last) {
        episode.evidence.push_back(outage.last);
    }
    episode.trigger = m_cluster->causeOfUnavailability(outage.from, outage.to).trigger;
    const auto segments = segmentsIn(outage);
    const bool isHindered =
        analysis::requests::hasRootCauses(analysis::requests::mainCauseOf(segments));
    for (const auto& segment : segments) {
        if (analysis::requests::hasRootCauses(segment.cause) == isHindered) {
            addCause(episode, segment.cause, segment.length());
        }
    }
    if (!isHindered) {
        std::erase_if(episode.reasons, [&](const WeightedCause& each) {
            return each.weight < episode.impact.outage / 3;
        });
        return episode;
    }
    const auto& trace = m_cluster->trace();
    const auto& main = episode.reasons.front().cause;
    if (episode.trigger.kind == Trigger::Kind::Unknown && !main.waits.empty()) {
        episode.trigger = triggerOfTry(*m_requests, trace, main.waits.front().step, outage.to);
    }
    return episode;
}

void RequestTracker::appendOpenEpisodes(Instant now, std::vector<Episode>& episodes) const
{
    for (const auto& outage : std::span(m_requests->outageDetector().ended()).subspan(m_outages)) {
        episodes.push_back(episodeOf(outage));
    }
    if (const auto outage = m_requests->currentOutage(now)) {
        episodes.push_back(episodeOf(*outage));
    }
    if (auto line = episodeOfBacklog(now)) {
        episodes.push_back(std::move(*line));
    }
    EpisodeCollector hanging;
    for (const auto number : m_requests->running()) {
        const auto& request = m_requests->all()[number];
        if (now - request.begun > m_cluster->requestAnalysis().slowThreshold()) {
            const auto harm = m_cluster->requestAnalysis().impactOf(request, now);
            auto episode = episodeAt(EpisodeKind::Outage, EpisodeType::Hanging, request.begin,
                                     request.submittedAt, now);
            episode.open = true;
            episode.amount = 1;
            attributeRequest(episode, request, harm, harm.delay);
            hanging.addRepeat(std::move(episode));
        }
    }
    std::ranges::copy(hanging.all(), std::back_inserter(episodes));
}

void RequestTracker::updateEpisodeLog(Instant now, EpisodeLog& episodeLog) const
{
    episodeLog.slow = m_slow;
    episodeLog.stale = m_stale;
    episodeLog.keysAtFaults = m_keysAtFaults;
    auto& present = episodeLog.status;
    using Service = ClusterStatus::Availability;
    const auto isRecent = [&](std::optional<Instant> at) {
        return at && now - *at <= recentTime(outageTimeout());
    };
    const auto& running = m_requests->running();
    const auto outage = m_requests->currentOutage(now);
    const auto& source = m_cluster->capabilities();
    // On real nodes, a short time without responses may only mean that the clients send few
    // requests.
    const bool isBrief = !source.seesStart && isRecent(m_servedAt);
    if (outage && !isBrief && (outage->open || now - outage->to <= outageTimeout())) {
        present.service = source.seesStart || !running.empty() || outage->errorResponses > 0
            ? Service::Unserved
            : Service::NoneSeen;
        // Prefer the time since the last success, because the outage counts only the time in which
        // clients were sending requests.
        present.outage =
            source.seesStart && m_servedAt ? now - *m_servedAt : outage->to - outage->from;
    } else if (!source.seesRequests || source.readsLines) {
        present.service = Service::Unknown;
    } else if (isRecent(m_servedAt) && source.seesStart && m_writesWaitSince
               && m_servedAt > m_writesWaitSince) {
        present.service = Service::Partly;
        present.outage = now - *m_writesWaitSince;
    } else if (isRecent(m_servedAt)) {
        const bool queues = m_backlog && m_backlog->episode.impact.latency > outageTimeout();
        const bool hangs = !running.empty()
            && m_requests->all()[*running.begin()].latency(now) > 10 * outageTimeout();
        present.service = queues || hangs || isRecent(m_failedAt) ? Service::Partly
            : m_untestedFault                                     ? Service::Unknown
                                                                  : Service::Served;
    } else if (const auto& ended = m_requests->ended(); !ended.empty()
               && m_requests->all()[ended.back()].outcome == Outcome::Failed
               && isRecent(m_requests->all()[ended.back()].ended)) {
        present.service = Service::Partly; // routine failures are not an outage
    } else {
        present.service = running.empty() && !isRecent(m_failedAt) && !source.othersMayWrite
            ? Service::Idle
            : Service::Unknown;
    }
}

} // namespace lightcone::explain::episodes
