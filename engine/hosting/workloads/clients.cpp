#include "engine/hosting/workloads/clients.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace lightcone::hosting {

namespace json = boost::json;
using checking::Ending;
using trace::Event;
using trace::Kind;

namespace {

/// Maelstrom's errors after which a request has certainly not happened and never will.
bool isDefinite(std::int64_t code)
{
    constexpr std::array codes{1, 10, 11, 12, 14, 20, 21, 22, 30};
    return std::ranges::find(codes, code) != codes.end();
}

std::string typeOf(const json::object& body)
{
    const auto* type = body.if_contains("type");
    const auto* text = type != nullptr ? type->if_string() : nullptr;
    return text != nullptr ? std::string(text->data(), text->size()) : std::string();
}

} // namespace

Clients::Clients(const Workload& workload, const Demand& demand, const Dice& dice, Cluster& cluster,
                 Journal& journal)
    : m_workload(&workload)
    , m_demand(demand)
    , m_cluster(&cluster)
    , m_journal(&journal)
    , m_judge(workload.judge())
{
    const auto& nodes = cluster.nodes();
    for (std::size_t i = 0; i < nodes.size() * demand.clients; ++i) {
        m_clients.push_back({{}, nodes[i % nodes.size()], dice.fork(i + 1)});
        renew(m_clients.back());
    }
    m_planned = m_clients.size();
    logClients();
}

void Clients::logClients()
{
    std::vector<NodeId> ids;
    ids.reserve(m_clients.size());
    for (const auto& client : m_clients) {
        ids.push_back(client.id);
    }
    m_cluster->log()->clients(m_journal->last(), std::move(ids));
}

bool Clients::hasRoom(NodeId node) const
{
    return m_newest < trace::mostPlannedClients
        || std::ranges::any_of(m_clients,
                               [node](const Client& each) { return each.isFreeFor(node); });
}

void Clients::submit(NodeId node, json::object body, EventId act)
{
    auto free = std::ranges::find_if(m_clients,
                                     [node](const Client& each) { return each.isFreeFor(node); });
    if (free == m_clients.end()) {
        free = m_clients.insert(free, Client{{}, node, Dice()});
        free->next = Instant::max();
        renew(*free);
        logClients();
    }
    ask(*free, std::move(body), false, act);
}

/// A client whose request has an unknown end is replaced by a new one, because the old request may
/// still be answered.
void Clients::renew(Client& client)
{
    client.process = ++m_processes;
    if (m_newest < trace::mostPlannedClients) {
        client.id = clientId(++m_newest);
    }
}

void Clients::begin(double rate)
{
    m_asks = rate > 0;
    m_demand.rate = rate;
    const auto now = m_journal->played();
    for (std::size_t i = 0; m_asks && i < m_planned; ++i) {
        m_clients[i].next =
            now + Duration(static_cast<std::int64_t>(1e9 * static_cast<double>(i) / m_demand.rate));
    }
}

Instant Clients::due() const
{
    auto due = Instant::max();
    for (const auto& client : m_clients) {
        if (client.open) {
            due = std::min(due, client.deadline);
        } else if (m_asks) {
            due = std::min(due, client.next);
        }
    }
    return due;
}

bool Clients::busy() const
{
    return std::ranges::any_of(m_clients,
                               [](const Client& client) { return client.open.has_value(); });
}

void Clients::serve()
{
    const auto count = m_planned;
    const Duration period(
        m_asks ? static_cast<std::int64_t>(1e9 * static_cast<double>(count) / m_demand.rate) : 0);
    const auto now = m_journal->played();
    for (std::size_t i = 0; i < m_clients.size(); ++i) {
        auto& client = m_clients[i];
        if (client.open && client.deadline <= now) {
            end(client, Ending::Unknown, node::Answer::Unknown, {});
        }
        if (m_asks && !client.open && client.next <= now) {
            // The n-th request of a client is the same in every run with this seed.
            const auto number = client.made++ * count + i;
            client.next = std::max(client.next + period, now);
            ask(client, m_workload->next(client.dice, number), false);
        }
    }
}

void Clients::readAll()
{
    m_silent.clear();
    for (std::size_t i = 0; i < m_cluster->nodes().size(); ++i) {
        m_silent.insert(m_clients[i].node);
        ask(m_clients[i], {{"type", "read"}}, true);
    }
}

