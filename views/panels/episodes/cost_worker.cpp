#include "views/panels/episodes/cost_worker.h"

namespace lightcone::panels::episodes {

CostWorker::CostWorker()
    : m_worker([this](const CostJob& order) { return runJob(order); })
{
}

void CostWorker::requestTable(const session::Branch& branch,
                              const explain::incidents::Incident* incident)
{
    if (incident == nullptr ? !m_lastJob.table
                            : m_lastJob.table && branch.trace == m_lastJob.branch.trace
                && shareCostTable(*incident, m_lastJob.incident)) {
        return;
    }
    m_lastJob = incident != nullptr
        ? CostJob{branch, *incident, std::make_shared<explain::incidents::CostTable>()}
        : CostJob{};
    m_worker.submit(m_lastJob);
}

explain::incidents::CostTable CostWorker::table() const
{
    const std::scoped_lock lock(m_mutex);
    return m_lastJob.table ? *m_lastJob.table : explain::incidents::CostTable{};
}

bool CostWorker::runJob(const CostJob& order)
{
    if (!order.table) {
        return false;
    }
    const auto publish = [&](const explain::incidents::CostTable& table) {
        const std::scoped_lock lock(m_mutex);
        *order.table = table;
    };
    Progress progress;
    progress.cancelled = [this] { return m_worker.isSuperseded(); };
    publish(explain::incidents::costTableOf(session::RunPrefix::from(order.branch), order.incident,
                                            progress, publish));
    return false;
}

} // namespace lightcone::panels::episodes
