#include "engine/real/programs/workloads/clients.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <fmt/format.h>

namespace lightcone::real::programs {

namespace json = boost::json;
using analysis::history::OperationStatus;
using trace::Event;
using trace::Kind;

namespace {

/// Returns true for Maelstrom's error codes that guarantee that the request never takes effect.
bool isDefinite(std::int64_t code)
{
    constexpr std::array codes{1, 10, 11, 12, 14, 20, 21, 22, 30};
    return std::ranges::find(codes, code) != codes.end();
}

std::string typeOf(const json::object& body)
{
    const auto* text = memberOf(body, "type").if_string();
    return text != nullptr ? std::string(text->data(), text->size()) : std::string();
}

/// If the event loop runs late, the clients catch up on at most this much of their schedule.
constexpr Duration maxBacklog = std::chrono::milliseconds(50);
constexpr Duration longestLastReads = std::chrono::seconds(10);

double secondsOf(Duration time)
{
    return std::chrono::duration<double>(time).count();
}

} // namespace

Duration maelstromTimeoutOf(const Workload& workload, Duration latency)
{
    return workload.name == "lin-kv"
        ? std::clamp<Duration>(10 * latency, std::chrono::seconds(1), longestTime)
        : maelstromTimeout;
}

WorkloadClients::WorkloadClients(const Workload& workload, const WorkloadSettings& terms,
                                 const ClientLoad& load, const Dice& dice, ProgramCluster& cluster,
                                 Journal& journal)
    : m_workload(&workload)
    , m_load(load)
    , m_cluster(&cluster)
    , m_journal(&journal)
    , m_checker(workload.makeChecker(terms))
    , m_generator(workload.generator(terms))
    , m_requestDice(dice.fork(1))
    , m_turnDice(dice.fork(2))
{
    const auto& nodes = cluster.nodes();
    m_load.rate = 0;
    m_planned = load.clientsOf(static_cast<std::uint32_t>(nodes.size()));
    for (std::size_t i = 0; i < m_planned; ++i) {
        add(nodes[i % nodes.size()]);
    }
    logClients();
}

WorkloadClients::Client& WorkloadClients::add(NodeId node)
{
    m_clients.push_back({{}, node, static_cast<std::uint32_t>(m_clients.size())});
    replaceIdentity(m_clients.back());
    return m_clients.back();
}

void WorkloadClients::logClients()
{
    std::vector<NodeId> ids;
    ids.reserve(m_clients.size());
    for (const auto& client : m_clients) {
        ids.push_back(client.id);
    }
    m_cluster->log()->recordClients(m_journal->last(), std::move(ids));
}

bool WorkloadClients::canSubmit(NodeId node) const
{
    return m_newest < trace::maxPlannedClients
        || std::ranges::any_of(
               m_clients, [node](const Client& each) { return each.isFreeFor(node); });
}

WorkloadClients::Client& WorkloadClients::idleClientFor(NodeId node)
{
    const auto free = std::ranges::find_if(
        m_clients, [node](const Client& each) { return each.isFreeFor(node); });
    if (free != m_clients.end()) {
        return *free;
    }
    auto& added = add(node);
    logClients();
    return added;
}

void WorkloadClients::submit(NodeId node, json::object body, EventId act)
{
    start(idleClientFor(node), std::move(body), false, act);
}

void WorkloadClients::probe(NodeId node, json::object body, EventId cause)
{
    auto& client = idleClientFor(node);
    client.probes = true;
    sendRequest(client, std::move(body), false, cause);
}

/// Gives a client a new identity after a request with an unknown outcome, because the response to
/// the old request may still arrive.
void WorkloadClients::replaceIdentity(Client& client)
{
    client.process = ++m_processes;
    if (m_newest < trace::maxPlannedClients) {
        client.id = clientId(++m_newest);
    }
}

void WorkloadClients::begin(double rate)
{
    const auto now = m_journal->activeTime();
    if (m_load.rate > 0) {
        m_askingTime += now - m_since;
        m_expectedOperations += m_load.rate * secondsOf(now - m_since);
    }
    m_load.rate = rate;
    m_since = now;
    m_next = rate > 0 ? now : Instant::max();
}

Instant WorkloadClients::due() const
{
    auto due = Instant::max();
    for (const auto& client : m_clients) {
        if (client.open) {
            due = std::min(due, client.deadline);
        } else if (client.index < m_planned) {
            due = std::min(due, m_next);
        }
    }
    return due;
}

std::size_t WorkloadClients::pendingCount() const
{
    return static_cast<std::size_t>(std::ranges::count_if(
        m_clients, [](const Client& client) { return client.open.has_value(); }));
}

void WorkloadClients::processDue()
{
    const auto now = m_journal->activeTime();
    for (auto& client : m_clients) {
        if (client.open && client.deadline <= now) {
            timeOut(client);
        }
    }
    if (m_next > now) {
        return;
    }
    std::vector<Client*> free;
    for (std::size_t i = 0; i < m_planned; ++i) {
        if (!m_clients[i].open) {
            free.push_back(&m_clients[i]);
        }
    }
    // The n-th operation and the gap after it are the same in every run with this seed.
    while (m_next <= now && !free.empty()) {
        std::swap(free[m_turnDice.next() % free.size()], free.back());
        auto& client = *free.back();
        free.pop_back();
        const Duration gap(static_cast<std::int64_t>(2e9 * m_turnDice.unit() / m_load.rate));
        m_next = std::max(m_next, now - maxBacklog) + gap;
        ++m_generated;
        start(client, m_generator->next({client.index, client.process, client.node}, m_requestDice),
              false);
    }
}

/// Returns true if a fault can explain why the client's open request failed. With `asMaelstrom`, a
/// partition is no excuse; only a stopped node is.
bool WorkloadClients::isExcusedByFault(const Client& client) const
{
    return (!client.faultVersion || client.faultVersion != m_cluster->faultFreeVersion())
        && (!m_load.asMaelstrom || m_cluster->hasStoppedNodes());
}

void WorkloadClients::timeOut(Client& client)
{
    client.open->excused = isExcusedByFault(client) || m_load.timeout < maelstromTimeout;
    if (client.faultVersion && client.faultVersion == m_cluster->faultFreeVersion()) {
        m_responseStatus.try_emplace(client.node, ResponseStatus{false, client.open->request});
    }
    if (!m_stray) {
        m_stray = client.stray;
    }
    endRequest(client, OperationStatus::Unknown, node::Answer::Unknown, {});
}

void WorkloadClients::startFinalReads()
{
    m_lastReadsEnd = m_journal->activeTime() + longestLastReads;
    for (const auto node : m_cluster->nodes()) {
        nextFinalRead(idleClientFor(node));
    }
}

void WorkloadClients::nextFinalRead(Client& client)
{
    if (m_journal->activeTime() >= m_lastReadsEnd) {
        return;
    }
    if (auto body = m_generator->finalRequest({client.index, client.process, client.node},
                                              client.lastReads)) {
        if (client.lastReads++ == 0) {
            m_silent.insert(client.node);
        }
        start(client, std::move(*body), true);
    }
}

void WorkloadClients::start(Client& client, json::object body, bool last, EventId cause)
{
    ++m_operations;
    sendRequest(client, std::move(body), last, cause);
}

void WorkloadClients::sendRequest(Client& client, json::object body, bool last, EventId cause)
{
    const auto type = typeOf(body);
    const RequestId id{client.id, static_cast<std::uint32_t>(++client.sent)};
    body["msg_id"] = client.sent;
    const auto described = m_cluster->bodies().add(body, trace::Channel::Request);
    Event event{cause, {}, client.id, client.node, Kind::Request};
    event.tag = described.tag;
    event.request = id;
    event.payload = described.payload;
    WorkloadOperation operation;
    operation.process = client.process;
    operation.node = client.node;
    operation.requestBody = body;
    operation.isFinalRead = last;
    operation.client = client.index;
    operation.request = m_journal->add(std::move(event));
    operation.at = m_journal->now();
    if (!client.probes) {
        ++m_counts.sent;
        m_asked.try_emplace(type, operation.request);
        m_checker->onInvoked(operation);
    }
    client.deadline = m_journal->activeTime() + m_load.timeout;
    client.faultVersion = m_cluster->faultFreeVersion();
    client.stray.reset();
    const auto request = operation.request;
    client.open = std::move(operation);
    m_cluster->sendFromClient(client.id, client.node, std::move(body), id, request);
}

void WorkloadClients::endRequest(Client& client, OperationStatus ending, node::Answer answer,
                                 EventId heard)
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
    // A read has no effect, so a read with an unknown outcome counts as failed.
    const auto type = typeOf(operation.requestBody);
    operation.ending =
        ending == OperationStatus::Unknown && type == "read" ? OperationStatus::Failed : ending;
    const bool isProbe = std::exchange(client.probes, false);
    if (m_observer) {
        m_observer(operation, isProbe);
    }
    if (!isProbe) {
        count(operation, ending);
        m_checker->onCompleted(operation);
    }
    if (operation.ending == OperationStatus::Unknown) {
        const auto before = client.id;
        replaceIdentity(client);
        if (client.id != before) {
            logClients();
        }
    }
    if (!isProbe) {
        continueOperation(client, operation);
    }
}

