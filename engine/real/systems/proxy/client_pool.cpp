#include "engine/real/systems/proxy/client_pool.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::systems {

using node::Answer;
using trace::Kind;
using trace::Life;

ClientPool::ClientPool(IoLoop& loop, const System& system, const ClusterLayout& layout,
                       const sim::Settings& settings, Recorder& recorder, MakeClient makeClient)
    : m_system(&system)
    , m_layout(&layout)
    , m_settings(&settings)
    , m_recorder(&recorder)
    , m_makeClient(std::move(makeClient))
    , m_arrivals(loop)
{
    for (std::uint32_t i = 0; i < settings.clients; ++i) {
        auto& caller = m_clients.emplace_back(loop, clientId(i + 1));
        caller.member = layout.sites[i % layout.sites.size()].member.id;
    }
}

void ClientPool::request(const sim::Request& request, EventId act)
{
    auto& caller = m_clients[request.client.value - clientId(1).value];
    caller.queue.push_back({request.body, act, request.to});
    sendNext(caller);
}

void ClientPool::load(const sim::Load& load, EventId act)
{
    const auto now = m_recorder->now();
    m_load = load;
    m_loadAct = act;
    m_loadEnd = load.duration > Duration::zero()
        ? now + std::min<Duration>(load.duration, std::chrono::hours(24 * 365))
        : Instant::max();
    const auto count = static_cast<std::int64_t>(load.clients.size());
    std::int64_t place = 0;
    for (auto& caller : m_clients) {
        caller.loaded = std::ranges::contains(load.clients, caller.id);
        caller.next = now + (caller.loaded ? load.interval / count * place++ : Duration::zero());
        sendNext(caller);
    }
    m_arrivals.cancel();
    if (load.loop != node::Loop::Closed) {
        m_arrival = now;
        handleArrival();
    }
}

void ClientPool::stopLoad()
{
    m_loadEnd = {};
    m_openLoopQueue.clear();
}

bool ClientPool::isLoadActive() const
{
    return m_recorder->now() < m_loadEnd;
}

ClientPool::QueuedRequest ClientPool::nextOfLoad()
{
    return {m_load.workload->body(m_number++), m_loadAct};
}

/// Starts the next operation of an open-loop load, or queues it if all clients are busy.
void ClientPool::handleArrival()
{
    if (!isLoadActive()) {
        return;
    }
    auto wish = nextOfLoad();
    const auto free = std::ranges::find_if(
        m_clients, [](const PooledClient& each) { return each.loaded && !each.request; });
    if (free != m_clients.end()) {
        begin(*free, wish);
    } else {
        wish.cause = m_recorder->addText(
            Kind::Note, m_load.clients.front(), m_loadAct,
            m_load.clients.size() == 1
                ? fmt::format("{} waits in line: the client is busy", wish.body->name())
                : fmt::format("{} waits in line: all {} clients are busy", wish.body->name(),
                              m_load.clients.size()),
            wish.body->tag(), trace::queuedDetail);
        m_openLoopQueue.push_back(std::move(wish));
    }
    m_arrival += m_load.loop == node::Loop::Even
        ? m_load.interval
        : faults::network::LatencyModel::exponential(m_load.interval).draw(m_load.dice);
    m_arrivals.set(m_arrival - m_recorder->now(), [this] { handleArrival(); });
}

void ClientPool::sendNext(PooledClient& caller)
{
    if (caller.request) {
        return;
    }
    auto& waiting = caller.queue.empty() && caller.loaded ? m_openLoopQueue : caller.queue;
    const auto now = m_recorder->now();
    if (!waiting.empty()) {
        const auto wish = std::move(waiting.front());
        waiting.pop_front();
        begin(caller, wish);
    } else if (!caller.loaded || !isLoadActive() || m_load.loop != node::Loop::Closed) {
        caller.alarm.cancel();
    } else if (now < caller.next) {
        caller.alarm.set(caller.next - now, [this, &caller] { sendNext(caller); });
    } else {
        caller.next = std::max(caller.next + m_load.interval, now);
        begin(caller, nextOfLoad());
    }
}

