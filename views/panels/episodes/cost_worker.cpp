#include "views/panels/episodes/cost_worker.h"

namespace lightcone::panels::episodes {

CostWorker::CostWorker()
    : m_worker([this](const Order& order) { return work(order); })
{
}

void CostWorker::ask(const session::Branch& branch, const explain::incidents::Incident* incident)
{
    if (incident == nullptr ? !m_asked.table
                            : m_asked.table && branch.trace == m_asked.branch.trace
                && shareCostTable(*incident, m_asked.incident)) {
        return;
    }
    m_asked = incident != nullptr
        ? Order{branch, *incident, std::make_shared<explain::incidents::CostTable>()}
        : Order{};
    m_worker.order(m_asked);
}

explain::incidents::CostTable CostWorker::table() const
{
    const std::scoped_lock lock(m_mutex);
    return m_asked.table ? *m_asked.table : explain::incidents::CostTable{};
}

bool CostWorker::work(const Order& order)
{
    if (!order.table) {
        return false;
    }
    const auto publish = [&](const explain::incidents::CostTable& table) {
        const std::scoped_lock lock(m_mutex);
        *order.table = table;
    };
    Progress progress;
    progress.cancelled = [this] { return m_worker.isStale(); };
    publish(explain::incidents::costTableOf(session::RunPrefix::from(order.branch), order.incident,
                                            progress, publish));
    return false;
}

} // namespace lightcone::panels::episodes
