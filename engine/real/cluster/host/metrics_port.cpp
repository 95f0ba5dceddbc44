#include "engine/real/cluster/host/metrics_port.h"

#include "engine/real/cluster/transport/acceptors.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include <fmt/format.h>
#include <utility>

namespace lightcone::real::cluster {

class MetricsPort::Server final : public std::enable_shared_from_this<Server>
{
public:
    using Tcp = boost::asio::ip::tcp;
    using Code = boost::system::error_code;

    Server(Acceptor acceptor, std::function<std::string()> page)
        : m_acceptor(std::move(acceptor.socket))
        , m_pause(std::move(acceptor.pause))
        , m_page(std::move(page))
    {
    }

    void accept()
    {
        m_acceptor.async_accept([self = shared_from_this()](const Code& error, Tcp::socket socket) {
            if (!self->m_acceptor.is_open()) {
                return;
            }
            if (error) {
                self->m_pause.expires_after(std::chrono::milliseconds(100));
                self->m_pause.async_wait([self](const Code&) { self->accept(); });
                return;
            }
            if (self->m_open < maxConnections) {
                self->serve(std::move(socket));
            }
            self->accept();
        });
    }

    void close()
    {
        Code ignored;
        m_acceptor.close(ignored);
    }

private:
    static constexpr std::size_t maxConnections = 16;
    static constexpr std::size_t maxRequestBytes = 8192;
    static constexpr auto requestTimeout = std::chrono::seconds(5);

    struct Exchange
    {
        Tcp::socket socket;
        boost::asio::steady_timer deadline;
        std::string text{}; ///< the request, then the response
    };

    /// Serves one request. The deadline's handler always closes the socket: a finished exchange
    /// triggers the handler early by cancelling the timer.
    void serve(Tcp::socket socket)
    {
        ++m_open;
        const auto self = shared_from_this();
        const auto exchange = std::make_shared<Exchange>(
            Exchange{std::move(socket),
                     boost::asio::steady_timer(m_acceptor.get_executor(), requestTimeout)});
        exchange->deadline.async_wait([self, exchange](const Code&) {
            Code ignored;
            exchange->socket.close(ignored);
            --self->m_open;
        });
        const auto onRequest = [self, exchange](const Code& error, std::size_t) {
            if (error || !self->m_acceptor.is_open()) {
                exchange->deadline.cancel();
                return;
            }
            exchange->text = self->responseTo(exchange->text);
            boost::asio::async_write(
                exchange->socket, boost::asio::buffer(exchange->text),
                [exchange](const Code&, std::size_t) { exchange->deadline.cancel(); });
        };
        boost::asio::async_read_until(exchange->socket,
                                      boost::asio::dynamic_buffer(exchange->text, maxRequestBytes),
                                      "\r\n\r\n", onRequest);
    }

    [[nodiscard]] std::string responseTo(std::string_view request) const
    {
        const bool found =
            request.starts_with("GET /metrics ") || request.starts_with("GET /metrics?");
        const auto body = found ? m_page() : "expected GET /metrics\n";
        return fmt::format(
            "HTTP/1.1 {}\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\n"
            "Content-Length: {}\r\nConnection: close\r\n\r\n{}",
            found ? "200 OK" : "404 Not Found", body.size(), body);
    }

    Tcp::acceptor m_acceptor;
    boost::asio::steady_timer m_pause;
    std::function<std::string()> m_page;
    std::size_t m_open = 0;
};

MetricsPort::~MetricsPort()
{
    for (const auto& server : m_servers) {
        server->close();
    }
}

Result<std::unique_ptr<MetricsPort>> MetricsPort::open(const boost::asio::any_io_executor& executor,
                                                       const Address& address,
                                                       std::function<std::string()> page)
{
    auto acceptors = openAcceptors(executor, address, support::asio::systemResolver(address.host),
                                   "metrics port");
    if (!acceptors) {
        return acceptors.error();
    }
    std::unique_ptr<MetricsPort> port(new MetricsPort);
    for (auto& each : *acceptors) {
        port->m_servers.emplace_back(std::make_shared<Server>(std::move(each), page))->accept();
    }
    return port;
}

} // namespace lightcone::real::cluster
