#pragma once

#include "engine/analysis/checkers/linearizability/linearizability.h"
#include "engine/trace/trace.h"

/// Writes that are no operations of a run's history, such as those of etcdctl.
namespace lightcone::analysis::checkers {

/// The note that a client outside the run has written at that member, at some time after an event.
/// key: none if it may have changed any.
trace::Event outsideWriteNote(NodeId member, const std::optional<std::string>& key, EventId after);

bool isOutsideWrite(const trace::Event&);

/// Whether there is such a note after one event and up to another.
bool hasOutsideWrite(const trace::Trace&, EventId after, EventId last);

/// Corrects the judgement of a TraceHistory by the rest of its trace, up to that event.
/// - An impossible answer is only suspect if an outside write may have come before it.
/// - A value that no known client wrote is suspect where others may write, and broken where all
///   writers are known. It is accepted if the run may have begun with it.
/// - An incomplete history never holds. An impossible answer after its first gap is suspect.
void adjustForOutsideWrites(LinearizabilityResult&, const History&, const trace::Trace&,
                            EventId last);

} // namespace lightcone::analysis::checkers
