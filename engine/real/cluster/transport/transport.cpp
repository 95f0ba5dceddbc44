#include "engine/real/cluster/transport/transport.h"

#include "engine/describe/described.h"
#include "engine/real/cluster/transport/acceptors.h"
#include "engine/real/cluster/transport/socket_connection.h"
#include "engine/real/support/asio/connector.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <poll.h>
#include <utility>

namespace lightcone::real::cluster {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

Result<support::asio::HostAddresses> listeningAddressesOf(const Listener::Plan& plan,
                                                          const Log& log)
{
    auto found = plan.settings.resolver(plan.address.host);
    auto& all = found.addresses;
    const auto isPublic = [](const asio::ip::address& each) { return !each.is_loopback(); };
    if (!plan.tls && std::erase_if(all, isPublic) != 0 && all.empty()) {
        return fail("the " + plan.name + " would listen on " + plan.address.text()
                    + " without TLS, where anybody could connect: configure certificates, or a "
                      "loopback address such as 127.0.0.1");
    }
    if (found.error || !plan.tls || isLoopback(plan.address)) {
        return found;
    }
    const auto meaning = [&](const asio::ip::address& address) {
        return "'" + plan.address.host + "' means " + address.to_string() + " here";
    };
    // Debian maps a machine's own name to 127.0.1.1, which no other machine can reach.
    if (const auto own = asio::ip::make_address("127.0.1.1"); std::ranges::count(all, own) != 0) {
        log(LogLevel::Info, "listening on all addresses",
            {{"port", plan.name}, {"why", meaning(own)}});
        std::erase_if(all, [](const asio::ip::address& each) { return each.is_v4(); });
        all.insert(all.begin(), asio::ip::address_v4::any());
    } else if (std::ranges::none_of(all, isPublic)) {
        log(LogLevel::Warning, "listening on this machine only",
            {{"port", plan.name}, {"why", meaning(all.front())}});
    }
    return found;
}

/// Returns true if the other side has closed the connection, even if some of its bytes are still
/// unread.
bool isClosedByPeer(tcp::socket& socket)
{
    pollfd asked{socket.native_handle(), POLLRDHUP, 0};
    return ::poll(&asked, 1, 0) > 0;
}

} // namespace

