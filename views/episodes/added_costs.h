#pragma once

#include "engine/episodes/total_cost.h"
#include "engine/session/session.h"
#include "views/run/worker.h"

#include <map>

namespace lightcone::episodes {

/// Finds what each of several faults has added to their joint cost. It repeats the simulation once
/// without each of them, on another thread.
class AddedCosts
{
public:
    /// A longer run is repeated only when the user asks for a what-if.
    static constexpr std::uint64_t mostEvents = 500'000;
    static constexpr std::size_t mostFaults = 8;

    AddedCosts();

    /// Forgets the results, unless the branch and the acts are the same as before.
    void ask(const session::Branch&, std::vector<EventId> acts);

    /// Nothing while it is not known.
    [[nodiscard]] std::optional<TotalCost> without(EventId act) const;
    [[nodiscard]] bool idle() const { return m_worker.idle(); }

private:
    struct Order
    {
        session::Branch branch{};
        std::vector<EventId> acts{};
        std::shared_ptr<std::map<EventId, TotalCost>> results{}; ///< guarded by m_mutex
    };

    bool work(Order&);

    Order m_asked;
    mutable std::mutex m_mutex;
    run::Worker<Order> m_worker; ///< last, because its thread uses the rest
};

} // namespace lightcone::episodes
