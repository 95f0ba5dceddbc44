#pragma once

#include "engine/core/dice.h"
#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/real/cluster/transport/transport.h"
#include "engine/real/cluster/wire/control.h"

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>

#include <cstdint>
#include <memory>
#include <string>

namespace lightcone::real::cluster {

/// Receives what a node sends on its control port.
class NodeObserver
{
public:
    NodeObserver() = default;
    NodeObserver(const NodeObserver&) = delete;
    NodeObserver& operator=(const NodeObserver&) = delete;
    virtual ~NodeObserver() = default;

    /// A connection is open. Returns the first message to send; an error closes the connection.
    virtual Result<ExplorerMessage> onOpened(const Welcome&) = 0;

    /// An error closes the connection.
    virtual Result<void> onNodeMessage(NodeMessage&) = 0;

    /// The connection is closed. Another attempt follows.
    virtual void onClosed(const std::string& why) = 0;

    /// An attempt to connect failed. absent: no process listens there. rejected: the other side
    /// gave the reason. Another attempt follows.
    virtual void onFailed(const std::string& why, bool absent, bool rejected) = 0;
};

/// The explorer's side of a control port. It connects, and reconnects whenever the connection ends,
/// with growing pauses. Runs on the executor.
class ControlClient
{
public:
    struct Plan
    {
        Address address{};
        TlsPtr tls{}; ///< nullptr: plain text, on loopback only
        std::string nodeName{}; ///< the name that the node's certificate must have; empty: any node
                                ///< of the cluster
        Hello hello{}; ///< includes the token, where one is required
        TransportSettings transport{};
        RedialBackoff::Settings redial{};
        std::uint64_t seed = 0; ///< of the jitter
    };

    /// The observer must outlive the explorer.
    ControlClient(const boost::asio::any_io_executor&, Plan, NodeObserver&);
    ControlClient(const ControlClient&) = delete;
    ControlClient& operator=(const ControlClient&) = delete;
    ~ControlClient();

    void start();

    /// Closes the connection. No callback follows.
    void stop();

    /// Connects now instead of waiting for the next attempt.
    void connectNow();

    /// Closes the connection and opens a new one.
    void reconnect(const std::string& why);

    /// Returns false when there is no connection or its queue is full.
    bool send(const ExplorerMessage&);

    [[nodiscard]] bool isOpen() const;

    /// 0 without a connection.
    [[nodiscard]] Duration roundTrip() const;

private:
    class Impl;
    std::shared_ptr<Impl> m_impl;
};

/// The Hello of an explorer. An empty cluster or protocol accepts any.
Hello explorersHello(std::string software, std::string cluster, std::string token);

} // namespace lightcone::real::cluster
