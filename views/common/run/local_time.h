#pragma once

#include "engine/trace/trace.h"

#include <QString>

namespace lightcone::common::run {

/// "14:05:09.250" in this machine's time zone; empty unless the run is one of real nodes.
QString localTime(const trace::Trace& trace, Instant at);

/// The run's time; "step 17" if it was read from a log without times.
QString runTimeText(const trace::Trace& trace, Instant at);

/// The run's time, with the time of day beside it if there is one.
QString runAndLocalTimeText(const trace::Trace& trace, Instant at);

} // namespace lightcone::common::run
