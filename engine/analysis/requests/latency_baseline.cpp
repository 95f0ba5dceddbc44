#include "engine/analysis/requests/latency_baseline.h"

namespace lightcone::analysis::requests {

LatencyBaseline::LatencyBaseline(const trace::RunInfo& about)
    : m_seesTimes(trace::capabilitiesOf(about).seesTimes)
{
    // Allow two round trips between regions. Even without a fault, both the client and a node that
    // its request needs may be far away.
    for (const auto& region : about.regions) {
        for (const auto latency : region.latencies) {
            m_margin =
                std::max(m_margin, 4 * std::clamp<Duration>(latency, {}, std::chrono::hours(24)));
        }
    }
}

/// Samples a successful request. All samples come from one interval without faults, and are never
/// replaced. So neither an overload nor the aftermath of a fault becomes the baseline.
void LatencyBaseline::observeSuccess(const Request& success, const FaultConditions& conditions)
{
    m_firstSuccess = m_firstSuccess.value_or(success.ended);
    auto& samples = isEarly(success) ? m_earlySamples : m_samples;
    if (!samples.isFull() && conditions.isFaultFreeSince(m_firstSampleAt.value_or(success.begun))) {
        m_firstSampleAt = m_firstSampleAt.value_or(success.begun);
        samples.add(success.ended - success.triedAt);
    }
}

/// Returns the baseline latency. Early requests may have waited for the cluster to start, so they
/// are used only if a fault occurred before there was any other sample.
Duration LatencyBaseline::value(const FaultConditions& conditions) const
{
    return m_samples.value() > Duration::zero() || conditions.empty() ? m_samples.value()
                                                                      : m_earlySamples.value();
}

Duration LatencyBaseline::slowThreshold(const FaultConditions& conditions,
                                        Duration outageThreshold) const
{
    using namespace std::chrono_literals;
    if (!m_seesTimes) {
        return Duration::max();
    }
    const auto baseline = value(conditions);
    const auto limit = baseline > Duration::zero() ? baseline + std::max(baseline, m_margin)
        : conditions.empty()                       ? 10 * outageThreshold
                                                   : 2 * m_margin;
    const Duration unit = limit < 1s ? 1ms : limit < 10s ? 100ms : 1s;
    return (limit + unit - 1ns) / unit * unit;
}

} // namespace lightcone::analysis::requests
