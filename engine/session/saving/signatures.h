#pragma once

#include "engine/trace/trace.h"

#include <cstdint>

/// Short hashes with which a saved run recognises its events in a later simulation. A release may
/// reword, add or remove notes without changing the run, so no hash here depends on notes, on the
/// words of other texts, or on event numbers.
namespace lightcone::session {

/// Returns the event without its payload, if that payload is a sentence for a reader.
trace::Event withoutWords(trace::Event);

/// Returns the number of events in (after, last] that are not notes.
std::uint64_t countWithoutNotes(const trace::Trace&, EventId after, EventId last);

/// Returns the number of events of the same instant up to and including the event, without notes.
std::uint32_t rankInInstant(const trace::Trace&, EventId);

/// Hashes the events in (after, last]. Of a long range, only the end is hashed.
std::uint32_t fingerprintOf(const trace::Trace&, EventId after, EventId last);

/// Hashes an event's kind, nodes and payload type, but no numbers.
std::uint32_t signatureOf(const trace::Event&);

/// Returns the event that began the step which ends with `last`. It is followed only by the step's
/// messages, writes and notes.
EventId beginOfStep(const trace::Trace&, EventId last);

/// Hashes what the step that ends with `last` did: its node, the type of its input, and the types
/// that it sent and wrote.
std::uint32_t signatureOfStep(const trace::Trace&, EventId last);

/// The hashes in the sessions of releases up to 0.8. They include the words of notes, so a match is
/// evidence of the same run, but a mismatch alone is no evidence of another run.
namespace worded {

std::uint32_t fingerprintOf(const trace::Trace&, EventId after, EventId last);
std::uint32_t signatureOf(const trace::Event&);

/// Returns the step's last note, or else the event that began the step. The step had this event's
/// signature.
EventId eventOfStep(const trace::Trace&, EventId last);

} // namespace worded
} // namespace lightcone::session
