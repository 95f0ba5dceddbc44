#pragma once

#include "engine/core/bytes.h"
#include "engine/core/error.h"
#include "engine/core/time.h"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

/// Sockets and timers. Only connection.cpp includes Asio. A callback never runs inside the call
/// that sets it, nor after its object is destroyed. A callback may destroy its own object.
namespace lightcone::real::systems {

/// An event loop around one Asio io_context. One thread runs the loop, and the loop must outlive
/// everything that uses it.
class IoLoop
{
public:
    IoLoop();
    IoLoop(const IoLoop&) = delete;
    IoLoop& operator=(const IoLoop&) = delete;
    ~IoLoop();

    /// Waits up to `maximum` for work, and runs all handlers that are ready.
    void runOnce(Duration maximum);

    /// Runs the function in a turn of the loop, and ends the wait of that turn. Thread-safe.
    void post(std::function<void()>);

    /// Returns the real time since the loop was created.
    [[nodiscard]] Instant now() const;

    struct Inner;
    [[nodiscard]] Inner& inner() const { return *m_inner; }

private:
    std::unique_ptr<Inner> m_inner;
};

/// Calls a function once, after a delay.
class OneShotTimer
{
public:
    explicit OneShotTimer(IoLoop&);
    OneShotTimer(const OneShotTimer&) = delete;
    OneShotTimer& operator=(const OneShotTimer&) = delete;
    ~OneShotTimer();

    /// Starts the timer. Replaces any earlier delay and function.
    void set(Duration after, std::function<void()>);
    void cancel();

private:
    struct Inner;
    std::shared_ptr<Inner> m_inner;
};

/// Waits until a file descriptor that another library owns is ready. Never closes the descriptor.
class DescriptorWatcher
{
public:
    enum class Operation : std::uint8_t { Reading, Writing };

    explicit DescriptorWatcher(IoLoop&);
    DescriptorWatcher(const DescriptorWatcher&) = delete;
    DescriptorWatcher& operator=(const DescriptorWatcher&) = delete;
    ~DescriptorWatcher();

    /// Calls the function once, when the descriptor is ready or has an error. Replaces any earlier
    /// wait. The descriptor is not watched while the function runs, so the function may close it.
    void await(int descriptor, Operation, std::function<void()>);

    /// Cancels the wait. Call it before the descriptor is closed.
    void cancel();

private:
    struct Inner;
    std::shared_ptr<Inner> m_inner;
};

struct Address
{
    std::string host; ///< a host name, an IP address without brackets, or the path of a Unix socket
    std::uint16_t port = 0;

    [[nodiscard]] bool isPath() const { return host.starts_with('/'); }
    [[nodiscard]] std::string text() const; ///< "127.0.0.1:2379", "[::1]:2379"
    friend bool operator==(const Address&, const Address&) = default;
};

/// Parses the format of Address::text(). `usualPort` is the default port; if it is 0, the text must
/// have a port.
Result<Address> readAddress(std::string_view, std::uint16_t usualPort = 0);

/// Returns the numeric address of a TCP socket's other end as Address::text(). Returns an empty
/// string for any other descriptor.
std::string peerOfSocket(int descriptor);

/// PEM files for TLS, as etcdctl and redis-cli take them.
struct TlsFiles
{
    std::string caCertificate{}; ///< if empty, this machine's CA certificates are used
    std::string certificate{}; ///< if empty, the client presents no certificate
    std::string key{};
    std::string passphrase{}; ///< the passphrase of the key
    /// The name that the server's certificate must have; if empty, the host.
    std::string serverName{};
};

struct TlsContext;
using TlsPtr = std::shared_ptr<TlsContext>;

/// Loads the files into a TLS context. The error names the file that cannot be used.
Result<TlsPtr> loadTls(const TlsFiles&);

/// Returns the files that the context was loaded from, for a library that does TLS itself.
const TlsFiles& filesOf(const TlsContext&);

/// How to reach a server. Never put the password into an error, a state or a message.
struct ConnectionConfig
{
    Address address;
    TlsPtr tls{}; ///< nullptr for plain TCP
    std::string user{};
    std::string password{};
    /// True if Lightcone started the server, so a probe may also read its data.
    bool isOurs = false;
    std::string group{}; ///< selects the cluster, if the server monitors several
    std::filesystem::path folder{}; ///< the server's folder, if Lightcone started the server
    std::string scheme{}; ///< the scheme of the given address; empty if it had none
    std::string resource{}; ///< the part after the address and a slash: a database or a page
    /// For the client library; some options are secret.
    std::map<std::string, std::string> options{};
};

/// A connection over TCP or a Unix socket, with or without TLS.
class Connection
{
public:
    struct Handlers
    {
        std::function<void(BytesView)> received{};

        /// Called once, when connecting fails, the peer closes the connection, or the deadline
        /// expires. The error is one sentence that names the address.
        std::function<void(const Error&)> ended{};

        std::function<void()> opened{};
        std::function<void()> drained{}; ///< called when unsent() has dropped to 0
    };

    /// Starts connecting. There is no timeout until setDeadline() is called.
    Connection(IoLoop&, const ConnectionConfig&, Handlers);
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;
    ~Connection();

    /// Queues the bytes for sending. May be called before the connection is open.
    void send(BytesView);

    /// Ends the connection unless clearDeadline() or setDeadline() is called within that time.
    void setDeadline(Duration within);
    void clearDeadline();

    /// Returns true if the connection has ever been open. If not, no byte has reached the server,
    /// so a request has certainly failed.
    [[nodiscard]] bool wasOpen() const;
    [[nodiscard]] bool hasEnded() const;

    [[nodiscard]] std::string peer() const; ///< see peerOfSocket()

    // For proxies and servers.
    [[nodiscard]] std::size_t unsent() const;
    void setHandlers(Handlers); ///< an accepted connection reads nothing before this call
    void setReading(bool); ///< while reading is off, the sender's buffers fill up
    void reset(); ///< closes at once with an RST; no handler is called
    [[nodiscard]] std::uint16_t remotePort() const;

    struct Inner;
    explicit Connection(std::shared_ptr<Inner>);

private:
    std::shared_ptr<Inner> m_inner;
};

/// Accepts plain connections on 127.0.0.1.
class Acceptor
{
public:
    using Accepted = std::function<void(std::unique_ptr<Connection>)>;

    /// Starts listening. With port 0, the operating system chooses the port.
    static Result<std::unique_ptr<Acceptor>> open(IoLoop&, std::uint16_t port, Accepted);

    Acceptor(const Acceptor&) = delete;
    Acceptor& operator=(const Acceptor&) = delete;
    ~Acceptor();

    [[nodiscard]] std::uint16_t port() const;

    /// While listening is off, connections are refused, but the port stays reserved.
    void setListening(bool);

private:
    struct Inner;
    explicit Acceptor(std::shared_ptr<Inner>);

    std::shared_ptr<Inner> m_inner;
};

} // namespace lightcone::real::systems
