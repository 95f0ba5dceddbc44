#pragma once

#include "engine/analysis/requests/availability.h"
#include "engine/analysis/requests/conditions.h"

namespace lightcone::analysis::requests {

/// How long a request takes when nothing is wrong, and from which latency a request is slow.
/// README.md has the definitions.
class LatencyBaseline
{
public:
    explicit LatencyBaseline(const trace::RunInfo&);

    void observeSuccess(const Request&, const FaultConditions&);

    /// Returns zero if the baseline is unknown.
    [[nodiscard]] Duration value(const FaultConditions&) const;
    [[nodiscard]] Duration slowThreshold(const FaultConditions&, Duration outageThreshold) const;

    /// Returns true if the request was submitted before the run's first success.
    [[nodiscard]] bool isEarly(const Request& request) const
    {
        return !m_firstSuccess || request.submittedAt < *m_firstSuccess;
    }

private:
    bool m_seesTimes;
    Duration m_margin = OutageDetector::minOutageThreshold;
    RecentMedian<25> m_samples;
    RecentMedian<25> m_earlySamples;
    std::optional<Instant> m_firstSuccess;
    std::optional<Instant> m_firstSampleAt; ///< when the first sampled request began
};

} // namespace lightcone::analysis::requests
