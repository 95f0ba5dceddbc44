#pragma once

#include "engine/explain/incidents/cost_table.h"
#include "views/common/run/worker.h"

namespace lightcone::panels::episodes {

/// Measures the cost table of one incident on another thread.
class CostWorker
{
public:
    CostWorker();

    /// Starts to measure the incident, unless the same incident of the same trace was already
    /// requested. nullptr cancels the work.
    void requestTable(const session::Branch&, const explain::incidents::Incident*);

    /// Returns the table, as far as it has been measured.
    [[nodiscard]] explain::incidents::CostTable table() const;
    [[nodiscard]] bool idle() const { return m_worker.idle(); }

private:
    struct CostJob
    {
        session::Branch branch{};
        explain::incidents::Incident incident{};
        std::shared_ptr<explain::incidents::CostTable>
            table{}; ///< guarded by m_mutex; nullptr: no work
    };

    bool runJob(const CostJob&);

    CostJob m_lastJob;
    mutable std::mutex m_mutex;
    common::run::Worker<CostJob> m_worker; ///< last, because its thread uses the other members
};

} // namespace lightcone::panels::episodes
