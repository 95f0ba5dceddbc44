#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::session {

/// How to recognize an event in a run that numbers its events differently.
struct EventAnchor
{
    Instant at{};
    std::uint32_t signature = 0;
};

/// What the `#:` comments of a saved session say. They do not change a run that repeats exactly.
struct SessionMetadata
{
    std::vector<trace::Annotation> annotations{};
    EventId opensAt{};
    std::map<EventId, EventAnchor> steps{}; ///< by their last event
    std::map<EventId, EventAnchor> events{};
    std::map<EventId, std::uint32_t> fingerprints{}; ///< see fingerprintOf()
    std::map<std::size_t, std::string> answers{}; ///< by the question's index in Plan::lines
    std::string release{}; ///< that saved the session; empty before 0.6
};

/// A saved session is compared and opened up to this event, which keeps opening quick.
constexpr EventId lastMarkedEvent(2'000'000);

/// Lines that it cannot read count as plain comments.
SessionMetadata readMetadata(std::string_view scenario);

/// The scenario with these marks in the place of its own, and without other branches.
std::string withMetadata(std::string_view scenario, const SessionMetadata&);

/// The scenario, marked to open at this event of its run.
std::string withOpeningEvent(std::string_view scenario, const trace::Trace&, EventId);

/// The marks for a run up to `end`.
SessionMetadata metadataOf(const trace::Trace&,
                           const std::vector<scenario::parser::PlannedLine>& interventions,
                           EventId end);

/// Covers the events after `after` up to `last`; of a long range, only its end.
std::uint32_t fingerprintOf(const trace::Trace&, EventId after, EventId last);

/// Covers an event's kind, nodes and type of payload, but no numbers.
std::uint32_t signatureOf(const trace::Event&);

/// The signature of the step that ends with this event: that of its note, or of what began it.
std::uint32_t signatureOfStep(const trace::Trace&, EventId last);

} // namespace lightcone::session
