#pragma once

#include "engine/real/cluster/admin/health.h"
#include "engine/real/cluster/source/connect.h"

#include <memory>
#include <optional>
#include <string>

namespace lightcone::real::cluster {

/// Polls a cluster's health every second and sends requests, on a thread of its own. The monitor
/// replays no steps, so it also works with nodes of another build.
class ClusterMonitor
{
public:
    struct Report
    {
        std::optional<ClusterHealth> health{}; ///< nullopt before the first response
        bool isRequestPending = false;
        std::string answer{}; ///< the response to the last request
        std::uint64_t round = 0; ///< the number of polls so far
        /// The control address of each member in `health`.
        std::vector<std::string> controlAddresses{};
        std::string whyNoFaults{};
    };

    ClusterMonitor() = default;
    ClusterMonitor(const ClusterMonitor&) = delete;
    ClusterMonitor& operator=(const ClusterMonitor&) = delete;
    virtual ~ClusterMonitor() = default;

    [[nodiscard]] virtual Report report() const = 0;

    /// Sends a request such as "put x 1", unless another request is pending.
    virtual void request(std::string words) = 0;

    /// Returns Report::round without the cost of copying a report.
    [[nodiscard]] virtual std::uint64_t round() const = 0;

    /// Polls immediately instead of waiting for the next second.
    virtual void pollNow() = 0;

    /// Ends the injected faults with these scenario lines. Runs on the calling thread.
    virtual Result<void> endFaults(const std::vector<std::string>& lines) = 0;
};

std::unique_ptr<ClusterMonitor> monitorCluster(const ConnectPlan&);

} // namespace lightcone::real::cluster
