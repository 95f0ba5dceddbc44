#pragma once

#include "engine/real/support/asio/name_lookup.h"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>

#include <chrono>
#include <cstdint>
#include <deque>
#include <list>
#include <optional>

namespace lightcone::real::support::asio {

/// How long an attempt to connect runs alone: the minimum that RFC 8305 §5 recommends.
constexpr auto headStart = std::chrono::milliseconds(100);

/// Connects to whichever address of a host accepts first, as in RFC 8305. The connector has no
/// timeout. Releasing the last pointer to it cancels all attempts; no callback follows.
class Connector final : public std::enable_shared_from_this<Connector>
{
public:
    using Socket = boost::asio::ip::tcp::socket;

    /// If all addresses fail, the error is "connection refused" if any address has refused.
    using OnDone = std::function<void(const boost::system::error_code&, Socket)>;

    Connector(const boost::asio::any_io_executor&, OnDone);

    void start(const std::string& host, std::uint16_t port, Resolver = systemResolver);

    /// Continues with the other addresses after a connection has proved useless. Returns false if
    /// no address is left.
    bool tryNextAddress();

    [[nodiscard]] bool isResolved() const { return m_isResolved; }

private:
    struct Attempt
    {
        boost::asio::ip::address address;
        std::shared_ptr<Socket> socket;
    };

    void onResolved(const HostAddresses&);
    void onConnected(const std::shared_ptr<Socket>&, const boost::system::error_code&);

    boost::asio::steady_timer m_headStart;
    OnDone m_onDone;
    std::uint16_t m_port = 0;
    std::optional<NameLookup> m_lookup;
    bool m_isResolved = false;
    std::deque<boost::asio::ip::address> m_untried;
    std::list<Attempt> m_attempts;
    boost::system::error_code m_error;
};

} // namespace lightcone::real::support::asio
