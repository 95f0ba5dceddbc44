#pragma once

#include "engine/trace/event.h"

namespace lightcone::explain::episodes {

/// Chooses the events at which node states are sampled. The choice depends only on the events so
/// far, and the number of samples grows at most linearly with the number of events.
class StateSampler
{
public:
    [[nodiscard]] bool shouldSample(const trace::Event&);

private:
    /// The credit that a sample costs. Each event earns 1.
    static constexpr std::int64_t price = 500;
    static constexpr std::int64_t maxCredit = 1000 * price;

    std::int64_t m_credit = maxCredit;
    Instant m_due{};
    std::optional<Instant> m_recoveredAt;
};

} // namespace lightcone::explain::episodes
