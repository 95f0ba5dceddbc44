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

    /// Called when a connection has opened. Returns the first message to send; an error closes the
    /// connection.
    virtual Result<ExplorerMessage> onOpened(const Welcome&) = 0;

    /// Handles a message from the node. Returning an error closes the connection.
    virtual Result<void> onNodeMessage(NodeMessage&) = 0;

    /// Called when the connection has closed. The client then reconnects.
    virtual void onClosed(const std::string& why) = 0;

    /// Called when an attempt to connect has failed; the client then retries. `absent` is true if
    /// no process listens on the port. `rejected` is true if the other side supplied the reason.
    virtual void onFailed(const std::string& why, bool absent, bool rejected) = 0;
};

/// The explorer's side of a control port. The client connects, and reconnects with growing delays
/// whenever the connection ends. Runs on the executor.
class ControlClient
{
public:
    struct Plan
    {
        Address address{};
        TlsPtr tls{}; ///< nullptr for plain text, which is allowed on loopback only
        /// The name that the node's certificate must have. If empty, any node of the cluster is
        /// accepted.
        std::string nodeName{};
        Hello hello{}; ///< includes the token, where one is required
        TransportSettings transport{};
        RedialBackoff::Settings redial{};
        std::uint64_t seed = 0; ///< for the random jitter of redial delays
    };

    /// The observer must outlive the client.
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

    /// Sends the message. Returns false if there is no connection or the send queue is full.
    bool send(const ExplorerMessage&);

    [[nodiscard]] bool isOpen() const;

    /// Returns the measured round trip to the node, or 0 if there is no connection.
    [[nodiscard]] Duration roundTrip() const;

private:
    class Impl;
    std::shared_ptr<Impl> m_impl;
};

/// Returns the Hello that an explorer sends. An empty cluster or protocol name matches any.
Hello explorersHello(std::string software, std::string cluster, std::string token);

} // namespace lightcone::real::cluster
