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

    /// Restarts the node's process.
    virtual void start(const std::string& node) = 0;
};

/// The nodes' addresses and the credentials.
struct ConnectPlan
{
    /// Control addresses of some members. The other members are discovered through them.
    std::vector<std::string> addresses{};
    std::string cluster{}; ///< the expected cluster; empty for any
    std::string caCertificate{}; ///< paths of PEM files; empty for no TLS (loopback only)
    std::string certificate{};
    std::string key{};
    std::string token{}; ///< without TLS, where the nodes require one
    /// True to start with the oldest inputs that the nodes have, false to start with their current
    /// state.
    bool fromOldest = true;
    std::shared_ptr<ProcessSupervisor>
        supervisor{}; ///< nullptr if other programs manage the processes
    Duration timeout = std::chrono::seconds(10); ///< for the first node's response
    std::string software = "lightcone";
    std::string clusterId{}; ///< the expected cluster's id; empty for any
    std::string passphrase{}; ///< for an encrypted key
    session::WatchSettings watch{};
    std::vector<std::string> peers{}; ///< peer addresses, if the user has also given any

    /// If the total size of all nodes' states exceeds this, the explorer only polls the nodes'
    /// status.
    std::uint64_t maxStateBytes = 500'000'000;
};

/// Reads a cluster.toml, as `lightcone-node init` writes it for observers and operators. The error
/// names file and line.
Result<ConnectPlan> readConnectPlan(const std::string& path);

/// Returns why the text is not a valid control address, or an empty string if it is valid.
std::string addressError(std::string_view address);

/// Waits for the first node to respond, and returns a session that watches the node's whole
/// cluster. The error gives the reason for each address in one sentence. If the error's code is
/// IncompatibleBuild, a ClusterMonitor still works.
Result<std::unique_ptr<session::Session>> connect(const ConnectPlan&, const Progress&);

/// Returns true if the plan's key is encrypted and the plan's passphrase does not decrypt it.
bool needsPassphrase(const ConnectPlan&);

} // namespace lightcone::real::cluster
