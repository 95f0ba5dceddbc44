#include "engine/hosting/systems/run/callers.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::hosting::systems {

using node::Answer;
using trace::Kind;
using trace::Life;

Callers::Callers(Loop& loop, const System& system, const Layout& layout,
                 const sim::Settings& settings, Chronicle& chronicle)
    : m_loop(&loop)
    , m_system(&system)
    , m_layout(&layout)
    , m_settings(&settings)
    , m_chronicle(&chronicle)
    , m_arrivals(loop)
{
    for (std::uint32_t i = 0; i < settings.clients; ++i) {
        auto& caller = m_callers.emplace_back(loop, clientId(i + 1));
        caller.member = layout.sites[i % layout.sites.size()].member.id;
    }
}

void Callers::request(const sim::Request& request, EventId act)
{
    auto& caller = m_callers[request.client.value - clientId(1).value];
    caller.wishes.push_back({request.body, act, request.to});
    goOn(caller);
}

void Callers::load(const sim::Load& load, EventId act)
{
    const auto now = m_chronicle->now();
    m_load = load;
    m_loadAct = act;
    m_loadEnd = load.lasts > Duration::zero()
        ? now + std::min<Duration>(load.lasts, std::chrono::hours(24 * 365))
        : Instant::max();
    const auto count = static_cast<std::int64_t>(load.clients.size());
    std::int64_t place = 0;
    for (auto& caller : m_callers) {
        caller.loaded = std::ranges::count(load.clients, caller.id) > 0;
        caller.next = now + (caller.loaded ? load.interval / count * place++ : Duration::zero());
        goOn(caller);
    }
    m_arrivals.cancel();
    if (load.loop != node::Loop::Closed) {
        m_arrival = now;
        arrive();
    }
}

void Callers::stopLoad()
{
    m_loadEnd = {};
    m_line.clear();
}

bool Callers::loads() const
{
    return m_chronicle->now() < m_loadEnd;
}

Callers::Wish Callers::nextOfLoad()
{
    return {m_load.workload->body(m_number++), m_loadAct};
}

/// The next operation of an open loop is due.
void Callers::arrive()
{
    if (!loads()) {
        return;
    }
    auto wish = nextOfLoad();
    const auto free = std::ranges::find_if(
        m_callers, [](const Caller& each) { return each.loaded && !each.request; });
    if (free != m_callers.end()) {
        begin(*free, wish);
    } else {
        wish.cause = m_chronicle->say(
            Kind::Note, m_load.clients.front(), m_loadAct,
            m_load.clients.size() == 1
                ? fmt::format("{} waits in line: the client is busy", wish.body->name())
                : fmt::format("{} waits in line: all {} clients are busy", wish.body->name(),
                              m_load.clients.size()),
            wish.body->tag(), trace::waitsInLine);
        m_line.push_back(std::move(wish));
    }
    m_arrival += m_load.loop == node::Loop::Even
        ? m_load.interval
        : faults::LatencyModel::exponential(m_load.interval).draw(m_load.dice);
    m_arrivals.set(m_arrival - m_chronicle->now(), [this] { arrive(); });
}

void Callers::goOn(Caller& caller)
{
    if (caller.request) {
        return;
    }
    auto& waiting = caller.wishes.empty() && caller.loaded ? m_line : caller.wishes;
    const auto now = m_chronicle->now();
    if (!waiting.empty()) {
        const auto wish = std::move(waiting.front());
        waiting.pop_front();
        begin(caller, wish);
    } else if (!caller.loaded || !loads() || m_load.loop != node::Loop::Closed) {
        caller.alarm.cancel();
    } else if (now < caller.next) {
        caller.alarm.set(caller.next - now, [this, &caller] { goOn(caller); });
    } else {
        caller.next = std::max(caller.next + m_load.interval, now);
        begin(caller, nextOfLoad());
    }
}

