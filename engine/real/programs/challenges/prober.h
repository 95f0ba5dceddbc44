#pragma once

#include "engine/real/programs/challenges/target_checker.h"
#include "engine/real/programs/workloads/clients.h"
#include "engine/real/programs/world/cluster.h"

#include <memory>

namespace lightcone::real::programs {

/// Sends a TargetChecker's probes in rounds, until the checker has no more probes or the timeout
/// expires.
class Prober
{
public:
    /// `timeout` limits the time of all rounds together.
    Prober(std::unique_ptr<TargetChecker>, Duration timeout, WorkloadClients&, ProgramCluster&,
           Journal&);

    /// Starts or continues probing. Returns true when probing has finished.
    bool advance();

    /// Returns when advance() next has work to do, unless a request ends earlier.
    [[nodiscard]] Instant due() const { return m_due; }

    [[nodiscard]] const TargetChecker& checker() const { return *m_checker; }

private:
    std::unique_ptr<TargetChecker> m_checker;
    Duration m_timeout;
    WorkloadClients* m_clients;
    ProgramCluster* m_cluster;
    Journal* m_journal;
    EventId m_note{}; ///< the cause of all probes
    std::uint32_t m_rounds = 0;
    Instant m_due = Instant::max();
    Instant m_end{};
    bool m_over = false;
};

} // namespace lightcone::real::programs
