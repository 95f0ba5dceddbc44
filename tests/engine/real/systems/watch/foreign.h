#pragma once

#include "engine/core/output_file.h"
#include "engine/real/support/process/process.h"
#include "engine/real/systems/connection.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fmt/format.h>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

namespace lightcone::real::systems {

/// Starts servers on loopback as a user would set them up, without Lightcone's launcher.
class Foreign
{
public:
    Foreign()
    {
        auto pattern = (std::filesystem::temp_directory_path() / "lightcone-XXXXXX").string();
        folder = ::mkdtemp(pattern.data());
    }
    Foreign(const Foreign&) = delete;
    Foreign& operator=(const Foreign&) = delete;
    ~Foreign()
    {
        servers.clear();
        std::filesystem::remove_all(folder);
    }

    [[nodiscard]] bool has(const std::string& program) const
    {
        return support::process::findProgram({program}, folder).has_value();
    }

    /// Returns `count` distinct free ports.
    static std::vector<std::uint16_t> ports(std::size_t count)
    {
        IoLoop loop;
        std::vector<std::unique_ptr<Acceptor>> held;
        std::vector<std::uint16_t> numbers;
        while (numbers.size() < count) {
            numbers.push_back(held.emplace_back(Acceptor::open(loop, 0, {}).value())->port());
        }
        return numbers;
    }

    /// Runs a command to its end, and returns its output.
    std::string run(const std::string& command) const
    {
        const auto program = launch(command);
        std::string output;
        for (bool over = false; !over;) {
            over = program->exitStatus().has_value();
            while (const auto line = program->nextLine()) {
                output += *line + "\n";
            }
            auto* waited = program.get();
            support::process::Process::wait({&waited, 1},
                                            over ? Duration{} : std::chrono::seconds(1));
        }
        return output;
    }

    /// Repeats a command until its output contains `text`. Returns false after a minute.
    [[nodiscard]] bool runUntil(const std::string& command, std::string_view text) const
    {
        const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
        for (IoLoop loop; std::chrono::steady_clock::now() < end;
             loop.runOnce(std::chrono::milliseconds(50))) {
            if (run(command).find(text) != std::string::npos) {
                return true;
            }
        }
        return false;
    }

    /// Creates a self-signed certificate NAME.pem and its key NAME.key for 127.0.0.1. The
    /// certificate has no common name, because etcd's gateway rejects clients that have one.
    void certify(const std::string& name) const
    {
        run(fmt::format(
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "
            "/O={0} -addext subjectAltName=IP:127.0.0.1 -keyout {0}.key -out {0}.pem",
            name));
    }

    void startRedis(std::uint16_t port, const std::string& lines, bool isSentinel = false)
    {
        const auto file = fmt::format("{}.conf", port);
        ASSERT_TRUE(writeFile(
            folder / file,
            fmt::format("bind 127.0.0.1\nlogfile {0}.log\nport {0}\n{1}{2}\n", port,
                        isSentinel ? "" : "save \"\"\nrepl-diskless-sync-delay 0\n", lines)));
        servers[port] = launch("redis-server " + file + (isSentinel ? " --sentinel" : ""));
    }

    /// Starts HAProxy, and stores it in `servers` under `port`, its first port. Debian installs
    /// HAProxy outside an ordinary user's PATH.
    void startHaproxy(std::uint16_t port, const std::string& configuration)
    {
        const auto file = fmt::format("{}.cfg", port);
        ASSERT_TRUE(writeFile(folder / file, configuration));
        servers[port] =
            launch((has("haproxy") ? "haproxy" : "/usr/sbin/haproxy") + (" -db -f " + file));
    }

    /// Starts the members e-1, e-2, … with these client ports.
    void startEtcd(const std::vector<std::uint16_t>& clients, const std::string& scheme = "http",
                   const std::string& flags = {})
    {
        const auto peers = ports(clients.size());
        std::string all;
        for (std::size_t i = 0; i < peers.size(); ++i) {
            all += fmt::format("{}e-{}=http://127.0.0.1:{}", i > 0 ? "," : "", i + 1, peers[i]);
        }
        for (std::size_t i = 0; i < peers.size(); ++i) {
            servers[clients[i]] = launch(fmt::format(
                "etcd --name e-{0} --data-dir e-{0} --logger zap --log-outputs e-{0}.log "
                "--listen-client-urls {1}://127.0.0.1:{2} --advertise-client-urls "
                "{1}://127.0.0.1:{2} "
                "--listen-peer-urls http://127.0.0.1:{3} --initial-advertise-peer-urls "
                "http://127.0.0.1:{3} --initial-cluster {4} {5}",
                i + 1, scheme, clients[i], peers[i], all, flags));
        }
    }

    [[nodiscard]] std::string path(const std::string& name) const { return folder / name; }

    static std::string bytesOf(const std::filesystem::path& file)
    {
        std::ostringstream bytes;
        bytes << std::ifstream(file, std::ios::binary).rdbuf();
        return bytes.str();
    }

    std::filesystem::path folder;
    std::map<std::uint16_t, std::unique_ptr<support::process::Process>> servers; ///< by port

private:
    [[nodiscard]] std::unique_ptr<support::process::Process>
    launch(const std::string& command) const
    {
        const auto words = support::process::splitCommand(command).value();
        return support::process::Process::start(
                   support::process::findProgram(words, folder).value())
            .value();
    }
};

} // namespace lightcone::real::systems