void WorkloadClients::count(const WorkloadOperation& operation, OperationStatus ending)
{
    m_counts.succeeded += ending == OperationStatus::Ok ? 1 : 0;
    m_counts.refused += ending == OperationStatus::Failed ? 1 : 0;
    m_counts.unknown += ending == OperationStatus::Unknown ? 1 : 0;
    if (ending == OperationStatus::Ok) {
        ++m_answered[typeOf(operation.requestBody)];
        if (operation.isFinalRead) {
            m_silent.erase(operation.node);
        }
    }
}

/// Sends the operation's next request. If there is none, records the operation's outcome.
void WorkloadClients::continueOperation(Client& client, const WorkloadOperation& ended)
{
    if (auto body = m_generator->followUp(ended)) {
        sendRequest(client, std::move(*body), ended.isFinalRead, ended.reply);
        return;
    }
    if (ended.ending == OperationStatus::Ok) {
        ++m_succeeded;
    } else if (!m_firstFailure) {
        m_firstFailure = ended.reply;
    }
    if (ended.isFinalRead) {
        nextFinalRead(client);
    }
}

void WorkloadClients::handleMessage(NodeId id, const Message& message, EventId event)
{
    const auto found = std::ranges::find(m_clients, id, &Client::id);
    if (found == m_clients.end() || !found->open) {
        return; // a late or duplicate response
    }
    const auto expected = typeOf(found->open->requestBody) + "_ok";
    if (const auto question = message.number("in_reply_to"); question != found->sent) {
        const bool late = question && *question >= 1 && *question < found->sent;
        if (!late && (message.type() == expected || message.type() == "error")) {
            found->stray = {whyNotResponse(message, found->sent), event};
        }
        return;
    }
    m_responseStatus[found->node].answers = true;
    found->open->excused = isExcusedByFault(*found);
    if (message.type() == "error") {
        const bool definite = isDefinite(message.number("code").value_or(0));
        endRequest(*found, definite ? OperationStatus::Failed : OperationStatus::Unknown,
                   definite ? node::Answer::Refused : node::Answer::Unknown, event);
        return;
    }
    if (message.type() != expected) {
        m_violations.push_back(Verdict::violated(fmt::format("{} answered {}; expected the type {}",
                                                             m_cluster->nameOf(found->node),
                                                             quoteLine(message.line), expected),
                                                 event)
                                   .forRule(WorkloadChecker::formRule));
        endRequest(*found, OperationStatus::Unknown, node::Answer::Unknown, event);
        return;
    }
    m_cluster->schemas().checkResponse(message, m_workload->topology ? "messages" : "value", event);
    found->open->responseBody = message.body;
    endRequest(*found, OperationStatus::Ok, node::Answer::Done, event);
}

