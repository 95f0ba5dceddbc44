#pragma once

#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/trace/trace.h"

/// Outside writes are writes that are not operations in a run's history, such as a write with
/// etcdctl.
namespace lightcone::analysis::checkers {

/// Returns a Note which records that a client outside the run wrote at `member`, at some time after
/// the event `after`. `key` is nullopt if the write may have changed any key.
trace::Event outsideWriteNote(NodeId member, const std::optional<std::string>& key, EventId after);

bool isOutsideWrite(const trace::Event&);

/// Returns true if the trace records an outside write in (after, last].
bool hasOutsideWrite(const trace::Trace&, EventId after, EventId last);

/// Adjusts the result for a TraceHistory, using the other events of the trace up to `last`.
/// - An impossible response is only suspect if an outside write may have preceded it.
/// - A value that no known client wrote is suspect if other clients may write, and a violation if
///   all writers are known. The value is accepted if the run may have begun with it.
/// - An incomplete history never holds. An impossible response after the first gap is suspect.
void adjustForOutsideWrites(LinearizabilityResult&, const History&, const trace::Trace&,
                            EventId last);

} // namespace lightcone::analysis::checkers
