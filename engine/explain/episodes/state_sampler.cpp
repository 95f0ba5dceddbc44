#include "engine/explain/episodes/state_sampler.h"

#include <algorithm>

namespace lightcone::explain::episodes {

bool StateSampler::shouldSample(const trace::Event& event)
{
    using namespace std::chrono_literals;
    using trace::Kind;
    m_credit = std::min(m_credit + 1, maxCredit);
    if (event.kind == Kind::Restart || event.kind == Kind::Resume || event.kind == Kind::Heal
        || event.kind == Kind::Rule || event.kind == Kind::Link) {
        m_recoveredAt = event.at;
        m_due = event.at + 1ms;
        return false;
    }
    // Routine samples leave half of the credit for the frequent samples that time a catch-up.
    const bool isRoutine =
        event.kind != Kind::Act && (!m_recoveredAt || event.at - *m_recoveredAt > 1s);
    if ((event.at < m_due && event.kind != Kind::Act)
        || m_credit < (isRoutine ? maxCredit / 2 : price)) {
        return false;
    }
    m_credit -= price;
    const Duration gap = isRoutine || !m_recoveredAt ? 100ms : (event.at - *m_recoveredAt) / 8;
    m_due = event.at + std::clamp<Duration>(gap, 2ms, 100ms);
    return true;
}

} // namespace lightcone::explain::episodes
