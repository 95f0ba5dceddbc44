#pragma once

#include "engine/explain/incidents/cost_table.h"
#include "views/common/run/worker.h"

namespace lightcone::episodes {

/// Measures the cost table of one incident on another thread.
class CostWorker
{
public:
    CostWorker();

    /// Begins anew, unless it has the same incident of the same trace. nullptr ends the work.
    void ask(const session::Branch&, const incidents::Incident*);

    /// As far as it is known.
    [[nodiscard]] incidents::CostTable table() const;
    [[nodiscard]] bool idle() const { return m_worker.idle(); }

private:
    struct Order
    {
        session::Branch branch{};
        incidents::Incident incident{};
        std::shared_ptr<incidents::CostTable> table{}; ///< guarded by m_mutex; nullptr: no work
    };

    bool work(const Order&);

    Order m_asked;
    mutable std::mutex m_mutex;
    run::Worker<Order> m_worker; ///< last, because its thread uses the rest
};

} // namespace lightcone::episodes
