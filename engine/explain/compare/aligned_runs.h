#pragma once

#include "engine/analysis/metrics/state_metrics.h"
#include "engine/session/replay/run_prefix.h"

#include <array>
#include <string>
#include <vector>

namespace lightcone::explain::compare {

/// Two runs that were extended or truncated to cover the same time range.
struct AlignedRuns
{
    std::array<session::RunPrefix, 2> runs{};

    /// The original end of each run. A run that ended before `to` was simulated further. A run that
    /// ended after `to` was truncated, because the other run cannot be extended.
    std::array<Instant, 2> endedAt{};

    /// The last event that both runs share. Set only if the runs have the same settings and
    /// diverged after their start.
    EventId fork{};
    Instant from{}; ///< the time of the fork, or else the start of the time that both runs cover
    Instant to{};
    /// False if the runs share no time or have no timestamps; both then stay whole.
    bool overlap = true;
    /// True if both runs end with a choice of manual stepping, and were therefore left unchanged.
    bool areStepped = false;

    [[nodiscard]] bool sameProtocol() const
    {
        return runs[0].trace().about().card.id == runs[1].trace().about().card.id;
    }

    /// Returns the last event of the given run that precedes the measured range.
    [[nodiscard]] EventId lastEventBeforeRange(std::size_t side) const;
};

/// Simulates the shorter run up to the end of the longer run. If the shorter run cannot be
/// extended, truncates the longer run instead. Returns an error if cancelled.
Result<AlignedRuns> alignRuns(session::RunPrefix left, session::RunPrefix right,
                              const Progress& = {});

/// Like alignRuns(), but leaves two runs whole if both end with a choice of manual stepping. To
/// extend such a run would deliver messages that the user has not chosen.
Result<AlignedRuns> alignUnlessStepped(session::RunPrefix left, session::RunPrefix right,
                                       const Progress& = {});

/// Returns the names of the settings that differ between two runs of one protocol, such as "seed",
/// "preVote" or "latency".
std::vector<std::string> settingsThatDiffer(const trace::RunInfo&, const trace::RunInfo&);

/// Computes the metrics that need the nodes' states. Slow, because it repeats the simulation.
analysis::metrics::StateMetrics measureStates(const AlignedRuns&, std::size_t side,
                                              const Progress& = {});

} // namespace lightcone::explain::compare
