#pragma once

#include "engine/scenario/parser/plan.h"
#include "engine/session/saving/signatures.h"
#include "engine/trace/trace.h"

#include <cstdint>
#include <map>
#include <optional>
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
    /// See rankInInstant(). Without a rank, the signature is one of the namespace `worded`.
    std::optional<std::uint32_t> rank{};
    /// True for the step of the preceding `pick`. Such an anchor needs no signature and no rank.
    bool endsPick = false;
};

/// The content of a saved session's `#:` comments. It does not affect a run that repeats exactly.
struct SessionMetadata
{
    std::vector<trace::Annotation> annotations{};
    EventId opensAt{};
    std::map<EventId, EventAnchor> steps{}; ///< keyed by each step's last event
    std::map<EventId, EventAnchor> events{};
    /// See fingerprintOf(). The key is the number of events up to the end of a part, without notes.
    std::map<EventId, std::uint32_t> fingerprints{};
    std::map<std::size_t, std::string> answers{}; ///< by the question's index in Plan::lines
    std::string release{}; ///< the release that saved the session; may be empty before 0.7
    std::set<EventId> joinedActs{}; ///< the acts that continue the choice of an earlier act
    std::vector<std::string> defaults{}; ///< see defaultsInEffect()
    /// True if the fingerprints are those of the namespace `worded`, keyed by event numbers.
    bool hasWordedFingerprints = false;
};

constexpr std::string_view defaultsPrefix = "#: defaults ";

/// A saved session is compared and opened only up to this event, which keeps opening fast.
constexpr EventId lastMarkedEvent(2'000'000);

/// Parses the metadata from a scenario's text. Unrecognised lines count as plain comments.
SessionMetadata readMetadata(std::string_view scenario);

/// Returns the scenario with its metadata replaced, and without other branches.
std::string withMetadata(std::string_view scenario, const SessionMetadata&);

/// Returns the scenario, marked to open at the given event of its run.
std::string withOpeningEvent(std::string_view scenario, const trace::Trace&, EventId);

/// Returns the metadata for a run up to `end`, without the defaults.
SessionMetadata metadataOf(const trace::Trace&,
                           const std::vector<scenario::parser::PlannedLine>& interventions,
                           EventId end);

EventAnchor anchorOf(const trace::Trace&, EventId);

} // namespace lightcone::session
