#include "engine/analysis/requests/request_analysis.h"

#include "engine/analysis/requests/imported_path.h"

namespace lightcone::analysis::requests {
namespace {

Duration sumOf(const std::vector<DelayShare>& shares)
{
    Duration sum{};
    for (const auto& share : shares) {
        sum += share.time;
    }
    return sum;
}

void addOwnShares(std::vector<DelayShare>& shares, const CriticalPath& path)
{
    constexpr std::size_t maximum = 8;
    for (const auto& segment : path.segments) {
        if (segment.kind != PathSegment::Kind::ClientQueue && hasRootCauses(segment.cause)) {
            addShare(shares, segment.share());
        }
    }
    shares.resize(std::min(shares.size(), maximum));
}

} // namespace

RequestAnalysis::RequestAnalysis(const trace::Trace& trace)
    : m_trace(&trace)
    , m_source(trace::capabilitiesOf(trace.about()))
    , m_requests(trace)
    , m_disruptions(trace, conditions())
    , m_stale(trace)
    , m_marks(trace)
{
}

void RequestAnalysis::readEvents(EventId last)
{
    trace::forEach(*m_trace, EventId(size().value + 1), last,
                   [this](EventId id, const trace::Event& event) { observe(id, event); });
}

const Request* RequestAnalysis::observe(EventId id, const trace::Event& event)
{
    const auto* request = m_requests.observe(id, event);
    m_disruptions.observe(id, event);
    m_stale.observe(id, event);
    if (request == nullptr) {
        return nullptr;
    }
    if (request->end == id) {
        handleEnd(*request);
    } else if (request->begin == id) {
        handleBegin(*request);
    } else if (!m_backlog.isOn) {
        m_backlog = {.readAt = event.at, .isOn = true};
    }
    return request;
}

std::shared_ptr<const FaultList> RequestAnalysis::faultList() const
{
    FaultSnapshot snapshot;
    conditions().recorder().update(snapshot, size());
    return snapshot.list;
}

void RequestAnalysis::handleBegin(const Request& request)
{
    m_stale.begin(request);
    const auto wait = request.begun - request.submittedAt;
    if (request.first == request.begin) {
        m_backlog.isOn = !m_requests.queuedRequests().empty();
        return;
    }
    if (request.begun - m_backlog.readAt > std::max(wait, OutageDetector::minOutageThreshold) / 4) {
        m_backlog.running = sharesOfRunning(request.begun);
        m_backlog.readAt = request.begun;
    }
    if (auto cause = whyQueued(request.submittedAt, request.begun, m_backlog.running)) {
        m_queueCauses.emplace_hint(m_queueCauses.end(), request.number, std::move(cause));
    }
}

void RequestAnalysis::handleEnd(const Request& request)
{
    const auto replacedBy = m_stale.end(request);
    const bool succeeded = request.outcome == Outcome::Succeeded;
    m_latestPath.reset();
    if (!succeeded || replacedBy || request.latency() > slowThreshold()) {
        auto walker = makePathBuilder();
        const auto& path = m_latestPath.emplace(pathOf(request, {}, walker));
        m_reasonCache.merge(walker.newReasons);
        auto harm = impactOf(request, {}, path);
        harm.mayBeStale = replacedBy && !replacedBy->isCertain;
        if (replacedBy && replacedBy->isCertain) {
            ++m_staleCount;
            harm.isStale = true;
            harm.failure = whyUnreplicated(m_requests.all()[replacedBy->write], request.responder,
                                           request.ended);
        }
        m_bottlenecks.emplace(
            request.number,
            std::make_shared<const RequestBottlenecks>(requests::bottlenecksOf(
                path, harm.failure, request.outcome == Outcome::Unknown, *m_trace, conditions())));
        if (m_backlog.isOn) {
            addOwnShares(m_backlog.ended, path);
        }
        if (harm.isSlow() || replacedBy || harm.failure || !harm.shares.empty()) {
            m_impacts.emplace(request.number, std::move(harm));
        }
    }
}

PathBuilder RequestAnalysis::makePathBuilder() const
{
    m_marks.readEvents(size());
    return {{*m_trace, m_requests, conditions(), m_disruptions, m_marks, m_source.seesCauses,
             hasMarks()},
            m_reasonCache};
}

/// Returns the delay shares of the slow running requests. If there are many, only the oldest 16 are
/// analysed, and their shares are scaled up.
std::vector<DelayShare> RequestAnalysis::sharesOfRunning(Instant now) const
{
    constexpr std::int64_t maximum = 16;
    std::vector<DelayShare> shares;
    std::int64_t slow = 0;
    for (const auto number : m_requests.running()) {
        const auto& request = m_requests.all()[number];
        if (now - request.begun > slowThreshold() / 2 && slow++ < maximum) {
            addOwnShares(shares, makePathBuilder().pathOf(request, now));
        }
    }
    for (auto& share : shares) {
        share.time = share.time / maximum * std::max(slow, maximum);
    }
    return shares;
}

/// Returns the cause of a request's wait for a free client. This is the cause that delayed the
/// clients during the wait, or else most recently. Clients work in parallel, so a wait of more than
/// six times the time that each client lost is overload, and has no cause.
CausePtr RequestAnalysis::whyQueued(Instant from, Instant to,
                                    const std::vector<DelayShare>& running) const
{
    auto shares = m_backlog.ended;
    for (const auto& share : running) {
        addShare(shares, share);
    }
    const auto clients = std::max<std::int64_t>(std::ssize(m_requests.running()), 1);
    std::erase_if(shares,
                  [&](const DelayShare& each) { return each.time / clients < (to - from) / 6; });
    const auto last = std::ranges::max_element(
        shares, {}, [&](const DelayShare& each) { return std::min(each.to, from); });
    return last != shares.end() ? last->cause : nullptr;
}

CriticalPath RequestAnalysis::pathOf(const Request& request, Instant now) const
{
    auto walker = makePathBuilder();
    return pathOf(request, now, walker);
}

CriticalPath RequestAnalysis::pathOf(const Request& request, Instant now, PathBuilder& walker) const
{
    if (auto stated = m_source.readsLines ? importedPathOf(*m_trace, request) : std::nullopt) {
        return std::move(*stated);
    }
    auto path = request.begin ? walker.pathOf(request, now) : CriticalPath{};
    PathSegment line{PathSegment::Kind::ClientQueue,
                     request.id.client,
                     {},
                     request.first,
                     nullptr,
                     request.submittedAt,
                     request.begin ? request.begun : now};
    if (line.to <= line.from) {
        return path;
    }
    if (!request.begin) {
        auto& [event, at, running] = m_runningNow;
        if (event != size() || at != now) {
            m_runningNow = {size(), now, sharesOfRunning(now)};
        }
        line.cause = whyQueued(request.submittedAt, now, running);
    } else if (const auto known = m_queueCauses.find(request.number);
               known != m_queueCauses.end()) {
        line.cause = known->second;
    }
    path.segments.insert(path.segments.begin(), std::move(line));
    return path;
}

RequestImpact RequestAnalysis::impactOf(const Request& request, Instant now,
                                        const CriticalPath& path) const
{
    RequestImpact impact{
        .baseline = baselineLatency(), .shares = sharesOf(path.segments), .failure = path.failure};
    if (request.latency(now) > slowThreshold()) {
        impact.lost = request.latency(now) - impact.baseline;
        impact.delay = sumOf(impact.shares) > impact.lost / 3 ? impact.shares.front().cause
                                                              : mainCauseOf(path.segments);
    }
    return impact;
}

RequestImpact RequestAnalysis::impactOf(const Request& request, Instant now) const
{
    if (request.isOpen()) {
        return request.latency(now) > slowThreshold() ? impactOf(request, now, pathOf(request, now))
                                                      : RequestImpact{};
    }
    const auto found = m_impacts.find(request.number);
    return found != m_impacts.end() ? found->second : RequestImpact{};
}

std::shared_ptr<const RequestBottlenecks> RequestAnalysis::bottlenecksOf(const Request& request,
                                                                         Instant now) const
{
    if (const auto found = m_bottlenecks.find(request.number); found != m_bottlenecks.end()) {
        return found->second;
    }
    return std::make_shared<const RequestBottlenecks>(
        requests::bottlenecksOf(pathOf(request, now), {}, false, *m_trace, conditions()));
}

CausePtr RequestAnalysis::causeAfter(NodeId node, node::Subject subject, EventId event,
                                     Instant now) const
{
    auto walker = makePathBuilder();
    const auto topic = m_marks.find(node, subject);
    return topic ? walker.findCause(*topic, event, now) : nullptr;
}

CausePtr RequestAnalysis::causeBefore(EventId step, node::Subject subject) const
{
    auto walker = makePathBuilder();
    const auto& event = (*m_trace)[step];
    const auto topic = m_marks.find(event.node, subject);
    const auto entries = topic ? m_marks.before(*topic, step) : std::span<const MarkIndex::Entry>();
    return entries.empty() || (entries.back().wait == 0 && entries.back().reason == 0)
        ? nullptr
        : walker.findCause(*topic, EventId(step.value - 1), event.at);
}

CausePtr RequestAnalysis::whySilent(NodeId receiver, std::vector<NodeId> senders, Instant from,
                                    Instant to) const
{
    const auto pauses =
        conditions().during(from + (to - from) / 2, to, FaultCondition::Kind::Paused, receiver);
    const Wait wait{node::MarkKind::Misses, receiver, 0, 1, std::move(senders)};
    for (const auto& pause : pauses) {
        if (2 * (std::min(pause.to, to) - std::max(pause.from, from)) >= to - from) {
            return prependWait(
                wait, causeOf({RootCause::Kind::Paused, receiver, {}, pause.fault, pause.event}));
        }
    }
    PartialPath partial{from, to};
    makePathBuilder().attributePeerWait(partial, {wait, from, {}, {}, true});
    const auto cause = mainCauseOf(partial.segments);
    return hasRootCauses(cause) ? cause : nullptr;
}

CausePtr RequestAnalysis::whyUnreplicated(const Request& write, NodeId node, Instant until) const
{
    // An unhindered write reaches its replicas quickly, so later faults do not explain why it is
    // missing.
    const auto to = std::min(until, write.ended + 2 * OutageDetector::minOutageThreshold);
    if (node == write.responder) {
        return nullptr;
    }
    return withoutWaits(whySilent(node, {write.responder}, write.triedAt, to));
}

} // namespace lightcone::analysis::requests
