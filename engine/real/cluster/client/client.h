#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/node/client.h"
#include "engine/node/protocol.h"
#include "engine/real/cluster/transport/transport.h"
#include "engine/real/cluster/wire/address.h"
#include "engine/real/cluster/wire/connection.h"
#include "engine/real/cluster/wire/link.h"
#include "engine/real/cluster/wire/messages.h"

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

namespace lightcone::real::cluster {

struct ClientPlan
{
    std::vector<Address> addresses{}; ///< peer ports of some nodes; they tell us the others
    TlsPtr tls{};
    std::string cluster{}; ///< empty: any
    std::string protocol{}; ///< empty: any
    std::string clusterId{}; ///< empty: any
    std::string software = "lightcone";
    node::ClientSettings settings{};
    TransportSettings transport{};
    RedialBackoff::Settings redial{std::chrono::milliseconds(20), std::chrono::milliseconds(200),
                                   std::chrono::seconds(1)};

    /// Looks up a protocol by id; returns nullptr when this build does not include it.
    std::function<const node::Protocol*(std::string_view)> findProtocol{};

    // Whether these times of `settings` give way to those that fit the cluster and its distance.
    bool adaptsTimeout = false;
    bool adaptsDeadline = false;
};

/// How an operation ended. It is Unknown also if a node has refused it, but an earlier attempt may
/// have been executed.
struct OperationResult
{
    RequestId request{};
    node::Answer answer = node::Answer::Unknown;
    NodeId by{}; ///< the node that answered; none if no node did
    node::PayloadPtr body{}; ///< the protocol's Reply, a node::Redirect or a node::Refusal; nullptr
                             ///< if no node answered
    std::uint32_t tries = 0;
    Instant triedAt{}; ///< when the last try began
};

/// The reason of a node, or that none has answered.
std::string whyNotDone(const OperationResult&);

/// Clients of a cluster of real nodes. Each one is a node::Client: it follows redirects, tries the
/// next node when one does not answer, retries with the same RequestId, and renews its session. All
/// clients share one connection to each node. Runs on the executor's single thread.
class ClusterClient
{
public:
    using OnOpen = std::function<void(const Result<void>&)>;
    using OnResult = std::function<void(const OperationResult&)>;

    ClusterClient(boost::asio::any_io_executor executor, ClientPlan plan);
    ClusterClient(const ClusterClient&) = delete;
    ClusterClient& operator=(const ClusterClient&) = delete;
    ~ClusterClient(); ///< no callback follows

    /// Dials the addresses with a short head start for each, and takes the first node that accepts
    /// (RFC 8305). Tries again until the client's patience ends or all nodes have rejected it. The
    /// error gives the reason for each address.
    void open(OnOpen onOpen);

    // Valid once open() has succeeded.
    [[nodiscard]] const Welcome& welcome() const;
    [[nodiscard]] const node::Protocol& protocol() const;

    /// The members that take requests, in the order in which they are tried.
    [[nodiscard]] const std::vector<NodeId>& servers() const;

    /// Adds a client with a random id. Returns its index, from 0.
    std::size_t addClient();
    [[nodiscard]] std::size_t clients() const;

    /// Queues an operation of that client. `only`: ask this node and no other.
    RequestId submit(std::size_t client, node::PayloadPtr body, OnResult onAnswered,
                     NodeId only = {});

    /// How many attempts were repeated because a node did not answer.
    [[nodiscard]] std::uint64_t timedOutAttempts() const;

private:
    class Impl;
    std::shared_ptr<Impl> m_impl;
};

} // namespace lightcone::real::cluster
