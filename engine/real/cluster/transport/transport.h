#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/transport/tls.h"
#include "engine/real/cluster/wire/address.h"
#include "engine/real/cluster/wire/connection.h"
#include "engine/real/cluster/wire/link.h"

#include <boost/asio/any_io_executor.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>

/// Sockets: listening ports and outgoing connections. Runs on one io_context.
namespace lightcone::real::cluster {

struct TransportSettings
{
    LinkSettings link{};
    Duration connect = std::chrono::seconds(3); ///< time to connect
    Duration handshake = std::chrono::seconds(5); ///< time for the TLS handshake
    std::size_t maxConnectionsPerAddress = 1024; ///< open connections from one address
    std::size_t maxConnections = 4096; ///< open connections of a port
};

/// A listening port. Destroying it closes the port; accepted connections stay open.
class Listener
{
public:
    struct Plan
    {
        Address address{};
        TlsPtr tls{}; ///< nullptr: plain text, on loopback only
        std::string token{}; ///< without TLS: the token that a Hello must have; empty: none
        /// Without TLS: the role of a connection that was accepted.
        Role roleWithoutTls = Role::Operator;
        std::string name{}; ///< for logs: "peer port"
        TransportSettings settings{};
    };

    /// Refuses to listen beyond loopback without TLS. The gatekeeper must outlive the listener.
    static Result<std::unique_ptr<Listener>> open(boost::asio::any_io_executor, Plan, Gatekeeper&,
                                                  Log);

    Listener(const Listener&) = delete;
    Listener& operator=(const Listener&) = delete;
    ~Listener();

    /// The address it listens on, with the port that the system chose.
    [[nodiscard]] Address address() const;

private:
    class Port;
    explicit Listener(std::shared_ptr<Port> port);

    std::shared_ptr<Port> m_port;
};

/// One attempt to connect. Destroying it cancels the attempt; no callback follows.
class Dial
{
public:
    struct Plan
    {
        Address address{};
        TlsPtr tls{}; ///< nullptr: plain text
        /// With TLS: the name (CN) that the other side's certificate must have; empty: any peer of
        /// the cluster.
        std::string name{};
        Hello hello{};
        TransportSettings settings{};
    };

    /// The other side accepted the connection. Returns the receiver for it; nullptr closes the
    /// connection.
    using OnOpen = std::function<ReceiverPtr(const ConnectionPtr&, const Welcome&)>;

    /// `why` is one sentence. rejected: set when the other side gave the reason.
    using OnFailed = std::function<void(const std::string& why, std::optional<Rejection> rejected)>;

    static std::unique_ptr<Dial> start(const boost::asio::any_io_executor&, Plan, OnOpen, OnFailed);

    Dial(const Dial&) = delete;
    Dial& operator=(const Dial&) = delete;
    ~Dial();

    /// Whether it has failed, and another attempt would fail in the same way.
    [[nodiscard]] bool hasFailedPermanently() const;

    /// Whether it has failed, because the machine answers but no process listens.
    [[nodiscard]] bool wasRefused() const;

private:
    class Attempt;
    explicit Dial(std::shared_ptr<Attempt> attempt);

    std::shared_ptr<Attempt> m_attempt;
};

} // namespace lightcone::real::cluster
