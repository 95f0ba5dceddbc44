#pragma once

#include "engine/scenario/parser/scenario.h"
#include "engine/session/replay/run_prefix.h"
#include "engine/session/replay/skipped_act.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::session {

/// A run that was simulated again without one fault or other act.
struct WhatIfRun
{
    RunPrefix run{}; ///< extends to the end of the original run
    EventId fork{}; ///< the last event shared with the original run
    scenario::parser::Act omitted{}; ///< the first omitted act, with node names
    std::vector<SkippedAct> skipped{};
};

enum class WhatIfError : std::uint8_t {
    NoAct, ///< the event is not an act of this branch
    NotSimulated, ///< the act was done to real nodes, or comes from a log
};

/// Returns why runWithout() cannot succeed, or nullopt if it may. This test is cheap.
std::optional<WhatIfError> whyNoWhatIf(const Branch&, EventId act);

/// Simulates the run again without an act. If the act belongs to a fault, the whole fault is
/// omitted: a crash with its `close`, and all repetitions. Later acts keep their times and hit the
/// same nodes and rules as before, whether they came from the user or from scenario lines. Other
/// later lines of the scenario, such as texts and expectations, are omitted.
Result<WhatIfRun> runWithout(const RunPrefix&, EventId act, const Progress& = {});

struct ResumableRun;

/// Simulates one interval of a run repeatedly, each time as runWithout() does.
class IntervalReplayer
{
public:
    struct Variant
    {
        std::vector<EventId> omitted{}; ///< see ReplayOptions::omitted
        /// Reseeds all randomness at the interval's start; 0 keeps the original seed.
        std::uint64_t seed = 0;
        /// Includes the events before the interval.
        std::uint64_t maxEvents = trace::Trace::maxEvents;
    };

    /// The interval begins just before the Act event `first`, and includes the instant `until`.
    static Result<IntervalReplayer> create(const RunPrefix&, const ResumableRun&, EventId first,
                                           Instant until);

    /// Returns an error if cancelled, or if the run has too many events.
    [[nodiscard]] Result<WhatIfRun> run(const Variant&, const Progress& = {}) const;

private:
    struct ReplayInterval;
    std::shared_ptr<const ReplayInterval> m_interval;
};

/// Adds the what-if to a session as a fork of the branch whose trace is `parent`, and switches to
/// it. Returns false if that branch no longer exists.
bool addWhatIfAsBranch(Session&, const trace::TracePtr& parent, const WhatIfRun&,
                       const std::string& name);

} // namespace lightcone::session
