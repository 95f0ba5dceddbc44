#pragma once

#include "engine/real/cluster/log.h"
#include "engine/real/cluster/transport/deferred_tasks.h"
#include "engine/real/cluster/transport/tls.h"
#include "engine/real/cluster/transport/transport.h"
#include "engine/real/cluster/wire/connection.h"
#include "engine/real/cluster/wire/link.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/steady_timer.hpp>

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace lightcone::real::cluster {

/// Connects a LinkStateMachine to a socket. This class reads, writes, performs the TLS handshake
/// and runs the timer; the state machine makes all decisions. Pending operations keep the object
/// alive.
class SocketConnection final : public Connection,
                               public std::enable_shared_from_this<SocketConnection>
{
public:
    using Socket = boost::asio::ip::tcp::socket;

    /// The listener or dialer that created the connection.
    class Owner
    {
    public:
        Owner() = default;
        Owner(const Owner&) = delete;
        Owner& operator=(const Owner&) = delete;
        virtual ~Owner() = default;

        /// Called when the handshake is complete; `certified` is set if TLS is used. Returns the
        /// remote party's identity, or the reason for rejecting that party.
        virtual Result<RemoteIdentity>
        onAuthenticated(const std::optional<CertifiedIdentity>& certified,
                        const std::string& address) = 0;

        /// Called when the Hello arrives on an accepted connection. Without TLS, the owner
        /// completes the remote party's identity from the Hello.
        virtual std::variant<Gatekeeper::Admission, Rejected>
        onHello(const Hello&, RemoteIdentity&, const ConnectionPtr& wire) = 0;

        /// Called when the Welcome arrives on a dialed connection.
        virtual ReceiverPtr onWelcome(const Welcome&, const ConnectionPtr& wire) = 0;

        /// Called if the connection ends before it has a FrameReceiver.
        virtual void onEndedBeforeOpen(const LinkEnded&, const std::string& address) = 0;
    };

    /// The owner may be destroyed before the connection.
    SocketConnection(Socket socket, TlsPtr tls, const TransportSettings& settings,
                     std::weak_ptr<Owner> owner);
    ~SocketConnection() override;
    SocketConnection(const SocketConnection&) = delete;
    SocketConnection& operator=(const SocketConnection&) = delete;

    void startAccepted();
    void startDialed(const Hello& hello);

    /// Closes the connection without sending anything.
    void abandon();

    // Connection
    [[nodiscard]] const RemoteIdentity& remote() const override { return m_remote; }
    bool send(FrameKind kind, BytesView body) override { return send(kind, body, {}); }
    bool send(FrameKind, BytesView head, BytesView rest) override;
    [[nodiscard]] std::size_t queued() const override;
    [[nodiscard]] Duration roundTrip() const override;
    void challenge() override;
    [[nodiscard]] bool isChallengeAnswered() const override;
    [[nodiscard]] Duration sinceLastArrival() override;
    [[nodiscard]] std::size_t unreadBytes() override;
    void close(std::string why) override;
    void wake() override;

private:
    /// Tracks all connections of one io_context. A connection and its receiver refer to each other,
    /// so connections that are still open must be released together with the io_context.
    class RegistryService;

    struct Registry
    {
        std::set<SocketConnection*> all;
        /// The connection that last read bytes, for each Purpose. The pointers are only compared.
        std::array<const SocketConnection*, 3> lastRead{};
    };

    [[nodiscard]] bool isSuspended() const;
    void start();
    void handshake();
    void onHandshakeDone();
    void pump();
    void handle(LinkEvent&);
    void onHello(const Hello&);
    void onWelcome(const Welcome&);
    void onFrame(const Frame&);
    void onEnded(const LinkEnded&);
    void read();
    void onRead(const boost::system::error_code&, std::size_t count);
    bool readsAlone(std::size_t count);
    void flushSoon();
    void flush();
    bool writeAtOnce();
    void onWritten(const boost::system::error_code&, std::size_t count);
    void setTimer();
    void linger();
    void drain();
    void failBeforeLink(const std::string& why);
    std::string describeError(const boost::system::error_code&);

    std::shared_ptr<Registry> m_registry;
    std::shared_ptr<DeferredTasks> m_turn;
    Socket m_socket;
    TlsPtr m_tls;
    std::optional<boost::asio::ssl::stream<Socket&>> m_stream;
    boost::asio::steady_timer m_timer;
    TransportSettings m_settings;
    std::weak_ptr<Owner> m_owner;
    std::optional<Hello> m_hello; ///< set for a dialed connection
    Purpose m_purpose = Purpose::Control; ///< known after the Hello
    std::optional<LinkStateMachine> m_link;
    RemoteIdentity m_remote;
    ReceiverPtr m_receiver;
    std::array<char, 512> m_sink{}; ///< receives and discards bytes after the link has ended
    std::optional<Instant> m_timerAt;
    bool m_reading = false;
    bool m_writing = false;
    bool m_flushPosted = false;
    bool m_pumping = false;
    bool m_over = false; ///< true once the end has been reported
    bool m_hasFailed = false; ///< true if the socket has failed
    // See LinkEnded.
    bool m_untrusted = false;
    bool m_closedByPeer = false;
};

} // namespace lightcone::real::cluster
