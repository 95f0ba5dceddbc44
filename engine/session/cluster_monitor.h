#pragma once

#include "engine/live/health.h"
#include "engine/session/connect.h"

#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

namespace lightcone::session {

using live::ageText;
using live::ClusterHealth;
using live::MemberHealth;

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

    explicit ClusterMonitor(const ConnectPlan&);
    ClusterMonitor(const ClusterMonitor&) = delete;
    ClusterMonitor& operator=(const ClusterMonitor&) = delete;
    ~ClusterMonitor();

    [[nodiscard]] Report report() const;

    /// Sends a request such as "put x 1", unless one is under way.
    void request(std::string words);

private:
    void work(const ConnectPlan&);

    mutable std::mutex m_mutex;
    std::condition_variable m_wake;
    Report m_report;
    std::string m_request;
    bool m_stopping = false;
    std::thread m_thread;
};

} // namespace lightcone::session
