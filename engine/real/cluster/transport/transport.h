#pragma once

#include "engine/core/error.h"
#include "engine/real/cluster/log.h"
#include "engine/real/cluster/transport/operator_token.h"
#include "engine/real/cluster/transport/tls.h"
#include "engine/real/cluster/wire/address.h"
#include "engine/real/cluster/wire/connection.h"
#include "engine/real/cluster/wire/link.h"
#include "engine/real/support/asio/name_lookup.h"

#include <boost/asio/any_io_executor.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// Listening ports and outgoing connections. All of this code runs on one io_context.
namespace lightcone::real::cluster {

struct TransportSettings
{
    LinkSettings link{};
    Duration connect = std::chrono::seconds(3); ///< timeout for connecting
    Duration handshake = std::chrono::seconds(5); ///< timeout for the TLS handshake
    std::size_t maxConnectionsPerAddress = 1024; ///< limits the open connections from one address
    std::size_t maxConnections = 4096; ///< limits the open connections of one port
    support::asio::Resolver resolver = support::asio::systemResolver;
};

/// A listening port. Destroying it closes the port; accepted connections stay open.
class Listener
{
public:
    struct Plan
    {
        Address address{};
        TlsPtr tls{}; ///< nullptr for plain text, which is allowed on loopback only
        std::string token{}; ///< without TLS, a token that makes its sender an operator
        /// Without TLS, the role of a party that has no valid token; nullopt to reject that party.
        std::optional<Role> roleWithoutToken = Role::Client;
        std::string name{}; ///< for logs: "peer port"
        TransportSettings settings{};
    };

    /// Opens the port on all addresses of the host. Without TLS, uses only loopback addresses, and
    /// fails if there are none. The gatekeeper must outlive the listener.
    static Result<std::unique_ptr<Listener>> open(boost::asio::any_io_executor, Plan, Gatekeeper&,
                                                  Log);

    Listener(const Listener&) = delete;
    Listener& operator=(const Listener&) = delete;
    ~Listener();

    /// Returns the first listening address, including the port that the system chose.
    [[nodiscard]] Address address() const;
    [[nodiscard]] std::vector<Address> addresses() const;

    /// Accepts this token besides the plan's, and names its file to parties without a valid token.
    void acceptToken(GeneratedToken);

private:
    class Port;
    explicit Listener(std::shared_ptr<Port> port);

    std::shared_ptr<Port> m_port;
};

/// One attempt to connect, which tries all addresses of the host. Destroying it cancels the
/// attempt; no callback follows. If the Hello has no token, and this user may read the node's
/// GeneratedToken, the attempt connects once more with that token.
class Dial
{
public:
    struct Plan
    {
        Address address{};
        TlsPtr tls{}; ///< nullptr for plain text
        /// With TLS, the name (CN) that the other side's certificate must have. If empty, any peer
        /// of the cluster is accepted.
        std::string name{};
        Hello hello{};
        TransportSettings settings{};
    };

    /// Called when the other side has accepted the connection. Returns the connection's receiver,
    /// or nullptr to close the connection.
    using OnOpen = std::function<ReceiverPtr(const ConnectionPtr&, const Welcome&)>;

    /// Called when the attempt has failed. `why` is one sentence. `rejected` is set if the other
    /// side rejected the connection with a reason.
    using OnFailed = std::function<void(const std::string& why, std::optional<Rejection> rejected)>;

    static std::unique_ptr<Dial> start(const boost::asio::any_io_executor&, Plan, OnOpen, OnFailed);

    Dial(const Dial&) = delete;
    Dial& operator=(const Dial&) = delete;
    ~Dial();

    /// Returns true if the attempt has failed and a retry would fail in the same way.
    [[nodiscard]] bool hasFailedPermanently() const;

    /// Returns true if the attempt has failed because the machine responds but no process listens
    /// on the port.
    [[nodiscard]] bool wasRefused() const;

private:
    class Attempt;
    explicit Dial(std::shared_ptr<Attempt> attempt);

    std::shared_ptr<Attempt> m_attempt;
};

} // namespace lightcone::real::cluster
