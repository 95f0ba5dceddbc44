#pragma once

#include "engine/core/error.h"
#include "engine/core/ids.h"
#include "engine/core/time.h"
#include "engine/session/live_watch.h"
#include "engine/session/session.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

/// Connecting to real nodes.
namespace lightcone::real::cluster {

/// Manages the nodes' processes on this machine, if this program started them. Called on the
/// session's thread.
class ProcessSupervisor
{
public:
    ProcessSupervisor() = default;
    ProcessSupervisor(const ProcessSupervisor&) = delete;
    ProcessSupervisor& operator=(const ProcessSupervisor&) = delete;
    virtual ~ProcessSupervisor() = default;

    /// Kills the node's process, as a crash would.
    virtual void kill(const std::string& node) = 0;

    /// Starts it again.
    virtual void start(const std::string& node) = 0;
};

/// The nodes' addresses and the credentials.
struct ConnectPlan
{
    std::vector<std::string> addresses{}; ///< control ports; the other members are found through
                                          ///< them
    std::string cluster{}; ///< the expected cluster; empty: any
    std::string caCertificate{}; ///< PEM files; empty: no TLS, on loopback only
    std::string certificate{};
    std::string key{};
    std::string token{}; ///< without TLS, where the nodes require one
    bool fromOldest = true; ///< start with the oldest inputs that the nodes have, otherwise with
                            ///< their current state
    std::shared_ptr<ProcessSupervisor>
        supervisor{}; ///< nullptr: other programs manage the processes
    Duration timeout = std::chrono::seconds(10); ///< time for the first node to answer
    std::string software = "lightcone";
    std::string clusterId{}; ///< of the expected cluster; empty: any
    std::string passphrase{}; ///< of an encrypted key
    session::WatchSettings watch{};
    std::vector<std::string> peers{}; ///< peer ports, if they are given too

    /// If the states of all nodes together are larger, only their status is read.
    std::uint64_t maxStateBytes = 500'000'000;
};

/// Reads a cluster.toml, as `lightcone-node init` writes it for observers and operators. The error
/// names file and line.
Result<ConnectPlan> readConnectPlan(const std::string& path);

/// Why the text is not the address of a control port; empty if it is one.
std::string addressError(std::string_view address);

/// Waits for the first node to answer, then watches its whole cluster. The error gives the reason
/// for each address in one sentence. After the code IncompatibleBuild, a ClusterMonitor still
/// works.
Result<std::unique_ptr<session::Session>> connect(const ConnectPlan&, const Progress&);

/// Whether the plan's key is encrypted, and its passphrase does not open it.
bool needsPassphrase(const ConnectPlan&);

} // namespace lightcone::real::cluster
