#include "engine/real/systems/connection.h"

#include "engine/real/support/asio/connector.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <array>
#include <charconv>
#include <chrono>
#include <fcntl.h>
#include <sys/un.h>
#include <unistd.h>
#include <utility>

namespace lightcone::real::systems {

namespace asio = boost::asio;
using AsioError = boost::system::error_code;
using TcpSocket = asio::ip::tcp::socket;

struct IoLoop::Inner
{
    asio::io_context context{1};
    asio::executor_work_guard<asio::io_context::executor_type> work{context.get_executor()};
    std::chrono::steady_clock::time_point begin = std::chrono::steady_clock::now();
};

IoLoop::IoLoop()
    : m_inner(std::make_unique<Inner>())
{
}

IoLoop::~IoLoop() = default;

void IoLoop::runOnce(Duration maximum)
{
    // Limits the handlers per call. Under load a handler is always ready, and the caller would
    // never get to do its own work.
    constexpr int maxHandlers = 64;
    auto& context = m_inner->context;
    if (maximum > Duration::zero() && context.run_one_for(maximum) == 0) {
        return;
    }
    for (int i = 0; i < maxHandlers && context.poll_one() > 0; ++i) { }
}

void IoLoop::post(std::function<void()> function)
{
    asio::post(m_inner->context, std::move(function));
}

Instant IoLoop::now() const
{
    return Instant(std::chrono::steady_clock::now() - m_inner->begin);
}

/// A timeout is set for each request and rarely expires. So postponing the timer only changes
/// `due`, and does not restart the Asio timer. If the Asio timer fires before `due`, it waits
/// again.
struct OneShotTimer::Inner : std::enable_shared_from_this<Inner>
{
    explicit Inner(asio::io_context& context)
        : timer(context)
    {
    }

    void wait()
    {
        waits = true;
        timer.expires_at(due);
        timer.async_wait([self = shared_from_this(), mine = ++round](const AsioError&) {
            if (mine == self->round) {
                self->ring();
            }
        });
    }

    void ring()
    {
        waits = false;
        if (!function) {
            return;
        }
        if (std::chrono::steady_clock::now() < due) {
            wait();
        } else {
            std::exchange(function, {})();
        }
    }

    asio::steady_timer timer;
    std::chrono::steady_clock::time_point due{};
    std::function<void()> function{};
    std::uint64_t round = 0;
    bool waits = false;
};

OneShotTimer::OneShotTimer(IoLoop& loop)
    : m_inner(std::make_shared<Inner>(loop.inner().context))
{
}

OneShotTimer::~OneShotTimer()
{
    cancel();
    m_inner->timer.cancel();
}

void OneShotTimer::set(Duration after, std::function<void()> function)
{
    constexpr Duration longest = std::chrono::hours(24 * 365);
    m_inner->function = std::move(function);
    m_inner->due = std::chrono::steady_clock::now() + std::min(after, longest);
    if (!m_inner->waits || m_inner->due < m_inner->timer.expiry()) {
        m_inner->wait();
    }
}

void OneShotTimer::cancel()
{
    m_inner->function = {};
}

struct DescriptorWatcher::Inner
{
    explicit Inner(asio::io_context& context)
        : descriptor(context)
    {
    }

    void release()
    {
        ++round;
        if (descriptor.is_open()) {
            descriptor.release();
        }
    }

