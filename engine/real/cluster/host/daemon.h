#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/host/control_port.h"
#include "engine/real/cluster/host/host.h"
#include "engine/real/cluster/host/status.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/storage/storage.h"
#include "engine/real/cluster/transport/peers.h"
#include "engine/real/cluster/transport/transport.h"
#include "engine/real/cluster/wire/address.h"

#include <boost/asio/any_io_executor.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::real::cluster {

/// The configuration of one live node.
struct DaemonPlan
{
    const node::Protocol* protocol = nullptr;
    node::SetupPtr setup{};
    NodeId self{};
    std::string cluster{};
    std::string clusterId{}; ///< drawn by `init`; empty: the cluster has none
    std::string directory{}; ///< the data directory
    Address peer{}; ///< listens here for peers and clients
    std::optional<Address> control{}; ///< listens here for explorers
    std::optional<Address> metrics{}; ///< listens here for Prometheus
    TlsPtr tls{}; ///< nullptr: loopback only
    std::string token{}; ///< without TLS: the token that explorers must send
    bool allowFaults = false;
    std::string software = "lightcone";
    TransportSettings transport{};
    RedialBackoff::Settings redial{};
    StorageLimits storage{};
    InputLogLimits inputLogLimits{};
    Filesystem* files = nullptr; ///< nullptr: the operating system's
    Duration minStandstill = std::chrono::milliseconds(250); ///< see HostPlan
};

/// A complete live node: storage, host, ports and connections. Runs on one io_context.
class Daemon
{
public:
    /// Locks the data directory and opens the ports. Connections are rejected until begin().
    static Result<std::unique_ptr<Daemon>> open(const boost::asio::any_io_executor&, DaemonPlan,
                                                Log);

    Daemon(const Daemon&) = delete;
    Daemon& operator=(const Daemon&) = delete;
    ~Daemon();

    /// The address it listens on, with the port that the system chose.
    [[nodiscard]] Address peerAddress() const;
    [[nodiscard]] std::optional<Address> controlAddress() const;

    /// Boots the node. `members` are those of the setup.
    void begin(std::vector<MemberAddress> members);

    /// Stops cleanly: records the reason in the input log and tells all connected parties. All
    /// writes are durable when the Daemon is destroyed.
    void stop(const std::string& why);

    /// Called at most once, after the node has stopped because of an error.
    std::function<void(const Error&)> onFailed;

    /// Called at most once, after the node has stopped because it has lost data, runs twice or
    /// was removed. An operator must decide what happens.
    std::function<void(const Error&)> onExcluded;

    /// Called when an operator crashes the node.
    std::function<void()> onCrash;

    [[nodiscard]] Host& host();
    [[nodiscard]] NodeStatus status() const; ///< after begin()

    /// Connections that still send their last frames. A clean stop waits for them.
    [[nodiscard]] std::size_t connectionCount() const;

private:
    class Impl;
    explicit Daemon(std::shared_ptr<Impl> inside);

    std::shared_ptr<Impl> m_impl;
};

} // namespace lightcone::real::cluster
