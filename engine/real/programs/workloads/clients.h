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

/// How many requests ended in which way.
struct OutcomeCounts
{
    std::uint64_t sent = 0;
    std::uint64_t succeeded = 0;
    std::uint64_t refused = 0; ///< they certainly did not happen
    std::uint64_t unknown = 0; ///< a time-out, or an error with an indefinite outcome
};

struct ClientLoad
{
    std::uint32_t clients = 1; ///< for each node
    double rate = 1; ///< requests a second, of all clients together
    Duration timeout{};
    std::uint32_t concurrency = 0; ///< all clients together; 0: `clients` decides
    std::optional<double> availability{}; ///< the share of operations that must succeed
    bool mayBeIdle = false; ///< a run without any request breaks no rule
    bool asMaelstrom = false; ///< what Maelstrom refuses is no remark, but breaks a rule

    [[nodiscard]] std::uint32_t clientsOf(std::uint32_t nodes) const
    {
        return concurrency != 0 ? concurrency : nodes * clients;
    }
};

/// How long Maelstrom's clients wait for an answer, unless their workload has its own time.
constexpr Duration maelstromTimeout = std::chrono::seconds(5);

/// latency: the mean.
Duration maelstromTimeoutOf(const Workload&, Duration latency);

/// The clients of a workload. Each asks one node, one request at a time. Operations begin
/// with random gaps, each at any client that is free.
class WorkloadClients
{
public:
    WorkloadClients(const Workload&, const WorkloadSettings&, const ClientLoad&, const Dice&,
                    ProgramCluster&, Journal&);

    /// Asks at this rate from now on; at 0, not at all.
    void begin(double rate);

    /// Sends a person's request, from a new client if all of the node's are busy. Needs hasRoom().
    void submit(NodeId node, boost::json::object body, EventId act);
    [[nodiscard]] bool canSubmit(NodeId node) const;

    /// Sends a request that only the observer sees: neither the judge nor the figures do.
    void probe(NodeId node, boost::json::object body, EventId cause);

    /// The observer sees the end of every request.
    using Observer = std::function<void(const WorkloadOperation&, bool isProbe)>;
    void setObserver(Observer observer) { m_observer = std::move(observer); }

    /// Sends the requests that are due, and abandons those that have timed out.
    void processDue();
    void stop() { begin(0); }

    /// Begins the last reads of the workload, at every node.
    void startFinalReads();

    [[nodiscard]] bool busy() const { return pendingCount() > 0; }
    [[nodiscard]] std::size_t pendingCount() const; ///< the number of requests without an end
    [[nodiscard]] std::vector<node::InvariantCard> rules() const { return m_checker->rules(); }
    [[nodiscard]] Instant due() const; ///< when serve() has something to do

    void handleMessage(NodeId client, const Message&, EventId);

    /// The verdict on this workload's rules and on the rules that all workloads share.
    [[nodiscard]] WorkloadResult verdict() const;
    [[nodiscard]] const WorkloadChecker& checker() const { return *m_checker; }
    [[nodiscard]] const OutcomeCounts& counts() const { return m_counts; }

    /// Without what only the network and the judge know.
    [[nodiscard]] RunMetrics metrics() const;

    [[nodiscard]] std::uint32_t newest() const { return m_newest; } ///< clients are c1 … newest()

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
        std::optional<std::uint64_t> faultVersion{}; ///< of the cluster when it asked
        std::optional<Remark>
            stray{}; ///< what looked like the answer, but did not name the request

        bool probes = false; ///< its open request is a probe

        [[nodiscard]] bool isFreeFor(NodeId requested) const { return node == requested && !open; }
    };

    /// How a node has answered so far.
    struct ResponseStatus
    {
        bool answers = false;
        EventId firstIgnored{}; ///< a request whose time-out no fault explains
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
    Dice m_turnDice; ///< when, and which client
    std::vector<Client> m_clients;
    std::size_t m_planned = 0; ///< those after them send only what a person asks
    std::uint32_t m_newest = setupClient.value - firstClient;
    std::uint64_t m_processes = 0;
    Instant m_next = Instant::max(); ///< of the next operation
    Instant m_since{}; ///< the rate is wanted since then
    Instant m_lastReadsEnd{};
    Duration m_askingTime{};
    double m_expectedOperations = 0; ///< operations in that time
    std::uint64_t m_generated = 0;
    std::uint64_t m_operations = 0;
    std::uint64_t m_succeeded = 0;
    EventId m_firstFailure{};
    OutcomeCounts m_counts;
    std::map<std::string, std::uint64_t> m_answered; ///< by type of request
    std::map<std::string, EventId> m_asked; ///< the first of each type
    std::set<NodeId> m_silent; ///< nodes that have not answered the last read
    std::map<NodeId, ResponseStatus> m_responseStatus;
    std::optional<Remark> m_stray; ///< the first one whose request then timed out
    std::vector<Verdict> m_violations;
};

} // namespace lightcone::real::programs
