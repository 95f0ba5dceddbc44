#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace lightcone::session {

/// Identifies an event in a run that numbers its events differently.
struct EventAnchor
{
    Instant at{};
    std::uint32_t signature = 0;
};

/// The content of a saved session's `#:` comments. It does not affect a run that repeats exactly.
struct SessionMetadata
{
    std::vector<trace::Annotation> annotations{};
    EventId opensAt{};
    std::map<EventId, EventAnchor> steps{}; ///< keyed by each step's last event
    std::map<EventId, EventAnchor> events{};
    std::map<EventId, std::uint32_t> fingerprints{}; ///< see fingerprintOf()
    std::map<std::size_t, std::string> answers{}; ///< by the question's index in Plan::lines
    std::string release{}; ///< the release that saved the session; may be empty before 0.7
    std::set<EventId> joinedActs{}; ///< the acts that continue the choice of an earlier act
};

/// The release that new sessions name.
constexpr std::string_view currentRelease = "0.9";

/// A saved session is compared and opened only up to this event, which keeps opening fast.
constexpr EventId lastMarkedEvent(2'000'000);

/// Parses the metadata from a scenario's text. Unrecognised lines count as plain comments.
SessionMetadata readMetadata(std::string_view scenario);

/// Returns the scenario with its metadata replaced, and without other branches.
std::string withMetadata(std::string_view scenario, const SessionMetadata&);

/// Returns the scenario, marked to open at the given event of its run.
std::string withOpeningEvent(std::string_view scenario, const trace::Trace&, EventId);

/// Returns the metadata for a run up to `end`.
SessionMetadata metadataOf(const trace::Trace&,
                           const std::vector<scenario::parser::PlannedLine>& interventions,
                           EventId end);

/// Hashes the events in (after, last]. Of a long range, only the end is hashed.
std::uint32_t fingerprintOf(const trace::Trace&, EventId after, EventId last);

/// Hashes an event's kind, nodes and payload type, but no numbers.
std::uint32_t signatureOf(const trace::Event&);

/// Returns the signature of the step that ends with `last`: the signature of the step's note, or
/// else of the event that began the step.
std::uint32_t signatureOfStep(const trace::Trace&, EventId last);

} // namespace lightcone::session