RunMetrics WorkloadClients::metrics() const
{
    RunMetrics figures;
    figures.operations = m_operations;
    figures.succeeded = m_succeeded;
    if (m_askingTime > Duration::zero()) {
        figures.requestedRate = m_expectedOperations / secondsOf(m_askingTime);
        figures.achievedRate = static_cast<double>(m_generated) / secondsOf(m_askingTime);
    }
    return figures;
}

void WorkloadClients::checkResponses(WorkloadResult& verdict) const
{
    const auto before = std::ssize(verdict.violations);
    const auto fails = [&](EventId event, std::string text) {
        verdict.violations.push_back(
            Verdict::violated(std::move(text), event).forRule(WorkloadChecker::responseRule));
    };
    for (const auto& [type, first] : m_asked) {
        if (!m_answered.contains(type)) {
            fails(first, fmt::format("no {} was answered well", type));
        }
    }
    for (const auto& [node, answers] : m_responseStatus) {
        if (!answers.answers) {
            fails(answers.firstIgnored,
                  fmt::format("{} has never answered a request within {}", m_cluster->nameOf(node),
                              toText(m_load.timeout)));
        }
    }
    for (const auto node : m_silent) {
        fails({}, fmt::format("{} has not answered the last read", m_cluster->nameOf(node)));
    }
    if (m_asked.empty() && !m_load.mayBeIdle) {
        fails({}, "nothing was asked");
    }
    // A response with a wrong in_reply_to probably caused the other violations, so list it first.
    if (m_stray && std::ssize(verdict.violations) > before) {
        verdict.violations.insert(verdict.violations.begin(),
                                  Verdict::violated(m_stray->text, m_stray->event)
                                      .forRule(WorkloadChecker::responseRule));
    } else if (m_stray) {
        verdict.remarks.push_back(*m_stray);
    }
}