    asio::posix::stream_descriptor descriptor;
    std::function<void()> function{};
    std::uint64_t round = 0;
};

DescriptorWatcher::DescriptorWatcher(IoLoop& loop)
    : m_inner(std::make_shared<Inner>(loop.inner().context))
{
}

DescriptorWatcher::~DescriptorWatcher()
{
    cancel();
}

void DescriptorWatcher::await(int descriptor, Operation what, std::function<void()> function)
{
    using Descriptor = asio::posix::stream_descriptor;
    m_inner->release();
    m_inner->function = std::move(function);
    AsioError ignored; // If assign() fails, the wait completes at once with an error.
    m_inner->descriptor.assign(descriptor, ignored);
    m_inner->descriptor.async_wait(what == Operation::Reading ? Descriptor::wait_read
                                                              : Descriptor::wait_write,
                                   [self = m_inner, mine = m_inner->round](const AsioError&) {
                                       if (mine == self->round) {
                                           self->release();
                                           std::exchange(self->function, {})();
                                       }
                                   });
}

void DescriptorWatcher::cancel()
{
    m_inner->release();
    m_inner->function = {};
}

std::string Address::text() const
{
    if (isPath()) {
        return port == 0 ? host : host + ":" + std::to_string(port);
    }
    return (!host.contains(':') ? host : "[" + host + "]") + ":" + std::to_string(port);
}

Result<Address> readAddress(std::string_view text, std::uint16_t usualPort)
{
    // The error does not quote the text, because the text may contain a password.
    const auto wrong = fail("expected an address such as 127.0.0.1:2379");
    const bool brackets = text.starts_with('[');
    const auto end = std::min(text.find(brackets ? ']' : ':'), text.size());
    if (brackets && end == text.size()) {
        return wrong;
    }
    Address address{std::string(brackets ? text.substr(1, end - 1) : text.substr(0, end)),
                    usualPort};
    const auto rest = text.substr(end + (brackets ? 1 : 0));
    if (!rest.empty()) {
        const auto* last = rest.data() + rest.size();
        const auto read = std::from_chars(rest.data() + 1, last, address.port);
        if (rest.front() != ':' || read.ec != std::errc{} || read.ptr != last) {
            return wrong;
        }
    }
    const auto odd = [](char c) { return c <= ' ' || c > '~' || c == '/' || c == '@'; };
    if (address.port == 0 || address.host.empty() || std::ranges::any_of(address.host, odd)) {
        return wrong;
    }
    return address;
}

struct TlsContext
{
    asio::ssl::context context{asio::ssl::context::tls_client};
    TlsFiles files{};
};

const TlsFiles& filesOf(const TlsContext& tls)
{
    return tls.files;
}

Result<TlsPtr> loadTls(const TlsFiles& files)
{
    auto tls = std::make_shared<TlsContext>();
    auto& context = tls->context;
    tls->files = files;
    SSL_CTX_set_min_proto_version(context.native_handle(), TLS1_2_VERSION);
    context.set_verify_mode(asio::ssl::verify_peer);
    AsioError error;
    const auto unusable = [](const std::string& file, const std::string& expected) {
        return fail(::access(file.c_str(), R_OK) != 0 ? "'" + file + "' cannot be read"
                                                      : "'" + file + "': expected " + expected);
    };
    if (files.caCertificate.empty()) {
        context.set_default_verify_paths(error);
    } else if (context.load_verify_file(files.caCertificate, error)) {
        return unusable(files.caCertificate, "a CA certificate in PEM");
    }
    if (files.certificate.empty() != files.key.empty()) {
        return fail("a certificate and its key belong together: expected both or neither");
    }
    if (files.certificate.empty()) {
        return tls;
    }
    if (context.use_certificate_chain_file(files.certificate, error)) {
        return unusable(files.certificate, "a certificate in PEM");
    }
    // Without a callback, OpenSSL would prompt for the passphrase on the terminal.
    context.set_password_callback([words = files.passphrase](auto, auto) { return words; });
    if (context.use_private_key_file(files.key, asio::ssl::context::pem, error)
        || SSL_CTX_check_private_key(context.native_handle()) != 1) {
        return unusable(files.key,
                        "the certificate's key in PEM, and its passphrase if it has one");
    }
    return tls;
}

struct Connection::Inner : std::enable_shared_from_this<Inner>
{
    Inner(IoLoop& loop, TcpSocket opened)
        : socket(std::move(opened))
        , deadline(loop)
    {
    }