/// Chooses the member for a request. The first choice is the system's entry point, such as the
/// primary that the Sentinels name. The second is a member whose fresh state says that it accepts
/// requests, and the third a member whose stale state says so.
NodeId ClientPool::chooseMember(PooledClient& caller)
{
    const auto& sites = m_layout->sites;
    if (!std::ranges::all_of(sites,
                             [](const MemberSite& each) { return each.member.takesRequests; })) {
        if (const auto named = m_system->entryPoint(m_recorder->freshStates())) {
            return caller.member = named;
        }
    }
    const auto first = caller.member.value - (std::exchange(caller.moves, false) ? 0 : 1);
    int best = -1;
    for (std::size_t i = 0; i < sites.size() && best < 2; ++i) {
        const auto& member = sites[(first + i) % sites.size()].member;
        const auto& state = m_recorder->stateOf(member.id);
        const bool serves = state.exists() && m_system->acceptsRequests(state);
        const int rank = !serves ? 0 : m_recorder->isFresh(member.id) ? 2 : 1;
        if (member.takesRequests && rank > best) {
            best = rank;
            caller.member = member.id;
        }
    }
    return caller.member;
}

/// Sends a request. The request is recorded before it is sent, and its end after the response has
/// arrived, so the interval in the history encloses the real operation.
void ClientPool::begin(PooledClient& caller, const QueuedRequest& wish)
{
    const auto to = wish.to ? wish.to : chooseMember(caller);
    ++m_counts.sent;
    trace::Event event{.cause = wish.cause,
                       .node = caller.id,
                       .peer = to,
                       .kind = Kind::Request,
                       .request = {caller.id, ++caller.sequence},
                       .payload = wish.body};
    event.cause = caller.request = m_recorder->add(event);
    event.kind = Kind::Send;
    event.detail = static_cast<std::uint8_t>(trace::Channel::Request);
    caller.delivered = {};
    m_unread.push_back(m_recorder->add(std::move(event)));
    onLifeChanged();
    auto& client = caller.clients[to];
    if (!client) {
        client = m_makeClient(to);
    }
    client->setNextRequestId({caller.id, caller.sequence});
    client->sendRequest(*wish.body, m_settings->clientPatience,
                        [this, &caller](Answer answer, node::PayloadPtr reply) {
                            end(caller, answer, std::move(reply));
                        });
}

void ClientPool::onLifeChanged()
{
    for (auto sent = m_unread.begin(); sent != m_unread.end();) {
        const auto& event = (*m_recorder->trace())[*sent];
        const auto life = m_recorder->lifeOf(event.peer);
        if (life == Life::Paused) {
            ++sent;
            continue;
        }
        auto& caller = m_clients[event.node.value - clientId(1).value];
        if (life != Life::Up) {
            m_recorder->drop(*sent, trace::DropReason::Down);
        } else if (const auto step = m_recorder->deliver(*sent); caller.request == event.cause) {
            caller.delivered = step;
        }
        sent = m_unread.erase(sent);
    }
}

void ClientPool::end(PooledClient& caller, Answer answer, node::PayloadPtr reply)
{
    auto event = (*m_recorder->trace())[caller.request];
    event.tag = 0;
    event.payload = std::move(reply);
    if (answer != Answer::Unknown && caller.delivered && event.payload
        && m_recorder->lifeOf(event.peer) == Life::Up) {
        auto sent = event;
        sent.cause = caller.delivered;
        sent.kind = Kind::Send;
        sent.detail = static_cast<std::uint8_t>(trace::Channel::Reply);
        std::swap(sent.node, sent.peer);
        if (const auto known = m_recorder->knownCauseOf(sent)) {
            sent.cause = known;
        }
        m_recorder->deliver(m_recorder->add(std::move(sent)));
    }
    event.cause = std::exchange(caller.request, {});
    event.kind = Kind::Reply;
    event.detail = static_cast<std::uint8_t>(answer);
    const auto& client = *caller.clients.at(event.peer);
    const auto id = m_recorder->add(std::move(event));
    if (auto* checker = m_recorder->checker()) {
        checker->onResponse(id, client.receipt());
    }
    ++(answer == Answer::Done          ? m_counts.succeeded
           : answer == Answer::Unknown ? m_counts.unknown
                                       : m_counts.refused);
    caller.moves = answer != Answer::Done;
    const auto rest = caller.moves ? m_settings->clientBackOff : Duration::zero();
    caller.next = std::max(caller.next, m_recorder->now() + rest + m_load.think.draw(m_load.dice));
    sendNext(caller);
}

std::size_t ClientPool::pendingCount() const
{
    auto count = m_openLoopQueue.size();
    for (const auto& each : m_clients) {
        count += each.queue.size() + (each.request ? 1 : 0);
    }
    return count;
}

} // namespace lightcone::real::systems
