#include "engine/explain/episodes/service.h"

#include "engine/analysis/requests/stated_path.h"
#include "engine/describe/text.h"
#include "engine/render/drawing/meaning.h"
#include "engine/trace/index.h"

#include <algorithm>

namespace lightcone::explain::episodes {
namespace {

using analysis::requests::Outcome;
using analysis::requests::Request;
using namespace std::chrono_literals;

/// A client's try in vain, until its next one. Unknown for another event.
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
    const auto* reason = body.exists() ? body.find("reason") : nullptr;
    return reason != nullptr && reason->exists() && reason->kind() == describe::ShapeKind::Text
        ? reason->asText()
        : "";
}

ServiceTracker::ServiceTracker(const Cluster& cluster, Findings& findings)
    : m_cluster(&cluster)
    , m_requests(&cluster.facts().requests())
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

void ServiceTracker::see(EventId id, const trace::Event& event, const Request* request,
                         std::optional<Episode> failure)
{
    if (event.kind == trace::Kind::Crash || event.kind == trace::Kind::Pause
        || event.kind == trace::Kind::Cut) {
        m_untestedFault = id; // seeChange() hears of it only once another event has followed
    }
    for (const auto& outages = m_requests->outageDetector().ended(); m_outages < outages.size();
         ++m_outages) {
        const auto& outage = outages[m_outages];
        m_failedAt = outage.last && m_failedAt <= outage.to ? std::nullopt : m_failedAt;
        if (m_cluster->seesSilenceLate()
            && event.at - outage.to < analysis::requests::OutageDetector::settlesAfter) {
            break;
        }
        m_findings->add(episodeOf(outage));
    }
    if (request != nullptr && request->end == id) {
        noteOwner(*request);
        end(*request, std::move(failure));
    } else if (request != nullptr && request->first != request->begin) {
        queue(id, *request);
    }
}

/// The owner that has answered is the last one in the chain of the answer's causes.
void ServiceTracker::noteOwner(const Request& request)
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
    addNode(m_keys[*key], id > request.begin ? trace[id].node : NodeId{});
}

void ServiceTracker::seeChange(const Episode& change)
{
    m_failedAt.reset();
    if (change.kind == Kind::Fault) {
        m_untestedFault = change.event;
        // A line that was long before the fault is not its doing.
        if (auto line = episodeOfLine(change.from); line && line->is(Type::Overload)) {
            line->open = false;
            m_findings->addRepeat(std::move(*line));
            m_line.reset();
        }
    }
}

void ServiceTracker::queue(EventId id, const Request& request)
{
    if (!m_line) {
        m_line = {episodeAt(Kind::Outage, Type::Overload, id, request.submittedAt, request.submittedAt),
                  request.number};
    }
    auto& episode = m_line->episode;
    episode.amount = std::max<std::uint64_t>(episode.amount, m_requests->queuedRequests().size());
    if (request.begin && request.begun - request.submittedAt > episode.cost.latency) {
        episode.cost.latency = request.begun - request.submittedAt;
        m_line->longest = request.number;
    }
    if (m_requests->queuedRequests().empty()) {
        if (auto line = episodeOfLine(request.begun)) {
            m_findings->addRepeat(std::move(*line));
        }
        m_line.reset();
    }
}

std::optional<Episode> ServiceTracker::episodeOfLine(Instant now) const
{
    if (!m_line) {
        return std::nullopt;
    }
    auto [episode, longest] = *m_line;
    episode.to = now;
    episode.open = !m_requests->queuedRequests().empty();
    if (episode.open) {
        const auto& first = m_requests->all()[m_requests->queuedRequests().begin()->second];
        longest = first.latency(now) > episode.cost.latency ? first.number : longest;
        episode.cost.latency = std::max(episode.cost.latency, first.latency(now));
    }
    if (episode.cost.latency <= outageTimeout()) {
        return std::nullopt;
    }
    const auto& request = m_requests->all()[longest];
    auto segments = m_cluster->facts().pathOf(request, now).segments;
    std::erase_if(segments,
                  [](const auto& segment) { return segment.kind != analysis::requests::PathSegment::Kind::ClientQueue; });
    const auto cause = analysis::requests::mainCauseOf(segments);
    blame(episode,
          cause
              ? cause
              : whyUnmarked(nullptr, request.submittedAt, request.submittedAt + episode.cost.latency).cause);
    const auto& outages = m_requests->outageDetector().ended();
    if (!episode.reasons.empty() || m_requests->currentOutage(now) || !m_servedAt
        || (!outages.empty() && outages.back().to > episode.from
            && outages.back().to - outages.back().from > episode.cost.latency / 3)) {
        episode.type = Type::Backlog;
    }
    return episode;
}

