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
    /// The peer addresses of some nodes. The client discovers the other nodes through them.
    std::vector<Address> addresses{};
    TlsPtr tls{};
    std::string cluster{}; ///< the expected cluster; empty for any
    std::string protocol{}; ///< the expected protocol; empty for any
    std::string clusterId{}; ///< the expected cluster id; empty for any
    std::string software = "lightcone";
    node::ClientSettings settings{};
    TransportSettings transport{};
    RedialBackoff::Settings redial{std::chrono::milliseconds(20), std::chrono::milliseconds(200),
                                   std::chrono::seconds(1)};

    /// Looks up a protocol by id; returns nullptr when this build does not include it.
    std::function<const node::Protocol*(std::string_view)> findProtocol{};

    // True to replace the timeout or the deadline in `settings` by a value that fits the cluster
    // and the round trip to it.
    bool adaptsTimeout = false;
    bool adaptsDeadline = false;

    std::string token{}; ///< without TLS, the operator's token if the user has given one
};

/// The outcome of an operation. The outcome is also Unknown if a node has refused the operation but
/// an earlier attempt may have been executed.
struct OperationResult
{
    RequestId request{};
    node::Answer answer = node::Answer::Unknown;
    NodeId by{}; ///< the node that responded; unset if no node did
    /// The protocol's Reply, a node::Redirect or a node::Refusal; nullptr if no node responded.
    node::PayloadPtr body{};
    std::uint32_t tries = 0;
    Instant triedAt{}; ///< when the last attempt began
};

/// Returns why the operation did not succeed: the node's reason, or that no node responded.
std::string whyNotDone(const OperationResult&);

/// Runs any number of clients against a cluster of real nodes. Each client is a node::Client: it
/// follows redirects, tries the next node when a node does not respond, retries with the same
/// RequestId, and renews its session. All clients share one connection to each node. Runs on the
/// executor's single thread.
class ClusterClient
{
public:
    using OnOpen = std::function<void(const Result<void>&)>;
    using OnResult = std::function<void(const OperationResult&)>;

    ClusterClient(boost::asio::any_io_executor executor, ClientPlan plan);
    ClusterClient(const ClusterClient&) = delete;
    ClusterClient& operator=(const ClusterClient&) = delete;
    ~ClusterClient(); ///< no callback follows

    /// Dials the addresses, each with a short head start over the next, and uses the first node
    /// that accepts (RFC 8305). Retries until the client's deadline passes or all nodes have
    /// rejected the connection. The error gives the reason for each address.
    void open(OnOpen onOpen);

    // Valid once open() has succeeded.
    [[nodiscard]] const Welcome& welcome() const;
    [[nodiscard]] const node::Protocol& protocol() const;

    /// Returns the members that accept requests, in the order in which they are tried.
    [[nodiscard]] const std::vector<NodeId>& servers() const;

    /// Adds a client with a random id, and returns the client's zero-based index.
    std::size_t addClient();
    [[nodiscard]] std::size_t clients() const;

    /// Queues an operation for the client with this index. If `only` is set, no other node is
    /// asked.
    RequestId submit(std::size_t client, node::PayloadPtr body, OnResult onAnswered,
                     NodeId only = {});

    /// Returns how many attempts were retried because a node did not respond.
    [[nodiscard]] std::uint64_t timedOutAttempts() const;

private:
    class Impl;
    std::shared_ptr<Impl> m_impl;
};

} // namespace lightcone::real::cluster
