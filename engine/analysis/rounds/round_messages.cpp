#include "engine/analysis/rounds/round_messages.h"

#include "engine/trace/card_evaluator.h"

#include <algorithm>
#include <optional>
#include <set>

namespace lightcone::analysis::rounds {
namespace {

using trace::Kind;

/// How many events after a round's first step are searched for its first request and its refusals.
/// A round whose refusals come later is reported as abandoned, which is less specific but still
/// true.
constexpr std::uint64_t maxSearchedEvents = 4'000;

/// Returns the round's position among the rounds that a request covers, such as the entries of a
/// batch. Returns nullopt if the request is not for this round.
std::optional<std::uint64_t> positionInRequest(const trace::RunInfo& about, const Round& round,
                                               const describe::Value& request)
{
    const trace::CardEvaluator fields(about, &request);
    std::string_view path = round.card->number;
    const bool addsOne = path.ends_with("+1");
    const auto* field = fields.find(path.substr(0, path.size() - (addsOne ? 2 : 0)));
    if (field == nullptr || !field->exists() || field->kind() != describe::ShapeKind::UInt) {
        return std::nullopt;
    }
    // A round before the request's first round wraps around to a huge position, and is rejected.
    const auto position = round.number - field->asUInt() - (addsOne ? 1 : 0);
    const auto& entries = round.card->entries;
    const auto count = entries.empty() ? 1 : trace::elementsOf(fields.find(entries)).size();
    return position < count ? std::optional(position) : std::nullopt;
}

/// Returns whether the message could be a request of the round. The round's number is not checked,
/// because that requires decoding the message.
bool couldAskFor(const trace::Event& message, const Round& round)
{
    return round.card != nullptr && message.kind == Kind::Send && message.node == round.node
        && message.peer != round.node && message.payload && message.cause >= round.begin
        && (!round.end || message.cause < round.end || message.cause == round.begin)
        && message.payload->name() == round.card->request;
}

bool asksFor(const trace::Trace& trace, EventId send, const Round& round)
{
    return couldAskFor(trace[send], round)
        && positionInRequest(trace.about(), round, trace[send].payload->describe());
}

/// Returns the Send event of a Deliver event, even if the message was duplicated.
EventId sendOfArrival(const trace::Trace& trace, EventId arrival)
{
    auto id = trace[arrival].kind == Kind::Deliver ? trace[arrival].cause : EventId{};
    while (id && trace[id].kind == Kind::Duplicate) {
        id = trace[id].cause;
    }
    return id && trace[id].kind == Kind::Send ? id : EventId{};
}

bool isRefusal(const trace::Trace& trace, EventId reply)
{
    const auto reason = trace.reasons().find(trace[reply].cause);
    return reason && reason->kind == node::Reason::Kind::Refuses;
}

bool receivesRefusal(const trace::Trace& trace, EventId step, const Round& round)
{
    const auto reply = trace[step].node == round.node ? sendOfArrival(trace, step) : EventId{};
    const auto request = reply ? requestOfReply(trace, reply) : EventId{};
    return request && isRefusal(trace, reply) && asksFor(trace, request, round);
}

/// Returns the peers whose refusals ended a round that was not won; none if the round ended for
/// another reason.
std::vector<NodeId> refusersOf(const trace::Trace& trace, const Round& round)
{
    std::set<NodeId> refusing;
    const EventId last(std::min(round.end.value, round.begin.value + maxSearchedEvents));
    trace::forEach(trace, round.begin, last, [&](EventId id, const trace::Event& event) {
        if (receivesRefusal(trace, id, round)) {
            refusing.insert(event.peer);
        }
    });
    for (const auto peer : round.countedAt(round.end)) {
        refusing.erase(peer);
    }
    if (receivesRefusal(trace, round.end, round)) {
        refusing.insert(trace[round.end].peer);
    } else if (round.quorum == 0 || refusing.size() + round.quorum <= round.voters.size()) {
        refusing.clear();
    }
    return {refusing.begin(), refusing.end()};
}

} // namespace

EventId requestOfReply(const trace::Trace& trace, EventId send)
{
    const auto& message = trace[send];
    const auto step = message.cause;
    return message.kind == Kind::Send && step && trace[step].peer == message.peer
            && trace[step].node == message.node
        ? sendOfArrival(trace, step)
        : EventId{};
}

RoundMessages::RoundMessages(const trace::Trace& trace, std::span<const EventId> events,
                             EventId last, const std::function<bool(EventId)>& mayFormRound)
    : m_trace(trace)
{
    if (events.empty()) {
        return;
    }
    m_rounds = markedRoundsBetween(trace, events.front(), std::min(events.back(), last));
    m_firstRequests.resize(m_rounds.size());
    for (const auto id : events) {
        const auto& event = trace[id];
        if (event.kind == Kind::Deliver) {
            const auto send = sendOfArrival(trace, id);
            if (send && send < events.front() && trace[send].payload && !m_served.contains(send)) {
                assignRequest(send);
                assignReply(send);
            }
            countUnmarkedReply(id);
        }
        if (event.kind != Kind::Send || !event.payload || isClient(event.node)
            || isClient(event.peer) || m_served.contains(id)) {
            continue;
        }
        assignRequest(id);
        if (!m_served.contains(id) && mayFormRound(id)) {
            formRound(events, id);
            joinUnmarkedRound(id);
        }
        assignReply(id);
    }
    keepRelevantRounds(events);
    for (std::size_t i = 0; i < m_rounds.size(); ++i) {
        readBeyondEvents(i, last);
    }
}

void RoundMessages::assignRequest(EventId send)
{
    const auto& message = m_trace[send];
    describe::Value described;
    for (std::size_t i = 0; i < m_rounds.size(); ++i) {
        if (!couldAskFor(message, m_rounds[i])) {
            continue;
        }
        if (!described.exists()) {
            described = message.payload->describe();
        }
        if (positionInRequest(m_trace.about(), m_rounds[i], described)) {
            m_served[send].push_back(i);
        }
    }
}

void RoundMessages::assignReply(EventId send)
{
    const auto request = m_served.contains(send) ? EventId{} : requestOfReply(m_trace, send);
    if (!request) {
        return;
    }
    if (!m_served.contains(request)) { // The request may precede the selected events.
        assignRequest(request);
    }
    const auto served = servedBy(request);
    if (!served.empty() && m_rounds[served.front()].node == m_trace[send].peer) {
        m_served[send].assign(served.begin(), served.end());
    }
}

/// Forms an unmarked round from a broadcast. A step's messages are sent together, so the
/// broadcast's other messages directly follow `send`.
void RoundMessages::formRound(std::span<const EventId> events, EventId send)
{
    const auto& message = m_trace[send];
    Round round{.node = message.node, .begin = message.cause};
    std::vector<EventId> sends;
    for (auto each = std::ranges::lower_bound(events, send);
         each != events.end() && m_trace[*each].cause == message.cause; ++each) {
        const auto& other = m_trace[*each];
        if (other.kind == Kind::Send && other.tag == message.tag && other.detail == message.detail
            && other.peer != other.node && !std::ranges::contains(round.voters, other.peer)) {
            round.voters.push_back(other.peer);
            sends.push_back(*each);
        }
    }
    if (sends.size() < 2 || !message.cause || m_trace[message.cause].node != message.node) {
        return;
    }
    for (const auto each : sends) {
        m_served[each].push_back(m_rounds.size());
    }
    m_rounds.push_back(std::move(round));
    m_firstRequests.push_back(send);
}

/// Assigns a retransmission to its unmarked round. A retransmission is an identical message that a
/// timer sends to a peer that has not replied.
void RoundMessages::joinUnmarkedRound(EventId send)
{
    const auto& message = m_trace[send];
    if (m_served.contains(send) || !message.cause || m_trace[message.cause].kind != Kind::Timer) {
        return;
    }
    for (auto i = m_rounds.size(); i-- > 0 && m_rounds[i].card == nullptr;) {
        const auto& first = m_trace[m_firstRequests[i]];
        if (first.node == message.node && first.tag == message.tag
            && std::ranges::contains(m_rounds[i].missingAt(send), message.peer)
            && first.payload->describe() == message.payload->describe()) {
            m_served[send].push_back(i);
            return;
        }
    }
}

void RoundMessages::countUnmarkedReply(EventId arrival)
{
    const auto& event = m_trace[arrival];
    for (const auto index : servedBy(sendOfArrival(m_trace, arrival))) {
        auto& round = m_rounds[index];
        if (round.card == nullptr && round.node == event.node
            && !std::ranges::contains(round.replies, event.peer, &Round::Reply::peer)) {
            round.replies.push_back({event.peer, arrival});
            if (isRefusal(m_trace, sendOfArrival(m_trace, arrival))) {
                round.refusers.insert(std::ranges::upper_bound(round.refusers, event.peer),
                                      event.peer);
            }
        }
    }
}

void RoundMessages::keepRelevantRounds(std::span<const EventId> events)
{
    std::set<std::size_t> relevant;
    for (const auto& [send, served] : m_served) {
        relevant.insert(served.begin(), served.end());
    }
    for (std::size_t i = 0; i < m_rounds.size(); ++i) {
        if (std::ranges::binary_search(events, m_rounds[i].begin)) {
            relevant.insert(i);
        }
    }
    std::vector<std::size_t> order(relevant.begin(), relevant.end());
    std::ranges::stable_sort(order, {}, [this](std::size_t i) { return m_rounds[i].begin; });
    std::vector<std::size_t> newIndex(m_rounds.size());
    std::vector<Round> rounds;
    std::vector<EventId> firstRequests;
    for (const auto i : order) {
        newIndex[i] = rounds.size();
        rounds.push_back(std::move(m_rounds[i]));
        firstRequests.push_back(m_firstRequests[i]);
    }
    m_rounds = std::move(rounds);
    m_firstRequests = std::move(firstRequests);
    for (auto& [send, served] : m_served) {
        for (auto& index : served) {
            index = newIndex[index];
        }
    }
}

/// Finds the first request and the refusals of a marked round. They may lie outside the selected
/// events.
void RoundMessages::readBeyondEvents(std::size_t index, EventId last)
{
    auto& round = m_rounds[index];
    if (round.card == nullptr) {
        return;
    }
    auto& first = m_firstRequests[index];
    const auto end = std::min(last.value, round.begin.value + maxSearchedEvents);
    for (auto id = round.begin; !first && id.value <= end; ++id.value) {
        first = asksFor(m_trace, id, round) ? id : first;
    }
    if (round.end && round.outcome != RoundOutcome::Won) {
        round.refusers = refusersOf(m_trace, round);
        round.outcome = round.refusers.empty() ? round.outcome : RoundOutcome::Refused;
    }
}

std::span<const std::size_t> RoundMessages::servedBy(EventId send) const
{
    const auto found = m_served.find(send);
    return found != m_served.end() ? found->second : std::span<const std::size_t>();
}

bool RoundMessages::isLateReply(EventId send, EventId arrival) const
{
    const auto served = servedBy(send);
    return !served.empty() && std::ranges::all_of(served, [&](std::size_t index) {
        const auto& round = m_rounds[index];
        return round.node == m_trace[send].peer && round.end && round.end < arrival;
    });
}

const describe::Value* entryOfRound(const trace::RunInfo& about, const Round& round,
                                    const describe::Value& request)
{
    const auto position = round.card != nullptr && !round.card->entries.empty()
        ? positionInRequest(about, round, request)
        : std::nullopt;
    return position
        ? &trace::elementsOf(
              trace::CardEvaluator(about, &request).find(round.card->entries))[*position]
        : nullptr;
}

} // namespace lightcone::analysis::rounds