/// Without marks, only the roles and the links tell something.
Explained ServiceTracker::whyUnmarked(const Request* request, Instant from, Instant to) const
{
    const auto& cluster = *m_cluster;
    if (cluster.facts().hasMarks()) {
        return {};
    }
    auto found = cluster.shortage(from, to);
    if (found.cause || request == nullptr || !request->begin || cluster.hasShards) {
        return found;
    }
    const auto asked = cluster.trace()[request->begin].peer;
    // A follower passes a request on to the leader that it knows. The next leader never gets it.
    if (!request->hasResponse() && request->tries <= 1) {
        auto atArrival = cluster.shortage(request->begun, request->begun).cause;
        // The leader may also have gone while the request was on its way there.
        const auto soon =
            std::min(to, request->begun + analysis::requests::OutageDetector::minOutageThreshold);
        atArrival = atArrival ? atArrival : cluster.shortage(soon, soon).cause;
        if (analysis::requests::hasRootCauses(atArrival)) {
            found.cause = analysis::requests::prependWait(
                {.node = request->id.client, .needed = 1, .peers = {asked}, .step = request->begin},
                atArrival);
            return found;
        }
    }
    for (const auto& cut : cluster.facts().conditions().during(
             from + (to - from) / 2, from + (to - from) / 2,
             analysis::requests::FaultCondition::Kind::Cut, asked, cluster.leader)) {
        found.cause = analysis::requests::prependWait(
            {.node = request->id.client, .needed = 1, .peers = {asked}, .step = request->begin},
            analysis::requests::causeOf({analysis::requests::RootCause::Kind::Cut, asked,
                                         cluster.leader, cut.fault, cut.event}));
    }
    return found;
}

void ServiceTracker::blameFor(Episode& episode, const Request& request,
                              const analysis::requests::RequestImpact& impact,
                              analysis::requests::CausePtr cause) const
{
    if (!analysis::requests::hasRootCauses(cause) && request.outcome != Outcome::Failed
        && episode.text.empty() && !impact.isStale) {
        const auto other =
            whyUnmarked(episode.is(Type::Refused) ? nullptr : &request, request.submittedAt, episode.to)
                .cause;
        cause = analysis::requests::hasRootCauses(other) ? other : cause;
    }
    // A request that only waited in line says nothing of its own key or client.
    const bool isHit = request.begin
        && (!episode.is(Type::Slow, Type::Hanging)
            || episode.to - request.begun > m_cluster->facts().slowThreshold());
    blame(episode, cause, isHit ? std::max(episode.to - request.begun, Duration(1)) : Duration(1));
    analysis::requests::addFaults(episode.faults, impact.faults());
    addNode(episode.clients, request.id.client);
    if (m_cluster->source().readsLines) {
        episode.timeByNode = analysis::requests::timeAtServices(m_cluster->trace(), request);
    }
    if (auto key = isHit ? keyOf(request) : std::nullopt) {
        episode.keys = {std::move(*key)};
    }
}

std::optional<std::string> ServiceTracker::keyOf(const Request& request) const
{
    const auto payload =
        request.begin && !m_owners.empty() ? m_cluster->trace()[request.begin].payload : nullptr;
    const auto body = payload ? payload->describe() : describe::Value();
    const auto* key = body.exists() ? render::findDeep(body, describe::Facet::Key) : nullptr;
    return key != nullptr ? std::optional(describe::brief(*key, m_cluster->about().names()))
                          : std::nullopt;
}

