#pragma once

#include "engine/real/cluster/clocks.h"
#include "engine/real/cluster/storage/filesystem.h"
#include "tests/engine/real/cluster/loopback.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include <chrono>
#include <cstdlib>
#include <stdexcept>
#include <string>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

namespace lightcone::bench {

/// Measures the highest throughput that this machine allows for one client. A client, a leader and
/// a follower run in three processes, which only forward the same bytes and sync them to disk.
class BareCluster
{
public:
    static double putsPerSecond(Duration lasts, std::size_t valueBytes)
    {
        BareCluster cluster(valueBytes);
        return cluster.measure(lasts);
    }

private:
    using Socket = boost::asio::ip::tcp::socket;
    static constexpr std::size_t fileBytes = std::size_t{16} << 20;

    explicit BareCluster(std::size_t valueBytes)
        : m_bytes(valueBytes + 1, 'v')
    {
    }

    double measure(Duration lasts)
    {
        auto clients = connected();
        auto peers = connected();
        const auto follower = ::fork();
        if (follower == 0) {
            clients.first.close();
            peers.first.close();
            serve("follower", peers.second, nullptr);
        }
        const auto leader = ::fork();
        if (leader == 0) {
            clients.first.close();
            serve("leader", clients.second, &peers.first);
        }
        clients.second.close();
        peers.first.close();
        const auto put = [&] {
            if (!send(clients.first) || !receive(clients.first)) {
                throw std::runtime_error("the bare leader does not answer");
            }
        };
        put(); // The files are ready after the first response.
        double puts = 0;
        for (const auto end = real::cluster::steadyNow() + lasts; real::cluster::steadyNow() < end;
             ++puts) {
            put();
        }
        clients.first.close();
        ::waitpid(leader, nullptr, 0);
        ::waitpid(follower, nullptr, 0);
        return puts / std::chrono::duration<double>(lasts).count();
    }

    std::pair<Socket, Socket> connected()
    {
        using boost::asio::ip::tcp;
        tcp::acceptor acceptor(m_io, {boost::asio::ip::address_v4::loopback(), 0});
        Socket dialed(m_io);
        dialed.connect(acceptor.local_endpoint());
        auto accepted = acceptor.accept();
        dialed.set_option(tcp::no_delay(true));
        accepted.set_option(tcp::no_delay(true));
        return {std::move(dialed), std::move(accepted)};
    }

    /// Serves requests, and ends the process when `asker` closes its connection.
    [[noreturn]] void serve(const std::string& name, Socket& asker, Socket* follower)
    {
        const auto file = real::cluster::posixFilesystem().create(m_directory.path / name);
        // Write page by page: after one large write, the kernel would write back large pieces.
        const std::string page(4096, '\0');
        bool works = file.has_value();
        for (std::size_t position = 0; works && position < fileBytes; position += page.size()) {
            works = (*file)->writeAt(position, page).has_value();
        }
        for (std::size_t position = 0; works; position += m_bytes.size()) {
            works = receive(asker) && (follower == nullptr || send(*follower))
                && (*file)->writeAt(position % fileBytes, m_bytes) && (*file)->sync()
                && (follower == nullptr || receive(*follower)) && send(asker);
        }
        std::_Exit(0);
    }

    bool send(Socket& socket)
    {
        boost::system::error_code error;
        boost::asio::write(socket, boost::asio::buffer(m_bytes), error);
        return !error;
    }

    bool receive(Socket& socket)
    {
        boost::system::error_code error;
        boost::asio::read(socket, boost::asio::buffer(m_bytes), error);
        return !error;
    }

    real::cluster::testing::TemporaryDirectory m_directory;
    boost::asio::io_context m_io;
    std::string m_bytes;
};

} // namespace lightcone::bench
