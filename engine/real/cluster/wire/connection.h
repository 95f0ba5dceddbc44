#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/real/cluster/wire/messages.h"

#include <boost/describe.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <variant>

/// Connections as their users see them: without sockets, frame lengths or certificates.
namespace lightcone::real::cluster {

/// What a remote party may do, from the OU field of its certificate. A peer runs a member of the
/// cluster. A client sends requests. An observer watches. An operator watches, sends requests and
/// injects faults.
enum class Role : std::uint8_t { Peer, Client, Observer, Operator };
BOOST_DESCRIBE_ENUM(Role, Peer, Client, Observer, Operator)

/// The remote party of a connection.
struct RemoteIdentity
{
    Role role = Role::Observer;
    std::string name{}; ///< from the certificate; "token", or empty where no proof was required
    std::string address{}; ///< "127.0.0.1:51234"
    bool isAuthenticated = false; ///< proved its identity by a certificate or token; otherwise it
                                  ///< connected over loopback
};

/// An open connection: both sides have greeted each other. Belongs to one io_context, on which all
/// functions must be called.
class Connection
{
public:
    Connection() = default;
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;
    virtual ~Connection() = default;

    [[nodiscard]] virtual const RemoteIdentity& remote() const = 0;

    /// Queues a frame. Returns false, without any effect, when the queue is full or the connection
    /// is closed.
    virtual bool send(FrameKind, BytesView body) = 0;

    /// The same for a body in two parts.
    virtual bool send(FrameKind, BytesView head, BytesView rest) = 0;

    /// Bytes that are not yet handed to the operating system.
    [[nodiscard]] virtual std::size_t queued() const = 0;

    /// See Link::roundTrip().
    [[nodiscard]] virtual Duration roundTrip() const { return {}; }

    /// The time since bytes last reached this machine, whether or not they were read; 0: not known.
    [[nodiscard]] virtual Duration sinceLastArrival() { return {}; }

    /// Sends Goodbye with the reason, flushes the queue for a short time, and closes.
    /// Receiver::onClosed follows later.
    virtual void close(std::string why) = 0;

    /// Call this when Receiver::takes() may have become true.
    virtual void wake() { }
};
using ConnectionPtr = std::shared_ptr<Connection>;

/// Receives the frames of a connection.
class FrameReceiver
{
public:
    FrameReceiver() = default;
    FrameReceiver(const FrameReceiver&) = delete;
    FrameReceiver& operator=(const FrameReceiver&) = delete;
    virtual ~FrameReceiver() = default;

    /// `body` is valid only during the call. An error closes the connection and is sent to the
    /// other side.
    virtual Result<void> onFrame(FrameKind, BytesView body) = 0;

    /// The queue is empty again.
    virtual void onDrained() { }

    /// The last call. `why` is one sentence.
    virtual void onClosed(const std::string& why) = 0;

    /// Asked before each frame. While it is false, frames wait until Connection::wake() is called,
    /// which slows the sender down.
    [[nodiscard]] virtual bool acceptsFrames() const { return true; }
};
using ReceiverPtr = std::shared_ptr<FrameReceiver>;

/// Decides which connections a port accepts. Certificates and tokens have been checked before.
class Gatekeeper
{
public:
    Gatekeeper() = default;
    Gatekeeper(const Gatekeeper&) = delete;
    Gatekeeper& operator=(const Gatekeeper&) = delete;
    virtual ~Gatekeeper() = default;

    struct Admission
    {
        Welcome welcome{};
        ReceiverPtr receiver{};
    };

    /// Accepts the connection or gives the reason for rejecting it. The connection must not be used
    /// before the Receiver's first call.
    virtual std::variant<Admission, Rejected> onHello(const Hello&, const ConnectionPtr&) = 0;
};

} // namespace lightcone::real::cluster
