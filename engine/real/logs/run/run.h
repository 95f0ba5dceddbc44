#pragma once

#include "engine/trace/logged.h"
#include "engine/trace/state_source.h"
#include "engine/trace/trace.h"

#include <memory>

namespace lightcone::real::logs {

/// One imported run. session::Recording {run.trace, run.states} opens it.
struct ImportedRun
{
    trace::TracePtr trace;
    std::shared_ptr<const trace::StateSource> states;
    trace::ImportReport report{}; ///< as trace::importReportOf() gives it
};

} // namespace lightcone::real::logs
