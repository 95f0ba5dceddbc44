#pragma once

#include "engine/scenario/parser/scenario.h"
#include "engine/session/replay/run_prefix.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace lightcone::session {

/// A later act that the run without the fault has no use for.
struct SkippedAct
{
    EventId act{}; ///< in the run as it was
    Instant at{};
    std::string line{}; ///< with the names of its nodes
    std::string why{}; ///< "n4 has not crashed"
};

/// A run that was simulated again without one act.
struct WhatIfRun
{
    RunPrefix run{}; ///< up to the end of the run as it was
    EventId fork{}; ///< the last event that both share
    scenario::parser::Act omitted{}; ///< with the names of its nodes
    std::vector<SkippedAct> skipped{};
};

enum class WhatIfError : std::uint8_t {
    NoAct, ///< the event is no act of this branch
    NotSimulated, ///< it was done to real nodes, or is known from a log
};

/// Nothing if runWithout() is worth a try. Cheap.
std::optional<WhatIfError> whyNoWhatIf(const Branch&, EventId act);

/// Simulates the run again from just before an Act event, without it. Later acts come at their
/// times, and hit the nodes and rules that they hit before, whether a person or a scenario's line
/// made them. The scenario's other later lines, such as texts and expectations, are left out.
Result<WhatIfRun> runWithout(const RunPrefix&, EventId act, const Progress& = {});

struct ResumableRun;

/// Simulates one stretch of a run again and again, as runWithout() does once.
class IntervalReplayer
{
public:
    struct Variant
    {
        std::vector<EventId> omitted{}; ///< Act events
        std::uint64_t seed = 0; ///< of all chance from the stretch's beginning; 0: as it was
        std::uint64_t maxEvents = trace::Trace::maxEvents; ///< with those before the stretch
    };

    /// The stretch begins just before the Act event `first`, and includes the instant `until`.
    static Result<IntervalReplayer> create(const RunPrefix&, const ResumableRun&, EventId first,
                                           Instant until);

    /// The error says that this was cancelled, or that the run has too many events.
    [[nodiscard]] Result<WhatIfRun> run(const Variant&, const Progress& = {}) const;

private:
    struct ReplayInterval;
    std::shared_ptr<const ReplayInterval> m_interval;
};

/// Adds the what-if to a session as a fork of the branch with that trace, and switches to it. False
/// if the session no longer has such a branch.
bool addWhatIfAsBranch(Session&, const trace::TracePtr& parent, const WhatIfRun&,
                       const std::string& name);

} // namespace lightcone::session
