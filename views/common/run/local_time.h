#pragma once

#include "engine/trace/trace.h"

#include <QString>

namespace lightcone::common::run {

/// Returns the time of day in this machine's time zone: "14:05:09.250". Empty unless the run comes
/// from real nodes.
QString localTime(const trace::Trace& trace, Instant at);

/// Returns the time since the run's start, or a text such as "step 17" for a log without
/// timestamps.
QString runTimeText(const trace::Trace& trace, Instant at);

/// Returns runTimeText(), followed by the time of day if the run has one.
QString runAndLocalTimeText(const trace::Trace& trace, Instant at);

} // namespace lightcone::common::run