void ServiceTracker::end(const Request& request, std::optional<Episode> failure)
{
    const auto harm = m_cluster->facts().impactOf(request, {});
    const auto outcome = request.outcome;
    if (outcome == Outcome::Succeeded) {
        m_servedAt = request.ended;
        m_untestedFault = request.begin > m_untestedFault ? EventId{} : m_untestedFault;
    }
    if (harm.mayBeStale) {
        auto missed = episodeAt(Kind::OfProtocol, Type::MissedWrite, request.end, request.ended,
                                request.ended);
        addNode(missed.nodes, request.responder);
        m_findings->addRepeat(std::move(missed));
    }
    const bool isFine = !failure
        && (outcome == Outcome::Succeeded
            || (outcome == Outcome::Refused
                && analysis::requests::refusesRoutinely(m_cluster->source())));
    if (isFine && !harm.isStale && (!harm.isSlow() || outcome != Outcome::Succeeded)) {
        return;
    }
    const auto type = harm.isStale    ? Type::Stale
        : isFine                      ? Type::Slow
        : outcome == Outcome::Unknown ? Type::Unanswered
        : outcome == Outcome::Refused ? Type::Refused
                                      : Type::Failed;
    auto episode = failure
        ? std::move(*failure)
        : episodeAt(Kind::Outage, type, request.end, request.ended, request.ended);
    if (type == Type::Slow) {
        m_slow.push_back(request.ended);
        episode.from = request.submittedAt;
        episode.event = request.begin;
        episode.evidence = {request.begin, request.end};
        episode.cost = {.slow = 1, .latency = request.latency(), .usualLatency = harm.baseline};
    } else if (type == Type::Stale) {
        m_stale.push_back(request.ended);
        episode.cost.stale = 1;
        addNode(episode.nodes, request.responder);
    } else {
        // A conflict between healthy transactions is routine.
        m_failedAt = type != Type::Failed || analysis::requests::hasRootCauses(harm.failure)
                || !m_cluster->facts().hasMarks()
            ? request.ended
            : m_failedAt;
        ++(type == Type::Unanswered    ? episode.cost.unanswered
               : type == Type::Refused ? episode.cost.refused
                                       : episode.cost.failed);
        if (request.hasResponse() && harm.isSlow()) {
            episode.cost.latency = request.latency();
            episode.cost.usualLatency = harm.baseline;
        }
        episode.text =
            type == Type::Refused ? reasonOfRefusal(m_cluster->trace()[request.end]) : "";
        if (episode.is(Type::Failed)) {
            episode.label = m_cluster->about().card.pictures.failures[request.failure].words;
        }
    }
    blameFor(episode, request, harm, type == Type::Slow ? harm.delay : harm.failure);
    m_findings->addRepeat(std::move(episode));
}

/// What clients met at some evenly spread instants, as legs of equal length. Between quick
/// failures, the cause of the next one counts.
std::vector<analysis::requests::PathSegment> ServiceTracker::segmentsIn(const Outage& outage) const
{
    constexpr int instants = 16;
    constexpr std::size_t maxRunning = 3;
    const auto& all = m_requests->all();
    const auto& ended = m_requests->ended();
    std::map<std::uint32_t, analysis::requests::CriticalPath> paths;
    const auto causeAt = [&](const Request& request, Instant at) {
        auto [known, isNew] = paths.try_emplace(request.number);
        if (isNew) {
            known->second = m_cluster->facts().pathOf(request, outage.to);
        }
        const auto& path = known->second;
        const auto segment = std::ranges::upper_bound(path.segments, at, {}, &analysis::requests::PathSegment::to);
        auto cause = segment != path.segments.end() && at >= request.begun ? segment->cause : nullptr;
        if (!analysis::requests::hasRootCauses(cause) && request.hasResponse()
            && request.outcome != Outcome::Succeeded) {
            cause = path.failure;
        }
        const auto other =
            analysis::requests::hasRootCauses(cause) ? nullptr : whyUnmarked(&request, at, at).cause;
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
        // Old requests may hang for a fault that spares others. A young one shows what stops all.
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
            const bool isTooLate = !m_cluster->source().seesStart && all[number].begun > at + 1s;
            cause = analysis::requests::hasRootCauses(cause) || isTooLate
                ? cause
                : analysis::requests::mergeCauses(cause, causeAt(all[number], at));
        }
        // A try that no real node has read leaves no path.
        cause =
            !cause && !m_cluster->source().seesStart ? m_cluster->shortage(at, at).cause : cause;
        segments.push_back({.cause = cause, .from = at, .to = at + step});
    }
    return segments;
}

