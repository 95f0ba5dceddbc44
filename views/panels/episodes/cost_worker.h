#pragma once

#include "engine/explain/incidents/cost_table.h"
#include "views/common/run/worker.h"

namespace lightcone::panels::episodes {

/// Measures the cost table of one incident on another thread.
class CostWorker
{
public:
    CostWorker();

    /// Begins anew, unless it has the same incident of the same trace. nullptr ends the work.
    void requestTable(const session::Branch&, const explain::incidents::Incident*);

    /// As far as it is known.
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
    common::run::Worker<CostJob> m_worker; ///< last, because its thread uses the rest
};

} // namespace lightcone::panels::episodes
