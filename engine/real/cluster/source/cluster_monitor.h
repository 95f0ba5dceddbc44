#pragma once

#include "engine/real/cluster/admin/health.h"
#include "engine/real/cluster/source/connect.h"

#include <memory>
#include <optional>
#include <string>

namespace lightcone::real::cluster {

/// Asks a cluster for its health every second, and sends requests, on a thread of its own. It
/// repeats no steps, so it also works with nodes of another build.
class ClusterMonitor
{
public:
    struct Report
    {
        std::optional<ClusterHealth> health{}; ///< nothing before the first answer
        bool isRequestPending = false; ///< a request is under way
        std::string answer{}; ///< to the last request
        std::uint64_t round = 0; ///< counts the healths
        std::vector<std::string> controlAddresses{}; ///< where each of its members is reached
        std::string whyNoFaults{};
    };

    ClusterMonitor() = default;
    ClusterMonitor(const ClusterMonitor&) = delete;
    ClusterMonitor& operator=(const ClusterMonitor&) = delete;
    virtual ~ClusterMonitor() = default;

    [[nodiscard]] virtual Report report() const = 0;

    /// Sends a request such as "put x 1", unless one is under way.
    virtual void request(std::string words) = 0;

    /// Report::round, without the cost of a report.
    [[nodiscard]] virtual std::uint64_t round() const = 0;

    /// Asks again without waiting for the second to pass.
    virtual void pollNow() = 0;

    /// Ends the injected faults that have these lines, on the calling thread.
    virtual Result<void> endFaults(const std::vector<std::string>& lines) = 0;
};

std::unique_ptr<ClusterMonitor> monitorCluster(const ConnectPlan&);

} // namespace lightcone::real::cluster
