#include "engine/real/programs/world/cluster.h"

#include "engine/real/programs/world/last_read.h"
#include "engine/trace/parsed_number.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::real::programs {

namespace json = boost::json;
using trace::Channel;
using trace::DropReason;
using trace::Event;
using trace::Kind;
using trace::Life;

namespace {

// These limits exceed any run that a person would inspect, but keep a run from exhausting memory.
constexpr std::uint64_t maxEvents = 20'000'000;
constexpr std::uint64_t maxBytes = std::uint64_t{2} << 30;
constexpr std::uint64_t maxNotes = 200'000; ///< per node
constexpr std::size_t longestNote = 4096;
constexpr std::size_t maxAsked = 100'000;
constexpr std::string_view stateMark = "LIGHTCONE_STATE";

/// Parses the number in a name: returns 12 for the name "c12" and the letter 'c'.
std::optional<std::uint32_t> numberInName(std::string_view name, char letter)
{
    const bool fits = name.size() > 1 && name.front() == letter && name[1] != '0';
    return fits ? trace::parsedNumber<std::uint32_t>(name.substr(1)) : std::nullopt;
}

} // namespace

ProgramCluster::ProgramCluster(support::process::Program program, std::uint32_t nodes,
                               ProgramNames names, const sim::LinkModel& conditions,
                               const Dice& dice, bool asMaelstrom,
                               const support::process::Watchdog& watchdog, Journal& journal,
                               ToClient toClient)
    : m_program(std::move(program))
    , m_names(names)
    , m_journal(&journal)
    , m_toClient(std::move(toClient))
    , m_watchdog(&watchdog)
    , m_nodes(nodes)
    , m_network({}, conditions, dice.fork(1), faults::network::Network::Kind::Open)
    , m_services(dice.fork(2), asMaelstrom)
{
    for (std::uint32_t i = 0; i < nodes; ++i) {
        m_nodes[i].id = NodeId(i + 1);
        m_ids.push_back(NodeId(i + 1));
    }
    m_network.setMembers(m_ids);
}

std::string ProgramCluster::nameOf(NodeId id) const
{
    if (isClient(id)) {
        return fmt::format("c{}", id.value - firstClient);
    }
    return isService(id) ? std::string(MaelstromServices::names[id.value - m_nodes.size() - 1])
                         : m_names.nameOf(id);
}

std::optional<NodeId> ProgramCluster::find(std::string_view name) const
{
    if (name.starts_with('n')) {
        return m_names.find(name, static_cast<std::uint32_t>(m_nodes.size()));
    }
    if (const auto place = numberInName(name, 'c')) {
        return *place <= trace::maxPlannedClients ? std::optional(clientId(*place)) : std::nullopt;
    }
    const auto service = std::ranges::find(MaelstromServices::names, name);
    const auto place =
        m_nodes.size() + 1 + static_cast<std::size_t>(service - MaelstromServices::names.begin());
    return service != MaelstromServices::names.end()
        ? std::optional(NodeId(static_cast<std::uint32_t>(place)))
        : std::nullopt;
}

std::string ProgramCluster::whyUnknown(std::string_view field, std::string_view name) const
{
    auto why = fmt::format("there is no node that its \"{}\" names", field);
    if (name == "n0") {
        why += " (nodes count from n1 here; for n0, give host --first-node n0, a scenario "
               "firstNode=n0, or test --node-count)";
    } else if (name.starts_with('n')) {
        why +=
            fmt::format(" (the nodes are {} to {})", nameOf(m_ids.front()), nameOf(m_ids.back()));
    }
    return why;
}

std::optional<std::uint64_t> ProgramCluster::faultFreeVersion() const
{
    const auto ready = [](const Node& node) { return node.life == Life::Up && !node.starting; };
    const bool calm = !m_network.hasCuts() && !m_network.isChanged() && m_network.rules().empty()
        && std::ranges::all_of(m_nodes, ready);
    return calm ? std::optional(m_faults) : std::nullopt;
}

Duration ProgramCluster::lateness() const
{
    return m_lateness / std::max<std::int64_t>(m_arrivals, 1);
}

std::vector<node::Member> ProgramCluster::members() const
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

void ProgramCluster::start()
{
    for (auto& node : m_nodes) {
        boot(node, {});
    }
}

void ProgramCluster::close()
{
    for (auto& node : m_nodes) {
        node.process.reset();
    }
}

void ProgramCluster::boot(Node& node, EventId cause)
{
    auto process = support::process::Process::start(m_program, m_watchdog);
    if (!process) {
        fail(process.error().message, cause);
        return;
    }
    node.starting = node.life != Life::NotStarted;
    node.process = std::move(*process);
    node.life = Life::Up;
    node.start =
        m_journal->add(Event{cause, {}, node.id, {}, node.starting ? Kind::Restart : Kind::Start});
    node.step = node.start;
    node.stderrTail = {};
    log()->recordState(node.start, node.id, {});
}