    /// Connects to a Unix socket. The descriptor is stored in the TCP socket object, which works
    /// because reading and writing do not depend on the address family.
    void dialPath()
    {
        const std::filesystem::path path(address.host);
        // A socket path is limited to about 100 bytes. For a longer path, open its folder and
        // connect through /proc/self/fd.
        const bool fits = address.host.size() < sizeof(sockaddr_un::sun_path);
        const int folder = fits ? -1 : ::open(path.parent_path().c_str(), O_PATH | O_CLOEXEC);
        const auto name = fits
            ? address.host
            : "/proc/self/fd/" + std::to_string(folder) + "/" + path.filename().string();
        sockaddr_un target{AF_UNIX, {}};
        name.copy(static_cast<char*>(target.sun_path), sizeof target.sun_path - 1);
        const int made = ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
        AsioError error;
        if (made < 0 || ::connect(made, reinterpret_cast<sockaddr*>(&target), sizeof target) != 0) {
            error.assign(errno, boost::system::system_category());
        }
        if (AsioError unused; made >= 0 && socket.assign(asio::ip::tcp::v4(), made, unused)) {
            ::close(made);
        }
        if (folder >= 0) {
            ::close(folder);
        }
        asio::post(socket.get_executor(), [self = shared_from_this(), error] {
            if (error) {
                self->end("cannot be reached: " + error.message());
            } else if (!self->over) {
                self->begin();
            }
        });
    }

    void dial()
    {
        if (address.isPath()) {
            dialPath();
            return;
        }
        connector = std::make_shared<support::asio::Connector>(
            socket.get_executor(), [this](const AsioError& why, TcpSocket connected) {
                const auto self = shared_from_this();
                connector.reset();
                if (why) {
                    end("cannot be reached: " + why.message());
                } else {
                    socket = std::move(connected);
                    greet();
                }
            });
        connector->start(address.host, address.port);
    }

    void greet()
    {
        AsioError error;
        socket.set_option(asio::ip::tcp::no_delay(true), error);
        if (!tls) {
            begin();
            return;
        }
        secure.emplace(socket, tls->context);
        const auto& name = tls->files.serverName.empty() ? address.host : tls->files.serverName;
        auto* handle = secure->native_handle();
        if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(handle), name.c_str()) != 1) {
            X509_VERIFY_PARAM_set1_host(SSL_get0_param(handle), name.c_str(), name.size());
            SSL_ctrl(handle, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name,
                     const_cast<char*>(name.c_str()));
        }
        secure->async_handshake(
            asio::ssl::stream_base::client, [self = shared_from_this()](const AsioError& why) {
                const auto verified = SSL_get_verify_result(self->secure->native_handle());
                if (why && verified != X509_V_OK) {
                    self->end(std::string("has a certificate that is not accepted: ")
                              + X509_verify_cert_error_string(verified));
                } else if (why) {
                    self->end("does not complete the TLS handshake: " + why.message());
                } else if (!self->over) {
                    self->begin();
                }
            });
    }

    void begin()
    {
        open = true;
        write();
        read();
        if (const auto now = handlers; now->opened) {
            now->opened();
        }
    }

    void read()
    {
        if (!open || over || reads || !mayRead) {
            return;
        }
        reads = true;
        auto done = [self = shared_from_this()](const AsioError& why, std::size_t size) {
            self->reads = false;
            if (why) {
                const bool closed =
                    why == asio::error::eof || why == asio::ssl::error::stream_truncated;
                self->end(closed ? "has closed the connection"
                                 : "has ended the connection: " + why.message());
                return;
            }
            if (const auto now = self->handlers; !self->over && now->received) {
                now->received({self->buffer.data(), size});
            }
            self->read();
        };
        if (secure) {
            secure->async_read_some(asio::buffer(buffer), std::move(done));
        } else {
            socket.async_read_some(asio::buffer(buffer), std::move(done));
        }
    }

    void write()
    {
        if (!open || over || !writing.empty() || queued.empty()) {
            return;
        }
        std::swap(writing, queued);
        // A write error is ignored. The read side still receives the peer's last bytes, and then
        // reports why the connection ended.
        auto done = [self = shared_from_this()](const AsioError&, std::size_t) {
            self->writing.clear();
            self->write();
            const auto now = self->handlers;
            if (!self->over && self->writing.empty() && now->drained) {
                now->drained();
            }
        };
        if (secure) {
            asio::async_write(*secure, asio::buffer(writing), std::move(done));
        } else {
            asio::async_write(socket, asio::buffer(writing), std::move(done));
        }
    }

    void close()
    {
        over = true;
        deadline.cancel();
        handlers = std::make_shared<const Handlers>();
        connector.reset();
        AsioError ignored;
        socket.close(ignored);
    }

    void end(const std::string& why)
    {
        const auto self = shared_from_this();
        const auto last = handlers;
        close();
        if (last->ended) {
            last->ended(fail(address.text() + " " + why));
        }
    }

    TcpSocket socket;
    OneShotTimer deadline;
    Address address{};
    TlsPtr tls{};
    std::optional<asio::ssl::stream<TcpSocket&>> secure{};
    std::shared_ptr<support::asio::Connector> connector{};
    /// Shared, so that a running handler stays alive even if it replaces the handlers.
    std::shared_ptr<const Handlers> handlers = std::make_shared<const Handlers>();
    std::array<char, std::size_t{32} << 10> buffer{};
    Bytes queued{};
    Bytes writing{};
    bool open = false;
    bool over = false;
    bool reads = false;
    bool mayRead = true;
};

