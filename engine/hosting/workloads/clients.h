#pragma once

#include "engine/hosting/workloads/workload.h"
#include "engine/hosting/world/cluster.h"
#include "engine/hosting/world/journal.h"
#include "engine/node/effects.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace lightcone::hosting {

/// How many requests ended in which way.
struct Counts
{
    std::uint64_t asked = 0;
    std::uint64_t answered = 0;
    std::uint64_t refused = 0; ///< they certainly did not happen
    std::uint64_t unknown = 0; ///< a time-out, or an error with an indefinite outcome
};

struct Demand
{
    std::uint32_t clients = 1; ///< for each node
    double rate = 1; ///< requests a second, of all clients together
    Duration timeout{};
};

/// The clients of a workload. Each asks one node, one request at a time.
class Clients
{
public:
    Clients(const Workload&, const Demand&, const Dice&, Cluster&, Journal&);

    /// Asks at this rate from now on; at 0, not at all.
    void begin(double rate);

    /// Sends a person's request, from a new client if all of the node's are busy. Needs hasRoom().
    void submit(NodeId node, boost::json::object body, EventId act);
    [[nodiscard]] bool hasRoom(NodeId node) const;

    /// Sends the requests that are due, and abandons those that have timed out.
    void serve();
    void stop() { m_asks = false; }

    /// Reads once from every node.
    void readAll();

    [[nodiscard]] bool busy() const;
    [[nodiscard]] Instant due() const; ///< when serve() has something to do

    void hear(NodeId client, const Message&, EventId);

    /// The verdict on this workload's rules and on the rules that all workloads share.
    [[nodiscard]] Verdict verdict() const;
    [[nodiscard]] const Judge& judge() const { return *m_judge; }
    [[nodiscard]] const Counts& counts() const { return m_counts; }

    [[nodiscard]] std::uint32_t newest() const { return m_newest; } ///< clients are c1 … newest()

private:
    struct Client
    {
        NodeId id;
        NodeId node;
        Dice dice;
        std::uint64_t process = 0;
        std::uint64_t made = 0;
        std::int64_t sent = 0; ///< the newest msg_id
        Instant next{};
        std::optional<Operation> open{};
        Instant deadline{};

        [[nodiscard]] bool isFreeFor(NodeId wanted) const { return node == wanted && !open; }
    };

    void ask(Client&, boost::json::object body, bool last, EventId cause = {});
    void logClients();
    void end(Client&, checking::Ending, node::Answer, EventId heard);
    void renew(Client&);

    const Workload* m_workload;
    Demand m_demand;
    Cluster* m_cluster;
    Journal* m_journal;
    std::unique_ptr<Judge> m_judge;
    std::vector<Client> m_clients;
    std::size_t m_planned = 0; ///< those after them send only what a person asks
    std::uint32_t m_newest = setupClient.value - firstClient;
    std::uint64_t m_processes = 0;
    bool m_asks = false;
    Counts m_counts;
    std::map<std::string, std::uint64_t> m_answered; ///< by type of request
    std::map<std::string, EventId> m_asked; ///< the first of each type
    std::set<NodeId> m_silent; ///< nodes that have not answered the last read
    std::vector<Breach> m_breaches;
};

} // namespace lightcone::hosting
