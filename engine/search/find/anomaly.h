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

/// A failure that clients can observe even if no invariant is violated.
enum class Anomaly : std::uint8_t { None, LostWrite, NotLinearizable, ErasedWrite };

constexpr std::string_view expectsNoWriteLost = "expect no write lost";
constexpr std::string_view expectsNoWriteErased = "expect no write erased";
constexpr std::string_view expectsLinearizable = "expect history linearizable";

/// Returns the anomaly that makes this scenario line fail.
constexpr Anomaly anomalyOf(std::string_view line)
{
    return line == expectsNoWriteLost  ? Anomaly::LostWrite
        : line == expectsLinearizable  ? Anomaly::NotLinearizable
        : line == expectsNoWriteErased ? Anomaly::ErasedWrite
                                       : Anomaly::None;
}

/// Returns an error if runs of this protocol cannot be checked for the anomaly.
Result<void> requireCheckable(Anomaly, const scenario::parser::Plan&);

/// Returns a failed verdict if the run so far has the anomaly. Only NotLinearizable needs the
/// trace.
analysis::checkers::Verdict checkAnomaly(Anomaly, const sim::Simulation&,
                                         const analysis::checkers::InvariantMonitor&,
                                         const trace::TracePtr&);

} // namespace lightcone::search::find
