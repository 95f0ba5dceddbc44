#pragma once

#include "engine/trace/logged.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <memory>

namespace lightcone::real::logs {

/// One imported run. To open it, create a session::Recording {run.trace, run.states}.
struct ImportedRun
{
    trace::TracePtr trace;
    std::shared_ptr<const trace::StateSource> states;
    trace::ImportReport report{}; ///< the same as trace::importReportOf() returns
};

} // namespace lightcone::real::logs
