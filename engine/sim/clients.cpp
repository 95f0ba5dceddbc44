#include "engine/sim/clients.h"

#include "engine/core/check.h"
#include "engine/sim/client_contacts.h"
#include "engine/sim/client_port.h"
#include "engine/trace/measured.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::sim {

using trace::Event;
using trace::Kind;

namespace {

/// Adds `number` to a list of inclusive ranges. `number` must be greater than all numbers in the
/// list.
void addToSeries(auto& series, std::uint32_t number)
{
    if (!series.empty() && series.back().second + 1 == number) {
        series.back().second = number;
    } else {
        series.emplace_back(number, number);
    }
}

} // namespace

Clients::Clients(const node::Protocol& protocol, const node::Setup& setup, const Settings& settings)
    : m_firstSlot(static_cast<Slot>(setup.members.size()))
{
    std::vector<NodeId> servers;
    for (const auto& member : setup.members) {
        if (member.takesRequests) {
            servers.push_back(member.id);
        }
    }
    check(!servers.empty(), "a cluster in which somebody takes requests");
    const auto contacts = std::ssize(firstContacts(setup.members, settings));
    for (std::uint32_t number = 1; number <= settings.clients; ++number) {
        m_clients.push_back({node::Client(clientId(number), servers, settings.client(), protocol)});
        std::rotate(servers.begin(), servers.begin() + 1, servers.begin() + contacts);
    }
}

std::vector<NodeId> Clients::ids() const
{
    std::vector<NodeId> ids;
    ids.reserve(m_clients.size());
    for (const auto& each : m_clients) {
        ids.push_back(each.client.self());
    }
    return ids;
}

std::optional<Slot> Clients::find(NodeId id) const
{
    const auto number = id.value - firstClient;
    return isClient(id) && number >= 1 && number <= m_clients.size()
        ? std::optional(static_cast<Slot>(m_firstSlot + number - 1))
        : std::nullopt;
}

std::optional<Slot> Clients::findByIdAtNodes(NodeId knownAs) const
{
    const auto slot = find(clientId((knownAs.value - firstClient) % node::Client::idStride));
    return slot && knownAs <= at(*slot).client.knownAs() ? slot : std::nullopt;
}

bool Clients::wasDone(RequestId request) const
{
    const auto slot = isClient(request.client) ? findByIdAtNodes(request.client) : std::nullopt;
    if (!slot) {
        return false;
    }
    const auto& done = at(*slot).done;
    const auto series = std::ranges::partition_point(
        done, [&](const auto& each) { return each.second < request.sequence; });
    return series != done.end() && series->first <= request.sequence;
}

std::size_t Clients::openRequests() const
{
    std::size_t open = 0;
    for (const auto& each : m_clients) {
        open += each.client.open();
    }
    return open;
}

bool Clients::hasClosedLoop() const
{
    return std::ranges::any_of(m_clients,
                               [](const SimulatedClient& each) { return each.loop.isRunning(); });
}

void Clients::submit(const ClientPort& port, Slot slot, node::PayloadPtr body, NodeId to,
                     EventId cause)
{
    mutableAt(slot).client.submit(port.now(), std::move(body), to, cause, m_effects);
    advance(port, slot);
}

void Clients::onReply(const ClientPort& port, const Packet& reply, NodeId from, EventId delivery)
{
    auto& state = mutableAt(reply.to);
    state.cause = delivery;
    state.client.onReply(port.now(), from, reply.requestAtNodes(), reply.answer, reply.payload,
                         m_effects);
    advance(port, reply.to);
}

void Clients::onDuplicated(const Packet& request)
{
    mutableAt(request.from).client.onDuplicated(request.requestAtNodes());
}

void Clients::wake(const ClientPort& port, Slot slot)
{
    auto& state = mutableAt(slot);
    state.alarm.disarm();
    if (state.client.due()) {
        state.client.onDue(port.now(), m_effects);
    }
    advance(port, slot);
}

void Clients::onAlarm(const ClientPort& port, Slot slot)
{
    mutableAt(slot).alarm.entryOrder = 0;
    wake(port, slot);
}

void Clients::setClosedLoop(const ClientPort& port, Slot slot, ClosedLoop loop)
{
    mutableAt(slot).loop = std::move(loop);
    advance(port, slot);
}