void ProgramCluster::admit(NodeId id)
{
    nodeOf(id).starting = false;
    releaseTo(id);
}

void ProgramCluster::holdMessages(bool holds)
{
    if (std::exchange(m_holdsMessages, holds) && !holds) {
        release([](const InFlightMessage& flight) { return flight.waits; });
    }
}

void ProgramCluster::fail(std::string problem, EventId where)
{
    if (!m_problem) {
        m_problem = std::move(problem);
        m_problemAt = where;
    }
}

/// Counts a line against the limits of a run.
void ProgramCluster::countBytes(std::size_t bytes)
{
    // Even an empty line takes memory, because it is kept for replays.
    constexpr std::size_t overhead = 64;
    m_bytes += bytes + overhead;
    if (m_journal->size() > maxEvents || m_bytes > maxBytes) {
        fail("the run has become too large: give it less time or fewer requests");
    }
}

EventId ProgramCluster::record(const InFlightMessage& flight, Kind kind, EventId cause,
                               std::uint8_t detail)
{
    const bool arrives = kind == Kind::Deliver;
    if (arrives && m_listener.received) {
        m_listener.received(flight.message->line);
    }
    Event event{
        cause, {}, arrives ? flight.to : flight.from, arrives ? flight.from : flight.to, kind};
    event.detail = detail;
    event.tag = flight.body.tag;
    event.request = flight.request;
    event.payload = flight.body.payload;
    return m_journal->add(std::move(event));
}

void ProgramCluster::sendFromClient(NodeId client, NodeId node, json::object body,
                                    RequestId request, EventId cause)
{
    sendMessage({nameOf(client), nameOf(node), std::move(body)}, client, node, cause, request);
}

/// Records the Send of a message, and lets the network decide its delivery outcome.
void ProgramCluster::sendMessage(Message message, NodeId from, NodeId to, EventId cause,
                                 RequestId request)
{
    serialiseMessage(message, m_messages++);
    countBytes(message.line.size());
    if (m_listener.sent) {
        m_listener.sent(message.line);
    }
    InFlightMessage flight;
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
    if (from == setupClient || to == setupClient) {
        deliver(std::move(flight));
        return;
    }
    const auto outcome = m_network.send(from, to, flight.body.payload->name(), Instant());
    flight.heldBy = outcome.heldBy;
    if (outcome.isDuplicated) {
        auto copy = flight;
        copy.event = record(copy, Kind::Duplicate, flight.event, channel);
        scheduleDelivery(std::move(copy), m_network.drawLatency(from, to));
    }
    flight.lost = outcome.lost;
    const auto after = outcome.due - Instant();
    scheduleDelivery(std::move(flight), outcome.lost ? after / 2 : after);
}

void ProgramCluster::scheduleDelivery(InFlightMessage flight, Duration after)
{
    flight.due = m_journal->now() + after;
    flight.waits = false;
    const auto id = flight.event;
    const bool held = flight.heldBy != 0;
    if (held || after != Duration::zero() || id != m_journal->last()) {
        log()->recordFlight(m_journal->last(), id, flight.due, held);
    }
    if (!held) {
        m_agenda.emplace(flight.due, id);
    }
    m_flights.emplace(id, std::move(flight));
}

ProgramCluster::InFlightMessage ProgramCluster::takeInFlight(EventId message)
{
    auto flight = std::move(m_flights.at(message));
    m_flights.erase(message);
    m_agenda.erase({flight.due, message});
    return flight;
}

/// Schedules the delivery of the held or waiting messages that satisfy `which`.
void ProgramCluster::release(const std::function<bool(const InFlightMessage&)>& which)
{
    std::vector<EventId> released;
    for (const auto& [id, flight] : m_flights) {
        if (which(flight)) {
            released.push_back(id);
        }
    }
    for (const auto id : released) {
        auto flight = takeInFlight(id);
        flight.heldBy = 0;
        const auto left = std::max(flight.due - m_journal->now(), Duration::zero());
        scheduleDelivery(std::move(flight), left);
    }
}

void ProgramCluster::releaseTo(NodeId id)
{
    release([id](const InFlightMessage& flight) { return flight.waits && flight.to == id; });
}

void ProgramCluster::drop(const InFlightMessage& flight, DropReason reason)
{
    record(flight, Kind::Drop, flight.event, static_cast<std::uint8_t>(reason));
}

