#include "engine/foreign/cluster.h"

#include "engine/describe/utf8.h"

#include <boost/json/parse.hpp>

#include <algorithm>
#include <charconv>
#include <csignal>
#include <cstring>
#include <fmt/format.h>

namespace lightcone::foreign {

namespace json = boost::json;
using trace::Channel;
using trace::DropReason;
using trace::Event;
using trace::Kind;
using trace::Life;

namespace {

// These limits exceed any run that a person would inspect, but keep a run from exhausting memory.
constexpr std::uint64_t mostEvents = 20'000'000;
constexpr std::uint64_t mostBytes = std::uint64_t{2} << 30;
constexpr std::size_t mostUnread = std::size_t{256} << 20;
constexpr std::uint64_t mostNotes = 200'000; ///< per node
constexpr std::size_t mostStates = 200'000;
constexpr std::size_t mostAsked = 100'000;
constexpr std::size_t mostLastNotes = 5;
constexpr std::string_view stateMark = "LIGHTCONE_STATE";

/// "c12" and 'c' → 12
std::optional<std::uint32_t> placeIn(std::string_view name, char letter)
{
    std::uint32_t place = 0;
    const auto* end = name.data() + name.size();
    if (name.size() < 2 || name.front() != letter || name[1] == '0') {
        return std::nullopt;
    }
    const auto [last, error] = std::from_chars(name.data() + 1, end, place);
    return error == std::errc() && last == end ? std::optional(place) : std::nullopt;
}

} // namespace

Cluster::Cluster(Program program, std::uint32_t nodes, const Conditions& conditions,
                 const Dice& dice, Journal& journal, ToClient toClient)
    : m_program(std::move(program))
    , m_journal(&journal)
    , m_toClient(std::move(toClient))
    , m_nodes(nodes)
    , m_network(conditions, dice.fork(1))
    , m_services(dice.fork(2))
{
    for (std::uint32_t i = 0; i < nodes; ++i) {
        m_nodes[i].id = NodeId(i + 1);
        m_ids.push_back(NodeId(i + 1));
    }
}

std::string Cluster::nameOf(NodeId id) const
{
    if (isClient(id)) {
        return fmt::format("c{}", id.value - firstClient);
    }
    return isService(id) ? std::string(Services::names[id.value - m_nodes.size() - 1])
                         : fmt::format("n{}", id.value);
}

std::optional<NodeId> Cluster::find(std::string_view name) const
{
    if (const auto place = placeIn(name, 'n')) {
        return *place <= m_nodes.size() ? std::optional(NodeId(*place)) : std::nullopt;
    }
    if (const auto place = placeIn(name, 'c')) {
        return *place <= trace::mostPlannedClients ? std::optional(clientId(*place)) : std::nullopt;
    }
    const auto service = std::ranges::find(Services::names, name);
    const auto place =
        m_nodes.size() + 1 + static_cast<std::size_t>(service - Services::names.begin());
    return service != Services::names.end()
        ? std::optional(NodeId(static_cast<std::uint32_t>(place)))
        : std::nullopt;
}

std::vector<node::Member> Cluster::members() const
{
    std::vector<node::Member> members;
    for (const auto id : m_ids) {
        members.push_back({id, nameOf(id), {}, 0, true});
    }
    for (std::size_t i = 0; i < m_serviceSteps.size(); ++i) {
        if (m_serviceSteps[i]) {
            const NodeId id(static_cast<std::uint32_t>(m_nodes.size() + 1 + i));
            members.push_back({id, nameOf(id), "service", 0, false});
        }
    }
    return members;
}

Result<void> Cluster::start()
{
    for (auto& node : m_nodes) {
        if (const auto booted = boot(node, {}); !booted) {
            return booted.error();
        }
    }
    return {};
}

Result<void> Cluster::boot(Node& node, EventId cause)
{
    auto process = Process::start(m_program, m_keeper);
    if (!process) {
        return process.error();
    }
    const auto kind = node.life == Life::NotStarted ? Kind::Start : Kind::Restart;
    node.process = std::move(*process);
    node.life = Life::Up;
    node.step = m_journal->add(Event{cause, {}, node.id, {}, kind});
    return {};
}

void Cluster::fail(std::string problem)
{
    if (!m_problem) {
        m_problem = std::move(problem);
    }
}

EventId Cluster::record(const Flight& flight, Kind kind, EventId cause, std::uint8_t detail)
{
    const bool arrives = kind == Kind::Deliver;
    Event event{
        cause, {}, arrives ? flight.to : flight.from, arrives ? flight.from : flight.to, kind};
    event.detail = detail;
    event.tag = flight.body.tag;
    event.request = flight.request;
    event.payload = flight.body.payload;
    return m_journal->add(std::move(event));
}

void Cluster::ask(NodeId client, NodeId node, json::object body, RequestId request, EventId cause)
{
    leave(makeMessage(nameOf(client), nameOf(node), std::move(body)), client, node, cause, request);
}

/// Records the Send of a message and decides its fate.
void Cluster::leave(Message message, NodeId from, NodeId to, EventId cause, RequestId request)
{
    m_bytes += message.line.size();
    Flight flight;
    flight.from = from;
    flight.to = to;
    flight.request = request;
    flight.channel = isClient(from) ? Channel::Request
        : isClient(to)              ? Channel::Reply
                                    : Channel::Message;
    flight.body = m_bodies.add(message.body, flight.channel);
    flight.message = std::make_shared<const Message>(std::move(message));
    const auto channel = static_cast<std::uint8_t>(flight.channel);
    flight.event = record(flight, Kind::Send, cause, channel);
    if (flight.channel != Channel::Message) {
        arrive(std::move(flight));
        return;
    }
    const auto fate = from == to ? Fate{} : m_network.judge(from, to);
    if (fate.again) {
        auto copy = flight;
        copy.event = record(copy, Kind::Duplicate, flight.event, channel);
        launch(std::move(copy), *fate.again);
    }
    flight.lost = fate.lost;
    launch(std::move(flight), fate.lost ? fate.after / 2 : fate.after);
}

void Cluster::launch(Flight flight, Duration after)
{
    m_flights.emplace(std::pair(m_journal->now() + after, ++m_launched), std::move(flight));
}

void Cluster::drop(const Flight& flight, DropReason reason)
{
    record(flight, Kind::Drop, flight.event, static_cast<std::uint8_t>(reason));
}

void Cluster::arrive(Flight flight)
{
    if (flight.lost || m_network.isCut(flight.from, flight.to)) {
        drop(flight, flight.lost ? DropReason::Loss : DropReason::Cut);
        return;
    }
    if (isService(flight.to)) {
        serve(flight);
        return;
    }
    const auto channel = static_cast<std::uint8_t>(flight.channel);
    if (isClient(flight.to)) {
        const auto event = record(flight, Kind::Deliver, flight.event, channel);
        m_toClient(flight.to, flight.from, *flight.message, event);
        return;
    }
    auto& node = nodeOf(flight.to);
    if (node.life == Life::Paused) {
        node.waiting.push_back(std::move(flight));
        return;
    }
    if (node.life != Life::Up) {
        drop(flight, DropReason::Down);
        return;
    }
    node.step = record(flight, Kind::Deliver, flight.event, channel);
    if (const auto id = flight.message->number("msg_id"); id && node.asked.size() < mostAsked) {
        const auto asks = find(flight.message->from).value_or(flight.from);
        node.asked[{asks, *id}] = {node.step, flight.request};
    }
    node.process->send(flight.message->line);
    if (node.process->unread() > mostUnread) {
        fail(fmt::format("{} does not read its messages: more than {} MB wait for it",
                         nameOf(node.id), mostUnread >> 20));
    }
}

void Cluster::serve(const Flight& flight)
{
    const auto place = flight.to.value - m_nodes.size() - 1;
    auto& step = m_serviceSteps[place];
    if (!step) {
        step = m_journal->add(Event{{}, {}, flight.to, {}, Kind::Start});
    }
    step = record(flight, Kind::Deliver, flight.event, static_cast<std::uint8_t>(flight.channel));
    const auto& request = *flight.message;
    auto answer = m_services.answer(place, request.from, request.body);
    if (const auto* id = request.body.if_contains("msg_id")) {
        answer["in_reply_to"] = *id;
    }
    leave(makeMessage(request.to, request.from, std::move(answer)), flight.to, flight.from, step,
          flight.request);
}

void Cluster::deliverDue()
{
    while (!m_flights.empty() && m_flights.begin()->first.first <= m_journal->now()) {
        auto due = m_flights.extract(m_flights.begin());
        arrive(std::move(due.mapped()));
    }
}

void Cluster::turn(Instant until)
{
    deliverDue();
    std::vector<Process*> processes;
    for (const auto& node : m_nodes) {
        if (node.process) {
            processes.push_back(node.process.get());
        }
    }
    const auto next = m_flights.empty() ? until : std::min(until, m_flights.begin()->first.first);
    Process::wait(processes, next - m_journal->now());
    for (auto& node : m_nodes) {
        if (node.process) {
            listen(node);
        }
    }
    deliverDue();
    if (m_journal->size() > mostEvents || m_bytes > mostBytes) {
        fail("the run has become too large: give it less time or fewer requests");
    }
}

void Cluster::listen(Node& node)
{
    while (const auto line = node.process->nextNote()) {
        note(node, *line);
    }
    while (!m_problem) {
        const auto line = node.process->nextLine();
        if (!line) {
            break;
        }
        hear(node, *line);
    }
    if (node.process->writesTooLong()) {
        fail(fmt::format("{} wrote a line of more than {} MB to stdout", nameOf(node.id),
                         Process::longestLine >> 20));
    }
    if (const auto ending = node.process->ended()) {
        ended(node, *ending);
    }
}

/// Takes a line that the program wrote to stdout.
void Cluster::hear(Node& node, const std::string& line)
{
    const auto name = nameOf(node.id);
    const auto refuse = [&](const std::string& why) {
        auto text = fmt::format("{} wrote a line to stdout that is no message: {}: {}", name, why,
                                quoteLine(line));
        m_journal->say(Kind::Note, node.id, node.step, text);
        fail(std::move(text));
    };
    auto message = readMessage(line);
    if (!message) {
        refuse(message.error().message);
        return;
    }
    const auto from = find(message->from);
    const auto to = find(message->to);
    if (!from) {
        refuse("there is no node that its \"src\" names");
        return;
    }
    if (!to) {
        refuse("there is no node that its \"dest\" names");
        return;
    }
    OpenRequest asked{node.step, {}};
    if (const auto id = message->number("in_reply_to")) {
        if (const auto known = node.asked.find({*to, *id}); known != node.asked.end()) {
            asked = known->second;
            node.asked.erase(known);
        }
    } else if (const auto own = message->number("msg_id"); own && *from != node.id) {
        // The node forwards another sender's request. The node that answers replies directly to
        // that sender.
        if (const auto known = node.asked.find({*from, *own}); known != node.asked.end()) {
            asked = known->second;
        }
    }
    leave(std::move(*message), node.id, *to, asked.event, asked.request);
}

/// Takes a line that the program wrote to stderr.
void Cluster::note(Node& node, const std::string& line)
{
    if (line.starts_with(stateMark)) {
        boost::system::error_code error;
        auto state = json::parse(std::string_view(line).substr(stateMark.size()), error);
        if (!error && state.is_object()) {
            if (m_states.size() < mostStates) {
                m_states.push_back({node.step, node.id, std::move(state.get_object())});
            }
            return;
        }
    }
    node.lastNotes.push_back(line);
    if (node.lastNotes.size() > mostLastNotes) {
        node.lastNotes.pop_front();
    }
    if (++node.notes <= mostNotes) {
        m_journal->say(Kind::Note, node.id, node.step,
                       node.notes < mostNotes ? line : "more notes of this node are left out");
    }
}

/// Handles a program that has exited unexpectedly.
void Cluster::ended(Node& node, const Process::Ending& ending)
{
    const auto how = ending.signal != 0
        ? fmt::format("by signal {} ({})", ending.signal, ::strsignal(ending.signal))
        : fmt::format("with exit status {}", ending.status);
    auto text = fmt::format("{} ended {}", nameOf(node.id), how);
    if (!node.lastNotes.empty()) {
        text += "; it wrote to stderr:";
        for (const auto& line : node.lastNotes) {
            text += "\n    " + describe::asUtf8(line);
        }
    }
    Event event{node.step, {}, node.id, {}, Kind::Crash};
    event.detail = static_cast<std::uint8_t>(trace::CrashReason::Stopped);
    m_journal->add(std::move(event));
    node.life = Life::Crashed;
    node.process.reset();
    fail(std::move(text));
}

void Cluster::crash(NodeId id, EventId act)
{
    auto& node = nodeOf(id);
    node.process.reset();
    node.life = Life::Crashed;
    node.asked.clear();
    Event event{act, {}, id, {}, Kind::Crash};
    event.detail = static_cast<std::uint8_t>(trace::CrashReason::Hand);
    m_journal->add(std::move(event));
    for (const auto& flight : std::exchange(node.waiting, {})) {
        drop(flight, DropReason::Down);
    }
}

Result<void> Cluster::restart(NodeId id, EventId act)
{
    return boot(nodeOf(id), act);
}

void Cluster::pause(NodeId id, EventId act)
{
    auto& node = nodeOf(id);
    node.process->pause();
    node.life = Life::Paused;
    m_journal->add(Event{act, {}, id, {}, Kind::Pause});
}

void Cluster::resume(NodeId id, EventId act)
{
    auto& node = nodeOf(id);
    node.process->resume();
    node.life = Life::Up;
    m_journal->add(Event{act, {}, id, {}, Kind::Resume});
    for (auto& flight : std::exchange(node.waiting, {})) {
        arrive(std::move(flight));
    }
}

template <class Fault>
void Cluster::changeLinks(const Fault& fault, EventId act)
{
    for (const auto& link : faults::linksOf(fault, {m_ids})) {
        if (m_network.setCut(link.from, link.to, link.cut)) {
            m_journal->add(Event{act, {}, link.from, link.to, link.cut ? Kind::Cut : Kind::Heal});
        }
    }
}

template void Cluster::changeLinks(const faults::Partition&, EventId);
template void Cluster::changeLinks(const faults::HealAll&, EventId);

} // namespace lightcone::foreign
