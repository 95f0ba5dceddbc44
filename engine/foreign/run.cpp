#include "engine/foreign/run.h"

#include "engine/describe/value.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <utility>

namespace lightcone::foreign {

namespace json = boost::json;
using trace::Kind;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t mostViolations = 100; ///< the trace records at most this many
constexpr std::size_t mostExplained = 20;

bool holdsNumber(const describe::Value& value, std::int64_t number)
{
    if (value.exists() && value.kind() == describe::ShapeKind::Int) {
        return value.asInt() == number;
    }
    return std::ranges::any_of(
        value.children(), [&](const describe::Value& child) { return holdsNumber(child, number); });
}

class Run
{
public:
    Run(const Settings& settings, const std::function<bool()>& stopped)
        : m_settings(settings)
        , m_stopped(stopped)
        , m_dice(settings.seed)
        , m_journal(about())
        , m_cluster(settings.program, settings.nodes, settings.network, m_dice.fork(1), m_journal,
                    [this](NodeId client, NodeId from, const Message& message, EventId event) {
                        hear(client, from, message, event);
                    })
        , m_clients(*settings.workload, settings.demand, m_dice.fork(2), m_cluster, m_journal)
        , m_troubles(settings.troubles, settings.interval, m_dice.fork(3), m_cluster, m_journal,
                     [this](NodeId node) { greet(node); })
    {
    }

    Result<Finished> perform()
    {
        if (const auto started = m_cluster.start(); !started) {
            return started.error();
        }
        Finished finished;
        finished.began = prepare();
        if (finished.began) {
            work();
            settle();
        }
        finish(finished);
        return Result<Finished>(std::move(finished));
    }

private:
    [[nodiscard]] trace::About about() const
    {
        trace::About about;
        about.origin = "foreign";
        about.seed = m_settings.seed;
        return about;
    }

    [[nodiscard]] bool goesOn() const
    {
        return !m_cluster.problem() && m_problem.empty() && !m_stopped();
    }

    /// Passes messages on until done() holds. Returns whether it does.
    template <class Done>
    bool wait(Instant deadline, Done done)
    {
        while (!done()) {
            if (!goesOn() || m_journal.now() >= deadline) {
                return false;
            }
            m_clients.serve();
            m_cluster.turn(std::min(deadline, m_clients.due()));
        }
        return true;
    }

    /// Sends a node its identity, and then the list of its neighbours.
    void greet(NodeId node)
    {
        json::array names;
        for (const auto each : m_cluster.nodes()) {
            names.emplace_back(m_cluster.nameOf(each));
        }
        send(node,
             {{"type", "init"},
              {"node_id", m_cluster.nameOf(node)},
              {"node_ids", std::move(names)}});
    }

    void tellNeighbours(NodeId node)
    {
        json::object topology;
        const auto all = neighboursOf(m_settings.topology, m_settings.nodes);
        for (std::size_t i = 0; i < all.size(); ++i) {
            json::array names;
            for (const auto neighbour : all[i]) {
                names.emplace_back(m_cluster.nameOf(m_cluster.nodes()[neighbour]));
            }
            topology[m_cluster.nameOf(m_cluster.nodes()[i])] = std::move(names);
        }
        send(node, {{"type", "topology"}, {"topology", std::move(topology)}});
    }

    void send(NodeId node, json::object body)
    {
        body["msg_id"] = ++m_sent;
        m_greetings[m_sent] = node;
        m_cluster.ask(clientId(Clients::setup), node, std::move(body), {}, {});
    }

    void hear(NodeId client, NodeId from, const Message& message, EventId event)
    {
        if (client != clientId(Clients::setup)) {
            m_clients.hear(client, message, event);
            return;
        }
        const auto greeting = m_greetings.find(message.number("in_reply_to").value_or(0));
        if (greeting == m_greetings.end() || greeting->second != from) {
            return;
        }
        m_greetings.erase(greeting);
        if (message.type() == "init_ok" && m_settings.workload->topology) {
            tellNeighbours(from);
        } else if (message.type() != "init_ok" && message.type() != "topology_ok") {
            m_problem = fmt::format("{} refused to start: {}", m_cluster.nameOf(from),
                                    quoteLine(message.line));
        }
    }

    bool prepare()
    {
        for (const auto node : m_cluster.nodes()) {
            greet(node);
        }
        const auto ready = [this] { return m_greetings.empty() && m_problem.empty(); };
        if (wait(m_journal.now() + m_settings.patience, ready)) {
            return true;
        }
        if (goesOn() && !m_greetings.empty()) {
            m_problem = fmt::format(
                "{} did not answer {} within {}", m_cluster.nameOf(m_greetings.begin()->second),
                m_greetings.begin()->first <= static_cast<std::int64_t>(m_settings.nodes)
                    ? "init"
                    : "topology",
                toText(m_settings.patience));
        }
        return false;
    }

    /// Runs the clients' requests while faults begin and end.
    void work()
    {
        const auto end = m_journal.now() + m_settings.time;
        m_clients.begin();
        m_troubles.begin();
        while (goesOn() && m_journal.now() < end) {
            take(m_troubles.serve());
            m_clients.serve();
            m_cluster.turn(std::min({end, m_clients.due(), m_troubles.due()}));
        }
        m_clients.stop();
        take(m_troubles.end());
        wait(m_journal.now() + 2 * m_settings.demand.timeout, [this] { return !m_clients.busy(); });
    }

    void take(const Result<void>& done)
    {
        if (!done) {
            m_problem = done.error().text();
        }
    }