Connection::Connection(IoLoop& loop, const ConnectionConfig& contact, Handlers handlers)
    : m_inner(std::make_shared<Inner>(loop, TcpSocket(loop.inner().context)))
{
    m_inner->address = contact.address;
    m_inner->tls = contact.tls;
    setHandlers(std::move(handlers));
    m_inner->dial();
}

Connection::Connection(std::shared_ptr<Inner> inner)
    : m_inner(std::move(inner))
{
}

Connection::~Connection()
{
    m_inner->close();
}

void Connection::send(BytesView bytes)
{
    if (!m_inner->over) {
        m_inner->queued += bytes;
        m_inner->write();
    }
}

void Connection::setDeadline(Duration within)
{
    if (m_inner->over) {
        return;
    }
    m_inner->deadline.set(within, [inner = m_inner.get(), within] {
        inner->end((inner->open ? "has not answered within " : "cannot be reached within ")
                   + toText(within));
    });
}

void Connection::clearDeadline()
{
    m_inner->deadline.cancel();
}

bool Connection::wasOpen() const
{
    return m_inner->open;
}

bool Connection::hasEnded() const
{
    return m_inner->over;
}

std::size_t Connection::unsent() const
{
    return m_inner->queued.size() + m_inner->writing.size();
}

void Connection::setHandlers(Handlers handlers)
{
    if (!m_inner->over) {
        m_inner->handlers = std::make_shared<const Handlers>(std::move(handlers));
        m_inner->read();
    }
}

void Connection::setReading(bool reading)
{
    const bool resumes = reading && !m_inner->mayRead;
    m_inner->mayRead = reading;
    if (resumes) {
        // The read is deferred, because a running handler may still be using the buffer.
        asio::post(m_inner->socket.get_executor(), [inner = m_inner] { inner->read(); });
    }
}

void Connection::reset()
{
    AsioError ignored;
    m_inner->socket.set_option(asio::socket_base::linger(true, 0), ignored);
    m_inner->close();
}