/// State shared by a listener and the connections that it has not yet accepted.
class Listener::Port final : public SocketConnection::Owner,
                             public std::enable_shared_from_this<Port>
{
public:
    Port(std::vector<Acceptor> acceptors, Plan plan, Gatekeeper& gatekeeper, Log log)
        : m_plan(std::move(plan))
        , m_gatekeeper(&gatekeeper)
        , m_log(std::move(log))
        , m_acceptors(std::move(acceptors))
    {
        for (const auto& each : m_acceptors) {
            error_code ignored;
            const auto local = each.socket.local_endpoint(ignored);
            m_addresses.push_back({local.address().to_string(), local.port()});
        }
    }

    [[nodiscard]] const std::vector<Address>& addresses() const { return m_addresses; }
    void acceptToken(GeneratedToken token) { m_generated = std::move(token); }

    void close()
    {
        error_code ignored;
        m_closed = true;
        for (auto& each : m_acceptors) {
            each.socket.close(ignored);
            each.pause.cancel();
        }
    }

    void start()
    {
        for (auto& each : m_acceptors) {
            accept(each);
        }
    }

    void accept(Acceptor& acceptor)
    {
        acceptor.socket.async_accept(
            [self = shared_from_this(), &acceptor](const error_code& error, tcp::socket socket) {
                if (self->m_closed) {
                    return;
                }
                if (error) {
                    self->pauseAccepting(acceptor, error);
                    return;
                }
                self->admit(std::move(socket));
                self->accept(acceptor);
            });
    }

    Result<RemoteIdentity> onAuthenticated(const std::optional<CertifiedIdentity>& certified,
                                           const std::string& address) override
    {
        RemoteIdentity visitor;
        visitor.address = address;
        if (!certified) {
            return visitor; // The role follows from the token in the Hello.
        }
        visitor.role = certified->role;
        visitor.name = certified->name;
        visitor.isAuthenticated = true;
        if (certified->cluster != m_plan.tls->cluster) {
            return fail("its certificate is of cluster '" + certified->cluster + "', not of '"
                        + m_plan.tls->cluster + "'");
        }
        if (isFromOtherCluster(*certified, *m_plan.tls)) {
            return fail("the other side's certificate is of another cluster '" + certified->cluster
                        + "': its id is " + certified->clusterId + ", not "
                        + m_plan.tls->clusterId);
        }
        return visitor;
    }

    std::variant<Gatekeeper::Admission, Rejected>
    onHello(const Hello& hello, RemoteIdentity& visitor, const ConnectionPtr& wire) override
    {
        if (m_closed) {
            return Rejected{Rejection::Stopping, "the node is about to stop"};
        }
        if (m_plan.tls) {
            return m_gatekeeper->onHello(hello, wire);
        }
        if (matchesToken(hello.token, m_plan.token)
            || matchesToken(hello.token, m_generated.text)) {
            visitor = {Role::Operator, "token", visitor.address, true};
            return m_gatekeeper->onHello(hello, wire);
        }
        visitor.operatorCredential = whereTokenIsExpected(hello);
        if (!m_plan.roleWithoutToken) {
            return Rejected{.code = Rejection::Token,
                            .reason = "the " + m_plan.name + " needs " + visitor.operatorCredential,
                            .tokenFile = m_generated.file};
        }
        visitor.role = *m_plan.roleWithoutToken;
        auto answer = m_gatekeeper->onHello(hello, wire);
        if (auto* admission = std::get_if<Gatekeeper::Admission>(&answer)) {
            admission->welcome.tokenFile = m_generated.file;
        }
        return answer;
    }

    ReceiverPtr onWelcome(const Welcome&, const ConnectionPtr&) override { return nullptr; }

    void onEndedBeforeOpen(const LinkEnded& ended, const std::string& address) override
    {
        // Two cases are not logged as problems: a connection that closes at once (a port scan, a
        // health check), and one that is rejected because the port is busy.
        const bool harmless = ended.closedByPeer || ended.rejected == Rejection::Busy;
        m_log(harmless ? LogLevel::Debug : LogLevel::Warning, "connection rejected",
              {{"port", m_plan.name}, {"from", address}, {"why", ended.why}});
    }

private:
    [[nodiscard]] std::string whereTokenIsExpected(const Hello& hello) const
    {
        std::vector<std::string> ways;
        if (!m_plan.token.empty()) {
            ways.emplace_back("use the operator's cluster.toml, or give the node's token_file with "
                              "--token-file");
        }
        if (!m_generated.file.empty()) {
            ways.push_back("connect directly, without a token, as a user who may read "
                           + m_generated.file);
        }
        if (ways.empty()) {
            ways.emplace_back("restart the node, which could not write its token");
        }
        return fmt::format("the operator's token{}: {}",
                           hello.token.empty() ? "" : ", but the given token is wrong",
                           fmt::join(ways, ", or "));
    }

    void admit(tcp::socket socket)
    {
        error_code error;
        const auto remote = socket.remote_endpoint(error);
        // Skip connections that the other side has already closed. They pile up while a node is
        // frozen, and on a busy machine their TLS handshakes would delay newer connections until
        // those time out too.
        if (error || (m_plan.tls && isClosedByPeer(socket))) {
            return;
        }
        const auto host = remote.address().to_string();
        auto& count = m_open[host];
        if (count >= m_plan.settings.maxConnectionsPerAddress
            || m_total >= m_plan.settings.maxConnections) {
            const auto maximum = count >= m_plan.settings.maxConnectionsPerAddress
                ? std::to_string(count) + " connections from this address"
                : std::to_string(m_total) + " connections";
            onEndedBeforeOpen({"there are " + maximum + " already", {}}, host);
            return;
        }
        ++count;
        ++m_total;
        const auto& settings = m_plan.settings;
        auto* wire =
            new SocketConnection(std::move(socket), m_plan.tls, settings, weak_from_this());
        // The connection counts towards the limits until its last reference is gone.
        const std::shared_ptr<SocketConnection> shared(
            wire, [weak = weak_from_this(), host](SocketConnection* gone) {
                delete gone;
                if (const auto port = weak.lock()) {
                    port->releaseSlot(host);
                }
            });
        shared->startAccepted();
    }

    void releaseSlot(const std::string& host)
    {
        --m_total;
        const auto found = m_open.find(host);
        if (--found->second == 0) {
            m_open.erase(found);
        }
    }

    /// Stops accepting for 100 ms after an error, for example when no file descriptors are left.
    void pauseAccepting(Acceptor& acceptor, const error_code& error)
    {
        m_log(LogLevel::Warning, "cannot accept a connection",
              {{"port", m_plan.name}, {"why", error.message()}});
        acceptor.pause.expires_after(std::chrono::milliseconds(100));
        acceptor.pause.async_wait(
            [self = shared_from_this(), &acceptor](const error_code& cancelled) {
                if (!cancelled && !self->m_closed) {
                    self->accept(acceptor);
                }
            });
    }

    Plan m_plan;
    Gatekeeper* m_gatekeeper;
    Log m_log;
    std::vector<Acceptor> m_acceptors;
    std::vector<Address> m_addresses;
    GeneratedToken m_generated;
    std::map<std::string, std::size_t> m_open;
    std::size_t m_total = 0;
    bool m_closed = false;
};

