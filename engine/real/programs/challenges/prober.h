#pragma once

#include "engine/real/programs/challenges/target_checker.h"
#include "engine/real/programs/workloads/clients.h"
#include "engine/real/programs/world/cluster.h"

#include <memory>

namespace lightcone::real::programs {

/// Sends the probes of a checker in rounds, until it has none or the time is over.
class Prober
{
public:
    /// patience: how long the rounds may go on.
    Prober(std::unique_ptr<TargetChecker>, Duration timeout, WorkloadClients&, ProgramCluster&,
           Journal&);

    /// Begins the probes, or goes on with them. Returns whether they are over.
    bool advance();

    /// When advance() has something to do, unless a request ends.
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