    /// Reads from all nodes until they agree, or have had time enough.
    void settle()
    {
        if (!m_settings.workload->readsAtEnd) {
            return;
        }
        const auto end = m_journal.now() + m_settings.settle;
        while (goesOn()) {
            m_clients.readAll();
            wait(m_journal.now() + 2 * m_settings.demand.timeout,
                 [this] { return !m_clients.busy(); });
            if (m_journal.now() >= end || m_clients.verdict().breaches.empty()) {
                return;
            }
            wait(std::min(end, m_journal.now() + 500ms), [] { return false; });
        }
    }

    /// Adds to a breach where its value was lost: the newest dropped message that carried the
    /// value. Prefers a message to a node that lacks the value.
    void explain(std::vector<Breach>& breaches) const
    {
        const auto& trace = *m_journal.trace();
        std::vector<std::pair<EventId, describe::Value>> dropped;
        trace::forEach(trace, EventId(1), EventId(trace.size()),
                       [&](EventId id, const trace::Event& event) {
                           const bool between = !isClient(event.node) && !isClient(event.peer);
                           if (event.kind == Kind::Drop && between && dropped.size() < 20'000) {
                               dropped.emplace_back(id, event.payload->describe());
                           }
                       });
        std::size_t explained = 0;
        for (auto& breach : breaches) {
            if (!breach.value || ++explained > mostExplained) {
                continue;
            }
            EventId newest;
            bool direct = false;
            for (const auto& [id, body] : dropped) {
                const bool toMissing =
                    std::ranges::find(breach.missing, trace[id].peer) != breach.missing.end();
                if ((toMissing || !direct) && holdsNumber(body, *breach.value)) {
                    newest = id;
                    direct = toMissing;
                }
            }
            if (newest) {
                breach.event = newest;
                breach.text += fmt::format("; it stopped between {} and {}",
                                           m_cluster.nameOf(trace[newest].node),
                                           m_cluster.nameOf(trace[newest].peer));
            }
        }
    }

    /// Judges the run, records its violations, and describes the run.
    void finish(Finished& finished)
    {
        finished.problem = m_problem.empty() ? m_cluster.problem().value_or("") : m_problem;
        finished.counts = m_clients.counts();
        auto card = describeRun();
        if (finished.problem.empty() && m_stopped()) {
            finished.problem = "it was stopped before it could be judged";
        }
        if (finished.began && finished.problem.empty()) {
            finished.verdict = m_clients.verdict();
            explain(finished.verdict.breaches);
        }
        const auto& breaches = finished.verdict.breaches;
        for (std::size_t i = 0; i < std::min(breaches.size(), mostViolations); ++i) {
            const auto rule =
                std::ranges::find(card.invariants, breaches[i].rule, &node::InvariantCard::name);
            const auto event = breaches[i].event;
            const auto node = event ? (*m_journal.trace())[event].node : NodeId{};
            m_journal.say(Kind::Violation, node, event, breaches[i].text,
                          static_cast<std::uint16_t>(rule - card.invariants.begin()));
        }
        describeStates(finished, card);
        auto about = this->about();
        about.card = std::move(card);
        about.members = m_cluster.members();
        for (std::uint32_t client = 1; client <= m_clients.newest(); ++client) {
            about.clients.push_back(m_cluster.nameOf(clientId(client)));
        }
        const EventId last(m_journal.size());
        finished.trace = m_journal.trace()->fork(last, std::move(about));
        trace::forEach(*finished.trace, EventId(1), last, [&](EventId, const trace::Event& event) {
            const bool between = !isClient(event.node) && !isClient(event.peer);
            finished.messages += event.kind == Kind::Send && between ? 1 : 0;
            finished.lost += event.kind == Kind::Drop && between ? 1 : 0;
        });
    }

    [[nodiscard]] node::Card describeRun()
    {
        node::Card card;
        card.id = m_settings.workload->name;
        card.title = m_settings.program.text();
        card.family = "Your own nodes";
        card.summary = fmt::format("Maelstrom's workload {}: {}.", m_settings.workload->name,
                                   m_settings.workload->text);
        card.invariants = m_clients.judge().rules();
        card.invariants.push_back({std::string(Judge::formRule),
                                   "Answers have the type and the fields that the workload names.",
                                   {}});
        card.invariants.push_back(
            {std::string(Judge::answerRule),
             "Of each type of request at least one succeeds, and all nodes answer in the end.",
             {}});
        card.message = m_cluster.bodies().typesOf(trace::Channel::Message);
        card.request = m_cluster.bodies().typesOf(trace::Channel::Request);
        card.reply = m_cluster.bodies().typesOf(trace::Channel::Reply);
        return card;
    }

    /// Gives all states one shape.
    void describeStates(Finished& finished, node::Card& card) const
    {
        Shapes shapes;
        for (const auto& line : m_cluster.states()) {
            const auto shape = shapes.record("State", line.state);
            card.state = card.state ? shapes.join(card.state, shape) : shape;
        }
        if (card.state && card.state->kind != describe::ShapeKind::Record) {
            card.state = shapes.unread("State"); // the states have no common record shape
        }
        for (const auto& line : m_cluster.states()) {
            Bytes bytes;
            encode(shapes.value(line.state, card.state), bytes);
            finished.states.push_back({line.event, line.node, std::move(bytes)});
        }
    }

    const Settings& m_settings;
    const std::function<bool()>& m_stopped;
    Dice m_dice;
    Journal m_journal;
    Cluster m_cluster;
    Clients m_clients;
    Troubles m_troubles;
    std::int64_t m_sent = 0;
    std::map<std::int64_t, NodeId> m_greetings; ///< without an answer, by msg_id
    std::string m_problem;
};

} // namespace

Result<Finished> run(const Settings& settings, const std::function<bool()>& stopped)
{
    return Run(settings, stopped).perform();
}

} // namespace lightcone::foreign
