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

/// Sockets and timers. Only connection.cpp includes Asio. No callback runs inside the call that
/// sets it, or after its object is gone; a callback may destroy its own object.
namespace lightcone::real::systems {

/// One Asio io_context. It must outlive all that uses it. One thread runs it.
class IoLoop
{
public:
    IoLoop();
    IoLoop(const IoLoop&) = delete;
    IoLoop& operator=(const IoLoop&) = delete;
    ~IoLoop();

    /// Waits at most that long for something to do, and does all that is ready.
    void runOnce(Duration maximum);

    /// Runs the function in a turn, and ends that turn's wait. Safe on any thread.
    void post(std::function<void()>);

    /// The real time since the loop was made.
    [[nodiscard]] Instant now() const;

    struct Inner;
    [[nodiscard]] Inner& inner() const { return *m_inner; }

private:
    std::unique_ptr<Inner> m_inner;
};

/// Calls a function later, once.
class OneShotTimer
{
public:
    explicit OneShotTimer(IoLoop&);
    OneShotTimer(const OneShotTimer&) = delete;
    OneShotTimer& operator=(const OneShotTimer&) = delete;
    ~OneShotTimer();

    /// Replaces what was set before.
    void set(Duration after, std::function<void()>);
    void cancel();

private:
    struct Inner;
    std::shared_ptr<Inner> m_inner;
};

/// Waits for a descriptor that another library owns. It never closes it.
class DescriptorWatcher
{
public:
    enum class Operation : std::uint8_t { Reading, Writing };

    explicit DescriptorWatcher(IoLoop&);
    DescriptorWatcher(const DescriptorWatcher&) = delete;
    DescriptorWatcher& operator=(const DescriptorWatcher&) = delete;
    ~DescriptorWatcher();

    /// Calls the function once, also after an error of the descriptor. Replaces what was awaited
    /// before. The descriptor is not watched while the function runs, so it may be closed there.
    void await(int descriptor, Operation, std::function<void()>);

    /// Call it before the descriptor is closed.
    void cancel();

private:
    struct Inner;
    std::shared_ptr<Inner> m_inner;
};

struct Address
{
    std::string host; ///< a name, a number without brackets, or the path of a Unix socket
    std::uint16_t port = 0;

    [[nodiscard]] bool isPath() const { return host.starts_with('/'); }
    [[nodiscard]] std::string text() const; ///< "127.0.0.1:2379", "[::1]:2379"
    friend bool operator==(const Address&, const Address&) = default;
};

/// Reads what text() writes. usualPort: of an address without one; 0: it must have one.
Result<Address> readAddress(std::string_view, std::uint16_t usualPort = 0);

/// Files in PEM, as etcdctl and redis-cli take them.
struct TlsFiles
{
    std::string caCertificate{}; ///< empty: the authorities of this machine
    std::string certificate{}; ///< empty: the client shows none
    std::string key{};
    std::string passphrase{}; ///< of the key
    std::string serverName{}; ///< that the server's certificate must have; empty: the host
};

struct TlsContext;
using TlsPtr = std::shared_ptr<TlsContext>;

/// The error names the file that cannot be used.
Result<TlsPtr> loadTls(const TlsFiles&);

/// What was loaded, for a library that has a TLS of its own.
const TlsFiles& filesOf(const TlsContext&);

/// How to reach a server. Never put the password into an error, a state or a message.
struct ConnectionConfig
{
    Address address;
    TlsPtr tls{}; ///< nullptr: plain TCP
    std::string user{};
    std::string password{};
    bool isOurs = false; ///< we have started the server, so a probe may read its data too
    std::string group{}; ///< which cluster is meant, if the server looks after several
    std::filesystem::path folder{}; ///< of a server that we have started
    std::string scheme{}; ///< of the address that was given; empty if it had none
    std::string resource{}; ///< what follows the address and a slash: a database, a page
    std::map<std::string, std::string> options{}; ///< for the client's library; some are secret
};

/// A connection over TCP or a Unix socket, with or without TLS.
class Connection
{
public:
    struct Handlers
    {
        std::function<void(BytesView)> received{};

        /// Called once, with one sentence that names the address: it could not connect, the other
        /// side has closed, or the time of expect() has passed.
        std::function<void(const Error&)> ended{};

        std::function<void()> opened{};
        std::function<void()> drained{}; ///< unsent() has become 0
    };

    /// Begins to connect. It has no time-out before expect().
    Connection(IoLoop&, const ConnectionConfig&, Handlers);
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;
    ~Connection();

    /// Queues the bytes, also before the connection is open.
    void send(BytesView);

    /// Ends the connection unless clearDeadline() or the next expect() comes within that time.
    void setDeadline(Duration within);
    void clearDeadline();

    /// If not, none of our bytes has reached the server, so a request has failed for certain.
    [[nodiscard]] bool wasOpen() const;
    [[nodiscard]] bool hasEnded() const;

    // For proxies and servers.
    [[nodiscard]] std::size_t unsent() const;
    void setHandlers(Handlers); ///< an accepted connection reads nothing before this
    void setReading(bool); ///< while it is off, the sender's buffers fill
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

    /// Port 0 lets the system choose.
    static Result<std::unique_ptr<Acceptor>> open(IoLoop&, std::uint16_t port, Accepted);

    Acceptor(const Acceptor&) = delete;
    Acceptor& operator=(const Acceptor&) = delete;
    ~Acceptor();

    [[nodiscard]] std::uint16_t port() const;

    /// While it is off, connections are refused. The port stays reserved.
    void setListening(bool);

private:
    struct Inner;
    explicit Acceptor(std::shared_ptr<Inner>);

    std::shared_ptr<Inner> m_inner;
};

} // namespace lightcone::real::systems
