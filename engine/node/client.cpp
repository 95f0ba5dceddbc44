#include "engine/node/client.h"

#include "engine/core/check.h"
#include "engine/describe/text.h"
#include "engine/node/fingerprint.h"
#include "engine/node/protocol.h"

#include <algorithm>

namespace lightcone::node {

namespace {

bool has(const std::vector<NodeId>& nodes, NodeId node)
{
    return std::ranges::find(nodes, node) != nodes.end();
}

/// Inserts the node in sorted order, so that the order of the attempts does not affect the state's
/// fingerprint.
void addSorted(std::vector<NodeId>& nodes, NodeId node)
{
    nodes.insert(std::ranges::lower_bound(nodes, node), node);
}

void addOnce(std::vector<NodeId>& nodes, NodeId node)
{
    if (!has(nodes, node)) {
        addSorted(nodes, node);
    }
}

/// Returns true if the rotation through the servers has chosen some server three times. Twice is
/// normal: for example, a node redirects to a leader that has just failed, or sends the client to
/// its home node first.
bool goInCircles(const std::vector<NodeId>& turns)
{
    return std::ranges::any_of(turns,
                               [&](NodeId node) { return std::ranges::count(turns, node) > 2; });
}

/// Returns the first server that is not in `asked`, starting at `first` and wrapping around.
/// Returns an empty id if all servers were asked.
NodeId firstNotAsked(const std::vector<NodeId>& servers, NodeId first,
                     const std::vector<NodeId>& asked)
{
    const auto isNew = [&](NodeId server) { return !has(asked, server); };
    auto found = std::find_if(std::ranges::find(servers, first), servers.end(), isNew);
    if (found == servers.end()) {
        found = std::ranges::find_if(servers, isNew);
    }
    return found == servers.end() ? NodeId{} : *found;
}

} // namespace

Client::Client(NodeId self, std::vector<NodeId> servers, ClientSettings settings,
               const Protocol& protocol, std::function<NodeId()> newId)
    : m_self(self)
    , m_knownAs(self)
    , m_newId(std::move(newId))
    , m_servers(std::move(servers))
    , m_settings(settings)
    , m_protocol(&protocol)
{
    check(!m_servers.empty(), "a client has somebody to ask");
    m_believed = m_servers.front();
}

RequestId Client::submit(Instant now, PayloadPtr body, NodeId only, EventId origin,
                         Effects& effects)
{
    m_queue.push_back({++m_sequence, std::move(body), only, origin});
    const auto request = idOf(m_queue.back());
    if (!m_current) {
        beginNext(now, effects);
    }
    return request;
}

void Client::onReply(Instant now, NodeId from, RequestId request, Answer answer,
                     const PayloadPtr& body, Effects& effects)
{
    if (current() != request) {
        return; // Ignore a late reply to an operation that has already ended.
    }
    switch (answer) {
    case Answer::Done:
        m_believed = isServer(from) ? from : m_believed;
        m_round = {};
        if (m_protocol->saysSessionIsLost(*body)) {
            renew(now, from, effects);
            return;
        }
        m_session = m_protocol->remember(std::move(m_session), *m_current->operation.body, *body);
        finish(now, answer, from, body, effects);
        return;
    case Answer::Redirected:
        redirected(now, from, body, effects);
        return;
    case Answer::Refused:
        if (!m_settings.retryRefused || m_current->operation.only) {
            finish(now, answer, from, body, effects);
        } else {
            addOnce(m_round.asked, from);
            moveOnFrom(from);
            pauseBeforeNext(now);
        }
        return;
    case Answer::Unknown:
        finish(now, answer, from, body, effects);
        return;
    }
}

void Client::redirected(Instant now, NodeId from, const PayloadPtr& body, Effects& effects)
{
    if (m_current->wait != Wait::Answer || from != m_current->asked) {
        // Ignore duplicate replies and replies to earlier attempts. If each such reply started a
        // new attempt, the client would flood two nodes that redirect to each other.
        return;
    }
    if (m_current->operation.only) {
        finish(now, Answer::Redirected, from, body, effects);
        return;
    }
    const auto* hint = payloadIf<Redirect>(body.get());
    auto to = hint != nullptr ? hint->to : NodeId{};
    // More redirects than there are servers indicate a redirect loop.
    const bool circling = ++m_current->redirects > m_servers.size();
    if (to == from || !isServer(to) || circling) {
        addOnce(m_round.asked, from);
        moveOnFrom(from);
        pauseBeforeNext(now);
        return;
    }
    if (!m_round.turns.empty()) {
        addOnce(m_round.asked, from);
    }
    if (goInCircles(m_round.turns) && has(m_round.asked, to)) {
        // Ignore a redirect to a node that has already failed. Otherwise each redirect to the same
        // unresponsive node would cost another timeout.
        if (const auto other = firstNotAsked(m_servers, from, m_round.asked)) {
            to = other;
        } else {
            m_round = {};
        }
    }
    m_believed = to;
    ask(now, to, effects);
}

void Client::moveOnFrom(NodeId failed)
{
    m_believed = serverAfter(failed);
    if (!goInCircles(m_round.turns)) {
        addSorted(m_round.turns, m_believed);
    }
    if (goInCircles(m_round.turns)) {
        if (const auto other = firstNotAsked(m_servers, m_believed, m_round.asked)) {
            m_believed = other;
        } else {
            m_round = {};
        }
    }
    if (m_servers.size() == 1) {
        // With one server the round is useless, and would only make equal states of a search look
        // different.
        m_round = {};
    }
}

void Client::renew(Instant now, NodeId from, Effects& effects)
{
    auto& current = *m_current;
    effects.emplace_back(Renewed{idOf(current.operation), from, m_knownAs});
    const NodeId next(m_knownAs.value + idStride);
    m_knownAs = m_newId ? m_newId() : isClient(next) ? next : m_self;
    // The attempt that reported the lost session was not executed. Any other attempt may have been
    // executed before the session was dropped, even a redirected attempt: a deposed leader
    // redirects requests that are already in its log. So only a read or a single attempt is safe to
    // retry.
    const auto* card = cardOfRequest(m_protocol->card(), *current.operation.body);
    const bool isSafe = current.copies <= 1 || (card != nullptr && card->readOnly);
    // A new id fails only if it was used before, so a few renewals are enough.
    constexpr std::uint32_t maxRenewals = 3;
    if (!isSafe || ++current.renewals > maxRenewals) {
        finish(now, Answer::Unknown, from, {}, effects);
        return;
    }
    current.copies = 0;
    ask(now, current.operation.only ? current.operation.only : m_believed, effects);
}

void Client::onUnsent(RequestId request)
{
    if (current() == request && m_current->copies > 0) {
        --m_current->copies;
    }
}

void Client::onDuplicated(RequestId request)
{
    if (current() == request) {
        ++m_current->copies;
    }
}

void Client::onUnreachable(Instant now, NodeId to, RequestId request, Effects& effects)
{
    const bool waits = current() == request && m_current->wait == Wait::Answer;
    if (waits && m_current->asked == to) {
        giveUpOnAnswer(now, effects);
    }
}

void Client::giveUpOnAnswer(Instant now, Effects& effects)
{
    const auto& current = *m_current;
    effects.emplace_back(TimedOut{idOf(current.operation), current.asked, now - current.askedAt});
    if (!current.operation.only) {
        // If the operation's deadline cut this attempt short, the node does not count as failed and
        // is asked again. Otherwise the only working node could get just the last moments of every
        // operation.
        const bool wasCutShort =
            now >= deadline() && current.tries > 1 && now - current.askedAt < m_settings.timeout;
        if (!wasCutShort) {
            addOnce(m_round.asked, current.asked);
        }
        moveOnFrom(current.asked);
    }
    pauseBeforeNext(now);
}

void Client::onDue(Instant now, Effects& effects)
{
    check(m_current && m_due, "a client that wanted to be woken");
    auto& current = *m_current;
    if (current.wait == Wait::Answer) {
        giveUpOnAnswer(now, effects);
    }
    if (now >= deadline()) {
        finish(now, Answer::Unknown, {}, {}, effects);
    } else if (*m_due <= now) {
        ask(now, current.operation.only ? current.operation.only : m_believed, effects);
    }
}

std::optional<RequestId> Client::current() const
{
    return m_current ? std::optional(RequestId{m_knownAs, m_current->operation.sequence})
                     : std::nullopt;
}

ClientState Client::state() const
{
    ClientState state;
    state.believes = m_believed;
    state.queued = m_queue.size();
    state.begun = m_sequence - static_cast<std::uint32_t>(m_queue.size());
    if (m_session) {
        state.session = describe::toText(m_session->describe());
    }
    if (m_current) {
        const bool waits = m_current->wait == Wait::Answer;
        state.phase = waits ? ClientPhase::Waiting : ClientPhase::Pausing;
        state.operation = m_current->operation.body->name();
        state.asks = m_current->asked;
        state.tries = m_current->tries;
    }
    return state;
}

void Client::addTo(Hasher& hasher) const
{
    const auto add = [&](const Operation& each) {
        addFingerprint(hasher, each.sequence, each.body, each.only);
    };
    addFingerprint(hasher, m_servers, m_believed, m_session, m_sequence, m_due, open());
    if (m_knownAs != m_self) {
        addFingerprint(hasher, m_knownAs);
    }
    if (!m_round.turns.empty()) {
        addFingerprint(hasher, m_round.turns, m_round.asked);
    }
    std::ranges::for_each(m_queue, add);
    if (m_current) {
        // `copies` is left out of the fingerprint. It matters only after a session is lost, but
        // would make otherwise equal states differ in all runs.
        const auto& [operation, asked, wait, begun, askedAt, tries, redirects, pause, copies,
                     renewals] = *m_current;
        add(operation);
        addFingerprint(hasher, asked, wait, begun, redirects, pause);
    }
}

void Client::beginNext(Instant now, Effects& effects)
{
    if (m_queue.empty()) {
        return;
    }
    m_current = Current{};
    m_current->operation = std::move(m_queue.front());
    m_queue.pop_front();
    m_current->begun = now;
    auto& operation = m_current->operation;
    operation.body = m_protocol->recall(m_session, std::move(operation.body));
    const auto to = operation.only ? operation.only : m_believed;
    effects.emplace_back(Begin{idOf(operation), to, operation.body, operation.origin});
    ask(now, to, effects);
}

void Client::ask(Instant now, NodeId to, Effects& effects)
{
    auto& current = *m_current;
    current.asked = to;
    current.askedAt = now;
    current.wait = Wait::Answer;
    ++current.tries;
    ++current.copies;
    m_due = std::min(now + m_settings.timeout, deadline());
    effects.emplace_back(
        Transmit{{m_knownAs, current.operation.sequence}, to, current.operation.body});
}

void Client::pauseBeforeNext(Instant now)
{
    auto& current = *m_current;
    current.pause = current.pause == Duration::zero()
        ? m_settings.backOff
        : std::min(2 * current.pause, m_settings.mostBackOff);
    current.wait = Wait::Pause;
    current.redirects = 0;
    m_due = std::min(now + current.pause, deadline());
}

void Client::finish(Instant now, Answer answer, NodeId by, PayloadPtr body, Effects& effects)
{
    effects.emplace_back(Finish{idOf(m_current->operation), answer, by, std::move(body)});
    m_current.reset();
    m_due.reset();
    beginNext(now, effects);
}

bool Client::isServer(NodeId id) const
{
    return has(m_servers, id);
}

NodeId Client::serverAfter(NodeId id) const
{
    const auto found = std::find(m_servers.begin(), m_servers.end(), id);
    const auto next = found == m_servers.end() ? found : found + 1;
    return next == m_servers.end() ? m_servers.front() : *next;
}

RequestId Client::idOf(const Operation& operation) const
{
    return {m_self, operation.sequence};
}

} // namespace lightcone::node