Episode ServiceTracker::episodeOf(const Outage& outage) const
{
    auto episode = episodeAt(Kind::Outage, Type::Outage, outage.first, outage.from, outage.to);
    episode.open = outage.open;
    episode.cost.unserved = outage.to - outage.from;
    episode.amount = outage.errorResponses;
    if (outage.last) {
        episode.evidence.push_back(outage.last);
    }
    episode.trigger = m_cluster->shortage(outage.from, outage.to).trigger;
    const auto segments = segmentsIn(outage);
    const bool isHindered = analysis::requests::hasRootCauses(analysis::requests::mainCauseOf(segments));
    for (const auto& segment : segments) {
        if (analysis::requests::hasRootCauses(segment.cause) == isHindered) {
            blame(episode, segment.cause, segment.length());
        }
    }
    if (!isHindered) {
        std::erase_if(episode.reasons,
                      [&](const Reason& each) { return each.weight < episode.cost.unserved / 3; });
        return episode;
    }
    const auto& trace = m_cluster->trace();
    const auto& main = episode.reasons.front().cause;
    if (episode.trigger.kind == Trigger::Kind::Unknown && !main.waits.empty()) {
        episode.trigger = triggerOfTry(*m_requests, trace, main.waits.front().step, outage.to);
    }
    return episode;
}

void ServiceTracker::report(Instant now, std::vector<Episode>& episodes) const
{
    for (const auto& outage : std::span(m_requests->outageDetector().ended()).subspan(m_outages)) {
        episodes.push_back(episodeOf(outage));
    }
    if (const auto outage = m_requests->currentOutage(now)) {
        episodes.push_back(episodeOf(*outage));
    }
    if (auto line = episodeOfLine(now)) {
        episodes.push_back(std::move(*line));
    }
    Findings hanging;
    for (const auto number : m_requests->running()) {
        const auto& request = m_requests->all()[number];
        if (now - request.begun > m_cluster->facts().slowThreshold()) {
            const auto harm = m_cluster->facts().impactOf(request, now);
            auto episode =
                episodeAt(Kind::Outage, Type::Hanging, request.begin, request.submittedAt, now);
            episode.open = true;
            episode.amount = 1;
            blameFor(episode, request, harm, harm.delay);
            hanging.addRepeat(std::move(episode));
        }
    }
    std::ranges::copy(hanging.all(), std::back_inserter(episodes));
}

void ServiceTracker::describe(Instant now, EpisodeLog& episodeLog) const
{
    episodeLog.slow = m_slow;
    episodeLog.stale = m_stale;
    if (m_keys.size() <= maxKeys) {
        episodeLog.keysAsked = m_keys.size();
        for (const auto& [key, owners] : m_keys) {
            std::ranges::for_each(owners, [&](NodeId owner) { ++episodeLog.keysAnswered[owner]; });
        }
    }
    auto& present = episodeLog.present;
    using Service = Present::Service;
    const auto isRecent = [&](std::optional<Instant> at) {
        return at && now - *at <= std::max<Duration>(1s, outageTimeout());
    };
    const auto& running = m_requests->running();
    const auto outage = m_requests->currentOutage(now);
    const auto& source = m_cluster->source();
    // The clients of real nodes may just ask seldom.
    const bool isBrief = !source.seesStart && isRecent(m_servedAt);
    if (outage && !isBrief && (outage->open || now - outage->to <= outageTimeout())) {
        present.service = source.seesStart || !running.empty() || outage->errorResponses > 0
            ? Service::Unserved
            : Service::NoneSeen;
        // An outage counts only the time in which clients ask.
        present.unserved =
            source.seesStart && m_servedAt ? now - *m_servedAt : outage->to - outage->from;
    } else if (!source.seesRequests || source.readsLines) {
        present.service = Service::Unknown;
    } else if (isRecent(m_servedAt)) {
        const bool queues = m_line && m_line->episode.cost.latency > outageTimeout();
        const bool hangs =
            !running.empty() && m_requests->all()[*running.begin()].latency(now) > 10 * outageTimeout();
        present.service = queues || hangs || isRecent(m_failedAt) ? Service::Partly
            : m_untestedFault                                     ? Service::Unknown
                                                                  : Service::Served;
    } else {
        present.service = running.empty() && !isRecent(m_failedAt) && !source.othersMayWrite
            ? Service::Idle
            : Service::Unknown;
    }
}

} // namespace lightcone::explain::episodes
