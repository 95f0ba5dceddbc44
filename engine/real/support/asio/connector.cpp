#include "engine/real/support/asio/connector.h"

#include <algorithm>
#include <utility>

namespace lightcone::real::support::asio {

Connector::Connector(const boost::asio::any_io_executor& executor, OnDone onDone)
    : m_headStart(executor)
    , m_onDone(std::move(onDone))
{
}

void Connector::start(const std::string& host, std::uint16_t port, Resolver resolver)
{
    m_port = port;
    boost::system::error_code notNumeric;
    if (const auto address = boost::asio::ip::make_address(host, notNumeric); !notNumeric) {
        onResolved({{address}});
        return;
    }
    m_lookup.emplace(m_headStart.get_executor(), host, resolver,
                     [this](const HostAddresses& found) { shared_from_this()->onResolved(found); });
}

void Connector::onResolved(const HostAddresses& found)
{
    m_lookup.reset();
    m_isResolved = !found.error;
    // IPv6 and IPv4 alternate, because a whole family may be unreachable (RFC 8305 §4).
    for (auto rest = found.addresses; !rest.empty();) {
        auto next = std::ranges::find_if(rest, [this](const auto& each) {
            return m_untried.empty() || each.is_v6() != m_untried.back().is_v6();
        });
        next = next == rest.end() ? rest.begin() : next;
        m_untried.push_back(*next);
        rest.erase(next);
    }
    if (!tryNextAddress()) {
        m_onDone(found.error, Socket(m_headStart.get_executor()));
    }
}

bool Connector::tryNextAddress()
{
    if (m_untried.empty()) {
        return false;
    }
    const auto socket = std::make_shared<Socket>(m_headStart.get_executor());
    m_attempts.push_back({m_untried.front(), socket});
    m_untried.pop_front();
    socket->async_connect(
        {m_attempts.back().address, m_port},
        [this, weak = std::weak_ptr(socket)](const boost::system::error_code& error) {
            if (const auto attempted = weak.lock()) {
                shared_from_this()->onConnected(attempted, error);
            }
        });
    if (!m_untried.empty()) {
        m_headStart.expires_after(headStart);
        m_headStart.async_wait(
            [this, weak = std::weak_ptr(socket)](const boost::system::error_code& cancelled) {
                if (!cancelled && !weak.expired()) {
                    tryNextAddress();
                }
            });
    }
    return true;
}

void Connector::onConnected(const std::shared_ptr<Socket>& socket,
                            const boost::system::error_code& error)
{
    std::erase_if(m_attempts, [&](const Attempt& each) { return each.socket == socket; });
    if (!error) {
        m_headStart.cancel();
        for (const auto& slower : std::exchange(m_attempts, {})) {
            m_untried.push_back(slower.address);
        }
        m_onDone(error, std::move(*socket));
        return;
    }
    m_error = m_error == boost::asio::error::connection_refused ? m_error : error;
    if (!tryNextAddress() && m_attempts.empty()) {
        m_onDone(m_error, Socket(m_headStart.get_executor()));
    }
}

} // namespace lightcone::real::support::asio
