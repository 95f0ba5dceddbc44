#include "engine/real/systems/haproxy/parts.h"
#include "engine/real/systems/haproxy/wire.h"
#include "engine/real/systems/http/http_framer.h"

#include <algorithm>
#include <deque>
#include <fmt/format.h>

namespace lightcone::real::systems::haproxy {

namespace {

/// The database that all backends share. It never fails.
struct Database
{
    std::map<std::string, std::uint64_t> counters{};
    /// The result of the first execution of each write.
    std::map<RequestId, std::uint64_t> results{};
};

/// A web server with a queue and several workers. Like most servers, it finishes a request even if
/// the client has disconnected.
class Backend final : public Service
{
public:
    explicit Backend(ServiceHost& host)
        : m_host(host)
        , m_parameters(parametersOf(host.layout()))
    {
        if (!host.shared().has_value()) {
            host.shared() = Database();
        }
    }

    Result<void> listen()
    {
        auto acceptor = Acceptor::open(m_host.loop(), m_host.site().peerPort,
                                       [this](auto accepted) { accept(std::move(accepted)); });
        if (!acceptor) {
            return acceptor.error();
        }
        m_acceptor = std::move(*acceptor);
        m_host.log(fmt::format("listening on 127.0.0.1:{}", m_acceptor->port()));
        return {};
    }

    [[nodiscard]] describe::Value state() const override
    {
        auto state = m_state;
        for (const auto& task : m_tasks) {
            state.jobs.push_back({task.asked.request, task.asked.key, task.arrived});
        }
        state.queue = m_tasks.size();
        state.role = isFull()                     ? Role::Full
            : state.slow > 1 || state.failing > 0 ? Role::Degraded
                                                  : Role::Backend;
        return describe::toValue(state);
    }

    void handleRequest(const node::Payload& payload, Done done) override
    {
        if (const auto why = apply(node::payloadAs<Request>(payload)); !why.empty()) {
            done(node::Answer::Refused, node::makePayload(node::Refusal{why}));
            return;
        }
        m_host.log(fmt::format("takes {:g} times as long, and fails {:g} % of its requests",
                               m_state.slow, 100 * m_state.failing));
        m_host.recordState();
        done(node::Answer::Done,
             node::makePayloadOf<Reply>(Condition{m_state.slow, m_state.failing}));
    }

private:
    struct Peer
    {
        std::unique_ptr<Connection> connection;
        HttpFramer framer{};
        Message asked{};
    };

    struct Task
    {
        std::uint64_t number = 0;
        std::uint64_t peer = 0;
        Forward asked{};
        Instant arrived{};
    };

    /// Applies a `slow` or `fail` request. Returns the reason for a refusal, or "" on success.
    std::string apply(const Request& request)
    {
        constexpr double slowest = 10'000;
        if (const auto* slow = std::get_if<Slow>(&request)) {
            const bool fits = slow->times >= 1 && slow->times <= slowest;
            m_state.slow = fits ? slow->times : m_state.slow;
            return fits ? "" : "expected a factor from 1 to 10000";
        }
        if (const auto* failure = std::get_if<Fail>(&request)) {
            const bool fits = failure->share >= 0 && failure->share <= 1;
            m_state.failing = fits ? failure->share : m_state.failing;
            return fits ? "" : "expected a share from 0 to 1";
        }
        return "a backend takes only slow and fail: ask the balancer";
    }

    [[nodiscard]] bool isFull() const
    {
        return m_tasks.size() >= m_parameters.concurrency + m_parameters.queueLimit;
    }

    void accept(std::unique_ptr<Connection> connection)
    {
        const auto peer = ++m_numbered;
        connection->setHandlers({[this, peer](BytesView bytes) { receive(peer, bytes); },
                                 [this, peer](const Error&) { m_peers.erase(peer); }});
        m_peers.emplace(peer, Peer{std::move(connection)});
    }

    void receive(std::uint64_t number, BytesView bytes)
    {
        using Part = HttpFramer::Part;
        auto& peer = m_peers.at(number);
        bool isHttp = true;
        peer.framer.read(bytes, [&](Part part, BytesView piece) {
            if (part == Part::Head) {
                peer.asked = requestIn(piece);
            } else if (part == Part::End) {
                take(number, peer.asked);
            }
            isHttp = isHttp && part != Part::Unknown;
        });
        if (!isHttp) {
            m_peers.erase(number);
        }
    }

