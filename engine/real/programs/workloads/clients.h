#pragma once

#include "engine/node/effects.h"
#include "engine/real/programs/vocabulary.h"
#include "engine/real/programs/workloads/workload.h"
#include "engine/real/programs/world/cluster.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::real::programs {

/// The number of requests with each outcome.
struct OutcomeCounts
{
    std::uint64_t sent = 0;
    std::uint64_t succeeded = 0;
    std::uint64_t refused = 0; ///< requests that certainly had no effect
    std::uint64_t unknown = 0; ///< timeouts, and errors with an unknown outcome
};

struct ClientLoad
{
    std::uint32_t clients = 1; ///< per node
    double rate = 1; ///< requests per second, of all clients together
    Duration timeout{};
    std::uint32_t concurrency = 0; ///< the total number of clients; if 0, `clients` applies
    std::optional<double> availability{}; ///< the fraction of operations that must succeed
    bool mayBeIdle = false; ///< if true, a run without any request violates no rule
    /// If true, what Maelstrom rejects violates a rule, and is not just a remark.
    bool asMaelstrom = false;

    [[nodiscard]] std::uint32_t clientsOf(std::uint32_t nodes) const
    {
        return concurrency != 0 ? concurrency : nodes * clients;
    }
};

/// How long Maelstrom's clients wait for a response, unless their workload has its own timeout.
constexpr Duration maelstromTimeout = std::chrono::seconds(5);

/// Returns the timeout that Maelstrom uses for the workload. `latency` is the mean latency.
Duration maelstromTimeoutOf(const Workload&, Duration latency);

/// The clients of a workload. Each client sends requests to one node, one request at a time.
/// Operations begin at random intervals, each at any idle client.
class WorkloadClients
{
public:
    WorkloadClients(const Workload&, const WorkloadSettings&, const ClientLoad&, const Dice&,
                    ProgramCluster&, Journal&);

    /// Sends requests at this rate from now on. A rate of 0 stops the requests.
    void begin(double rate);

    /// Sends a user's request, from a new client if all clients of the node are busy. Requires
    /// canSubmit().
    void submit(NodeId node, boost::json::object body, EventId act);
    [[nodiscard]] bool canSubmit(NodeId node) const;

    /// Sends a request that only the observer sees. The checker and the metrics ignore it.
    void probe(NodeId node, boost::json::object body, EventId cause);

    /// The observer is called when any request ends.
    using Observer = std::function<void(const WorkloadOperation&, bool isProbe)>;
    void setObserver(Observer observer) { m_observer = std::move(observer); }

    /// Sends the requests that are due, and abandons those that have timed out.
    void processDue();
    void stop() { begin(0); }

    /// Begins the workload's final reads, at every node.
    void startFinalReads();

    [[nodiscard]] bool busy() const { return pendingCount() > 0; }
    [[nodiscard]] std::size_t pendingCount() const; ///< the number of requests that have not ended
    [[nodiscard]] std::vector<node::InvariantCard> rules() const { return m_checker->rules(); }
    [[nodiscard]] Instant due() const; ///< when processDue() next has work to do

    void handleMessage(NodeId client, const Message&, EventId);

    /// Returns the verdict on this workload's rules and on the rules that all workloads share.
    [[nodiscard]] WorkloadResult verdict() const;
    [[nodiscard]] const WorkloadChecker& checker() const { return *m_checker; }
    [[nodiscard]] const OutcomeCounts& counts() const { return m_counts; }

    /// Returns the metrics, except those that only the network and the checker know.
    [[nodiscard]] RunMetrics metrics() const;

    /// The clients are c1 … newest().
    [[nodiscard]] std::uint32_t newest() const { return m_newest; }

private:
    struct Client
    {
        NodeId id;
        NodeId node;
        std::uint32_t index = 0;
        std::uint64_t process = 0;
        std::uint64_t lastReads = 0;
        std::int64_t sent = 0; ///< the newest msg_id
        std::optional<WorkloadOperation> open{};
        Instant deadline{};
        /// The cluster's faultFreeVersion() when the request was sent.
        std::optional<std::uint64_t> faultVersion{};
        /// A message that looked like the response, but did not name the request.
        std::optional<Remark> stray{};

        bool probes = false; ///< true if the pending request is a probe

        [[nodiscard]] bool isFreeFor(NodeId requested) const { return node == requested && !open; }
    };

    /// How a node has responded so far.
    struct ResponseStatus
    {
        bool answers = false;
        EventId firstIgnored{}; ///< the first request whose timeout no fault explains
    };

    Client& add(NodeId);
    Client& idleClientFor(NodeId);
    void start(Client&, boost::json::object body, bool last, EventId cause = {});
    void sendRequest(Client&, boost::json::object body, bool last, EventId cause);
    void nextFinalRead(Client&);
    void timeOut(Client&);
    void continueOperation(Client&, const WorkloadOperation&);
    [[nodiscard]] bool isExcusedByFault(const Client&) const;
    void checkResponses(WorkloadResult&) const;
    void checkMetrics(WorkloadResult&) const;
    void logClients();
    void endRequest(Client&, analysis::history::OperationStatus, node::Answer, EventId heard);
    void count(const WorkloadOperation&, analysis::history::OperationStatus);
    void replaceIdentity(Client&);

    const Workload* m_workload;
    ClientLoad m_load;
    ProgramCluster* m_cluster;
    Journal* m_journal;
    std::unique_ptr<WorkloadChecker> m_checker;
    std::unique_ptr<RequestGenerator> m_generator;
    Observer m_observer;
    Dice m_requestDice;
    Dice m_turnDice; ///< chooses the time and the client of each operation
    std::vector<Client> m_clients;
    /// The number of the workload's clients; later clients send only the user's requests.
    std::size_t m_planned = 0;
    std::uint32_t m_newest = setupClient.value - firstClient;
    std::uint64_t m_processes = 0;
    Instant m_next = Instant::max(); ///< the time of the next operation
    Instant m_since{}; ///< when the current rate was set
    Instant m_lastReadsEnd{};
    Duration m_askingTime{};
    /// The number of operations that the rate calls for in m_askingTime.
    double m_expectedOperations = 0;
    std::uint64_t m_generated = 0;
    std::uint64_t m_operations = 0;
    std::uint64_t m_succeeded = 0;
    EventId m_firstFailure{};
    OutcomeCounts m_counts;
    std::map<std::string, std::uint64_t> m_answered; ///< the number of responses, by request type
    std::map<std::string, EventId> m_asked; ///< the first request of each type
    std::set<NodeId> m_silent; ///< nodes that have not responded to the final read
    std::map<NodeId, ResponseStatus> m_responseStatus;
    std::optional<Remark> m_stray; ///< the first Client::stray whose request then timed out
    std::vector<Verdict> m_violations;
};

} // namespace lightcone::real::programs
