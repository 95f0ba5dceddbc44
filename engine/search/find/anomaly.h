#pragma once

#include "engine/analysis/checkers/invariants/monitor.h"
#include "engine/core/error.h"
#include "engine/scenario/parser/plan.h"
#include "engine/sim/simulation.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace lightcone::search::find {

/// What clients can suffer although no invariant breaks.
enum class Anomaly : std::uint8_t { None, LostWrite, NotLinearizable, ErasedWrite };

constexpr std::string_view expectsNoWriteLost = "expect no write lost";
constexpr std::string_view expectsNoWriteErased = "expect no write erased";
constexpr std::string_view expectsLinearizable = "expect history linearizable";

/// The anomaly on which this line of a scenario fails.
constexpr Anomaly anomalyOf(std::string_view line)
{
    return line == expectsNoWriteLost  ? Anomaly::LostWrite
        : line == expectsLinearizable  ? Anomaly::NotLinearizable
        : line == expectsNoWriteErased ? Anomaly::ErasedWrite
                                       : Anomaly::None;
}

/// The error says why no run of this protocol can be judged for it.
Result<void> requireCheckable(Anomaly, const scenario::parser::Plan&);

/// Broken if the run so far has the anomaly. Only NotLinearizable needs the trace.
analysis::checkers::Verdict checkAnomaly(Anomaly, const sim::Simulation&,
                                         const analysis::checkers::InvariantMonitor&,
                                         const trace::TracePtr&);

} // namespace lightcone::search::find