    /// Accepts a request or a health check. Health checks bypass the queue, so a slow backend looks
    /// healthy. Injected failures are spread evenly: a share of 0.25 fails every fourth request.
    void take(std::uint64_t peer, const Message& asked)
    {
        const auto* forward = std::get_if<Forward>(&asked);
        if (forward == nullptr) {
            m_host.scheduleStep(
                {}, [this, peer] { send(peer, {{}, m_state.failing < 1 ? 200U : 503U}); });
            return;
        }
        m_failures += m_state.failing;
        const bool fails = m_failures >= 1 - 1e-9;
        m_failures -= fails ? 1 : 0;
        const Task task{++m_numbered, peer, *forward, m_host.loop().now()};
        if (fails || isFull()) {
            m_host.scheduleStep({},
                                [this, task, fails] { respond(task, {{}, fails ? 500U : 503U}); });
            return;
        }
        m_tasks.push_back(task);
        work();
    }

    /// Starts queued tasks while workers are free. The first `atWork` tasks are in progress.
    void work()
    {
        while (m_state.atWork < std::min<std::uint64_t>(m_parameters.concurrency, m_tasks.size())) {
            const auto& task = m_tasks[m_state.atWork++];
            m_host.scheduleStep(
                std::chrono::duration_cast<Duration>(m_parameters.serviceTime * m_state.slow),
                [this, number = task.number, waited = m_host.loop().now() - task.arrived] {
                    finish(number, waited);
                });
        }
    }

    void finish(std::uint64_t number, Duration waited)
    {
        const auto found = std::ranges::find(m_tasks, number, &Task::number);
        const auto task = std::move(*found);
        m_tasks.erase(found);
        --m_state.atWork;
        ++m_state.served;
        work();
        respond(task, {{}, 200, execute(task.asked), waited});
    }

    /// Executes the request on the database, and returns the counter's value.
    std::uint64_t execute(const Forward& asked)
    {
        auto& database = std::any_cast<Database&>(m_host.shared());
        if (!asked.writes) {
            const auto found = database.counters.find(asked.key);
            return found != database.counters.end() ? found->second : 0;
        }
        const auto before = database.results.find(asked.request);
        const bool again = before != database.results.end();
        if (again && m_parameters.deduplicates) {
            return before->second;
        }
        const auto value = ++database.counters[asked.key];
        if (asked.request) {
            database.results.emplace(asked.request, value);
        }
        m_state.wrote = fmt::format("{}={}", asked.key, value);
        m_host.recordState();
        m_host.recordWrite(
            node::makePayloadOf<Write>(Incremented{asked.request, asked.key, value, again}),
            node::Sync::Forced);
        return value;
    }

    void respond(const Task& task, const Response& response)
    {
        m_host.recordState();
        m_host.log(fmt::format("{} /{} {}{}", task.asked.writes ? "POST" : "GET", task.asked.key,
                               response.status,
                               m_peers.contains(task.peer) ? "" : ", but the client has hung up"));
        send(task.peer, response);
    }

    void send(std::uint64_t peer, const Response& response)
    {
        if (const auto found = m_peers.find(peer); found != m_peers.end()) {
            found->second.connection->send(responseText(response));
        }
    }

    ServiceHost& m_host;
    Parameters m_parameters;
    State m_state; ///< state() adds the fields that are derived from m_tasks
    std::deque<Task> m_tasks;
    std::map<std::uint64_t, Peer> m_peers;
    std::unique_ptr<Acceptor> m_acceptor;
    std::uint64_t m_numbered = 0; ///< the last number given to a peer or a task
    double m_failures = 0; ///< grows by `failing` per request; at 1, a request fails
};

} // namespace

Result<std::unique_ptr<Service>> makeBackend(ServiceHost& host)
{
    auto backend = std::make_unique<Backend>(host);
    if (const auto done = backend->listen(); !done) {
        return done.error();
    }
    return std::unique_ptr<Service>(std::move(backend));
}

} // namespace lightcone::real::systems::haproxy
