#include "engine/describe/described.h"
#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/host/host.h"
#include "engine/real/cluster/wire/link.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

/// This file performs the effects of a step: writes and timers first, then messages and replies as
/// soon as they may be sent.
namespace lightcone::real::cluster {

namespace {

// Limits the memory for messages that faults hold or delay.
constexpr std::size_t maxHeldMessages = 100'000;

constexpr std::size_t maxResponseBytes = LinkSettings{}.maxFrameBytes - 1024;

} // namespace

node::Answer encodeAnswer(node::Answer answer, const node::Payload& body, Bytes& out)
{
    body.encode(out);
    if (out.size() <= maxResponseBytes) {
        return answer;
    }
    const auto why =
        fmt::format("expected at most {} bytes, found {}", maxResponseBytes, out.size());
    out = describe::toBytes(node::Refusal{refusalText(RefusalCause::LargeAnswer, why)});
    return node::Answer::Refused;
}

void Host::performEffects(std::uint64_t step)
{
    // Read the clock lazily, because most steps arm no timer.
    std::optional<Instant> now;
    // Perform writes and timers before messages. Sending can drop a message and record that in the
    // input log. That entry can trigger a checkpoint, which must include the whole step.
    for (const auto& effect : m_effects) {
        if (const auto* arm = std::get_if<node::Arm>(&effect)) {
            m_timers.arm(arm->timer,
                         (now ? *now : now.emplace(steadyNow()))
                             + m_local.toRealDuration(arm->after));
        } else if (const auto* disarm = std::get_if<node::Disarm>(&effect)) {
            m_timers.disarm(disarm->timer);
        } else if (const auto* write = std::get_if<node::Write>(&effect)) {
            m_committer->write(write->record, write->sync);
            m_unsynced.push_back({write->sync, write->record});
        }
    }
    scheduleWake();
    const auto barrier = m_committer->forced();
    std::uint32_t index = 0;
    for (auto& effect : m_effects) {
        if (auto* send = std::get_if<node::Send>(&effect)) {
            sendWhenDurable({barrier,
                             {step, index++, {}, send->timeLeft},
                             send->to,
                             std::move(send->message),
                             {},
                             {}},
                            send->leaves);
        } else if (auto* reply = std::get_if<node::Reply>(&effect)) {
            sendWhenDurable(
                {barrier, {}, {}, std::move(reply->body), reply->request, reply->answer},
                reply->leaves);
        }
    }
}

/// Enforces the durability rule: a message or reply is sent only after the writes that it may
/// depend on are durable. Messages marked AtOnce are exempt.
void Host::sendWhenDurable(OutgoingMessage outgoing, node::Leaves leaves)
{
    const bool isFree = m_outbox.empty() && m_committer->synced() >= outgoing.barrier;
    if (isFree || leaves == node::Leaves::AtOnce) {
        if (outgoing.to && m_committer->synced() < outgoing.barrier) {
            m_sentAhead[outgoing.to] = outgoing.barrier;
        }
        dispatch(outgoing);
    } else {
        m_outbox.push_back(std::move(outgoing));
    }
}

void Host::flushOutbox()
{
    const auto durable = m_committer->synced();
    // Report the new durable count to peers that got a message before its writes were durable.
    // Otherwise they would mistake a restored copy of the disk from before those writes for an
    // ordinary crash.
    for (auto& [peer, write] : m_sentAhead) {
        if (write != 0) {
            m_sender->confirmWrites(peer);
            write = write > durable ? write : 0;
        }
    }
    while (!m_outbox.empty() && m_outbox.front().barrier <= durable) {
        auto outgoing = std::move(m_outbox.front());
        m_outbox.pop_front();
        dispatch(outgoing);
    }
}

void Host::dispatch(const OutgoingMessage& outgoing)
{
    if (!outgoing.to) {
        sendResponse(outgoing);
        return;
    }
    if (m_rejoin != nullptr && !m_rejoin->sends(*outgoing.payload)) {
        recordDrop(outgoing, trace::DropReason::Down);
        return;
    }
    if (m_faults.isEmpty() || outgoing.to == m_plan.self) {
        transmit(outgoing);
        return;
    }
    const auto outcome = m_faults.deliveryOutcomeOf(outgoing.to, outgoing.payload->name());
    if (outcome.lost) {
        recordDrop(outgoing, *outcome.lost);
        return;
    }
    for (int copies = outcome.isDuplicated ? 2 : 1; copies > 0; --copies) {
        if (outcome.heldBy != 0 || outcome.due > Instant()) {
            holdMessage(outgoing, outcome);
        } else {
            transmit(outgoing);
        }
    }
}

void Host::holdMessage(OutgoingMessage outgoing, const faults::network::DeliveryOutcome& outcome)
{
    if (m_held.size() + m_delayed.size() >= maxHeldMessages) {
        recordDrop(outgoing, trace::DropReason::Rule);
        return;
    }
    if (outcome.heldBy != 0) {
        m_held.push_back({std::move(outgoing), outcome.heldBy});
        return;
    }
    auto& last = m_lastArrival[outgoing.to];
    last = std::max(last, steadyNow() + (outcome.due - Instant()));
    m_delayed.emplace(last, std::move(outgoing));
    scheduleWake();
}

/// Sends the messages that the removed rules held.
void Host::releaseHeldMessages(const std::vector<std::uint32_t>& rules)
{
    std::vector<HeldMessage> kept;
    std::vector<HeldMessage> freed;
    for (auto& each : m_held) {
        const bool free = std::find(rules.begin(), rules.end(), each.heldBy) != rules.end();
        (free ? freed : kept).push_back(std::move(each));
    }
    m_held = std::move(kept);
    for (const auto& each : freed) {
        transmit(each.outgoing);
    }
}

void Host::transmit(const OutgoingMessage& outgoing)
{
    auto header = outgoing.header;
    header.time = m_clock.last();
    if (outgoing.to == m_plan.self) {
        m_turn->defer([weak = std::weak_ptr(m_self), header, body = outgoing.payload] {
            if (const auto self = weak.lock()) {
                (*self)->deliverToSelf(header, body);
            }
        });
    } else if (outgoing.isForOldDisk || !m_sender->send(outgoing.to, header, outgoing.payload)) {
        recordDrop(outgoing, trace::DropReason::Down);
    }
}

void Host::recordDrop(const OutgoingMessage& outgoing, trace::DropReason reason)
{
    if (!m_over) {
        append(MessageDropped{{m_plan.self, incarnation(), outgoing.header.step,
                               outgoing.header.index},
                              outgoing.to,
                              reason},
               tick());
    }
}

void Host::sendResponse(const OutgoingMessage& outgoing)
{
    m_admission.recordReply(m_now, outgoing.request, outgoing.answer);
    if (outgoing.answer == node::Answer::Done && !m_fence.admitsReply(node(), outgoing.request)) {
        return; // Send nothing. A refusal would wrongly say that the request was not executed.
    }
    // Update the witness file first, so that the next boot detects the loss of an acknowledged
    // write.
    m_committer->updateWitness();
    const auto once = m_responseHandlers.find(outgoing.request);
    if (once != m_responseHandlers.end()) {
        const auto answered = std::move(once->second);
        m_responseHandlers.erase(once);
        Bytes body;
        const auto answer = encodeAnswer(outgoing.answer, *outgoing.payload, body);
        answered(answer, std::move(body));
        return;
    }
    const auto found = m_requesters.find(outgoing.request.client);
    if (found == m_requesters.end()) {
        return;
    }
    if (const auto asker = found->second.lock()) {
        asker->onAnswer(outgoing.request, outgoing.answer, outgoing.payload);
    } else {
        m_requesters.erase(found);
    }
}

void Host::deliverToSelf(const MessageHeader& header, const node::PayloadPtr& body)
{
    if (m_paused) {
        m_toSelf.push_back({header, body});
    } else if (!m_over) {
        Bytes encoded;
        body->encode(encoded);
        deliver({m_plan.self, incarnation(), header.step, header.index}, header, *body,
                std::move(encoded));
    }
}

} // namespace lightcone::real::cluster
