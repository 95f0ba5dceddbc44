#pragma once

#include "engine/analysis/requests/request_analysis.h"
#include "engine/core/progress.h"
#include "engine/explain/episodes/episode.h"
#include "engine/explain/incidents/impact.h"
#include "engine/render/drawing/vocabulary.h"

namespace lightcone::explain::incidents {

/// Requests that spent the largest part of their time within a range on the same wait.
struct WaitGroup
{
    static constexpr std::size_t maxExamples = 6;

    std::uint64_t count = 0;
    std::uint64_t errors = 0;
    Duration median{}; ///< of their whole latencies
    std::string label{}; ///< the wait of the first example; empty: neither slow nor failed
    std::vector<analysis::requests::Request> examples{}; ///< the slowest first
};

struct RangeSummary
{
    Impact impact{}; ///< of the requests that ended in the range
    /// Each request that was under way in the range is in one. The largest comes first, and the one
    /// without a label last.
    std::vector<WaitGroup> groups{};
};

/// Grows the analysis to `last`; the run ends at `now`. The result is incomplete if cancelled.
RangeSummary summarizeRange(analysis::requests::RequestAnalysis&, EventId last, Instant now,
                            Instant from, Instant to, const render::Vocabulary&,
                            const Progress& = {});

/// What clients met in a whole run.
struct RunImpact
{
    Impact impact{};
    Duration slowAfter{};
    episodes::EpisodeLog episodeLog{}; ///< only its outages, and its slow and stale answers
};

/// Pass the `slowAfter` of the run that this one is compared with. Finding it takes a whole
/// Analysis, so that is also faster.
RunImpact runImpactOf(const trace::Trace&, Instant now, std::optional<Duration> slowAfter);

/// The heading and the cell that a cost table has for this figure: "outage", "3.3 s".
std::pair<std::string, std::string> metricText(const Impact&, ImpactMetric, const trace::RunInfo&,
                                               const render::Vocabulary&);

} // namespace lightcone::explain::incidents
