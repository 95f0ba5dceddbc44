#pragma once

#include "engine/analysis/metrics/state_metrics.h"
#include "engine/session/replay/run_prefix.h"

#include <array>
#include <string>
#include <vector>

namespace lightcone::explain::compare {

/// Two runs over the same span of time.
struct AlignedRuns
{
    std::array<session::RunPrefix, 2> runs{};

    /// Where each had ended before. Before `to`: it was simulated further. After `to`: it was cut,
    /// because the other one cannot go on.
    std::array<Instant, 2> endedAt{};

    /// The last event of their common past. None unless they have the same settings and parted
    /// after their start.
    EventId fork{};
    Instant from{}; ///< the fork, or else the start of the time that both have
    Instant to{};
    bool overlap = true; ///< otherwise they share no time, or know none; each is whole

    [[nodiscard]] bool sameProtocol() const
    {
        return runs[0].trace().about().card.id == runs[1].trace().about().card.id;
    }

    /// The last event of a run that is not measured.
    [[nodiscard]] EventId lastEventBeforeRange(std::size_t side) const;
};

/// Simulates the shorter run up to the end of the longer one. If it cannot go on, the longer one
/// is cut. The error says that this was cancelled.
Result<AlignedRuns> alignRuns(session::RunPrefix left, session::RunPrefix right,
                              const Progress& = {});

/// The settings in which two runs of one protocol differ: "seed", "preVote", "latency".
std::vector<std::string> settingsThatDiffer(const trace::RunInfo&, const trace::RunInfo&);

/// The figures that need the nodes' states. Slow, because a simulation is repeated for them.
analysis::metrics::StateMetrics measureStates(const AlignedRuns&, std::size_t side,
                                              const Progress& = {});

} // namespace lightcone::explain::compare
