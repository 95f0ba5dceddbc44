#pragma once

#include "engine/real/cluster/transport/port_range.h"
#include "tests/app/node/real_cluster.h"
#include "tests/bench/etcd_client.h"

#include <boost/asio/io_context.hpp>

#include <chrono>
#include <fmt/format.h>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::bench {

// etcd and Lightcone use the same timeouts. etcd counts in heartbeats, and requires at least five
// per election timeout. For a timeout T, it draws between T / heartbeat and 2 T / heartbeat - 1
// heartbeats.
constexpr auto electionTimeout = std::chrono::milliseconds(150);
constexpr auto heartbeat = std::chrono::milliseconds(30);
constexpr auto longestTimeout = 2 * electionTimeout - heartbeat;

/// Three etcd members.
class Etcd
{
public:
    Etcd()
    {
        const auto base = m_ports.base();
        std::string all;
        for (std::uint32_t i = 0; i < 3; ++i) {
            m_clients.push_back({"127.0.0.1", static_cast<std::uint16_t>(base + 1 + i)});
            m_peers.push_back({"127.0.0.1", static_cast<std::uint16_t>(base + 101 + i)});
            all += fmt::format("{}e{}=http://{}", i == 0 ? "" : ",", i, m_peers[i].text());
        }
        m_all = all;
        m_processes.resize(3);
        for (std::uint32_t i = 0; i < 3; ++i) {
            start(i);
        }
    }

    void start(std::uint32_t i)
    {
        const auto client = "http://" + m_clients[i].text();
        const auto peer = "http://" + m_peers[i].text();
        m_processes[i] = std::make_unique<test::Process>(
            std::vector<std::string>{"/usr/bin/etcd",
                                     "--name",
                                     fmt::format("e{}", i),
                                     "--data-dir",
                                     (m_directory.path / fmt::format("e{}", i)).string(),
                                     "--listen-client-urls",
                                     client,
                                     "--advertise-client-urls",
                                     client,
                                     "--listen-peer-urls",
                                     peer,
                                     "--initial-advertise-peer-urls",
                                     peer,
                                     "--initial-cluster",
                                     m_all,
                                     "--initial-cluster-state",
                                     "new",
                                     "--heartbeat-interval",
                                     std::to_string(heartbeat.count()),
                                     "--election-timeout",
                                     std::to_string(electionTimeout.count()),
                                     "--logger",
                                     "zap",
                                     "--log-level",
                                     "error"},
            (m_directory.path / "log").string());
    }

    void kill(std::uint32_t i)
    {
        m_processes[i]->send(SIGKILL);
        m_processes[i]->wait();
    }

    [[nodiscard]] const std::vector<real::cluster::Address>& addresses() const { return m_clients; }

    std::shared_ptr<EtcdConnection> connect(boost::asio::io_context& io, std::uint32_t i)
    {
        auto connection = std::make_shared<EtcdConnection>(io);
        try {
            connection->open(m_clients[i]);
        } catch (const std::exception&) {
            return nullptr;
        }
        return connection;
    }

    /// Waits until there is a leader, and returns its index.
    std::uint32_t leader(boost::asio::io_context& io)
    {
        std::optional<std::uint32_t> found;
        real::cluster::testing::runUntil(
            io,
            [&] {
                for (std::uint32_t i = 0; i < 3 && !found; ++i) {
                    const auto connection = connect(io, i);
                    if (!connection) {
                        continue;
                    }
                    bool answered = false;
                    connection->call("/etcdserverpb.Maintenance/Status", {}, [&](BytesView reply) {
                        answered = true;
                        if (EtcdConnection::leads(reply)) {
                            found = i;
                        }
                    });
                    real::cluster::testing::runUntil(
                        io, [&] { return answered; }, std::chrono::milliseconds(500));
                    connection->close();
                }
                return found.has_value();
            },
            std::chrono::seconds(20));
        if (!found) {
            throw std::runtime_error("etcd finds no leader; is etcd installed?");
        }
        return *found;
    }

private:
    real::cluster::PortRange m_ports = real::cluster::PortRange::reserve(3).value();
    real::cluster::testing::TemporaryDirectory m_directory;
    std::vector<real::cluster::Address> m_clients;
    std::vector<real::cluster::Address> m_peers;
    std::string m_all;
    std::vector<std::unique_ptr<test::Process>> m_processes;
};

} // namespace lightcone::bench
