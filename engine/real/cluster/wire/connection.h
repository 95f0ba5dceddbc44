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

/// The interfaces for using a connection. They hide sockets, frame lengths and certificates.
namespace lightcone::real::cluster {

/// What a remote party may do, from the OU field of its certificate or from its token. A peer runs
/// a member of the cluster. A client sends requests. An observer watches. An operator watches,
/// sends requests and injects faults.
enum class Role : std::uint8_t { Peer, Client, Observer, Operator };
BOOST_DESCRIBE_ENUM(Role, Peer, Client, Observer, Operator)

/// The remote party of a connection.
struct RemoteIdentity
{
    Role role = Role::Observer;
    std::string name{}; ///< from the certificate; otherwise "token", or empty if unauthenticated
    std::string address{}; ///< "127.0.0.1:51234"
    /// True if the party has presented a certificate or a token; otherwise it connected over
    /// loopback.
    bool isAuthenticated = false;
    /// What the party would have to present to be an operator, as a phrase for refusals.
    std::string operatorCredential = "an operator's certificate";
};

/// An open connection, on which both sides have completed the greeting. A connection belongs to one
/// io_context, and all its functions must be called there.
///
/// Any call of send() can find the connection closed. All functions stay safe to call after that,
/// so a FrameReceiver keeps its pointer for life. The connection releases its receiver when it
/// ends, which breaks the cycle between the two.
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

    /// Queues a frame whose body is `head` followed by `rest`. Returns false as the other overload
    /// does.
    virtual bool send(FrameKind, BytesView head, BytesView rest) = 0;

    /// Returns the number of queued bytes that have not yet been handed to the operating system.
    [[nodiscard]] virtual std::size_t queued() const = 0;

    /// See LinkStateMachine::roundTrip().
    [[nodiscard]] virtual Duration roundTrip() const { return {}; }

    /// See LinkStateMachine::challenge().
    virtual void challenge() { }
    [[nodiscard]] virtual bool isChallengeAnswered() const { return false; }

    /// Returns the time since bytes last reached this machine on this connection, whether or not
    /// they have been read. Returns 0 if unknown.
    [[nodiscard]] virtual Duration sinceLastArrival() { return {}; }

    /// Returns the number of bytes that have reached this machine and wait to be read.
    [[nodiscard]] virtual std::size_t unreadBytes() { return 0; }

    /// Sends Goodbye with the reason, flushes the queue for a short time, and closes the
    /// connection. FrameReceiver::onClosed() is called later.
    virtual void close(std::string why) = 0;

    /// Call this when FrameReceiver::acceptsFrames() may have become true.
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

    /// Handles one frame. `body` is valid only during the call. A returned error is sent to the
    /// other side and closes the connection.
    virtual Result<void> onFrame(FrameKind, BytesView body) = 0;

    /// Called when the connection's send queue has become empty.
    virtual void onDrained() { }

    /// Called when the connection has closed; no other call follows. `why` is one sentence.
    virtual void onClosed(const std::string& why) = 0;

    /// Called before each frame. While the result is false, frames wait until Connection::wake() is
    /// called, which applies backpressure to the sender.
    [[nodiscard]] virtual bool acceptsFrames() const { return true; }
};
using ReceiverPtr = std::shared_ptr<FrameReceiver>;

/// Decides which connections a port accepts. Certificates and tokens are checked before the
/// gatekeeper is asked.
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

    /// Accepts the connection, or returns the reason for rejecting it. The connection must not be
    /// used before its FrameReceiver has been called for the first time.
    virtual std::variant<Admission, Rejected> onHello(const Hello&, const ConnectionPtr&) = 0;
};

} // namespace lightcone::real::cluster