void Clients::stopClosedLoops(const ClientPort& port)
{
    for (auto slot = m_firstSlot; slot < m_firstSlot + m_clients.size(); ++slot) {
        setClosedLoop(port, slot, {});
    }
}

void Clients::reseed(std::uint64_t seed)
{
    for (auto& each : m_clients) {
        each.loop.reseed(seed);
    }
}

/// Executes the client's effects, starts its next operation if a load has one, and sets its alarm.
/// An operation that an open-loop load has queued takes priority over the client's closed loop.
void Clients::advance(const ClientPort& port, Slot slot)
{
    auto& state = mutableAt(slot);
    performEffects(port, slot);
    if (auto queued = state.client.due() ? std::nullopt : port.takeQueuedOperation(slot)) {
        state.client.submit(port.now(), std::move(queued->body), {}, queued->cause, m_effects);
        performEffects(port, slot);
    }
    auto due = state.client.due();
    if (!due && state.loop.isRunning()) {
        due = advanceClosedLoop(state, port.now());
        performEffects(port, slot);
    }
    if (!due) {
        state.alarm.disarm();
    } else if (!state.alarm.armed() || state.alarm.due != *due) {
        port.setAlarm(state.alarm, *due, EntryKind::Client, slot);
    }
}

/// Begins the next operation of an idle client if it is due. Returns when the client must wake.
std::optional<Instant> Clients::advanceClosedLoop(SimulatedClient& state, Instant now)
{
    if (state.loop.hasExpired(now)) {
        state.loop = {};
        return std::nullopt;
    }
    if (now < state.loop.nextStart()) {
        return state.loop.nextStart();
    }
    auto operation = state.loop.takeOperation(now);
    state.client.submit(now, std::move(operation.body), {}, operation.cause, m_effects);
    return state.client.due();
}

void Clients::performEffects(const ClientPort& port, Slot slot)
{
    auto& state = mutableAt(slot);
    const auto self = state.client.self();
    const auto now = port.now();
    for (auto& effect : m_effects) {
        if (auto* begin = std::get_if<node::Client::Begin>(&effect)) {
            state.request = port.record([&] {
                Event event{begin->origin, now, self, begin->to, Kind::Request};
                event.tag = begin->body->tag();
                event.request = begin->request;
                event.payload = begin->body;
                return event;
            });
            state.cause = state.request;
        } else if (auto* transmit = std::get_if<node::Client::Transmit>(&effect)) {
            Packet packet;
            packet.from = slot;
            packet.to = port.slotOf(transmit->to);
            packet.channel = trace::Channel::Request;
            packet.clientIdAtNodes = transmit->request.client;
            packet.request = {self, transmit->request.sequence};
            packet.payload = std::move(transmit->body);
            packet.timeLeft = state.client.timeLeft(now);
            state.lastSend = port.send(std::move(packet), state.cause);
        } else if (auto* late = std::get_if<node::Client::TimedOut>(&effect)) {
            state.cause = port.record([&] {
                Event event{state.lastSend, now, self, late->silent, Kind::Note};
                event.request = late->request;
                event.payload = node::makePayload(
                    node::Text{trace::timeoutNoteText(port.nameOf(late->silent), late->waited)});
                return event;
            });
        } else if (auto* renewed = std::get_if<node::Client::Renewed>(&effect)) {
            state.cause = port.record([&] {
                Event event{state.cause, now, self, {}, Kind::Note};
                event.payload = node::makePayload(node::Text{fmt::format(
                    "{} has dropped its session: it begins a new one", port.nameOf(renewed->by))});
                return event;
            });
        } else if (auto* finish = std::get_if<node::Client::Finish>(&effect)) {
            if (finish->answer == node::Answer::Done) {
                addToSeries(state.done, finish->request.sequence);
            }
            state.loop.onFinished(now);
            port.record([&] {
                Event event{state.request, now, self, finish->by, Kind::Reply};
                event.detail = static_cast<std::uint8_t>(finish->answer);
                event.tag = finish->body ? finish->body->tag() : std::uint16_t{0};
                event.request = finish->request;
                event.payload = std::move(finish->body);
                return event;
            });
        }
    }
    m_effects.clear();
}

} // namespace lightcone::sim