std::string peerOfSocket(int descriptor)
{
    asio::ip::tcp::endpoint peer;
    auto size = static_cast<socklen_t>(peer.capacity());
    const bool isTcp = ::getpeername(descriptor, peer.data(), &size) == 0
        && (peer.data()->sa_family == AF_INET || peer.data()->sa_family == AF_INET6);
    return isTcp ? Address{peer.address().to_string(), peer.port()}.text() : std::string();
}

std::string Connection::peer() const
{
    return peerOfSocket(m_inner->socket.native_handle());
}

std::uint16_t Connection::remotePort() const
{
    return m_inner->address.port;
}

struct Acceptor::Inner : std::enable_shared_from_this<Inner>
{
    Inner(IoLoop& own, Accepted handler)
        : loop(own)
        , reservation(own.inner().context)
        , acceptor(own.inner().context)
        , retry(own)
        , accepted(std::move(handler))
    {
    }

    AsioError bind(asio::ip::tcp::acceptor& socket) const
    {
        AsioError error;
        if (!socket.open(asio::ip::tcp::v4(), error)
            && !socket.set_option(asio::socket_base::reuse_address(true), error)) {
            socket.bind({asio::ip::address_v4::loopback(), port}, error);
        }
        return error;
    }

    AsioError listen()
    {
        auto error = bind(acceptor);
        if (error || acceptor.listen(asio::socket_base::max_listen_connections, error)) {
            close();
            return error;
        }
        port = acceptor.local_endpoint(error).port();
        accept();
        return {};
    }

    void close()
    {
        ++round;
        retry.cancel();
        AsioError ignored;
        acceptor.close(ignored);
    }

    void accept()
    {
        acceptor.async_accept(
            [self = shared_from_this(), mine = round](const AsioError& why, TcpSocket socket) {
                if (mine != self->round) {
                    return;
                }
                if (why) {
                    // Accepting can fail temporarily, for example when no file descriptor is free.
                    self->retry.set(std::chrono::milliseconds(50),
                                    [own = self.get()] { own->accept(); });
                    return;
                }
                AsioError ignored;
                socket.set_option(asio::ip::tcp::no_delay(true), ignored);
                const Address from{"127.0.0.1", socket.remote_endpoint(ignored).port()};
                auto inner = std::make_shared<Connection::Inner>(self->loop, std::move(socket));
                inner->address = from;
                inner->open = true;
                self->accept();
                self->accepted(std::make_unique<Connection>(std::move(inner)));
            });
    }

    IoLoop& loop;
    /// Keeps the port reserved while `acceptor` is closed. It is bound, but never listens.
    asio::ip::tcp::acceptor reservation;
    asio::ip::tcp::acceptor acceptor;
    std::uint64_t round = 0;
    OneShotTimer retry;
    Accepted accepted;
    std::uint16_t port = 0;
};

Acceptor::Acceptor(std::shared_ptr<Inner> inner)
    : m_inner(std::move(inner))
{
}

Result<std::unique_ptr<Acceptor>> Acceptor::open(IoLoop& loop, std::uint16_t port,
                                                 Accepted accepted)
{
    auto inner = std::make_shared<Inner>(loop, std::move(accepted));
    inner->port = port;
    if (const auto error = inner->listen()) {
        return fail("cannot listen on 127.0.0.1:" + std::to_string(port) + ": " + error.message());
    }
    return std::unique_ptr<Acceptor>(new Acceptor(std::move(inner)));
}

Acceptor::~Acceptor()
{
    m_inner->close();
    AsioError ignored;
    m_inner->reservation.close(ignored);
}

void Acceptor::setListening(bool listens)
{
    if (listens == m_inner->acceptor.is_open()) {
        return;
    }
    if (listens) {
        m_inner->listen();
        return;
    }
    m_inner->close();
    if (!m_inner->reservation.is_open()) {
        m_inner->bind(m_inner->reservation);
    }
}

std::uint16_t Acceptor::port() const
{
    return m_inner->port;
}

} // namespace lightcone::real::systems