Listener::Listener(std::shared_ptr<Port> port)
    : m_port(std::move(port))
{
}

Listener::~Listener()
{
    m_port->close();
}

Address Listener::address() const
{
    return m_port->addresses().front();
}

std::vector<Address> Listener::addresses() const
{
    return m_port->addresses();
}

void Listener::acceptToken(GeneratedToken token)
{
    m_port->acceptToken(std::move(token));
}

Result<std::unique_ptr<Listener>> Listener::open(asio::any_io_executor executor, Plan plan,
                                                 Gatekeeper& gatekeeper, Log log)
{
    const auto found = listeningAddressesOf(plan, log);
    auto acceptors =
        found ? openAcceptors(executor, plan.address, *found, plan.name, log) : found.error();
    if (!acceptors) {
        return acceptors.error();
    }
    auto port =
        std::make_shared<Port>(std::move(*acceptors), std::move(plan), gatekeeper, std::move(log));
    port->start();
    return std::unique_ptr<Listener>(new Listener(std::move(port)));
}

class Dial::Attempt final : public SocketConnection::Owner,
                            public std::enable_shared_from_this<Attempt>
{
public:
    Attempt(const asio::any_io_executor& executor, Plan plan, OnOpen onOpen, OnFailed onFailed)
        : m_plan(std::move(plan))
        , m_onOpen(std::move(onOpen))
        , m_onFailed(std::move(onFailed))
        , m_timer(executor)
    {
    }

    void start()
    {
        m_connector = std::make_shared<support::asio::Connector>(
            m_timer.get_executor(), [this](const error_code& error, tcp::socket socket) {
                connected(error, std::move(socket));
            });
        m_connector->start(m_plan.address.host, m_plan.address.port, m_plan.settings.resolver);
        startTimeout();
    }

    /// Cancels the attempt without calling any more callbacks.
    void cancel()
    {
        m_over = true;
        stop();
        if (m_wire) {
            m_wire->abandon();
        }
    }

    Result<RemoteIdentity> onAuthenticated(const std::optional<CertifiedIdentity>& certified,
                                           const std::string& address) override
    {
        RemoteIdentity visitor{Role::Peer, {}, address, false};
        if (!certified) {
            return visitor;
        }
        visitor.role = certified->role;
        visitor.name = certified->name;
        visitor.isAuthenticated = true;
        if (certified->role != Role::Peer) {
            return fail("the certificate of '" + certified->name + "' is not a node's: its role is "
                        + describe::nameOf(certified->role));
        }
        if (certified->cluster != m_plan.tls->cluster) {
            return fail("the certificate there is of cluster '" + certified->cluster + "', not of '"
                        + m_plan.tls->cluster + "'");
        }
        if (isFromOtherCluster(*certified, *m_plan.tls)) {
            return fail("the other side's certificate is of another cluster '" + certified->cluster
                        + "': its id is " + certified->clusterId + ", not "
                        + m_plan.tls->clusterId);
        }
        if (!m_plan.name.empty() && certified->name != m_plan.name) {
            return fail("the certificate there is of '" + certified->name + "', not of '"
                        + m_plan.name + "'");
        }
        return visitor;
    }

    std::variant<Gatekeeper::Admission, Rejected> onHello(const Hello&, RemoteIdentity&,
                                                          const ConnectionPtr&) override
    {
        return Rejected{Rejection::Purpose, "no process listens here"};
    }

    ReceiverPtr onWelcome(const Welcome& welcome, const ConnectionPtr& wire) override
    {
        if (m_over || findToken(welcome.tokenFile, wire->remote().address)) {
            return nullptr;
        }
        m_over = true;
        m_wire.reset(); // the receiver owns the connection now
        const auto self = shared_from_this();
        return std::exchange(m_onOpen, nullptr)(wire, welcome);
    }

    void onEndedBeforeOpen(const LinkEnded& ended, const std::string& address) override
    {
        findToken(ended.tokenFile, address);
        if (!m_over && std::exchange(m_hasNewToken, false)) {
            start();
            return;
        }
        m_lastGreeting = ended;
        // Try the host's next address, unless the node itself has rejected the connection.
        if (!m_over && !ended.rejected && m_connector->tryNextAddress()) {
            startTimeout();
        } else {
            reportFailure(ended.why);
        }
    }

    [[nodiscard]] bool hasFailedPermanently() const { return m_failedPermanently; }
    [[nodiscard]] bool wasRefused() const { return m_refused; }

private:
    /// Takes the token from the file that the node at `address` has named, if the user has given no
    /// token. The attempt then dials only that address, because the token is for no other.
    bool findToken(const std::string& file, const std::string& address)
    {
        if (file.empty() || m_plan.tls || !m_plan.hello.token.empty()
            || m_plan.hello.purpose == Purpose::Peer) {
            return false;
        }
        const auto endpoint = parseAddress(address);
        auto token = endpoint ? generatedTokenFor(*endpoint, file) : std::nullopt;
        if (token) {
            m_plan.address = *endpoint;
            m_plan.hello.token = std::move(*token);
            m_hasNewToken = true;
        }
        return m_hasNewToken;
    }

    void startTimeout()
    {
        m_isConnecting = true;
        m_timer.expires_after(m_plan.settings.connect);
        m_timer.async_wait([self = shared_from_this()](const error_code& cancelled) {
            if (!cancelled && !self->m_over && self->m_isConnecting) {
                const auto* missing = self->m_connector->isResolved() ? "no connection within "
                                                                      : "no response within ";
                self->reportFailure(missing + toText(self->m_plan.settings.connect));
            }
        });
    }

    void connected(const error_code& error, tcp::socket socket)
    {
        if (error) {
            m_refused = !m_lastGreeting && error == asio::error::connection_refused;
            reportFailure(m_refused ? "no process listens there" : error.message());
            return;
        }
        m_isConnecting = false;
        m_timer.cancel();
        // Tokens are for loopback only. Without this check, a member's address could send the token
        // over the network.
        auto hello = m_plan.hello;
        if (error_code ignored; !socket.remote_endpoint(ignored).address().is_loopback()) {
            hello.token.clear();
        }
        m_wire = std::make_shared<SocketConnection>(std::move(socket), m_plan.tls, m_plan.settings,
                                                    weak_from_this());
        m_wire->startDialed(hello);
    }

    /// Reports that the dial has failed. If some address connected but its greeting failed, that
    /// error replaces `why`, because it is more informative.
    void reportFailure(std::string why)
    {
        if (m_over) {
            return;
        }
        std::optional<Rejection> rejected;
        if (m_lastGreeting) {
            why = m_lastGreeting->why;
            rejected = m_lastGreeting->rejected;
            m_failedPermanently = rejected
                ? rejected != Rejection::Busy && rejected != Rejection::Stopping
                : m_lastGreeting->untrusted;
        } else if (!m_connector->isResolved()) {
            why = "cannot find the address of '" + m_plan.address.host + "': " + why;
        }
        m_over = true;
        stop();
        const auto self = shared_from_this();
        std::exchange(m_onFailed, nullptr)(why, rejected);
    }

    void stop()
    {
        m_connector.reset();
        m_timer.cancel();
    }

    Plan m_plan;
    OnOpen m_onOpen;
    OnFailed m_onFailed;
    asio::steady_timer m_timer;
    std::shared_ptr<support::asio::Connector> m_connector;
    /// Why the last connection ended before its greeting was complete.
    std::optional<LinkEnded> m_lastGreeting;
    std::shared_ptr<SocketConnection> m_wire;
    bool m_isConnecting = false;
    bool m_hasNewToken = false; ///< true until the connection without the token has ended
    bool m_over = false;
    bool m_failedPermanently = false;
    bool m_refused = false;
};

Dial::Dial(std::shared_ptr<Attempt> attempt)
    : m_attempt(std::move(attempt))
{
}

Dial::~Dial()
{
    m_attempt->cancel();
}

bool Dial::hasFailedPermanently() const
{
    return m_attempt->hasFailedPermanently();
}

bool Dial::wasRefused() const
{
    return m_attempt->wasRefused();
}

std::unique_ptr<Dial> Dial::start(const asio::any_io_executor& executor, Plan plan, OnOpen onOpen,
                                  OnFailed onFailed)
{
    auto attempt = std::make_shared<Attempt>(executor, std::move(plan), std::move(onOpen),
                                             std::move(onFailed));
    attempt->start();
    return std::unique_ptr<Dial>(new Dial(std::move(attempt)));
}

} // namespace lightcone::real::cluster
