#include "engine/real/cluster/transport/socket_connection.h"

#include "engine/real/cluster/clocks.h"

#include <boost/asio/buffer.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/execution_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/error.hpp>

#include <netinet/tcp.h>
#include <sys/socket.h>
#include <utility>
#include <vector>

namespace lightcone::real::cluster {

namespace asio = boost::asio;
using boost::system::error_code;

namespace {

std::string remoteAddress(const SocketConnection::Socket& socket)
{
    error_code error;
    const auto end = socket.remote_endpoint(error);
    return error ? "a socket that is gone" : Address{end.address().to_string(), end.port()}.text();
}

template <class Function>
struct OnExit
{
    Function function;
    explicit OnExit(Function f)
        : function(std::move(f))
    {
    }
    OnExit(const OnExit&) = delete;
    OnExit& operator=(const OnExit&) = delete;
    ~OnExit() { function(); }
};

} // namespace

class SocketConnection::RegistryService final : public asio::execution_context::service
{
public:
    using key_type = RegistryService;

    static inline asio::execution_context::id id;

    explicit RegistryService(asio::execution_context& context)
        : asio::execution_context::service(context)
    {
    }

    const std::shared_ptr<Registry> wires = std::make_shared<Registry>();

private:
    void shutdown() override
    {
        // Hold all connections first, because destroying one connection may destroy others.
        std::vector<std::shared_ptr<SocketConnection>> open;
        for (auto* wire : wires->all) {
            if (auto held = wire->weak_from_this().lock()) {
                open.push_back(std::move(held));
            }
        }
        for (const auto& wire : open) {
            wire->m_over = true;
            wire->m_receiver.reset();
        }
    }
};

SocketConnection::SocketConnection(Socket socket, TlsPtr tls, const TransportSettings& settings,
                                   std::weak_ptr<Owner> owner)
    : m_registry(asio::use_service<RegistryService>(
                     asio::query(socket.get_executor(), asio::execution::context))
                     .wires)
    , m_turn(DeferredTasks::forExecutor(socket.get_executor()))
    , m_socket(std::move(socket))
    , m_tls(std::move(tls))
    , m_timer(m_socket.get_executor())
    , m_settings(settings)
    , m_owner(std::move(owner))
{
    m_remote.address = remoteAddress(m_socket);
    error_code ignored;
    m_registry->all.insert(this);
    // This class batches frames itself, so Nagle's algorithm would only add delay.
    m_socket.set_option(asio::ip::tcp::no_delay(true), ignored);
    m_socket.non_blocking(true, ignored);
}

SocketConnection::~SocketConnection()
{
    m_registry->all.erase(this);
}

void SocketConnection::startAccepted()
{
    start();
}

void SocketConnection::startDialed(const Hello& hello)
{
    m_hello = hello;
    m_purpose = hello.purpose;
    start();
}

void SocketConnection::start()
{
    if (m_tls) {
        handshake();
    } else {
        onHandshakeDone();
    }
}

void SocketConnection::handshake()
{
    m_stream.emplace(m_socket, m_tls->context);
    m_timer.expires_after(m_settings.handshake);
    m_timer.async_wait([self = shared_from_this()](const error_code& error) {
        if (!error && !self->m_link) {
            self->failBeforeLink("no TLS handshake within " + toText(self->m_settings.handshake));
        }
    });
    const auto side = m_hello ? asio::ssl::stream_base::client : asio::ssl::stream_base::server;
    m_stream->async_handshake(side, [self = shared_from_this()](const error_code& error) {
        if (self->m_over) {
            return;
        }
        if (error) {
            self->m_untrusted = SSL_get_verify_result(self->m_stream->native_handle()) != X509_V_OK
                || !whyRefusedByTls(error).empty();
            self->failBeforeLink(whyHandshakeFailed(error, self->m_stream->native_handle()));
        } else {
            self->onHandshakeDone();
        }
    });
}

/// Checks the other side's identity after the handshake, and starts exchanging frames.
void SocketConnection::onHandshakeDone()
{
    std::optional<CertifiedIdentity> certified;
    if (m_stream) {
        auto read = peerIdentityOf(m_stream->native_handle());
        if (!read) {
            m_untrusted = true;
            failBeforeLink(read.error().message);
            return;
        }
        certified = std::move(*read);
    }
    const auto owner = m_owner.lock();
    if (!owner) {
        abandon();
        return;
    }
    auto visitor = owner->onAuthenticated(certified, m_remote.address);
    if (!visitor) {
        m_untrusted = true;
        failBeforeLink(visitor.error().message);
        return;
    }
    m_remote = std::move(*visitor);
    const auto now = steadyNow();
    m_link.emplace(m_hello ? LinkStateMachine::dialed(m_settings.link, now, *m_hello)
                           : LinkStateMachine::accepted(m_settings.link, now));
    m_timer.cancel();
    pump();
    read();
}

void SocketConnection::failBeforeLink(const std::string& why)
{
    if (!m_over) {
        m_over = true;
        if (const auto owner = m_owner.lock()) {
            owner->onEndedBeforeOpen({why, {}, m_untrusted, m_closedByPeer}, m_remote.address);
        }
        // Wait, so that a TLS alert can still reach the other side.
        linger();
    }
}

void SocketConnection::abandon()
{
    m_over = true;
    m_hasFailed = true;
    m_receiver.reset();
    error_code ignored;
    m_timer.cancel();
    m_socket.close(ignored);
}

bool SocketConnection::send(FrameKind kind, BytesView head, BytesView rest)
{
    if (!m_link || !m_link->send(kind, head, rest)) {
        return false;
    }
    flushSoon();
    return true;
}

std::size_t SocketConnection::queued() const
{
    return m_link ? m_link->queued() : 0;
}

Duration SocketConnection::roundTrip() const
{
    return m_link ? m_link->roundTrip() : Duration();
}

void SocketConnection::challenge()
{
    if (m_link) {
        m_link->challenge();
        flushSoon();
    }
}

bool SocketConnection::isChallengeAnswered() const
{
    return m_link && m_link->isChallengeAnswered();
}

Duration SocketConnection::sinceLastArrival()
{
    tcp_info info{};
    socklen_t size = sizeof(info);
    return ::getsockopt(m_socket.native_handle(), IPPROTO_TCP, TCP_INFO, &info, &size) == 0
        ? Duration(std::chrono::milliseconds(info.tcpi_last_data_recv))
        : Duration();
}

std::size_t SocketConnection::unreadBytes()
{
    error_code ignored;
    return m_socket.available(ignored);
}

bool SocketConnection::isSuspended() const
{
    return m_receiver && m_link->phase() == LinkStateMachine::Phase::Open
        && !m_receiver->acceptsFrames();
}

void SocketConnection::close(std::string why)
{
    if (m_over) {
        return;
    }
    if (!m_link) {
        failBeforeLink(why);
        return;
    }
    m_link->close(steadyNow(), why);
    flushSoon();
}

void SocketConnection::wake()
{
    if (m_link && !m_over && m_receiver && m_receiver->acceptsFrames()) {
        m_link->setReading(steadyNow(), true);
        asio::post(m_socket.get_executor(), [self = shared_from_this()] {
            self->pump();
            self->read();
        });
    }
}

/// Handles all pending events of the link, then writes the queued frames.
void SocketConnection::pump()
{
    if (m_pumping || m_over || !m_link) {
        return;
    }
    m_pumping = true;
    const auto self = shared_from_this();
    {
        const OnExit done([this] { m_pumping = false; });
        while (!m_over) {
            if (isSuspended()) {
                m_link->setReading(steadyNow(), false);
                break;
            }
            auto event = m_link->next();
            if (!event) {
                break;
            }
            handle(*event);
        }
    }
    flush();
    setTimer();
}

void SocketConnection::handle(LinkEvent& event)
{
    if (const auto* hello = std::get_if<HelloReceived>(&event)) {
        onHello(hello->hello);
    } else if (const auto* welcome = std::get_if<WelcomeReceived>(&event)) {
        onWelcome(welcome->welcome);
    } else if (const auto* frame = std::get_if<FrameReceived>(&event)) {
        onFrame(frame->frame);
    } else {
        onEnded(std::get<LinkEnded>(event));
    }
}

void SocketConnection::onHello(const Hello& hello)
{
    const auto owner = m_owner.lock();
    const auto now = steadyNow();
    if (!owner) {
        m_link->reject(now, {Rejection::Stopping, "the node is about to stop"});
        return;
    }
    m_purpose = hello.purpose;
    auto answer = owner->onHello(hello, m_remote, shared_from_this());
    auto* admission = std::get_if<Gatekeeper::Admission>(&answer);
    m_receiver = admission != nullptr ? std::move(admission->receiver) : nullptr;
    if (m_link->phase() != LinkStateMachine::Phase::HelloReceived) {
        return; // The owner has closed the connection during the call.
    }
    if (admission != nullptr) {
        m_link->welcome(now, admission->welcome);
    } else {
        m_link->reject(now, std::get<Rejected>(answer));
    }
}

void SocketConnection::onWelcome(const Welcome& welcome)
{
    const auto owner = m_owner.lock();
    m_receiver = owner ? owner->onWelcome(welcome, shared_from_this()) : nullptr;
    if (!m_receiver) {
        m_link->close(steadyNow(), "it is no longer needed");
    }
}

void SocketConnection::onFrame(const Frame& frame)
{
    if (!m_receiver) {
        return;
    }
    // Hold a reference, because m_receiver may be reset during the call.
    const auto receiver = m_receiver;
    if (auto taken = receiver->onFrame(frame.kind, frame.body); !taken) {
        m_link->close(steadyNow(), taken.error().message);
    }
}

void SocketConnection::onEnded(const LinkEnded& ended)
{
    m_over = true;
    const auto receiver = std::exchange(m_receiver, nullptr);
    if (receiver) {
        receiver->onClosed(ended.why);
    } else if (const auto owner = m_owner.lock()) {
        owner->onEndedBeforeOpen(
            {ended.why, ended.rejected, m_untrusted, m_closedByPeer, ended.tokenFile},
            m_remote.address);
    }
    linger();
}

void SocketConnection::read()
{
    if (m_reading || m_over || !m_link || m_link->phase() == LinkStateMachine::Phase::Ended) {
        return;
    }
    if (isSuspended()) {
        return;
    }
    m_reading = true;
    const auto space = m_link->receiveBuffer();
    const asio::mutable_buffer buffer(space.data(), space.size());
    const auto handler = [self = shared_from_this()](const error_code& error, std::size_t count) {
        self->onRead(error, count);
    };
    if (m_stream) {
        m_stream->async_read_some(buffer, handler);
    } else {
        m_socket.async_read_some(buffer, handler);
    }
}

void SocketConnection::onRead(const error_code& error, std::size_t count)
{
    m_reading = false;
    if (m_over) {
        return;
    }
    if (count > 0) {
        m_link->onBytesReceived(steadyNow(), count);
    }
    if (error) {
        // Process the frames that arrived before the error or the end of the stream.
        pump();
        if (!m_over) {
            m_hasFailed = true;
            m_link->onSocketError(describeError(error));
        }
    }
    if (readsAlone(count)) {
        m_turn->finishAfter([this] { pump(); });
    } else {
        pump();
    }
    read();
}

/// Returns true if no more input is expected soon. That is assumed if the read was short, and the
/// previous read among the connections with this purpose came from this connection too.
bool SocketConnection::readsAlone(std::size_t count)
{
    constexpr std::size_t tlsRecordBytes = 16'384;
    auto& last = m_registry->lastRead.at(static_cast<std::size_t>(m_purpose));
    return std::exchange(last, this) == this && count < tlsRecordBytes;
}

void SocketConnection::flushSoon()
{
    if (m_writing || m_flushPosted || m_pumping || m_over) {
        return;
    }
    m_flushPosted = true;
    // Other handlers that are ready may add frames to the same write.
    m_turn->defer([self = shared_from_this()] {
        self->m_flushPosted = false;
        self->pump();
    });
}

void SocketConnection::flush()
{
    if (m_writing || m_over || !m_link || m_hasFailed) {
        return;
    }
    if (m_link->toWrite().empty() || writeAtOnce()) {
        return;
    }
    const auto bytes = m_link->toWrite();
    m_writing = true;
    const asio::const_buffer buffer(bytes.data(), bytes.size());
    const auto handler = [self = shared_from_this()](const error_code& error, std::size_t count) {
        self->onWritten(error, count);
    };
    if (m_stream) {
        m_stream->async_write_some(buffer, handler);
    } else {
        m_socket.async_write_some(buffer, handler);
    }
}

/// Tries a synchronous write, because most writes fit into the socket's buffer and need no handler.
/// Returns true if everything was written. An error is left to the asynchronous write that follows,
/// which fails in the same way.
bool SocketConnection::writeAtOnce()
{
    if (m_stream || m_link->phase() != LinkStateMachine::Phase::Open) {
        return false;
    }
    const auto bytes = m_link->toWrite();
    error_code error;
    const auto count = m_socket.write_some(asio::const_buffer(bytes.data(), bytes.size()), error);
    if (error || !m_link->onBytesWritten(steadyNow(), count)) {
        return false;
    }
    if (const auto receiver = m_receiver) {
        receiver->onDrained();
    }
    return true;
}

void SocketConnection::onWritten(const error_code& error, std::size_t count)
{
    m_writing = false;
    if (m_over) {
        return;
    }
    if (error) {
        m_hasFailed = true;
        // While reading is suspended, frames from a sender that has exited may still be unread.
        // Keep the link open: reading will deliver those frames and then find the end of the
        // stream.
        if (!isSuspended()) {
            m_link->onSocketError(describeError(error));
        }
        pump();
        return;
    }
    const bool drained = m_link->onBytesWritten(steadyNow(), count);
    if (drained && m_receiver && m_link->phase() == LinkStateMachine::Phase::Open) {
        const auto receiver = m_receiver;
        receiver->onDrained();
    }
    pump();
}

/// Arms the timer for the link's next deadline. A timer that is already armed for an earlier time
/// is left alone, because its handler arms it again.
void SocketConnection::setTimer()
{
    if (m_over || !m_link) {
        return;
    }
    const auto due = m_link->due();
    if (!due || (m_timerAt && *m_timerAt <= *due)) {
        return;
    }
    m_timerAt = due;
    m_timer.expires_after(*due - steadyNow());
    m_timer.async_wait([self = shared_from_this()](const error_code& error) {
        if (error || self->m_over) {
            return;
        }
        self->m_timerAt.reset();
        self->m_link->tick(steadyNow());
        self->pump();
    });
}

/// Closes the socket gracefully. Closing a socket with unread bytes resets the connection, and the
/// other side could lose the last frames. So this shuts down the sending side first, and discards
/// incoming bytes for a while.
void SocketConnection::linger()
{
    error_code error;
    if (!m_hasFailed) {
        m_socket.shutdown(Socket::shutdown_send, error);
    }
    if (m_hasFailed || error) {
        m_timer.cancel();
        m_socket.close(error);
        return;
    }
    m_timer.expires_after(m_settings.link.closeTimeout);
    m_timer.async_wait([self = shared_from_this()](const error_code& cancelled) {
        if (!cancelled) {
            error_code ignored;
            self->m_socket.close(ignored);
        }
    });
    drain();
}

void SocketConnection::drain()
{
    m_socket.async_read_some(asio::buffer(m_sink),
                             [self = shared_from_this()](const error_code& error, std::size_t) {
                                 if (!error) {
                                     self->drain();
                                     return;
                                 }
                                 self->m_timer.cancel();
                                 error_code ignored;
                                 self->m_socket.close(ignored);
                             });
}

std::string SocketConnection::describeError(const error_code& error)
{
    auto refused = whyRefusedByTls(error);
    if (!refused.empty()) {
        m_untrusted = true;
        return refused;
    }
    if (error == asio::error::eof || error == asio::ssl::error::stream_truncated) {
        m_closedByPeer = true;
        return "it closed the connection";
    }
    if (error == asio::error::connection_reset || error == asio::error::broken_pipe) {
        return "the connection was reset";
    }
    return error.message();
}

} // namespace lightcone::real::cluster
