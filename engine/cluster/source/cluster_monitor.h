#pragma once

#include "engine/cluster/admin/health.h"
#include "engine/cluster/source/connect.h"

#include <memory>
#include <optional>
#include <string>

namespace lightcone::session {

using cluster::ClusterHealth;
using cluster::MemberHealth;

/// Asks a cluster for its health every second, and sends requests, on a thread of its own. It
/// repeats no steps, so it also works with nodes of another build.
class ClusterMonitor
{
public:
    struct Report
    {
        std::optional<ClusterHealth> health{}; ///< nothing before the first answer
        bool asking = false; ///< a request is under way
        std::string answer{}; ///< to the last request
    };

    ClusterMonitor() = default;
    ClusterMonitor(const ClusterMonitor&) = delete;
    ClusterMonitor& operator=(const ClusterMonitor&) = delete;
    virtual ~ClusterMonitor() = default;

    [[nodiscard]] virtual Report report() const = 0;

    /// Sends a request such as "put x 1", unless one is under way.
    virtual void request(std::string words) = 0;
};

std::unique_ptr<ClusterMonitor> monitorCluster(const ConnectPlan&);

} // namespace lightcone::session
