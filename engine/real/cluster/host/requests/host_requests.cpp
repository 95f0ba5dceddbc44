#include "engine/describe/codec.h"
#include "engine/node/client.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/host.h"
#include "engine/real/cluster/wire/link.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// This file handles a request before its step: the host admits, sheds, redirects or refuses it.
namespace lightcone::real::cluster {

namespace {

constexpr std::size_t maxQueuedRequests = 1024;
constexpr std::size_t maxResponseHandlers = 4096;

// A protocol may forward a request to other nodes, and that message must still fit into a frame.
constexpr std::size_t maxRequestBytes = LinkSettings{}.maxFrameBytes - 4096;

} // namespace

std::string Host::whyRefused(const node::Payload& request, std::size_t bytes) const
{
    if (bytes > maxRequestBytes) {
        return fmt::format("the request has {} bytes, expected at most {}", bytes, maxRequestBytes);
    }
    if (m_alarm.empty() && m_fullPeers.empty()) {
        return {};
    }
    const auto* card = node::cardOfRequest(m_plan.protocol->card(), request);
    const bool writes = card == nullptr || !card->readOnly;
    // These two requests help to get rid of a member with a full disk, and the other members can
    // execute them without it. So refuse them only on a leader whose own log is full. A follower
    // with a full log redirects the operator to the leader.
    const bool frees =
        card != nullptr && (card->name == "removeServer" || card->name == "transferLeadership");
    if (frees && !(report().logFull && m_roles.leads(node()))) {
        return {};
    }
    auto reports = m_fullPeers;
    reports[m_plan.self] = report();
    for (const auto& [id, each] : reports) {
        if (each.logFull || (each.diskFull && writes)) {
            return refusalText(RefusalCause::DiskFull,
                               fmt::format("the cluster takes no {} until {} has room again",
                                           each.logFull ? "requests" : "writes",
                                           m_plan.setup->member(id)->name));
        }
    }
    return {};
}

bool Host::needsOperator(const node::Payload& request) const
{
    const auto* card = node::cardOfRequest(m_plan.protocol->card(), request);
    return card != nullptr && card->needsOperator;
}

Result<IncomingRequest> Host::decodeRequest(RequestId id, BytesView body, const RequestTimes& times)
{
    auto payload = m_plan.protocol->payload(node::PayloadRole::Request, body);
    if (!payload) {
        return fail("expected a request of " + m_plan.protocol->card().id + ": "
                    + payload.error().message);
    }
    ++m_counters.requests;
    const auto now = readClock();
    return IncomingRequest{.id = id,
                           .body = std::move(*payload),
                           .encoded = Bytes(body),
                           .begun = now - times.age,
                           .deadline = node::Deadline::after(now - times.waited, times.timeLeft),
                           .queueDelay = times.queueDelay};
}

Result<void> Host::handleRequest(RequestId id, BytesView body,
                                 const std::shared_ptr<Requester>& asker, const RequestTimes& times)
{
    auto request = decodeRequest(id, body, times);
    if (!request) {
        return request.error();
    }
    const auto missing = asker->missingCredential();
    auto why = !missing.empty() && needsOperator(*request->body)
        ? fmt::format("clients cannot send '{}': this needs {}",
                      node::cardOfRequest(m_plan.protocol->card(), *request->body)->name, missing)
        : whyRefused(*request->body, body.size());
    if (causeOfRefusal(why) == RefusalCause::DiskFull && m_admission.hasStarted(id)) {
        // An earlier attempt is already being executed. A refusal would be wrong, so wait for that
        // attempt's reply.
        m_requesters[id.client] = asker;
        pruneRequesters();
        return {};
    }
    if (!why.empty()) {
        recordDeclined(std::move(*request), node::Answer::Refused, why);
        asker->onAnswer(id, node::Answer::Refused,
                        node::makePayload(node::Refusal{std::move(why)}));
        return {};
    }
    m_requesters[id.client] = asker;
    pruneRequesters();
    offerRequest(std::move(*request));
    return {};
}

Result<void> Host::submitOrQueue(RequestId id, BytesView body,
                                 std::function<void(node::Answer, Bytes body)> answered,
                                 const RequestTimes& times)
{
    auto request = decodeRequest(id, body, times);
    if (!request) {
        return request.error();
    }
    if (auto why = whyRefused(*request->body, body.size()); !why.empty()) {
        recordDeclined(std::move(*request), node::Answer::Refused, why);
        return fail(std::move(why));
    }
    if (m_parked.size() >= maxQueuedRequests) {
        return fail("the node is paused, and " + std::to_string(maxQueuedRequests)
                    + " requests wait already");
    }
    // A protocol may never reply to a request, so the oldest handlers are dropped beyond the limit.
    m_responseHandlers[id] = std::move(answered);
    m_handlerOrder.push_back(id);
    while (!m_handlerOrder.empty()
           && (m_responseHandlers.size() > maxResponseHandlers
               || m_responseHandlers.count(m_handlerOrder.front()) == 0)) {
        m_responseHandlers.erase(m_handlerOrder.front());
        m_handlerOrder.pop_front();
    }
    if (m_paused) {
        m_parked.push_back(std::move(*request));
    } else {
        offerRequest(std::move(*request));
    }
    return {};
}

/// Describes the request for admission control. The wire carries the client's deadline, but not its
/// timeout per attempt. So a client with a longer deadline than the default is assumed to have a
/// proportionally longer timeout.
node::AdmissionControl::Arrival Host::arrivalOf(const IncomingRequest& request) const
{
    constexpr auto timeoutsInDeadline =
        node::ClientSettings{}.patience / node::ClientSettings{}.timeout;
    const auto timeLimit = *request.deadline.at - request.begun;
    return {.request = request.body.get(),
            .id = request.id,
            .timeLeft = request.deadline.timeLeft(m_now),
            .timeLimit = timeLimit,
            .timeout =
                std::min(std::max(m_clientTimeout, timeLimit / timeoutsInDeadline), timeLimit),
            .queueDelay = request.queueDelay};
}

/// Executes or sheds the request. A shed request gets no reply, because another node may have
/// accepted an earlier attempt, and a refusal would then be wrong. Operator requests are dropped
/// only after their deadline, so that operators can reconfigure an overloaded cluster.
void Host::offerRequest(IncomingRequest request)
{
    // An expired request does not raise the overload alarm, because requests also expire while the
    // node is paused.
    if (request.deadline.hasPassed(m_now)) {
        recordDeclined(std::move(request), node::Answer::Unknown);
        return;
    }
    if (!request.deadline.at || needsOperator(*request.body)) {
        executeRequest(std::move(request));
        return;
    }
    const auto arrival = arrivalOf(request);
    const auto decision = m_admission.decide(m_now, arrival);
    m_admission.record(m_now, arrival, decision);
    if (decision == node::AdmissionControl::Decision::Admit) {
        executeRequest(std::move(request));
        return;
    }
    if (!isOverloaded()) {
        m_log(LogLevel::Warning, "overloaded: shedding new requests",
              {{"pending", std::to_string(pendingRequests())}});
    }
    m_overloadedUntil = m_now + std::chrono::seconds(stallSeconds);
    recordDeclined(std::move(request), node::Answer::Unknown);
}

std::size_t Host::pendingRequests() const
{
    return m_admission.pendingCount(steadyNow());
}

bool Host::isOverloaded() const
{
    return steadyNow() < m_overloadedUntil;
}

void Host::executeRequest(IncomingRequest request)
{
    if (m_over) {
        return;
    }
    // Redirect a write that needs a member whose messages this node ignores. The write could never
    // finish, and the unfinished work would keep both nodes from changing back.
    const auto isNeeded = [&](const auto& peer) {
        const auto* card = node::cardOfRequest(m_plan.protocol->card(), *request.body);
        return peer.second == Distrust::Messages && card != nullptr && !card->readOnly
            && node::rescueOf(*m_plan.protocol).replacement(*m_plan.setup, peer.first).kind
            == node::Replacement::Kind::Breaks;
    };
    if (redirectsClients() || std::ranges::any_of(m_distrusted, isNeeded)) {
        decline(std::move(request), node::Answer::Redirected);
    } else if (m_fence.admitsRequest(node(), request.id, *request.body)) {
        stepOnRequest(std::move(request));
    } else if (m_roles.leads(node())) {
        // Only the leader can be sure that the restore is still unfinished.
        decline(std::move(request), node::Answer::Refused, whyRestoreIsUnfinished());
    } else {
        decline(std::move(request), node::Answer::Redirected);
    }
}

void Host::decline(IncomingRequest request, node::Answer answer, const std::string& why)
{
    const auto id = request.id;
    recordDeclined(std::move(request), answer, why);
    sendResponse({.payload = replyOfDeclined(answer, why), .request = id, .answer = answer});
}

void Host::recordDeclined(IncomingRequest request, node::Answer answer, std::string why)
{
    m_counters.refused += answer == node::Answer::Refused ? 1 : 0;
    m_counters.shed += answer == node::Answer::Unknown ? 1 : 0;
    if (m_over || !m_node) {
        return; // The input log must begin with the boot, so nothing is recorded before it.
    }
    // The log entry must fit into a frame, so an oversized request is recorded as a default request
    // of the same type.
    if (request.encoded.size() > maxRequestBytes) {
        request.encoded.clear();
        ByteWriter(request.encoded).varint(request.body->tag());
        const auto* card = node::cardOfRequest(m_plan.protocol->card(), *request.body);
        if (card == nullptr) {
            return;
        }
        describe::encode(card->byDefault, request.encoded);
    }
    append(RequestDeclined{inputOf(std::move(request)), answer, std::move(why)},
           m_clock.tick(m_wall));
}

TimedRequest Host::inputOf(IncomingRequest request) const
{
    return {{request.id, std::move(request.encoded)},
            request.deadline.timeLeft(m_now),
            m_now - request.begun};
}

/// Removes requesters that have disconnected, whenever their number has doubled.
void Host::pruneRequesters()
{
    constexpr std::size_t minimum = 4096;
    if (m_requesters.size() > std::max(minimum, 2 * m_requestersChecked)) {
        std::erase_if(m_requesters, [](const auto& each) { return each.second.expired(); });
        m_requestersChecked = m_requesters.size();
    }
}

} // namespace lightcone::real::cluster
