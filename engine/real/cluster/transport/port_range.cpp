#include "engine/real/cluster/transport/port_range.h"

#include "engine/real/cluster/random_seed.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <fcntl.h>
#include <string>
#include <utility>

namespace lightcone::real::cluster {

namespace {

using boost::asio::ip::tcp;

// Ranges start at multiples of a fixed size, so two ranges never overlap partially. They lie below
// the system's ephemeral ports, so no outgoing connection takes the port of a restarting node.
constexpr int lowestBase = 15'000;
constexpr int rangeSize = 200;
constexpr int rangeCount = 80;
constexpr int controlAbove = 100;

enum class Sharing : std::uint8_t { Exclusive, LikeAListener };

bool bindTo(tcp::acceptor& acceptor, int port, Sharing sharing)
{
    boost::system::error_code error;
    acceptor.open(tcp::v4(), error);
    if (!error && sharing == Sharing::LikeAListener) {
        acceptor.set_option(tcp::acceptor::reuse_address(true), error);
    }
    if (!error) {
        acceptor.bind({boost::asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(port)},
                      error);
    }
    return !error;
}

} // namespace

/// Reserves a range by binding its base port, which no node uses. The system lets only one process
/// bind that port, and releases the port however the process ends.
struct PortRange::Reservation
{
    boost::asio::io_context io{};
    tcp::acceptor socket{io};
};

PortRange::PortRange(std::uint16_t base, std::unique_ptr<Reservation> reservation)
    : m_base(base)
    , m_reservation(std::move(reservation))
{
}

PortRange::PortRange(PortRange&&) noexcept = default;
PortRange& PortRange::operator=(PortRange&&) noexcept = default;
PortRange::~PortRange() = default;

Result<PortRange> PortRange::reserve(int count)
{
    if (count < 1 || count >= controlAbove) {
        return fail("expected 1 to 99 nodes, found " + std::to_string(count));
    }
    const auto first = static_cast<int>(randomSeed() % rangeCount);
    for (int i = 0; i < rangeCount; ++i) {
        const int base = lowestBase + rangeSize * ((first + i) % rangeCount);
        auto claim = std::make_unique<Reservation>();
        if (!bindTo(claim->socket, base, Sharing::Exclusive)) {
            continue;
        }
        // Node processes must not inherit this socket, or they would keep the range reserved after
        // this process has ended.
        ::fcntl(claim->socket.native_handle(), F_SETFD, FD_CLOEXEC);
        bool free = true;
        for (int port = base + 1; port <= base + count && free; ++port) {
            tcp::acceptor peer(claim->io);
            tcp::acceptor control(claim->io);
            free = bindTo(peer, port, Sharing::LikeAListener)
                && bindTo(control, port + controlAbove, Sharing::LikeAListener);
        }
        if (free) {
            return PortRange(static_cast<std::uint16_t>(base), std::move(claim));
        }
    }
    return fail("this machine has no " + std::to_string(2 * count) + " consecutive free ports");
}

} // namespace lightcone::real::cluster