void ProgramCluster::deliver(InFlightMessage flight)
{
    if (flight.lost || m_network.isCut(flight.from, flight.to)) {
        drop(flight, flight.lost.value_or(DropReason::Cut));
        return;
    }
    if (isService(flight.to)) {
        deliverToService(flight);
        return;
    }
    const auto channel = static_cast<std::uint8_t>(flight.channel);
    if (isClient(flight.to)) {
        const auto event = record(flight, Kind::Deliver, flight.event, channel);
        m_toClient(flight.to, flight.from, *flight.message, event);
        return;
    }
    auto& node = nodeOf(flight.to);
    // Messages to a starting node wait, except for setup messages and replies. The node may need
    // replies to its own requests to finish starting.
    const bool early = node.life == Life::Up && node.starting && flight.from != setupClient
        && !flight.message->number("in_reply_to");
    const bool held = m_holdsMessages && !isClient(flight.from) && flight.from != flight.to;
    if (node.life == Life::Paused || early || held) {
        flight.waits = true;
        const auto id = flight.event;
        m_flights.emplace(id, std::move(flight));
        return;
    }
    if (node.life != Life::Up) {
        drop(flight, DropReason::Down);
        return;
    }
    node.step = record(flight, Kind::Deliver, flight.event, channel);
    if (const auto id = flight.message->number("msg_id"); id && node.asked.size() < maxAsked) {
        const auto asks = find(flight.message->from).value_or(flight.from);
        node.asked[{asks, *id}] = {node.step, flight.request};
    }
    node.process->send(flight.message->line);
}

void ProgramCluster::deliverToService(const InFlightMessage& flight)
{
    const auto place = flight.to.value - m_nodes.size() - 1;
    auto& step = m_serviceSteps[place];
    if (!step) {
        ++m_version;
        step = m_journal->add(Event{{}, {}, flight.to, {}, Kind::Start});
    }
    step = record(flight, Kind::Deliver, flight.event, static_cast<std::uint8_t>(flight.channel));
    const auto& request = *flight.message;
    auto answer = m_services.handleRequest(place, request.from, request.body);
    if (answer.empty()) {
        m_journal->addTextEvent(
            Kind::Note, flight.to, step,
            fmt::format("{} does not know the type {} and gives no answer, as in Maelstrom",
                        request.to, quoteLine(request.type())));
        return;
    }
    sendMessage({request.to, request.from, std::move(answer)}, flight.to, flight.from, step,
                flight.request);
}

void ProgramCluster::deliverNext()
{
    auto flight = takeInFlight(m_agenda.begin()->second);
    if (flight.channel == Channel::Message) {
        ++m_arrivals;
        m_lateness += std::max(m_journal->now() - flight.due, Duration::zero());
    }
    deliver(std::move(flight));
}

void ProgramCluster::handleStdout(NodeId writer, const std::string& line)
{
    auto& node = nodeOf(writer);
    const auto name = nameOf(node.id);
    const auto refuse = [&](const std::string& why) {
        auto text = fmt::format("{} wrote a line to stdout that is no message: {}: {}", name, why,
                                quoteLine(line));
        const auto noted = m_journal->addTextEvent(Kind::Note, node.id, node.step, text);
        fail(std::move(text), noted);
    };
    auto message = readMessage(line);
    if (!message) {
        refuse(message.error().message);
        return;
    }
    const auto from = find(message->from);
    const auto to = find(message->to);
    if (!from) {
        refuse(whyUnknown("src", message->from));
        return;
    }
    if (!to) {
        refuse(whyUnknown("dest", message->to));
        return;
    }
    m_schemas.checkEnvelope(name, *message, node.step);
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
    if (const auto read = isClient(*to) ? lastReadOf(*message) : std::nullopt) {
        const auto shape = m_states.shape();
        m_states.recordLastRead(node.step, writer, *read);
        m_version += shape != m_states.shape() ? 1 : 0;
    }
    sendMessage(std::move(*message), node.id, *to, asked.event, asked.request);
}

void ProgramCluster::handleStderr(NodeId writer, const std::string& line)
{
    auto& node = nodeOf(writer);
    countBytes(line.size());
    if (m_listener.noted) {
        m_listener.noted(nameOf(writer), line);
    }
    const auto shape = m_states.shape();
    if (line.starts_with(stateMark)
        && m_states.recordState(node.step, writer,
                                std::string_view(line).substr(stateMark.size()))) {
        m_version += shape != m_states.shape() ? 1 : 0;
        return;
    }
    node.stderrTail.add(line, m_journal->now());
    if (++node.notes <= maxNotes) {
        m_journal->addTextEvent(Kind::Note, node.id, node.step,
                                node.notes < maxNotes ? truncatedText(line, longestNote)
                                                      : "more notes of this node are left out");
    }
}

void ProgramCluster::handleExit(NodeId id, const std::string& how)
{
    auto& node = nodeOf(id);
    auto text = fmt::format("{} ended {}", nameOf(node.id), how);
    if (const auto lines = node.stderrTail.lines(m_journal->now()); !lines.empty()) {
        text += "; it wrote to stderr:";
        for (const auto& line : lines) {
            text += "\n    " + line;
        }
    }
    Event event{node.step, {}, node.id, {}, Kind::Crash};
    event.detail = static_cast<std::uint8_t>(trace::CrashReason::Stopped);
    node.life = Life::Crashed;
    node.process.reset();
    fail(std::move(text), m_journal->add(std::move(event)));
}

} // namespace lightcone::real::programs