/// Prefers a member that answers its polls and says that it serves; then one that has said so.
NodeId Callers::choose(Caller& caller)
{
    const auto& sites = m_layout->sites;
    const auto first = caller.member.value - (std::exchange(caller.moves, false) ? 0 : 1);
    int best = -1;
    for (std::size_t i = 0; i < sites.size() && best < 2; ++i) {
        const auto& member = sites[(first + i) % sites.size()].member;
        const auto& state = m_chronicle->stateOf(member.id);
        const bool serves = state.exists() && m_system->serves(state);
        const int rank = !serves ? 0 : m_chronicle->isFresh(member.id) ? 2 : 1;
        if (member.takesRequests && rank > best) {
            best = rank;
            caller.member = member.id;
        }
    }
    return caller.member;
}

/// The request is recorded before it leaves, and its end after the answer, so the history's times
/// enclose the operation.
void Callers::begin(Caller& caller, const Wish& wish)
{
    const auto to = wish.to ? wish.to : choose(caller);
    ++m_counts.asked;
    trace::Event event{.cause = wish.cause,
                       .node = caller.id,
                       .peer = to,
                       .kind = Kind::Request,
                       .request = {caller.id, ++caller.sequence},
                       .payload = wish.body};
    event.cause = caller.request = m_chronicle->add(event);
    event.kind = Kind::Send;
    event.detail = static_cast<std::uint8_t>(trace::Channel::Request);
    caller.delivered = {};
    m_unread.push_back(m_chronicle->add(std::move(event)));
    review();
    auto& client = caller.clients[to];
    if (!client) {
        client = m_system->client(*m_loop, {{"127.0.0.1", m_layout->of(to).clientPort}});
    }
    client->ask(*wish.body, m_settings->clientPatience,
                [this, &caller](Answer answer, node::PayloadPtr reply) {
                    end(caller, answer, std::move(reply));
                });
}

void Callers::review()
{
    for (auto sent = m_unread.begin(); sent != m_unread.end();) {
        const auto& event = (*m_chronicle->trace())[*sent];
        const auto life = m_chronicle->lifeOf(event.peer);
        if (life == Life::Paused) {
            ++sent;
            continue;
        }
        auto& caller = m_callers[event.node.value - clientId(1).value];
        if (life != Life::Up) {
            m_chronicle->drop(*sent, trace::DropReason::Down);
        } else if (const auto step = m_chronicle->deliver(*sent); caller.request == event.cause) {
            caller.delivered = step;
        }
        sent = m_unread.erase(sent);
    }
}

void Callers::end(Caller& caller, Answer answer, node::PayloadPtr reply)
{
    auto event = (*m_chronicle->trace())[caller.request];
    event.tag = 0;
    event.payload = std::move(reply);
    if (answer != Answer::Unknown && caller.delivered && event.payload
        && m_chronicle->lifeOf(event.peer) == Life::Up) {
        auto sent = event;
        sent.cause = caller.delivered;
        sent.kind = Kind::Send;
        sent.detail = static_cast<std::uint8_t>(trace::Channel::Reply);
        std::swap(sent.node, sent.peer);
        m_chronicle->deliver(m_chronicle->add(std::move(sent)));
    }
    event.cause = std::exchange(caller.request, {});
    event.kind = Kind::Reply;
    event.detail = static_cast<std::uint8_t>(answer);
    m_chronicle->add(std::move(event));
    ++(answer == Answer::Done          ? m_counts.answered
           : answer == Answer::Unknown ? m_counts.unknown
                                       : m_counts.refused);
    caller.moves = answer != Answer::Done;
    const auto rest = caller.moves ? m_settings->clientBackOff : Duration::zero();
    caller.next = std::max(caller.next, m_chronicle->now() + rest + m_load.think.draw(m_load.dice));
    goOn(caller);
}

bool Callers::busy() const
{
    return !m_line.empty() || std::ranges::any_of(m_callers, [](const Caller& each) {
        return each.request || !each.wishes.empty();
    });
}

} // namespace lightcone::hosting::systems
