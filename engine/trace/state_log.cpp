#include "engine/trace/state_log.h"

#include "engine/describe/value.h"

#include <tuple>

namespace lightcone::trace {
namespace {

constexpr std::size_t messagesInBlock = 256;

} // namespace

std::optional<Life> lifeAfter(Kind kind)
{
    if (kind == Kind::Start || kind == Kind::Restart || kind == Kind::Resume) {
        return Life::Up;
    }
    if (kind == Kind::Pause || kind == Kind::Crash) {
        return kind == Kind::Pause ? Life::Paused : Life::Crashed;
    }
    return std::nullopt;
}

void StateLog::recordStatePart(EventId event, NodeId node, std::size_t part, Bytes bytes)
{
    const std::lock_guard lock(m_mutex);
    auto& parts = m_states[node];
    parts.resize(std::max(parts.size(), part + 1));
    parts[part].put(event, std::move(bytes));
}

void StateLog::forgetStates()
{
    const std::lock_guard lock(m_mutex);
    m_states.clear();
}

void StateLog::recordLife(EventId event, NodeId node, Life life)
{
    const std::lock_guard lock(m_mutex);
    m_lives.emplace(event, std::pair(node, life));
}

void StateLog::recordFlight(EventId event, EventId message, Instant due, bool held)
{
    const std::lock_guard lock(m_mutex);
    m_arrivals.emplace_back(event, Arrival{message, due, held});
}

void StateLog::recordLink(EventId event, const LinkState& link)
{
    const std::lock_guard lock(m_mutex);
    m_links[{link.from, link.to}].put(event, {link.cut, link.model});
    m_linkChanges.put(event, true);
}

void StateLog::recordNetwork(EventId event, const std::vector<LinkState>& links,
                             std::vector<std::string> rules)
{
    const std::lock_guard lock(m_mutex);
    for (auto& [ends, changes] : m_links) {
        if (const auto [cut, model] = changes.at(event); cut || !model.empty()) {
            changes.put(event, {});
        }
    }
    for (const auto& each : links) {
        m_links[{each.from, each.to}].put(event, {each.cut, each.model});
    }
    m_linkChanges.put(event, true);
    m_rules.put(event, std::move(rules));
}

void StateLog::recordClients(EventId event, std::vector<NodeId> clients)
{
    const std::lock_guard lock(m_mutex);
    m_clients.put(event, std::move(clients));
}

std::pair<Bytes, EventId> StateLog::stateAt(EventId event, NodeId node) const
{
    std::pair<Bytes, EventId> state;
    const std::lock_guard lock(m_mutex);
    if (const auto found = m_states.find(node); found != m_states.end()) {
        for (const auto& part : found->second) {
            if (const auto* change = part.find(event)) {
                state.first += change->second;
                state.second = std::max(state.second, change->first);
            }
        }
    }
    return state;
}

LoggedStates::LoggedStates(TracePtr trace, std::shared_ptr<const StateLog> log)
    : m_trace(std::move(trace))
    , m_log(std::move(log))
{
}

LoggedStates::Message* LoggedStates::messageOf(EventId send) const
{
    const auto found = std::ranges::lower_bound(m_messages, send, {}, &Message::send);
    return found != m_messages.end() && found->send == send ? &*found : nullptr;
}

/// Indexes the events up to `last`. For a complete run, indexes all events, because a message's
/// later Deliver or Drop event tells when the message is due.
void LoggedStates::indexUpTo(EventId last) const
{
    last = m_log->m_complete ? EventId(m_trace->size()) : last;
    std::unique_lock lock(m_log->m_mutex);
    std::vector<std::pair<EventId, std::pair<NodeId, Life>>> lives(
        m_log->m_lives.upper_bound(m_indexed),
        m_log->m_lives.upper_bound(std::max(last, m_indexed)));
    lock.unlock();
    auto life = lives.begin();
    forEach(*m_trace, EventId(m_indexed.value + 1), last, [&](EventId id, const Event& event) {
        for (; life != lives.end() && life->first == id; ++life) {
            m_members[life->second.first].lives.put(id, life->second.second);
        }
        if (event.kind == Kind::Send || event.kind == Kind::Duplicate) {
            m_blocks.resize(m_messages.size() / messagesInBlock + 1);
            ++m_blocks.back().open;
            m_messages.push_back({id, {}});
        } else if (event.kind == Kind::Deliver || event.kind == Kind::Drop) {
            if (auto* message = messageOf(event.cause); message != nullptr && !message->end) {
                message->end = id;
                auto& block = m_blocks[static_cast<std::size_t>(message - m_messages.data())
                                       / messagesInBlock];
                block = {block.open - 1, id};
            }
        } else if (const auto next = lifeAfter(event.kind)) {
            m_members[event.node].lives.put(id, *next);
        }
        if (isStep(event)) {
            m_members[event.node].steps.push_back(id);
        }
    });
    m_indexed = std::max(m_indexed, last);
    lock.lock();
    const auto& arrivals = m_log->m_arrivals;
    while (m_earlierArrivals.size() < arrivals.size()
           && arrivals[m_earlierArrivals.size()].first <= m_indexed) {
        auto* message = messageOf(arrivals[m_earlierArrivals.size()].second.message);
        m_earlierArrivals.push_back(
            message != nullptr ? std::exchange(message->arrival, m_earlierArrivals.size() + 1) : 0);
    }
}

NodeState LoggedStates::conditionAt(EventId event, NodeId node) const
{
    const auto& member = m_members[node];
    const auto step = std::ranges::upper_bound(member.steps, event);
    return {.id = node,
            .life = member.lives.at(event, Life::NotStarted),
            .lastStep = step == member.steps.begin() ? EventId() : *std::prev(step)};
}

describe::Value LoggedStates::describedAt(EventId event, NodeId node) const
{
    auto bytes = m_log->stateAt(event, node).first;
    const auto& shape = m_trace->about().card.state;
    if (!shape || (bytes.empty() && (m_log->m_decoder || !shape->fields.empty()))) {
        return {};
    }
    auto& member = m_members[node];
    if (member.kept != bytes || bytes.empty()) {
        member.described = m_log->m_decoder ? m_log->m_decoder(bytes, shape)
                                            : describe::decodeValue(shape, bytes).value();
        member.kept = std::move(bytes);
    }
    return member.described;
}

std::vector<InFlightMessage> LoggedStates::flightsAt(EventId event) const
{
    std::vector<InFlightMessage> flights;
    const std::lock_guard lock(m_log->m_mutex);
    for (std::size_t i = 0; i < m_messages.size() && m_messages[i].send <= event; ++i) {
        auto [send, end, arrival] = m_messages[i];
        if (const auto& block = m_blocks[i / messagesInBlock];
            block.open == 0 && block.lastEnd <= event) {
            i += messagesInBlock - 1;
            continue;
        }
        if (end && end <= event) {
            continue;
        }
        while (arrival != 0 && m_log->m_arrivals[arrival - 1].first > event) {
            arrival = m_earlierArrivals[arrival - 1];
        }
        const auto& sent = (*m_trace)[send];
        StateLog::Arrival known{send, sent.at};
        if (arrival != 0) {
            known = m_log->m_arrivals[arrival - 1].second;
        } else if (m_log->m_complete) {
            known.due = end ? (*m_trace)[end].at : Instant::max();
        }
        flights.push_back({send, sent.node, sent.peer, static_cast<Channel>(sent.detail),
                           sent.payload, sent.request, sent.at, known.due, known.held});
    }
    std::ranges::stable_sort(flights, {}, &InFlightMessage::due);
    return flights;
}

std::vector<LinkState> LoggedStates::linksAt(EventId event) const
{
    std::vector<LinkState> links;
    const std::lock_guard lock(m_log->m_mutex);
    for (const auto& [ends, changes] : m_log->m_links) {
        if (auto [cut, model] = changes.at(event); cut || !model.empty()) {
            links.push_back({ends.first, ends.second, cut, std::move(model)});
        }
    }
    return links;
}

ClusterState LoggedStates::at(EventId event) const
{
    event = std::min(event, EventId(m_trace->size()));
    const std::lock_guard lock(m_mutex);
    indexUpTo(event);
    ClusterState state{event, event ? (*m_trace)[event].at : Instant{}};
    for (const auto& member : m_trace->about().members) {
        auto& node = state.nodes.emplace_back(conditionAt(event, member.id));
        node.state =
            node.life != Life::NotStarted ? describedAt(event, member.id) : describe::Value();
    }
    // An imported log lists its members by name, so sort them by id.
    std::ranges::sort(state.nodes, {}, &NodeState::id);
    state.flights = flightsAt(event);
    state.links = linksAt(event);
    const std::lock_guard logLock(m_log->m_mutex);
    for (const auto client : m_log->m_clients.at(event)) {
        state.nodes.push_back({client, Life::Up});
    }
    state.rules = m_log->m_rules.at(event);
    return state;
}

void LoggedStates::reportNode(EventId event, NodeId node, StateRecorder& recorder) const
{
    std::unique_lock lock(m_mutex);
    const auto condition = conditionAt(event, node);
    Bytes bytes;
    if (condition.life != Life::NotStarted && !m_log->m_decoder) {
        bytes = m_log->stateAt(event, node).first;
    } else if (const auto state = describedAt(event, node);
               condition.life != Life::NotStarted && state.exists()) {
        describe::encode(state, bytes);
    }
    lock.unlock();
    const auto& shape = m_trace->about().card.state;
    const bool hasState =
        !bytes.empty() || (condition.life != Life::NotStarted && shape && shape->fields.empty());
    recorder.recordNode(event, condition, hasState ? shape : nullptr, bytes);
}

void LoggedStates::replayChanges(EventId first, EventId last, StateRecorder& recorder) const
{
    enum class ChangeKind : std::uint8_t { Node, Arrival, Links };
    const EventId before(first.value - 1);
    std::vector<std::tuple<EventId, ChangeKind, std::size_t>> changes{
        {before, ChangeKind::Links, 0}};
    const auto add = [&](const auto& log, ChangeKind what, std::size_t which) {
        for (const auto& change : log.between(before, last)) {
            changes.emplace_back(change.first, what, which);
        }
    };

    std::unique_lock lock(m_mutex);
    indexUpTo(last);
    const auto flights = m_log->m_complete ? std::vector<InFlightMessage>() : flightsAt(before);
    std::unique_lock logLock(m_log->m_mutex);
    for (const auto& member : m_trace->about().members) {
        changes.emplace_back(before, ChangeKind::Node, member.id.value);
        add(m_members[member.id].lives, ChangeKind::Node, member.id.value);
        if (const auto parts = m_log->m_states.find(member.id); parts != m_log->m_states.end()) {
            for (const auto& part : parts->second) {
                add(part, ChangeKind::Node, member.id.value);
            }
        }
    }
    add(m_log->m_linkChanges, ChangeKind::Links, 0);
    std::vector<StateLog::Arrival> arrivals;
    for (const auto& flight : flights) {
        changes.emplace_back(before, ChangeKind::Arrival, arrivals.size());
        arrivals.push_back({flight.message, flight.due, flight.held});
    }
    const auto& all = m_log->m_arrivals;
    for (auto each = std::ranges::upper_bound(all, before, {},
                                              &std::pair<EventId, StateLog::Arrival>::first);
         each != all.end() && each->first <= last; ++each) {
        changes.emplace_back(each->first, ChangeKind::Arrival, arrivals.size());
        arrivals.push_back(each->second);
    }
    // A file cannot remove a client again. So clients are reported only for a complete run, in
    // which no client is replaced.
    const auto clients = m_log->m_complete ? m_log->m_clients.at(before) : std::vector<NodeId>();
    const auto rules = m_log->m_rules;
    logLock.unlock();
    lock.unlock();
    for (const auto client : clients) {
        changes.emplace_back(before, ChangeKind::Node, client.value);
    }

    std::ranges::sort(changes);
    changes.erase(std::unique(changes.begin(), changes.end()), changes.end());
    for (const auto& [event, what, which] : changes) {
        if (const NodeId node(static_cast<std::uint32_t>(which));
            what == ChangeKind::Node && isClient(node)) {
            recorder.recordNode(event, {node, Life::Up}, nullptr, {});
        } else if (what == ChangeKind::Node) {
            reportNode(event, node, recorder);
        } else if (what == ChangeKind::Arrival) {
            recorder.recordFlight(event, arrivals[which].message, arrivals[which].due,
                                  arrivals[which].held);
        } else {
            recorder.recordLinks(event, linksAt(event));
            recorder.recordRules(event, rules.at(event));
        }
    }
}

} // namespace lightcone::trace