void WorkloadClients::checkMetrics(WorkloadResult& verdict) const
{
    const auto reached = metrics();
    if (const auto requested = m_load.availability;
        requested && reached.availability() < *requested) {
        verdict.violations.push_back(
            Verdict::violated(
                fmt::format(
                    "{} of {} operations did not succeed: the availability is {}, expected {}",
                    m_operations - m_succeeded, m_operations,
                    percentageText(reached.availability()), percentageText(*requested)),
                m_firstFailure)
                .forRule(WorkloadChecker::availabilityRule));
    }
    // Report only a shortfall that chance cannot explain. The random gaps alone typically change
    // the count by less than its square root.
    const auto missing = m_expectedOperations - static_cast<double>(m_generated);
    if (missing > m_expectedOperations / 10 && missing > 2 * std::sqrt(m_expectedOperations)) {
        verdict.remarks.push_back(
            {fmt::format("the rate was {:.1f}/s instead of {:g}/s, because each client waits for "
                         "its answer: more clients would ask more",
                         reached.achievedRate, reached.requestedRate)});
    }
}

WorkloadResult WorkloadClients::verdict() const
{
    auto verdict = m_checker->verdict();
    verdict.violations.insert(verdict.violations.end(), m_violations.begin(), m_violations.end());
    checkResponses(verdict);
    checkMetrics(verdict);
    for (const auto& refusal : m_cluster->schemas().refusals()) {
        if (m_load.asMaelstrom) {
            verdict.violations.push_back(
                Verdict::violated(refusal.text, refusal.event).forRule(WorkloadChecker::formRule));
        } else {
            verdict.remarks.push_back(refusal);
        }
    }
    return verdict;
}

} // namespace lightcone::real::programs
