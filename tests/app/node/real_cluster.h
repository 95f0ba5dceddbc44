#pragma once

#include "engine/real/cluster/admin/cluster_file.h"
#include "engine/real/cluster/transport/port_range.h"
#include "engine/real/cluster/transport/transport.h"
#include "engine/real/cluster/wire/address.h"
#include "engine/real/cluster/wire/control.h"
#include "tests/app/node/process.h"
#include "tests/engine/real/cluster/loopback.h"

#include <boost/asio/io_context.hpp>

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <fmt/format.h>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

/// Nodes as separate processes, with real sockets, disks and kills.
namespace lightcone::test {

using node_program::testing::Process;

/// A cluster that `lightcone-node init` made in its own directory. A protocol may have more members
/// than `--nodes` says.
class RealCluster
{
public:
    /// `count` is 0 if `options` set the number of nodes. `sizes` sets the number if the protocol's
    /// parameter is not called `nodes`.
    explicit RealCluster(std::uint32_t count, const std::string& options = "--no-tls",
                         const std::string& sizes = {})
        : m_ports(real::cluster::PortRange::reserve(static_cast<int>(count) + maxOthers).value())
    {
        const auto command =
            fmt::format("{} init {} --dir {} --base-port {} {} > {} 2>&1", LIGHTCONE_NODE_PATH,
                        !sizes.empty()   ? sizes
                            : count == 0 ? ""
                                         : fmt::format("--nodes {}", count),
                        path("cluster"), m_ports.base(), options, path("init"));
        if (std::system(command.c_str()) != 0) {
            throw std::runtime_error("lightcone-node init failed: " + command);
        }
        const auto file =
            real::cluster::readClusterFile(path("cluster/operator/cluster.toml")).value();
        for (const auto& member : file.members) {
            m_names.push_back(member.name);
            addresses.push_back(real::cluster::parseAddress(member.peer).value());
            controls.push_back(real::cluster::parseAddress(member.control).value());
        }
    }

    [[nodiscard]] std::string path(const std::string& name) const
    {
        return (m_directory.path / name).string();
    }

    void start(std::uint32_t node)
    {
        const auto name = nameOf(node);
        const auto before = m_processes.find(node);
        m_textBefore[node] = before == m_processes.end() ? 0 : before->second->output().size();
        m_processes[node] = std::make_unique<Process>(
            std::vector<std::string>{LIGHTCONE_NODE_PATH, "--config",
                                     path("cluster/" + name + "/node.toml")},
            path(name + ".log"));
    }
    void startAll()
    {
        for (std::uint32_t node = 1; node <= addresses.size(); ++node) {
            start(node);
        }
    }

    [[nodiscard]] Process& node(std::uint32_t number) { return *m_processes.at(number); }

    /// Whether the node is ready to serve. Until then, it may miss messages.
    [[nodiscard]] bool serves(std::uint32_t number) const
    {
        const auto text = m_processes.at(number)->output();
        return text.find(" serving ", m_textBefore.at(number)) != std::string::npos;
    }

    /// Kills the node with SIGKILL, and returns when the process has exited.
    void kill(std::uint32_t number)
    {
        node(number).send(SIGKILL);
        node(number).wait();
    }

    /// Returns the end of each node's output, for the message of a failed test.
    [[nodiscard]] std::string shownText() const
    {
        std::string all;
        for (const auto& [number, process] : m_processes) {
            const auto text = process->output();
            constexpr std::size_t maximum = 4000;
            all += fmt::format("--- {} said, at the end:\n{}\n", m_names.at(number - 1),
                               text.substr(text.size() - std::min(text.size(), maximum)));
        }
        return all;
    }

    std::vector<real::cluster::Address> addresses; ///< peer ports
    std::vector<real::cluster::Address> controls;

    /// Returns "n1", or the protocol's name for the node.
    [[nodiscard]] std::string nameOf(std::uint32_t node) const { return m_names.at(node - 1); }

private:
    /// The maximum number of members that parameters do not count, such as coordinators.
    static constexpr int maxOthers = 30;

    real::cluster::PortRange m_ports;
    real::cluster::testing::TemporaryDirectory m_directory;
    std::vector<std::string> m_names; ///< the members' names, in node order
    std::map<std::uint32_t, std::unique_ptr<Process>> m_processes;
    std::map<std::uint32_t, std::size_t> m_textBefore; ///< output size of the node's earlier runs
};

/// Injects a fault through a node's control port. Returns an empty text on success, or else the
/// reason for the rejection.
inline std::string injectFault(boost::asio::io_context& io, const real::cluster::Address& control,
                               const std::string& token, const real::cluster::Fault& what,
                               const std::string& line)
{
    struct Inbox final : real::cluster::FrameReceiver
    {
        Result<void> onFrame(real::cluster::FrameKind, BytesView body) override
        {
            const auto word = real::cluster::readNodeMessage(body);
            if (!word) {
                return word.error();
            }
            if (const auto* denied = std::get_if<real::cluster::CommandRejected>(&*word)) {
                answer = denied->why;
            } else if (std::holds_alternative<real::cluster::CommandAccepted>(*word)) {
                answer = "";
            }
            return {};
        }
        void onClosed(const std::string& why) override
        {
            if (!answer) {
                answer = "closed: " + why;
            }
        }
        std::optional<std::string> answer;
    };
    const auto ear = std::make_shared<Inbox>();
    real::cluster::ConnectionPtr open;
    real::cluster::Dial::Plan plan;
    plan.address = control;
    plan.hello.purpose = real::cluster::Purpose::Control;
    plan.hello.token = token;
    const auto dial = real::cluster::Dial::start(
        io.get_executor(), plan,
        [&](const real::cluster::ConnectionPtr& connection, const real::cluster::Welcome&) {
            open = connection;
            connection->send(real::cluster::FrameKind::Control,
                             real::cluster::toBody(real::cluster::ExplorerMessage(
                                 real::cluster::InjectFault{1, what, line})));
            return ear;
        },
        [&](const std::string& why, std::optional<real::cluster::Rejection>) {
            ear->answer = why;
        });
    if (!real::cluster::testing::runUntil(
            io, [&] { return ear->answer.has_value(); }, std::chrono::seconds(5))) {
        return "no answer";
    }
    if (open) {
        open->close("said");
    }
    return *ear->answer;
}

} // namespace lightcone::test