void Clients::ask(Client& client, json::object body, bool last, EventId cause)
{
    ++m_counts.asked;
    const auto type = typeOf(body);
    const RequestId id{client.id, static_cast<std::uint32_t>(++client.sent)};
    body["msg_id"] = client.sent;
    const auto described = m_cluster->bodies().add(body, trace::Channel::Request);
    Event event{cause, {}, client.id, client.node, Kind::Request};
    event.tag = described.tag;
    event.request = id;
    event.payload = described.payload;
    Operation operation;
    operation.process = client.process;
    operation.node = client.node;
    operation.asked = body;
    operation.last = last;
    operation.request = m_journal->add(std::move(event));
    operation.at = m_journal->now();
    m_asked.try_emplace(type, operation.request);
    m_judge->begun(operation);
    client.deadline = m_journal->played() + m_demand.timeout;
    const auto request = operation.request;
    client.open = std::move(operation);
    m_cluster->ask(client.id, client.node, std::move(body), id, request);
}

void Clients::end(Client& client, Ending ending, node::Answer answer, EventId heard)
{
    auto operation = std::move(*client.open);
    client.open.reset();
    Event event{operation.request, {}, client.id, client.node, Kind::Reply};
    event.detail = static_cast<std::uint8_t>(answer);
    event.request = {client.id, static_cast<std::uint32_t>(client.sent)};
    if (heard) {
        const auto& delivered = (*m_journal->trace())[heard];
        event.tag = delivered.tag;
        event.payload = delivered.payload;
    }
    operation.reply = m_journal->add(std::move(event));
    operation.until = m_journal->now();
    // A read without an answer has no effect, so it counts as failed.
    const auto type = typeOf(operation.asked);
    operation.ending = ending == Ending::Unknown && type == "read" ? Ending::Failed : ending;
    m_counts.answered += ending == Ending::Ok ? 1 : 0;
    m_counts.refused += ending == Ending::Failed ? 1 : 0;
    m_counts.unknown += ending == Ending::Unknown ? 1 : 0;
    if (ending == Ending::Ok) {
        ++m_answered[type];
        if (operation.last) {
            m_silent.erase(operation.node);
        }
    }
    m_judge->ended(operation);
    if (operation.ending == Ending::Unknown) {
        const auto before = client.id;
        renew(client);
        if (client.id != before) {
            logClients();
        }
    }
}

void Clients::hear(NodeId id, const Message& message, EventId event)
{
    const auto found = std::ranges::find(m_clients, id, &Client::id);
    if (found == m_clients.end() || !found->open || message.number("in_reply_to") != found->sent) {
        return; // an answer that came too late, or once more
    }
    if (message.type() == "error") {
        const bool definite = isDefinite(message.number("code").value_or(0));
        end(*found, definite ? Ending::Failed : Ending::Unknown,
            definite ? node::Answer::Refused : node::Answer::Unknown, event);
        return;
    }
    const auto expected = typeOf(found->open->asked) + "_ok";
    if (message.type() != expected) {
        m_breaches.push_back(
            {std::string(Judge::formRule),
             event,
             fmt::format("{} answered {}; expected the type {}", m_cluster->nameOf(found->node),
                         quoteLine(message.line), expected),
             {},
             {}});
        end(*found, Ending::Unknown, node::Answer::Unknown, event);
        return;
    }
    found->open->answer = message.body;
    end(*found, Ending::Ok, node::Answer::Done, event);
}

Verdict Clients::verdict() const
{
    auto verdict = m_judge->verdict();
    auto& breaches = verdict.breaches;
    breaches.insert(breaches.end(), m_breaches.begin(), m_breaches.end());
    const auto add = [&](EventId event, std::string text) {
        breaches.push_back({std::string(Judge::answerRule), event, std::move(text), {}, {}});
    };
    for (const auto& [type, first] : m_asked) {
        if (!m_answered.contains(type)) {
            add(first, fmt::format("no {} was answered well", type));
        }
    }
    for (const auto node : m_silent) {
        add({}, fmt::format("{} has not answered the last read", m_cluster->nameOf(node)));
    }
    if (m_asked.empty()) {
        add({}, "nothing was asked");
    }
    return verdict;
}

} // namespace lightcone::hosting
